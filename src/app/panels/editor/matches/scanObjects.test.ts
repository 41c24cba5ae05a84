import { expect, it } from 'vitest';
import { entryAt } from '../writing/scanYaml.ts';
import { scanObjects } from './scanObjects.ts';

const pod = (name: string): string => `kind: Pod\nmetadata:\n  name: ${name}\n`;

const scan = (id: number, ...documents: string[]) =>
  scanObjects({ id, name: 'pods.yaml', text: documents.join('---\n') }, 'default');

it('a key reads only its own document again', () => {
  const before = scan(1, pod('a'), pod('b'), pod('c'));
  const after = scan(1, pod('a'), pod('bb'), pod('c'));
  expect(after.map(({ key }) => key)).toEqual(['Pod/default/a', 'Pod/default/bb', 'Pod/default/c']);
  expect(after.map(({ root }, index) => root === before[index]!.root)).toEqual([true, false, true]);
  expect(after[0]!.file).toBe(after[1]!.file);
});

it('a new line moves the documents below it', () => {
  scan(1, pod('a'), pod('b'));
  const [, moved] = scan(1, `${pod('a')}\n`, pod('b'));
  expect(entryAt(moved!.root, 'kind')!.line).toBe(5);
});

it('two files with the same text share no entries', () => {
  expect(scan(1, pod('a'))[0]!.root).not.toBe(scan(2, pod('a'))[0]!.root);
});
