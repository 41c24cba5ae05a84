import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { FIRST_TEXTS } from '../../app/base/i18n/firstTexts.ts';
import { figure, print } from './Figure.ts';
import { LINK_BUDGETS, linkDownloads } from './linkSizes.ts';

/** Ids of the figures of what a first visit fetches. */
export const SIZE = ['size'];

/** The most that a first visit may fetch, kB with gzip. A new budget leaves 5% headroom. */
export const BUDGETS = { page: 363, worker: 476, boot: 83 };

const ASSETS = 'dist/page/assets';

/** The built file of a source: `worker`, `frame.ko`. */
export function built(name: string, extension = '.js'): string {
  return readdirSync(ASSETS).find((f) => f.startsWith(`${name}-`) && f.endsWith(extension))!;
}

export function builtText(file: string): string {
  return readFileSync(join(ASSETS, file), 'utf8');
}

/** Returns the scripts that a script imports statically. */
export function staticImports(name: string): readonly string[] {
  const code = builtText(name);
  return [...code.matchAll(/(?:from|import)\s*["']\.\/([\w.-]+\.js)["']/g)].map((m) => m[1]!);
}

/** Returns the gzipped size of scripts and their static imports, kB. */
function fetched(entries: readonly string[]): number {
  const seen = new Set(entries);
  let bytes = 0;
  for (const name of seen) {
    bytes += gzipSync(readFileSync(join(ASSETS, name))).length;
    for (const other of staticImports(name)) seen.add(other);
  }
  return bytes / 1000;
}

/** Measures the scripts and the stored boot that are fetched before the cluster runs, kB. */
export function firstDownloads(): Record<keyof typeof BUDGETS, number> {
  if (!existsSync(ASSETS)) throw new Error('build the page first');
  // Korean is the longer of the languages, of which a visit fetches one.
  const texts = FIRST_TEXTS.map((name) => built(`${name}.ko`));
  return {
    page: fetched([built('main'), ...texts]),
    worker: fetched([built('worker'), built('runWorker')]),
    boot: fetched([built('booted.mixed', '.txt')]),
  };
}

/** Prints the sizes with their budgets. */
export function size(): void {
  const sizes = firstDownloads();
  for (const part of ['page', 'worker', 'boot'] as const) {
    const what = `first download, gzip, ${part}`;
    print(figure(`size-${part}`, what, sizes[part], { unit: 'kB', target: `<= ${BUDGETS[part]}` }));
  }
  for (const [part, value] of Object.entries(linkDownloads())) {
    const target = `<= ${LINK_BUDGETS[part as keyof typeof LINK_BUDGETS]}`;
    print(figure(`size-${part}`, `class link, gzip, ${part}`, value, { unit: 'kB', target }));
  }
}
