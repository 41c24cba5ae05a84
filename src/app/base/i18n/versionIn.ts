import type { Text } from '../../../course/lessons/Lesson.ts';

/** Returns an author's text in the `wanted` language, else in the document's `own`, else in any that it has. */
export function versionIn(text: Text, wanted: string, own: string) {
  const all = typeof text === 'string' ? { [own]: text } : text;
  const lang = [wanted, own, ...Object.keys(all)].find((each) => each in all)!;
  return { lang, words: all[lang]! };
}
