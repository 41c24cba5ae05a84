import type { TimeRecording } from './overTime.ts';

/** Returns when a workload was rolled back, if that is the last recorded change of its template. */
export function rolledBackAt({ actions }: TimeRecording, workload: string): number | undefined {
  const last = actions.findLast(
    ({ kind, target }) => target === workload && ['deploy', 'restart', 'rollback'].includes(kind),
  );
  return last?.kind === 'rollback' ? last.at : undefined;
}
