import i18next from 'i18next';
import type { Hints } from '../writing/explainField.ts';

/** Returns the sentences on fields in the page's language, or none if their download fails. */
export async function loadHints(): Promise<Hints> {
  await i18next.loadNamespaces('hints');
  return (i18next.getResourceBundle(i18next.language, 'hints') as Hints | undefined) ?? {};
}
