import { create } from 'zustand';
import type { Finding } from '../../../protocol/problems.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';

/** The problems of the shown moment, for every view. It is empty while causes are hidden. */
export const useProblems = create<readonly Finding[]>(() => []);

/** A large cluster is `unexamined`, and has no problems in the store, until the user has `requested` them. */
export const useExamination = create<'unexamined' | 'requested' | 'examined'>(() => 'examined');

/** Replaces the problems, unless they are the same. */
export function setProblems(found: readonly Finding[]): void {
  if (!equalJson(found, useProblems.getState())) useProblems.setState(found, true);
}

/** Asks for the problems of a large cluster. */
export function requestExamination(): void {
  useExamination.setState('requested', true);
}

/** Takes the worker's answer: the problems, or that it has not looked for them. */
export function endExamination(found: readonly Finding[] | 'unexamined'): void {
  setProblems(found === 'unexamined' ? [] : found);
  useExamination.setState(found === 'unexamined' ? found : 'examined', true);
}

/** The key of the problem that the user went to, or ''. Each visit makes a new state. One that `isUnasked` takes no focus. */
export const useCurrentProblem = create<{ readonly key: string; readonly isUnasked?: boolean }>(
  () => ({ key: '' }),
);

/** Opens the problem that the user has gone to; '' closes it. */
export function chooseProblem(key: string): void {
  useCurrentProblem.setState({ key }, true);
}

/** Opens a problem that the user did not ask for, unless another is open. */
export function suggestProblem(key: string): void {
  if (useCurrentProblem.getState().key === '') useCurrentProblem.setState({ key, isUnasked: true });
}
