import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { LinkedPage } from './app/base/kit/manualUrl.ts';
import { LINKED_PAGES, manualUrl } from './app/base/kit/manualUrl.ts';
import { filesBelow } from './tooling/build/filesBelow.ts';
import { readNavigation } from './tooling/build/manual/navigation.ts';
import { readManual } from './tooling/build/manual/readManual.ts';
import { brokenLinks } from './tooling/testing/markdownLinks.ts';

const ROOT = join(import.meta.dirname, '..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const PAGES = readManual();

it('has no link without its file or heading', () => {
  expect(brokenLinks(ROOT)).toEqual([]);
});

describe.each(['en', 'ko'])('in the language %s', (language) => {
  const pageNamed = (name: string) =>
    PAGES.find((page) => page.name === name && page.language === language) ??
    PAGES.find((page) => page.name === name)!;

  it('lists every page once on the home page', () => {
    const listed = readNavigation(pageNamed('index')).flatMap(({ links }) => links);
    const names = new Set(PAGES.map(({ name }) => name).filter((name) => name !== 'index'));
    expect(listed.map(({ href }) => href).sort()).toEqual(
      [...names].map((name) => basename(pageNamed(name).file)).sort(),
    );
  });

  it("begins the teachers' guide with a week for each chapter of the course", () => {
    const { chapters } = parse(read('src/course/scenarios/course.yaml')) as {
      chapters: { id: string; title: Record<string, string> }[];
    };
    const [, plan = ''] = readFileSync(pageNamed('teachers').file, 'utf8').split('\n## ');
    const weeks = [...plan.matchAll(/\[(.+)\]\(.*chapter=([\w-]+)\)/g)];
    expect(weeks.map(([, title, id]) => [id, title])).toEqual(
      chapters.map(({ id, title }) => [id, title[language]]),
    );
  });

  it('links from the product to pages that exist, and prefers translations', () => {
    for (const name of Object.keys(LINKED_PAGES) as LinkedPage[])
      expect(manualUrl(name, language)).toBe(pageNamed(name).url);
  });
});

it('shows every picture and symbol', () => {
  const text = PAGES.map(({ file }) => readFileSync(file, 'utf8')).join('');
  const pictures = filesBelow(join(ROOT, 'src/docs/pictures'));
  expect(pictures.filter((name) => !text.includes(`](pictures/${name})`))).toEqual([]);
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
