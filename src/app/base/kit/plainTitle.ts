import i18next from 'i18next';
import type { Outline } from '../../../course/lessons/Progress.ts';
import { plainText } from '../../../protocol/markup.ts';

/** Returns a title without markup, in the page's language or else in one that it has. */
export function plainTitle(title: Outline['title']): string {
  const all = typeof title === 'string' ? { en: title } : title;
  return plainText(all[i18next.language] ?? Object.values(all)[0] ?? '');
}
