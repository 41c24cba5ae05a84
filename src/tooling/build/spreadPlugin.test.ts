import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { spreadPlugin } from './spreadPlugin.ts';

type Render = (this: { parse: typeof parseAst }, code: string) => { code: string } | undefined;

function rendered(code: string): string | undefined {
  const render = spreadPlugin().renderChunk as unknown as Render;
  return render.call({ parse: parseAst }, code)?.code;
}

function valueOf(code: string): unknown {
  // oxlint-disable-next-line typescript/no-implied-eval
  return new Function(`${code}\nreturn value;`)();
}

test('copies with changed fields are written otherwise and mean the same', () => {
  const literals = [
    '{ ...a, y: 3 }',
    '{ ...a, y: 3, z: { ...b, [k]: a }, ...b, w() {}, k, }',
    '{ ...a, ...(k ? { x: 5 } : {}), y: undefined /* why */ }',
  ];
  for (const literal of literals) {
    const code = `const a = { x: 1, y: 2 }, b = { y: 4, q: 0 }, k = 'k'; const value = ${literal};`;
    const now = rendered(code)!;
    expect(now).toContain('...$empty, ...a');
    const keys = (text: string): string => JSON.stringify(Object.entries(valueOf(text) as object));
    expect(keys(now)).toBe(keys(code));
  }
});

test('other literals stay as they are', () => {
  const literals = ['{ ...a }', '{ x: 1, ...a }', '{ ...a, get y() { return 1 } }'];
  for (const literal of literals)
    expect(rendered(`const a = {}, value = ${literal};`)).toBe(undefined);
});
