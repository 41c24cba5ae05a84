// What the trials of notes measure. It is read from a recording, never from a note.

import { SECOND } from '../../../engine/sim/time.ts';
import type { TimePod, TimeRecording, TimeRun } from '../../../protocol/overTime.ts';

/** A count, or a time in seconds. What never happens takes Infinity. */
export type Measure = (recording: TimeRecording) => number;

const runsOf = (pods: readonly TimePod[]): readonly TimeRun[] =>
  pods.flatMap(({ containers }) => containers.flatMap(({ runs }) => runs));

/** Counts the runs of a sort. */
export function runsThat(test: (run: TimeRun) => unknown): Measure {
  return ({ pods }) => runsOf(pods).filter(test).length;
}

/** Counts the Pods of a sort. */
export function podsThat(test: (pod: TimePod) => unknown): Measure {
  return ({ pods }) => pods.filter(test).length;
}

/** Measures the time until something first happens to a Pod. */
export function timeUntil(moment: (pod: TimePod) => number | undefined): Measure {
  return ({ pods, zero }) =>
    (Math.min(...pods.map((pod) => moment(pod) ?? Infinity).filter((at) => at >= zero)) - zero) /
    SECOND;
}

/** The measures that several trials share. */
export const MEASURES = {
  failures: ({ pods, services }) =>
    [...pods, ...services].reduce((sum, { requests }) => sum + requests.failed, 0),
  pods: ({ pods }) => pods.length,
  restarts: runsThat(({ attempt }) => attempt > 0),
  oomKills: runsThat(({ exit }) => exit?.reason === 'OOMKilled'),
  disruptions: podsThat(({ disruption }) => disruption),
  idlePods: podsThat(({ requests }) => requests.total === 0),
  untilReady: timeUntil(({ ready }) => ready.at(-1)?.from),
  untilUnready: timeUntil(({ ready }) => ready[0]?.until),
  untilCreated: timeUntil(({ createdAt }) => createdAt),
  untilDeleted: timeUntil(({ deletedAt }) => deletedAt),
  untilExit: timeUntil((pod) => runsOf([pod])[0]?.until),
  untilLastPod: ({ pods, zero }) => (pods.at(-1)!.createdAt - zero) / SECOND,
  staleValues: ({ pods, configs }) =>
    pods
      .at(-1)!
      .containers[0]!.config.filter(
        ({ values }) => values.at(-1)?.value.version !== configs[0]?.values.at(-1)?.value.version,
      ).length,
} satisfies Record<string, Measure>;
