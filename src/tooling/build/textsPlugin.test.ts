import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { FIRST_TEXTS } from '../../app/base/i18n/firstTexts.ts';
import { filesBelow } from './filesBelow.ts';
import { namespacesIn } from './textsPlugin.ts';

const APP = join(import.meta.dirname, '../../app');
const files = filesBelow(APP);
const read = (file: string): string => readFileSync(join(APP, file), 'utf8');

const sources = files
  .filter((file) => /(?<!\.test|\.d)\.tsx?$/.test(file))
  .map((file) => ({ name: basename(file), code: read(file) }));

/** By namespace, the keys without the ending of a plural. */
const keys = new Map(
  files
    .filter((file) => /(?<!\/panel)\.en\.json$/.test(file))
    .map((file) => [
      basename(file, '.en.json'),
      Object.keys(JSON.parse(read(file)) as object).map((key) => key.replace(/_(one|other)$/, '')),
    ]),
);

it.each([
  [`useTranslation(['keys', 'presenter'])`, ['keys', 'presenter']],
  [`useTranslation$1("keys")`, ['keys']],
  [`translateIn('pod'); i18next.getFixedT(null, 'project')`, ['pod', 'project']],
  [`t('empty', { ns: 'timeline', kind: 'pod' })`, ['timeline']],
  [`const TEXTS = ['diagram', 'change']`, ['diagram', 'change']],
  ["['tags:label', `why:${reason}`]", ['tags', 'why']],
  ["['pod', 'nginx:latest', `class:${course}:${chapter}`]", []],
  [`await loadTexts(language, ['download']); translate('download:again')`, []],
])('finds the namespaces of %s', (code, namespaces) => {
  expect(namespacesIn(code)).toEqual(namespaces);
});

it('finds the namespace of each key that a file translates', () => {
  const missed = sources.flatMap(({ name, code }) => {
    // The other files are given their `t`, or load their texts themselves.
    if (!/\b(useTranslation|translateIn|getFixedT)\(/.test(code)) return [];
    const loaded = [...FIRST_TEXTS, ...namespacesIn(code)];
    const has = (key: string): boolean =>
      loaded.some((one) => keys.get(one)!.includes(key.replace(`${one}:`, '')));
    return [...code.matchAll(/\b(?:t|translate)\('([^']+)'[,)]/g)].flatMap(([, key]) =>
      has(key!) ? [] : `${name}: ${key}`,
    );
  });
  expect(missed).toEqual([]);
});

it('finds every namespace in some file', () => {
  const found = new Set(sources.flatMap(({ code }) => namespacesIn(code)));
  expect([...keys.keys()].filter((name) => !found.has(name))).toEqual([]);
});

it('knows the files that choose a namespace at run time, which the build cannot follow', () => {
  const choosing = sources.filter(({ code }) =>
    /\b(useTranslation\(|translateIn\(|getFixedT\(null, )(?!\s*\[?\s*')|computedKey\(`\$\{\w+\}:/.test(
      code,
    ),
  );
  // Before you add one, make sure that other code names its namespaces, or call `loadTexts`.
  expect(choosing.map(({ name }) => name)).toEqual([
    'translateIn.ts',
    'SceneFigure.tsx',
    'SlideText.tsx',
    'useWording.ts',
    'SketchBeat.ts',
    'sketchScene.tsx',
  ]);
});
