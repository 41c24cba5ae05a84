import { create } from 'zustand';
import { NOT_WHEN_LIVE } from '../../../protocol/live.ts';
import { useLateFault } from '../kit/fetchLate.ts';

/** Codes that the page explains elsewhere: a crash, a preset's limits, a server that refuses or is gone. */
const EXPLAINED: ReadonlySet<unknown> = new Set(['Crashed', 'TooLarge', 'NotReady', NOT_WHEN_LIVE]);

/** Maximum number of distinct errors reported; more than that usually share one cause. */
const REPORTED_MAX = 20;

const reported = new Set<string>();

/** The text of the error in Kubarium itself that the page shows in a notice, or ''. */
export const useFailure = create<string>(() => '');

const codeOf = (error: unknown): unknown => (error as { code?: unknown } | undefined)?.code;

/** Returns whether work ended because the user went to another moment or cluster. */
export function wasLeft(error: unknown): boolean {
  return codeOf(error) === 'Left';
}

function isExpected(error: unknown): boolean {
  if (wasLeft(error) || EXPLAINED.has(codeOf(error))) return true;
  const isAborted = error instanceof DOMException && error.name === 'AbortError';
  return isAborted || useLateFault.getState().fault?.error === error;
}

/**
 * Reports an error that no caller can handle, in a notice and on the console. Each is reported once,
 * since questions are repeated.
 */
export function reportFailure(error: unknown): void {
  const text = error instanceof Error ? error.message : String(error);
  const [firstLine = ''] = text.split('\n');
  if (isExpected(error) || reported.has(firstLine) || reported.size >= REPORTED_MAX) return;
  reported.add(firstLine);
  console.error(error);
  useFailure.setState(text, true);
}

export function dismissFailure(): void {
  useFailure.setState('', true);
}
