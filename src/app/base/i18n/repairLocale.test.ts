import { expect, it } from 'vitest';
import { languageTag } from './repairLocale.ts';

it.each([
  ['en-US@posix', 'en-US'],
  ['ko_KR.UTF-8', 'ko-KR'],
  ['zh-Hant-TW', 'zh-Hant-TW'],
  ['C', 'en-US'],
  ['', 'en-US'],
])('converts the locale "%s" to %s', (locale, tag) => {
  expect(languageTag(locale)).toBe(tag);
});
