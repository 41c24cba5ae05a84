import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Window } from 'happy-dom';
import { expect, it } from 'vitest';
import { articleFile } from '../../../app/base/link/articleFile.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { asksForGuess, lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { plainText } from '../../../protocol/markup.ts';
import { readLectureFile } from '../lecturesPlugin.ts';
import type { RenderedArticle } from './articleHtml.ts';
import { articleHtml, sitemapXml } from './articleHtml.ts';
import { renderInThread } from './renderInThread.ts';

const LECTURES = join(import.meta.dirname, '../../../course/scenarios/lectures');
const articles = await renderInThread();

function parsePage(article: RenderedArticle, publicUrl?: string) {
  const html = articleHtml(article, { policy: "default-src 'none'", tags: [], publicUrl });
  return new new Window().DOMParser().parseFromString(html, 'text/html');
}

const letters = (text: string): string => text.replace(/[^\p{L}]/gu, '');

it('has a page for every built-in lecture in each language, with a title and a description of its own', () => {
  const ids = readdirSync(LECTURES).flatMap((file) => /(.*)\.yaml$/.exec(file)?.[1] ?? []);
  expect(articles.map(({ id, language }) => articleFile(id, language)).sort()).toEqual(
    ids.flatMap((id) => [`${id}.html`, `${id}.ko.html`]).sort(),
  );
  expect(new Set(articles.map(({ title }) => title)).size).toBe(articles.length);
  expect(new Set(articles.map(({ about }) => about)).size).toBe(articles.length);
});

it.each(articles)('$id has all its prose in $language, and folds each answer', (article) => {
  const { value } = readLectureFile(join(LECTURES, `${article.id}.yaml`)) as { value: Lecture };
  const steps = lectureOutline(value).map(({ step }) => step);
  const page = parsePage(article);
  const text = letters(page.querySelector('article')!.textContent);
  const prose = steps
    .flatMap((step) => [step.prose ?? []].flat())
    .map((words) => (typeof words === 'string' ? words : words[article.language]!))
    .map((words) => letters(plainText(words.replace(/\$\{\{.*?\}\}/g, ''))));
  expect(prose.filter((words) => !text.includes(words))).toEqual([]);
  const folded = [...page.querySelectorAll('details:not([open]) > .passage')];
  expect(folded.map(({ id }) => id)).toEqual(
    steps.filter(asksForGuess).map(({ id }) => `step=${id}.2`),
  );
  // The question of a vote is in its experiment's file, which these pages do not read.
  expect(steps.filter((step) => asksForGuess(step) && step.kind !== 'question')).toEqual([]);
  const ids = [...page.querySelectorAll('[id]')].map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(steps.map(({ id }) => `step=${id}`)));
  expect(new Set(ids).size).toBe(ids.length);
  expect(page.querySelectorAll('a[href^="/"], script')).toHaveLength(0);
});

it('links the languages and lists the pages only with a public URL', () => {
  const article = { id: 'a', language: 'ko', title: '"<b>', about: '&', markup: '' };
  const links = (publicUrl?: string) =>
    [...parsePage(article, publicUrl).querySelectorAll('[hreflang], [rel=canonical]')].map(
      (link) => `${link.getAttribute('hreflang') ?? ''} ${link.getAttribute('href')}`,
    );
  expect(links()).toEqual([]);
  expect(links('https://example.org/k/')).toEqual([
    ' https://example.org/k/a.ko.html',
    'ko https://example.org/k/a.ko.html',
    'en https://example.org/k/a.html',
  ]);
  const title = parsePage(article).querySelector('[property="og:title"]')!;
  expect(title.getAttribute('content')).toBe('"<b>');
  expect(sitemapXml(['', 'a.html'], 'https://example.org/k&/').match(/(?<=<loc>)[^<]+/g)).toEqual([
    'https://example.org/k&amp;/',
    'https://example.org/k&amp;/a.html',
  ]);
});
