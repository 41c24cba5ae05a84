import { hasFailed, traceDifference } from '../../../../src/tooling/testing/golden/traces.ts';
import { recordedClock } from '../../../../src/tooling/testing/golden/tracesCompare.ts';
import type { TraceRecording } from '../../../../src/tooling/testing/golden/tracesFormat.ts';
import { lastOf } from '../../../../src/tooling/testing/golden/tracesFormat.ts';
import { RECORDED } from '../../../../src/tooling/testing/golden/tracesNames.ts';
import { isWrite } from '../../../../src/tooling/testing/golden/tracesSteps.ts';
import { CLUSTER_PROGRAMS } from '../cluster/RealCluster.ts';
import { recordEach } from '../cluster/recordEach.ts';
import type { Change, Recorder } from '../Recorder.ts';

/** Compares a new recording with the stored one as if it were a replay. */
function changeOf(stored: TraceRecording, { steps, timeline, events }: TraceRecording): Change {
  if (!Object.hasOwn(stored, 'timeline')) return 'new';
  const outcomes = stored.steps.map(
    (s, i) => [s, hasFailed(steps[i]!) ? 'it fails' : undefined] as const,
  );
  const found = traceDifference(stored, {
    changes: timeline,
    events,
    canon: RECORDED,
    clock: recordedClock,
    outcomes: new Map(outcomes.filter(([step]) => isWrite(step))),
  });
  if (!found) return 'same';
  return {
    differsAt: `${found.path}: ${JSON.stringify(found.expected)}, now ${JSON.stringify(found.got)}`,
  };
}

function withoutLate(r: TraceRecording): TraceRecording {
  const isInTime = ({ t }: { readonly t: number }): boolean => t <= lastOf(r);
  return { ...r, timeline: r.timeline.filter(isInTime), events: r.events.filter(isInTime) };
}

export const TRACES_RECORDER: Recorder = {
  programs: CLUSTER_PROGRAMS,
  record: (recording) =>
    recordEach<TraceRecording>('traces', recording, (name, stored, recorded) =>
      recording.save(name, withoutLate(recorded), changeOf(stored, recorded)),
    ),
};
