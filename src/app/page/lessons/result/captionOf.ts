import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import type { Variables } from '../../../../course/lessons/variables.ts';
import { fill } from '../../../../course/lessons/variables.ts';
import { literals } from '../../../../protocol/markup.ts';
import { versionIn } from '../../../base/i18n/versionIn.ts';
import type { PictureFacts } from '../../../base/picture/PictureEntry.ts';
import { traitsOf } from '../../pictures/pictureTable.ts';

/** More would not fit the caption's line. */
const GOALS_MAX = 2;

/** Returns the first goals of a finished task as sentences, or '' if its checks have no labels. */
export function reachedGoals(
  lesson: Lesson,
  { index, vars }: { readonly index: number; readonly vars: Variables },
  language: string,
): string {
  return lesson.tasks[index]!.check.slice(0, GOALS_MAX)
    .flatMap(({ label }) => (label ? versionIn(label, language, lesson.language).words : []))
    .map((words) => `${fill(words, literals(vars)).replace(/\.$/, '')}.`)
    .join(' ');
}

/** Returns whether a picture's sentence only counts ready Pods, which would call a failing shop healthy. */
export function onlyCounts({ picture, values }: Pick<PictureFacts, 'picture' | 'values'>): boolean {
  return traitsOf(picture).onlyCounts?.(values) ?? false;
}
