import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath } from 'vite';
import { expect, it } from 'vitest';
import { syntaxOf } from './moduleSyntax.ts';
import { SharedCode } from './split/SharedCode.ts';
import { DESTINATIONS } from '../../app/base/link/destinations.ts';

it('an article and the course page wait neither for a player nor for the files of the worker', () => {
  const { imports } = new SharedCode().plan;
  const files = new Set(
    Object.values(DESTINATIONS)
      .filter(({ cluster }) => cluster === 'later')
      .flatMap(({ sources }) => sources)
      .map((source) => normalizePath(join(import.meta.dirname, '../../app/page', source))),
  );
  for (const file of files)
    for (const other of syntaxOf(readFileSync(file, 'utf8'), file).staticSources) files.add(other);
  const isHeavy = (file: string): boolean =>
    imports.has(file) || /\/(lectureP|p)layer\.ts$/.test(file);
  expect([...files].filter(isHeavy)).toEqual([]);
});
