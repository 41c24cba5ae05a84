import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { FIRST_TEXTS } from '../app/base/i18n/firstTexts.ts';
import { figure, print } from './Figure.ts';

/** Ids of the figures of what a first visit fetches. */
export const SIZE = ['size'];

const ASSETS = 'dist/page/assets';

/** The built script of a source: `worker`, `frame.ko`. */
function built(name: string): string {
  return readdirSync(ASSETS).find((f) => f.startsWith(`${name}-`) && f.endsWith('.js'))!;
}

/** Returns the gzipped size of scripts and their static imports. */
function fetched(entries: readonly string[]): number {
  const seen = new Set(entries);
  let bytes = 0;
  for (const name of seen) {
    const code = readFileSync(join(ASSETS, name), 'utf8');
    bytes += gzipSync(code).length;
    const imports = code.matchAll(/(?:from|import)\s*["']\.\/([\w.-]+\.js)["']/g);
    for (const [, other = ''] of imports) seen.add(other);
  }
  return bytes;
}

/** Measures the JavaScript fetched before the cluster runs; the rest is loaded on demand. */
export function size(): void {
  if (!existsSync(ASSETS)) throw new Error('build the page first');
  const html = readFileSync('dist/page/index.html', 'utf8');
  const main = /src="[^"]*\/assets\/([^"]+\.js)"/.exec(html)![1]!;
  const what = 'JavaScript of a first visit, gzip';
  // Korean is the longer of the languages, of which a visit fetches one.
  const texts = FIRST_TEXTS.map((name) => built(`${name}.ko`));
  const page = fetched([main, ...texts]) / 1000;
  print(figure('size-page', `${what}, page`, page, { unit: 'kB', target: '<= 280' }));
  print(
    figure('size-worker', `${what}, worker`, fetched([built('worker')]) / 1000, {
      unit: 'kB',
      target: '<= 900',
    }),
  );
}
