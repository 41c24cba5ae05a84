import { describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { Prng } from '../../../../engine/sim/Prng.ts';
import { indentOf } from '../../../../clients/kubectl/repair/outline.ts';
import { Indenter } from './Indenter.ts';
import { indentAfter, LEVEL } from './indentRules.ts';
import { outerColumn } from './outdent.ts';

/** What Monaco and the plain field do with a key at the end of a line. `\b` is Backspace. */
class Field {
  readonly #indenter: Indenter;
  readonly #lines: string[];
  #line: number;

  constructor(above = '', below?: string, indenter = new Indenter()) {
    this.#indenter = indenter;
    this.#lines = above.split('\n');
    this.#line = this.#lines.length - 1;
    if (below !== undefined) this.#lines.push(...below.split('\n'));
  }

  get text(): string {
    return this.#lines.join('\n');
  }

  get column(): number {
    return this.#lines[this.#line]!.length;
  }

  type(keys: string): this {
    for (const key of keys) this.#press(key);
    return this;
  }

  #press(key: string): void {
    const [lines, at] = [this.#lines, this.#line];
    if (key === '\b') {
      const isBlank = lines[at]!.trim() === '';
      const outer = isBlank && (outerColumn(lines, at, this.column) ?? this.column - LEVEL);
      lines[at] = lines[at]!.slice(0, outer === false ? -1 : outer);
      return;
    }
    if (key === '\t') return void (lines[at] += ' '.repeat(LEVEL));
    for (const { line, from, to } of this.#indenter.beforeKey(lines, at, this.column, key))
      lines[line] = lines[line]!.slice(from - to);
    if (key !== '\n') return void (lines[at] += key);
    lines.splice(++this.#line, 0, ' '.repeat(indentAfter(lines[at]!)));
    if (lines[at]!.trim() === '') lines[at] = '';
  }
}

/** Types a line's indentation. */
type Way = (field: Field, spaces: number, random: Prng) => void;

const fromBook: Way = (field, spaces) => field.type(' '.repeat(spaces));

const withOurIndentation: Way = (field, spaces) => {
  while (field.column > spaces) field.type('\b');
  while (field.column < spaces) field.type('\t');
  // An odd column has no tab stop.
  if (field.column > spaces) field.type('\b').type(' '.repeat(spaces - field.column));
};

function typed(text: string, way: Way, random: Prng): string {
  const field = new Field();
  for (const line of text.split('\n')) {
    if (line !== '') way(field, indentOf(line), random);
    // People press a wrong key now and then, and delete it.
    for (const key of line.trimStart()) field.type(random.int(40) === 0 ? `x\b${key}` : key);
    field.type('\n');
  }
  return field.text.trimEnd();
}

const SOURCES = import.meta.glob<string>(
  [
    '../../../../course/scenarios/templates/*.yaml',
    '../../../../course/scenarios/courses/shop/write-*.yaml',
  ],
  { query: '?raw', import: 'default', eager: true },
);

interface Task {
  readonly example?: string;
  readonly writes?: Readonly<Record<string, string>>;
}

/** Returns a template, or the examples and solutions of a writing lesson. */
function manifestsIn([path, source]: readonly [string, string]): readonly string[] {
  if (path.includes('templates')) return [source];
  return (parse(source) as { tasks: Task[] }).tasks.flatMap(({ example, writes = {} }) =>
    Object.values(writes).concat(example ?? []),
  );
}

const inListStyle = (text: string, indentSeq: boolean): string =>
  parseAllDocuments(text)
    .map((document) => document.toString({ indentSeq, lineWidth: 0 }))
    .join('')
    .trimEnd();

const MANIFESTS = [...new Set(Object.entries(SOURCES).flatMap(manifestsIn))];

describe.each([
  ['indented lists', true],
  ['lists in the column of their key', false],
])('our manifests with %s', (_, indentSeq) => {
  const printed = MANIFESTS.map((text) => inListStyle(text, indentSeq));

  it.each([
    ['with every space', fromBook],
    ['with our indentation', withOurIndentation],
  ])('come out as printed when typed %s', (__, way) => {
    expect(printed.length).toBeGreaterThan(40);
    const random = new Prng(1);
    for (const text of printed) expect.soft(typed(text, way, random)).toBe(text);
  });
});

it('the examples of the lessons are printed in the columns that their keys have in the solution', () => {
  const startsOf = (text = ''): readonly string[] => text.match(/^ *(?:- )?\w+:/gm) ?? [];
  const lessons = Object.entries(SOURCES).filter(([path]) => !path.includes('templates'));
  const tasks = lessons.flatMap(([, source]) => (parse(source) as { tasks: Task[] }).tasks);
  const withExample = tasks.filter(({ example }) => example !== undefined);
  expect(withExample).not.toEqual([]);
  for (const { example, writes = {} } of withExample)
    expect(Object.values(writes).flatMap(startsOf)).toEqual(
      expect.arrayContaining([...startsOf(example)]),
    );
});

const head = (kind: string, apiVersion = 'v1'): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: web\n`;
const POD = `${head('Pod')}spec:\n  containers:\n    - name: web\n      image: nginx`;
const PORTS = `${POD}\n      ports:\n        - containerPort: 80`;
const LABELS = `${head('Pod')}  labels:\n    app: web`;
const SECRET = `${head('Secret')}stringData:\n  user: me`;
const SCRIPT = `${head('ConfigMap')}data:\n  script: |\n    echo`;

it.each([
  ['a key that an inner map could have', `${SECRET}\ntype: Opaque`],
  ['a key after an empty one', `${head('Pod')}  labels:\nspec:\n  nodeName: a`],
  [
    'the end of a block scalar',
    `${SCRIPT}\n\n      ---\n    kind: a\n---\n${SCRIPT}\nimmutable: true`,
  ],
  ['comments', `${head('Pod')}# What to run\nspec:\n# Where\n  nodeName: a\n  # How`],
  [
    'the order of kubectl get',
    'apiVersion: v1\ndata:\n  a: b\nkind: ConfigMap\nmetadata:\n  name: a',
  ],
  [
    'a list at the margin',
    `${head('Role', 'rbac.authorization.k8s.io/v1')}rules:\n- verbs:\n  - get\n- verbs:\n  - list`,
  ],
  ['a custom kind', `${head('Shop', 'example.com/v1')}spec:\n  size:\n    kind: large\nstock: 3`],
  [
    'a text that begins with a list',
    'images: # to replace\n- name: a\n- name: b\n  newTag: v2\n- name: c\nnamespace: dev',
  ],
  ['Compose', 'services:\n  db:\n    image: redis\nvolumes:\n  data:\nnetworks:\n  back:'],
  ['JSON', '{\n  "kind": "Pod",\n  "spec": {\n    "containers": [\n    ]\n  }\n}'],
  [
    'four spaces',
    'kind: Pod\nmetadata:\n    name: web\nspec:\n    containers:\n        -   name: a\n            image: b',
  ],
])('both ways give %s', (_, text) => {
  for (const way of [fromBook, withOurIndentation])
    expect(typed(text, way, new Prng(2))).toBe(text);
});

it.each([
  [head('Pod').trimEnd(), 'spec:', 0],
  [head('Pod').trimEnd(), 'namespace: dev', 2],
  [head('Pod').trimEnd(), 'sepc:', 2],
  [head('Shop', 'example.com/v1').trimEnd(), 'spec:', 0],
  [head('Shop', 'example.com/v1').trimEnd(), 'lables:', 2],
  [LABELS, 'spec:\n', 0],
  [LABELS, 'spec: \n', 0],
  [LABELS, '\bspec:', 0],
  [LABELS, 'spec: small\n', 4],
  [LABELS, 'name: web\n', 4],
  [LABELS, 'annotations:\n', 2],
  [LABELS, '# note', 4],
  [SECRET, 'type: git\n', 2],
  [POD, 'env:', 6],
  [POD, 'volumes:', 2],
  [POD, '- name: cache', 4],
  [POD, '---', 0],
  [PORTS, 'name: http', 10],
  [PORTS, '- name: metrics', 8],
  [PORTS, '- image: redis', 4],
  [PORTS, 'resources:', 6],
  [`${POD}\n      args:\n        - a`, 'env:', 6],
  [`${POD}\n      args:\n        - a`, '- env:prod', 8],
  [`${POD}\n      args: [`, 'spec:', 8],
  ['list:\n  - a', 'other: b', 0],
  // Spaces and Tab say where the line is.
  [POD, '  x: y', 2],
  [POD, '      volumes:', 6],
  [POD, '\tvolumes:', 8],
  [POD, '\b\b  - name: cache', 4],
  [POD, '    ---', 0],
  // A block scalar holds any text.
  [SCRIPT, 'immutable: true\n', 4],
  [SCRIPT, '- a', 4],
  [SCRIPT, '---', 4],
  [SCRIPT, '\b---', 0],
  [SCRIPT, '      fi', 6],
])('below %j, %j begins in column %i', (above, keys, column) => {
  const lines = new Field(above).type(`\n${keys}`).text.split('\n');
  expect(lines.slice(0, above.split('\n').length).join('\n')).toBe(above);
  expect(indentOf(lines[above.split('\n').length]!)).toBe(column);
});

it('keeps a line without spaces in the key or block scalar that waits for it', () => {
  const field = new Field().type(
    `${head('Secret')}stringData:\ntype: git\n  note: |\n---\ntype: a`,
  );
  expect(field.text).toBe(
    `${head('Secret')}stringData:\n  type: git\n  note: |\n    ---\n    type: a`,
  );
});

it('keeps the fields of a custom kind when its writer stops typing spaces', () => {
  const shop = head('Shop', 'example.com/v1');
  expect(new Field().type(`${shop}namespace: a`).text).toBe(`${shop}  namespace: a`);
  expect(new Field().type(`${shop}spec:\nsize: 1`).text).toBe(`${shop}spec:\n  size: 1`);
});

it('moves a line above others only if they keep their parent, or were missing it', () => {
  const [container, image] = [POD.slice(0, POD.lastIndexOf('\n')), '      image: nginx'];
  for (const keys of ['volumes:', '- name: cache'])
    expect(new Field(container, image).type(`\n${keys}`).text).toContain(`\n      ${keys}\n`);
  const missing = new Field(head('Pod').trimEnd(), '  containers: []').type('\nspec:');
  expect(missing.text).toBe(`${head('Pod')}spec:\n  containers: []`);
});

it('leaves a line that was not typed where it is', () => {
  const pasted = `${head('Pod')}  spec:`;
  expect(new Field(pasted).type('\n').text).toBe(`${pasted}\n    `);
});

it('does not take the spaces that were typed in one text for those of another', () => {
  const indenter = new Indenter();
  new Field('', undefined, indenter).type(`${PORTS}\n`);
  const script = `${SCRIPT} a\n    echo b`;
  expect(new Field(script, undefined, indenter).type('\n# c').text).toBe(`${script}\n    # c`);
});

it.each(['\b\b', '  '])('counts spaces from the margin after a line with only %j', (keys) => {
  expect(new Field(POD).type(`\n${keys}\n  volumes:`).text).toBe(`${POD}\n\n  volumes:`);
});
