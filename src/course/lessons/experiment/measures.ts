import type { Readings } from './ExperimentRun.ts';

/** Returns a check's value as a number if it is one. */
export function asValue(text: string): number | string {
  return /^-?\d{1,15}(\.\d+)?$/.test(text) ? Number(text) : text;
}

/** Returns a value as a sentence shows it. */
export function valueText(value: number | string): string {
  return typeof value === 'number' ? value.toLocaleString('en') : value;
}

/**
 * Returns the one measure for all these runs: failed requests, else restarts, else the time until
 * ready. There is none if no run gets ready, as with a Job.
 */
export function automaticMeasure(runs: readonly Readings[]): keyof Readings | undefined {
  if (runs.some(({ failedRequests }) => failedRequests.value > 0)) return 'failedRequests';
  if (runs.some(({ restarts }) => restarts.value > 0)) return 'restarts';
  return runs.some(({ timeUntilReady }) => timeUntilReady.value < Infinity)
    ? 'timeUntilReady'
    : undefined;
}
