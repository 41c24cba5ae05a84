import type { Chapter } from '../../../lessons/lecture/Lecture.ts';
import type { SavedHues } from '../../base/stores/workloads.ts';
import { restoreHues, savedHues } from '../../base/stores/workloads.ts';

const kept = new WeakMap<object, SavedHues['shown']>();
let current: object | undefined;

/** Gives workloads the colors that they last had in a chapter or a lecture, or else in its recording, and sets the visitor's aside. */
export function switchHues(
  scope: object,
  chapters: readonly Pick<Chapter, 'recorded'>[] = [],
): void {
  const { shown, aside } = savedHues();
  if (aside && current) kept.set(current, shown);
  current = scope;
  const first = chapters.flatMap(({ recorded }) => Object.entries(recorded?.hues ?? {}));
  restoreHues({ shown: kept.get(scope) ?? first, aside: aside ?? shown });
}
