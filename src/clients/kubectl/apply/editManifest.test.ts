import { expect, it } from 'vitest';
import type { FieldEdit } from '../../../protocol/problems.ts';
import { editManifest, editsBetween } from './editManifest.ts';

const HEAD = 'apiVersion: v1\nkind: Service\nmetadata: {name: api}\n';
const around = (body: string): string =>
  `# first\n${HEAD.replace('api}', 'web}')}---\n${HEAD}${body}\n\n--- # last\n`;
const steps = (path: string) => path.split('.').map((s) => (/^\d+$/.test(s) ? Number(s) : s));
const set = (path: string, value: unknown): FieldEdit => ({ op: 'set', path: steps(path), value });
const add = (path: string, value: unknown): FieldEdit => ({
  ...set(path, value),
  op: 'append',
  value,
});
const remove = (path: string): FieldEdit => ({ op: 'remove', path: steps(path) });

it.each<[string, FieldEdit, string]>([
  ['a: {b: 8080, c: 1} # why', set('a.b', 80), 'a: {b: 80, c: 1} # why'],
  ['a: "x"', set('a', 'y'), 'a: "y"'],
  ["a: 'x'", set('a', 'y'), "a: 'y'"],
  ['a: x', set('a', 'yes'), 'a: "yes"'],
  ['a:\nb: 1', set('a', 'nginx:1.27'), 'a: nginx:1.27\nb: 1'],
  ['a: {b: 1}', set('a', { c: 'x' }), 'a: {c: x}'],
  ['a:\n    b: 1 # one\nz: 1', set('a.c.d', 2), 'a:\n    b: 1 # one\n    c:\n      d: 2\nz: 1'],
  ['a: |\n  one\n\n  db\nz: 1', set('a', 'one\n\ndb.data\n'), 'a: |\n  one\n\n  db.data\nz: 1'],
  ['a:\n- p: 1\n  q: 2', add('a', { q: 3, p: 4 }), 'a:\n- p: 1\n  q: 2\n- q: 3\n  p: 4'],
  ['a:\n  - {p: 1} # one', add('a', { p: 2 }), 'a:\n  - {p: 1} # one\n  - {p: 2}'],
  ['a: [{p: 1}]', add('a', { p: 2 }), 'a: [{p: 1}, {p: 2}]'],
  ['a: []', add('a', 1), 'a: [1]'],
  ['a:\n  b: 1 # gone\n  c: 2', remove('a.b'), 'a:\n  c: 2'],
  ['a:\n- b: 1\n  c: 2', remove('a.0.b'), 'a:\n- c: 2'],
  ['a:\n- b: 1\n- c: 2', remove('a.0'), 'a:\n- c: 2'],
  ['a: {b: 1, c: 2}', remove('a.c'), 'a: {b: 1}'],
  ['a:\n  b: 1\nz: 1', remove('a.b'), 'a: {}\nz: 1'],
  ['a: &l {b: 1}\nc: *l', set('c.b', 2), 'a: &l {b: 1}\nc: {b: 2}'],
  ['a: &l {b: 1}\nc: *l', set('a.b', 2), 'a: &l {b: 2}\nc: {b: 1}'],
])('changes only what it must in %j', (before, edit, after) => {
  expect(editManifest(around(before), 'Service/default/api', [edit])).toBe(around(after));
  const crlf = (body: string): string => around(body).replaceAll('\n', '\r\n');
  expect(editManifest(crlf(before), 'Service/default/api', [edit])).toBe(crlf(after));
});

it('keeps JSON as JSON, also in a List', () => {
  const list = (spec: object): string => {
    const item = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'api' }, spec };
    return JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [item] }, null, 2);
  };
  const edits = [set('spec.a', 'y'), set('spec.b', 'z')];
  expect(editManifest(list({ a: 'x' }), 'Service/default/api', edits)).toBe(
    list({ a: 'y', b: 'z' }),
  );
});

it('refuses edits of what the text lacks', () => {
  for (const edit of [set('a.1.b', 1), remove('c')])
    expect(editManifest(around('a: [{b: 1}]'), 'Service/default/api', [edit])).toBeUndefined();
});

it('finds the edits between two values', () => {
  expect(editsBetween({ a: [{ b: 1, c: 1 }], d: 1 }, { a: [{ b: 2, c: 1 }] }, ['s'])).toEqual([
    set('s.a.0.b', 2),
    remove('s.d'),
  ]);
});
