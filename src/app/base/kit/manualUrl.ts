/** The pages of the manual that the product links to, with the languages that they exist in. */
export const LINKED_PAGES = {
  index: ['en', 'ko'],
  'first-minutes': ['en', 'ko'],
  application: ['en', 'ko'],
  traffic: ['en', 'ko'],
  containers: ['en'],
  experiments: ['en', 'ko'],
  lessons: ['en', 'ko'],
  lectures: ['en', 'ko'],
  terminal: ['en', 'ko'],
  'writing-experiments': ['en', 'ko'],
};

export type LinkedPage = keyof typeof LINKED_PAGES;

/** Returns the relative URL of a page of the manual, in the reader's language if possible. */
export function manualUrl(page: LinkedPage, language: string): string {
  const isTranslated = language !== 'en' && LINKED_PAGES[page].includes(language);
  return `docs/${page}${isTranslated ? `.${language}` : ''}.html`;
}
