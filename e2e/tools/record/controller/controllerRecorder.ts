import type { ControllerCase } from '../../../../src/tooling/testing/golden/controllerCase.ts';
import { difference } from '../../../../src/tooling/testing/golden/difference.ts';
import { recordEach } from '../cluster/recordEach.ts';
import type { Change, Recorder } from '../Recorder.ts';

function changeOf(stored: ControllerCase, recorded: ControllerCase): Change {
  if (stored.steps.every((step) => step.writes === undefined)) return 'new';
  const found = difference(stored.steps, recorded.steps, 'steps');
  return found?.equal === false ? { differsAt: found.path } : 'same';
}

export const CONTROLLER_RECORDER: Recorder = {
  programs: ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl'],
  record: (recording) =>
    recordEach<ControllerCase>('controller', recording, (name, stored, recorded) =>
      recording.save(name, recorded, changeOf(stored, recorded)),
    ),
};
