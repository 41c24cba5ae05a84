import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { filesBelow } from './build/filesBelow.ts';
import { brokenLinks } from './testing/markdownLinks.ts';

const ROOT = join(import.meta.dirname, '..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const PAGES = readdirSync(join(ROOT, 'src/docs')).map((name) => `src/docs/${name}`);

it('has no link without its file or heading', () => {
  expect(brokenLinks(ROOT)).toEqual([]);
});

it('reaches every page from a README', () => {
  const readmes = read('README.md') + read('README.ko.md');
  expect(PAGES.filter((page) => !readmes.includes(`](${page})`))).toEqual([]);
});

it('describes every key under which the page stores something', () => {
  const keys = filesBelow(join(ROOT, 'src/app'))
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((file) => read(`src/app/${file}`).match(/(?<=')kubarium\.[\w.]+(?=')/g) ?? []);
  expect(keys).toContain('kubarium.theme');
  const formats = read('src/worker/FORMATS.md');
  expect(keys.filter((key) => !formats.includes(`\`${key}\``))).toEqual([]);
});

it("begins the released changes with the package's version", () => {
  const { version } = JSON.parse(read('package.json')) as { version: string };
  expect(/^## (\d.*)/m.exec(read('src/docs/changes.md'))?.[1]).toBe(version);
});
