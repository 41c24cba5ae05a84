import type { BackendModule } from 'i18next';
import i18next from 'i18next';
import { initReactI18next } from 'react-i18next';
import { formatNumber } from '../kit/formatNumber.ts';
import { FIRST_TEXTS } from './firstTexts.ts';
import { josa } from '../../../protocol/josa.ts';
import { printable } from '../../../protocol/printable.ts';
import type { Language } from './languages.ts';
import { koreanOrdinal } from './koreanOrdinal.ts';
import { loadTexts } from '../kit/loadTexts.ts';

type Texts = Readonly<Record<string, string>>;

/** The files of `FIRST_TEXTS`. The list of all others is long, so it loads with the first of them. */
const FIRST_FILES = import.meta.glob<Texts>('../../**/{faults,frame,canvas,editor,story}.??.json', {
  import: 'default',
});

const backend: BackendModule = {
  type: 'backend',
  callbackApi: false,
  init: () => undefined,
  read: async (language: string, namespace: string): Promise<Texts> => {
    const files = FIRST_TEXTS.includes(namespace)
      ? FIRST_FILES
      : (await import('./textFiles.ts')).TEXT_FILES;
    const found = Object.entries(files).find(([path]) =>
      path.endsWith(`/${namespace}.${language}.json`),
    );
    if (!found) throw new Error(`no texts ${namespace}.${language}.json`);
    return found[1]();
  },
};

// The development server sends each edited file (`tooling/build/dev/hotTextsPlugin.ts`).
import.meta.hot?.on(
  'kubarium:texts',
  (edited: { language: string; namespace: string; texts: Texts }) => {
    i18next.removeResourceBundle(edited.language, edited.namespace);
    i18next.addResourceBundle(edited.language, edited.namespace, edited.texts);
    i18next.emit('languageChanged', i18next.language);
  },
);

/** Loads the texts of the first picture. Keys are flat: a dot in one means nothing. */
export async function startI18n(lang: Language): Promise<void> {
  i18next.use({ type: 'postProcessor', name: 'josa', process: josa });
  // A value can be a user's text, whose control characters would reorder the rest of the sentence.
  i18next.use({ type: 'postProcessor', name: 'printable', process: printable });
  i18next.use(backend).use(initReactI18next);
  await i18next.init({
    lng: lang,
    // An import that follows this call needs the language.
    initAsync: false,
    fallbackLng: false,
    load: 'currentOnly',
    // i18next adds each namespace that it loads later to this array.
    ns: [...FIRST_TEXTS],
    defaultNS: 'frame',
    keySeparator: false,
    postProcess: ['josa', 'printable'],
    interpolation: { escapeValue: false },
    react: { useSuspense: false },
    parseMissingKeyHandler: (key: string, defaultValue?: string, options?: { ns?: string }) =>
      i18next.hasLoadedNamespace(options?.ns ?? 'frame') ? (defaultValue ?? key) : '',
  });
  i18next.services.formatter?.add('grouped', formatNumber);
  i18next.services.formatter?.add('nth', (n: string, to) => (to === 'ko' ? koreanOrdinal(n) : n));
  await loadTexts(lang, FIRST_TEXTS);
  // The development server, the tests and the gallery run without `tooling/build/textsPlugin.ts`.
  if (!import.meta.env['IMPORTS_LOAD_TEXTS'])
    await loadTexts(lang, (await import('./textFiles.ts')).NAMESPACES);
  document.documentElement.lang = lang;
}

/**
 * Switches the language of the page, with all texts loaded so far; rejects when they fail to load.
 */
export async function switchLanguage(lang: Language): Promise<void> {
  const { data } = i18next.services.resourceStore;
  await loadTexts(lang, Object.keys(data[i18next.language] ?? {}));
  await i18next.changeLanguage(lang);
  document.documentElement.lang = lang;
}
