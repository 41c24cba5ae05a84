import type { Topic } from '../../../../src/tooling/testing/golden/Topic.ts';
import { CLUSTER_PROGRAMS } from '../cluster/RealCluster.ts';
import { recordEach } from '../cluster/recordEach.ts';
import type { Change, Recorder } from '../Recorder.ts';
import { commandChange } from './commandChange.ts';

function changeOf(stored: Topic, recorded: Topic): Change {
  if (!Object.hasOwn(stored, 'state')) return 'new';
  const changes = stored.commands.flatMap(({ command }, i) => {
    const d = commandChange(stored, recorded, i);
    return d
      ? `command ${i} (${command}) ${d.path}: ${JSON.stringify(d.expected)}, now ${JSON.stringify(d.got)}`
      : [];
  });
  return changes.length > 0 ? { differsAt: changes.join('\n  and ') } : 'same';
}

export const KUBECTL_RECORDER: Recorder = {
  programs: CLUSTER_PROGRAMS,
  record: (recording) =>
    recordEach<Topic>('kubectl', recording, (name, stored, recorded) =>
      recording.save(name, recorded, changeOf(stored, recorded)),
    ),
};
