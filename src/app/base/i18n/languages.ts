/**
 * The languages of the page. A new one needs a line here and a file beside each `*.en.json`
 * (`texts.test.ts` lists the missing ones), but that translates only the interface. Lessons,
 * lectures and experiments keep their translations in YAML. Problems, faults, Compose notes and the
 * notes of Over time keep theirs in TypeScript. Search and the manual support only English and Korean.
 */
export const LANGUAGES = [
  { id: 'ko', name: '한국어', sign: '한' },
  { id: 'en', name: 'English', sign: 'EN' },
] as const;

export type Language = (typeof LANGUAGES)[number]['id'];
