import type { Chapter } from '../../../course/lessons/lecture/Lecture.ts';
import type { HueList } from '../../base/stores/workloads.ts';
import { restoreHues, savedHues } from '../../base/stores/workloads.ts';

const kept = new WeakMap<object, HueList>();
/** The chapter or the lecture whose hues are shown. */
let current: object | undefined;

/** Gives workloads the hues of a lesson or a lecture, and sets the visitor's aside. */
export function setHuesAside(shown: HueList = []): void {
  const before = savedHues();
  if (current) kept.set(current, before.shown);
  current = undefined;
  restoreHues({ shown, aside: before.aside ?? before.shown });
}

/** Gives workloads the hues that they last had in a chapter or a lecture, or else in its recording. */
export function switchHues(
  scope: object,
  chapters: readonly Pick<Chapter, 'recorded'>[] = [],
): void {
  if (scope === current) return;
  const first = chapters.flatMap(({ recorded }) => Object.entries(recorded?.hues ?? {}));
  setHuesAside(kept.get(scope) ?? first);
  current = scope;
}

/** Gives the visitor's own workloads their hues again. */
export function takeHuesBack(): void {
  setHuesAside();
  restoreHues({ shown: savedHues().aside! });
}
