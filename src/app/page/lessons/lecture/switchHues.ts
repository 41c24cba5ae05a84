import type { SavedHues } from '../../../base/stores/workloads.ts';
import { restoreHues, savedHues } from '../../../base/stores/workloads.ts';

const kept = new WeakMap<object, SavedHues['shown']>();
let current: object | undefined;

/** Gives workloads the colors that they last had in a chapter or a lecture, and sets the visitor's aside. */
export function switchHues(scope: object): void {
  const { shown, aside } = savedHues();
  if (aside && current) kept.set(current, shown);
  current = scope;
  restoreHues({ shown: kept.get(scope) ?? [], aside: aside ?? shown });
}
