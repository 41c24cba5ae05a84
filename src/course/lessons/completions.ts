import { TEMPLATES } from '../scenarios/templates.ts';
import { EXPERIMENT } from './experiment/Experiment.ts';
import { fileKindOf } from './fileKindOf.ts';
import { LECTURE } from './lecture/Lecture.ts';
import { LESSON } from './Lesson.ts';

/** A field or a value that may be written at a place of a lesson, lecture, experiment or manifest. */
export interface Completion {
  readonly label: string;
  /** What is inserted. A field that holds fields or a list ends on the next line. */
  readonly text: string;
  readonly kind: 'required' | 'optional' | 'value' | 'skeleton';
}

/** The parts of a valibot schema that completion reads. */
interface Node {
  readonly type: string;
  readonly entries?: Readonly<Record<string, Node>>;
  readonly wrapped?: Node;
  readonly item?: Node;
  readonly value?: Node;
  readonly options?: readonly unknown[];
  readonly literal?: unknown;
  readonly getter?: (input: unknown) => Node;
}

/** A key of a line with its value. `column` is where the key begins, after the dashes of lists. */
interface Line {
  readonly column: number;
  readonly isItem: boolean;
  readonly key: string | undefined;
  readonly value: string;
}

const SCHEMAS = { lesson: LESSON, lecture: LECTURE, experiment: EXPERIMENT };

/** A schema that depends on its input is asked about each of these, the usual one last. */
const SAMPLES = ['', { scene: '', control: '' }, {}];

const LINE = /^( *(- +)?)(?:([\w./-]+):(?: +|$))?(.*)$/;
/** Fields whose value is a file of the lesson or a template. */
const FILE_FIELDS = new Set(['apply', 'open', 'file']);
const LANGUAGES: Node = {
  type: 'object',
  entries: { en: { type: 'optional' }, ko: { type: 'optional' } },
};

function lineOf(text: string): Line {
  const [, lead = '', dash, key, value = ''] = LINE.exec(text) ?? [];
  return { column: lead.length, isItem: dash !== undefined, key, value };
}

/** Returns the fields of the map that line `at` belongs to, and the index of the line of its parent. */
function mapAround(lines: readonly Line[], at: number) {
  const { column } = lines[at]!;
  const fields = new Map<string, string>();
  const isBlank = (l: Line): boolean => l.key === undefined && /^(#|$)/.test(l.value) && !l.isItem;
  let first = at;
  for (let i = at - 1; i >= 0 && !lines[first]!.isItem; i--) {
    if (isBlank(lines[i]!) || lines[i]!.column > column) continue;
    if (lines[i]!.column < column) break;
    first = i;
  }
  for (const [i, line] of [...lines.entries()].slice(first)) {
    if (i === at || isBlank(line) || line.column > column) continue;
    if (line.column < column || (line.isItem && i > first)) break;
    if (line.key) fields.set(line.key, line.value.trim());
  }
  const parent = lines.findLastIndex((l, i) => i < first && !isBlank(l) && l.column < column);
  return { fields, parent };
}

/** Returns the alternatives of a schema without wrappers and lists. */
function alternatives(node: Node): readonly Node[] {
  // A text is a string or a map by language.
  if (node.getter?.({}).type === 'record') return [LANGUAGES];
  if (node.getter) return [...new Set(SAMPLES.map(node.getter))].flatMap(alternatives);
  const inner = node.wrapped ?? node.item;
  if (inner) return alternatives(inner);
  const isChoice = node.type === 'variant' || node.type === 'union';
  return isChoice ? (node.options as readonly Node[]).flatMap(alternatives) : [node];
}

function valuesOf(node: Node): readonly string[] {
  return alternatives(node).flatMap(({ type, options = [], literal }) => {
    if (type === 'picklist') return options.map(String);
    return type === 'literal' ? String(literal) : type === 'boolean' ? ['true', 'false'] : [];
  });
}

/** Returns the schemas of the map that a line belongs to. A `kind` or `sets` among its fields selects one. */
function mapsAt(root: Node, lines: readonly Line[], at: number): readonly Node[] {
  const { fields, parent } = mapAround(lines, at);
  const all = parent < 0 ? [root] : valuesAt(root, lines, parent).flatMap(alternatives);
  const key = fields.has('sets') ? 'sets' : 'kind';
  const kind = fields.get(key);
  const chosen = all.filter(
    (m) => kind && m.entries?.[key] && valuesOf(m.entries[key]).includes(kind),
  );
  return chosen.length > 0 ? chosen : all;
}

/** Returns the schemas of the value of a line's key. */
function valuesAt(root: Node, lines: readonly Line[], at: number): readonly Node[] {
  const { key = '' } = lines[at]!;
  return mapsAt(root, lines, at).flatMap(({ entries, value }) =>
    entries ? (Object.hasOwn(entries, key) ? entries[key]! : []) : (value ?? []),
  );
}

function fieldCompletion(label: string, node: Node, isRequired: boolean): Completion {
  const inner = node.wrapped ?? node;
  const holdsFields = !inner.getter && alternatives(inner).some((n) => n.entries ?? n.value);
  const rest = inner.item ? '\n  - ' : holdsFields ? '\n  ' : ' ';
  return { label, text: `${label}:${rest}`, kind: isRequired ? 'required' : 'optional' };
}

/** Returns the files that a line can name. A template is no figure. */
function fileNames(lines: readonly Line[], at: number): readonly string[] {
  const own = lines.flatMap(({ key, column }, i) =>
    key && column > 0 && lines[mapAround(lines, i).parent]?.key === 'files' ? key : [],
  );
  if (lines[mapAround(lines, at).parent]?.key === 'figure') return own;
  return [...own, ...TEMPLATES.map((t) => t.id)];
}

/** Returns what the schema allows at a place in block style. `line` and `column` count from 0. */
export function completionsAt(text: string, line: number, column: number): readonly Completion[] {
  const root = SCHEMAS[fileKindOf(text)] as unknown as Node;
  const lines = text.split(/\r?\n/).map((l, i) => lineOf(i === line ? l.slice(0, column) : l));
  const { key, value } = lines[line]!;
  const asValues = (labels: readonly string[]): readonly Completion[] =>
    [...new Set(labels)].map((label) => ({ label, text: label, kind: 'value' }));
  if (key !== undefined) {
    const nodes = valuesAt(root, lines, line);
    const isFile = nodes.length > 0 && FILE_FIELDS.has(key);
    return value.includes('{')
      ? []
      : asValues(isFile ? fileNames(lines, line) : nodes.flatMap(valuesOf));
  }
  if (!/^[\w/-]*$/.test(value)) return [];
  const maps = mapsAt(root, lines, line);
  const { fields } = mapAround(lines, line);
  const entries = new Map(maps.flatMap((m) => Object.entries(m.entries ?? {})));
  // Until a file has tasks or chapters, it can become a lesson or a lecture.
  if (maps[0] === root && !fields.has('tasks') && !entries.has('controls'))
    entries.set('chapters', LECTURE.entries.chapters as never);
  const isRequired = (name: string): boolean =>
    maps.every(({ entries: own }) => own?.[name] && !own[name].type.endsWith('optional'));
  const open = [...entries].filter(([name]) => !fields.has(name));
  return [
    ...open.map(([name, node]) => fieldCompletion(name, node, isRequired(name))),
    ...asValues(maps.flatMap(valuesOf)),
  ];
}
