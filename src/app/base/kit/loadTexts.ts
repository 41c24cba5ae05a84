import i18next from 'i18next';

/**
 * Loads texts in a language; rejects when some fail to load. i18next itself only logs that, and
 * does not load them again by itself.
 */
export async function loadTexts(lang: string, namespaces: readonly string[]): Promise<void> {
  const missing = (): string[] => namespaces.filter((n) => !i18next.hasResourceBundle(lang, n));
  if (missing().length > 0) await i18next.reloadResources([lang], missing());
  if (missing().length > 0) throw new Error(`texts are missing: ${missing().join()} (${lang})`);
}
