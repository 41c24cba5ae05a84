/** Each `NAME.LANGUAGE.json` of the page is the namespace NAME of i18next. */
export const TEXT_FILES = import.meta.glob<Readonly<Record<string, string>>>(
  ['../../**/*.??.json', '!../../*/*/panel.*.json'],
  { import: 'default' },
);

export const NAMESPACES = Object.keys(TEXT_FILES).flatMap(
  (path) => /(\w+)\.en\.json$/.exec(path)?.[1] ?? [],
);
