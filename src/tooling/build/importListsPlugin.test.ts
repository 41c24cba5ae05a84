import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { packImportLists } from './importListsPlugin.ts';

const FILES = [
  './Bar-a_b-C1d2.js',
  './key-round--FlN-y7b.js',
  './bar.texts',
  './base-11111111.css',
  './Bar-22222222.css',
  './Dock-33333333.js',
];

const tableOf = (files: readonly string[]): string =>
  `const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=${JSON.stringify(files)})))=>i.map(i=>d[i]);\n`;

/** Packs and runs a script in which `import()` returns the name of its file. */
function run(script: string): unknown {
  const packed = packImportLists(tableOf(FILES) + script);
  return runInNewContext(packed.replaceAll('import(', 'String('));
}

it('keeps the files of each import, with its own first and its stylesheets in their order', () => {
  const [bar, icon, texts, baseStyle, barStyle, dock] = FILES;
  expect(run('[__vite__mapDeps([0,1,2,3,4]),__vite__mapDeps([5,1,0,4,3])]')).toEqual([
    [bar, icon, texts, baseStyle, barStyle],
    [dock, bar, icon, barStyle, baseStyle],
  ]);
});

it('names a file once, and imports the same files', () => {
  const script = `__vite__mapDeps([0,1]);__vite__mapDeps([5,0]);
    [import(\`${FILES[5]}\`),import(\`${FILES[0]}\`),import("./alone-44444444.js")]`;
  expect(run(script)).toEqual([FILES[5], FILES[0], './alone-44444444.js']);
  expect(packImportLists(tableOf(FILES) + script).match(/Dock/g)).toHaveLength(1);
});

it('fails the build if Vite writes its lists in another form', () => {
  expect(() => packImportLists('import("./alone-44444444.js")')).toThrow('another form');
  expect(() => run('__vite__mapDeps(0,1)')).toThrow('another form');
});
