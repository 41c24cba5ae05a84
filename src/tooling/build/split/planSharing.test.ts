import { expect, it } from 'vitest';
import { planSharing } from './planSharing.ts';
import { SharedExports } from './SharedExports.ts';

const FILES = {
  '/page.tsx': "import { small } from './small.ts';\nvoid import('./shell.ts');",
  '/shell.ts': `import { type Kind, parse as read } from './parser.ts';
import { small } from './small.ts';
import { stringify } from 'yaml';
import { create } from 'zustand';
import type { Engine } from './engine.ts';`,
  '/worker.ts': "void import('./engine.ts');",
  '/engine.ts': "import { parse } from './parser.ts';",
  '/parser.ts': "import { small } from './small.ts';\nimport { Lexer } from 'yaml';",
  '/small.ts': '',
};

function plan(changes: Partial<typeof FILES> = {}) {
  const files: Record<string, string> = { ...FILES, ...changes };
  const read = (file: string): string => files[file]!;
  return planSharing({ page: '/page.tsx', worker: '/worker.ts', users: ['/shell.ts'], read });
}

it("takes common files and packages from the worker, except those of the page's first download", () => {
  const { files, imports } = plan();
  expect([...files]).toEqual(['/parser.ts', '/small.ts']);
  expect([...imports.keys()]).toEqual(['/shell.ts']);
  expect(imports.get('/shell.ts')!.map(({ file }) => file)).toEqual(['/parser.ts', 'yaml']);
});

it('refuses a second copy of a class, which `instanceof` would not recognize', () => {
  expect(() => plan({ '/small.ts': 'export class Small {}' })).toThrow('class in /small.ts');
});

it('exports each value once, and imports it under its local name', () => {
  const parser = plan().imports.get('/shell.ts')![0]!;
  const exports = new SharedExports([parser, parser]);
  expect(exports.code).toBe('export { parse as $0 } from "/parser.ts";');
  expect(exports.redirect(parser, 'shared')).toBe('import { $0 as read } from "shared";');
});
