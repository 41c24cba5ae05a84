import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import type { Article } from '../lectures/articleStore.ts';
import { useRehearsed } from '../lectures/articleStore.ts';
import { passagesOf, picturedBy } from './passages.ts';

/** Returns the passage that is being read, the next one, and the one whose picture it has. */
export function selectedPassages({ entry, place }: Article) {
  const all = passagesOf(lectureOutline(entry.lecture), useRehearsed.getState());
  const index = all.findLastIndex(({ step, slide }) => step === place.step && slide <= place.slide);
  return { read: all[index]!, next: all[index + 1], pictured: picturedBy(all, index) };
}
