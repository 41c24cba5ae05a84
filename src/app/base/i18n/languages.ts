/**
 * Languages of the page. To add one, add a line here and, beside each `*.en.json`, a file with its
 * texts: `texts.test.ts` lists those that are missing.
 */
export const LANGUAGES = [
  { id: 'ko', name: '한국어', sign: '한' },
  { id: 'en', name: 'English', sign: 'EN' },
] as const;

export type Language = (typeof LANGUAGES)[number]['id'];
