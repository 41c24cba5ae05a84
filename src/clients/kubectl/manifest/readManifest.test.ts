import { expect, test } from 'vitest';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { copyHints } from './copyHints.ts';

const HEAD = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n';

function mistake(text: string): string | undefined {
  return readManifest(text)[0]?.mistake?.message;
}

test.each([
  [`${HEAD}data: &d\n  k: *d\n`, "yaml: anchor 'd' value contains itself"],
  [`${HEAD}data: *d\n`, "yaml: unknown anchor 'd' referenced"],
  [`{"a":`.repeat(900) + '1' + '}'.repeat(900), 'yaml: line 1: exceeded max depth of 250'],
  ['['.repeat(10_000), 'yaml: line 1: exceeded max depth of 250'],
  [`${'- '.repeat(5_000)}a`, 'yaml: line 1: exceeded max depth of 250'],
])('a text that nests too deeply or without end is refused in words', (text, message) => {
  expect(mistake(text)).toBe(`error converting YAML to JSON: ${message}`);
});

test('aliases count as in Go: many of one short text are taken, aliases of aliases are not', () => {
  const names = Array.from({ length: 10_000 }, (_, i) => `  k${i}: *b`);
  const [many] = readManifest(`${HEAD}data:\n  b: &b text\n${names.join('\n')}\n`);
  expect(Object.keys((many!.value as { data: object }).data)).toHaveLength(10_001);
  const doubled = Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`);
  expect(mistake(`a0: &a0 x\n${doubled.join('\n')}\n`)).toContain('excessive aliasing');
});

const values = (text: string): unknown[] => readManifest(text).map((d) => d.mistake ?? d.value);

// The expected values and messages below were compared with kubectl 1.34.
test('[KC5] reads plain scalars as kubectl does', () => {
  const texts = 'e2 . E1 -. 1e _1 0x 0x_ 1:30 2001-01-01 = oN 1e999 ._5 + 0b2'.split(' ');
  expect(values(`[${texts.join(', ')}]`)).toEqual([texts]);
  expect(values('[0o14, 014, 08, 0X1f, -0b11, 1_000, 1e3, 1., +.5, 1_, .5_5, -0, y, ~]')).toEqual([
    [12, 12, 8, 31, -3, 1000, 1000, 1, 0.5, 1, 0.55, 0, true, null],
  ]);
});

test.each([
  [
    'v:\n  a: "x\ny"\n  b: [\n1,\nfoo\nbar\n]\n  c: 2',
    [{ v: { a: 'x y', b: [1, 'foo bar'], c: 2 } }],
  ],
  [`v:\n  a: '{\n    "k": 1\n  }'\nw: 1`, [{ v: { a: '{ "k": 1 }' }, w: 1 }]],
  ['v: [\n\t1\n]', [{ v: [1] }]],
  ['v: "a"#c', [{ v: 'a' }]],
  ['v: |+\n  a\n', [{ v: 'a\n' }]],
  ['{"a":"}\\""}{"a":2}\n{"a":3}', [{ a: '}"' }, { a: 2 }, { a: 3 }]],
  ['{"a":1}\n---\na: 2', [{ a: 1 }, { a: 2 }]],
  ['a: 1\rb: 2\r', [{ a: 1, b: 2 }]],
  ['a: 1\n---\n\ufeffa: 2', [{ a: 1 }, { a: 2 }]],
])('[KC5] accepts %j', (text, expected) => {
  expect(values(text)).toEqual(expected);
});

test('counts lines across JSON objects', () => {
  expect(readManifest('{\n"a":1}\n\n{"a":2}\n---\na: 3').map((d) => d.line)).toEqual([1, 4, 6]);
});

test.each([
  [
    'a: 1\nv: {{ .Values.x }}',
    'yaml: invalid map key: map[interface {}]interface {}{".Values.x":interface {}(nil)}',
    'line 2: {{ … }} is a template placeholder',
  ],
  [
    '```yaml\na: 1\n```',
    'yaml: found character that cannot start any token',
    'line 1: this Markdown code fence',
  ],
  [
    'a: 1\n```',
    'yaml: line 2: found character that cannot start any token',
    'line 2: this Markdown code fence',
  ],
  ['a\0:\0 \0b\0\n\0', 'yaml: control characters are not allowed', 'UTF-16'],
  [
    'data:\n  v: .inf',
    'json: unsupported value: +Inf',
    'line 2: YAML reads this value as a number',
  ],
])('[KC5] refuses %j and names the cause', (text, message, hint) => {
  expect(mistake(text)).toBe(`error converting YAML to JSON: ${message}`);
  expect(copyHints(text, 'a.yaml').join('')).toContain(hint);
});

test.each([
  ['// a note\n{"a": 1}', 'comments start with #'],
  ['cat <<EOF | kubectl apply -f -\na: 1\nEOF', 'a shell command'],
])('names what is not YAML in %j', (text, hint) => {
  expect(mistake(text)).toBeDefined();
  expect(copyHints(text, 'a.yaml')).toEqual([expect.stringContaining(hint)]);
});
