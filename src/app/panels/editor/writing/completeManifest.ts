import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { resolvesToText } from '../../../../engine/go/yaml/yamlScalar.ts';
import { indentOf, isItem, neighbor } from '../../../../clients/kubectl/repair/outline.ts';
import type { Completion } from '../../../../course/lessons/completions.ts';
import { COMMON_FIELDS, COMMON_VALUES, EXCLUSIVE_FIELDS, QUANTITY_KEYS } from './common.ts';
import { referredText, type Referrer, SUGGESTED_LABELS, SUGGESTED_VALUES } from './references.ts';
import type { YamlEntry } from './scanYaml.ts';
import {
  asEntry,
  entriesBelow,
  isAligned,
  ITEM,
  scalarAt,
  scanDocument,
  scanDocuments,
} from './scanYaml.ts';
import type { SchemaField } from './schemaField.ts';
import {
  fieldBelow,
  holdsQuantities,
  requiredIn,
  rowFor,
  schemaField,
  schemaKinds,
} from './schemaField.ts';
import { skeletonNames } from './skeletonNames.ts';
import { skeletons } from './skeletons.ts';

/** The user's other manifests and cluster. */
export interface ValueSources {
  readonly texts: () => readonly string[];
  /** The Namespace of objects that name none. */
  readonly namespace: string;
  /** The images that a lesson's task asks for. */
  readonly images?: readonly string[];
  /** The only kinds whose skeletons are offered. */
  readonly skeletonKinds?: readonly string[] | undefined;
  readonly stored: (kinds: readonly string[], namespace: string) => Promise<readonly unknown[]>;
}

interface ManifestCompletion extends Completion {
  readonly field?: SchemaField;
}

/** The word at the caret, and what is around it. */
interface Caret {
  readonly schema: JsonSchema;
  readonly sources: ValueSources | undefined;
  readonly lines: readonly string[];
  readonly root: YamlEntry;
  readonly entry: YamlEntry;
  readonly isQuoted: boolean;
  readonly hasColon: boolean;
}

/** A placeholder for the word at the caret while the text is read. */
const WORD = '\0';

/** Longer lines are data, and searching them for a word would be slow. */
const LINE_MAX = 2000;

/** Values come from the documents within this many lines of the caret, so that a long file delays no key. */
const NEARBY_LINES = 1000;

const wordsIn = (text = ''): readonly string[] => text.match(/\S+/g) ?? [];

const isFinished = (value: string): boolean => /^[\w./][\w./:@-]*$/.test(value);

function inOrder(names: readonly string[], first: readonly string[]): readonly string[] {
  return [...new Set([...first.filter((name) => names.includes(name)), ...names])];
}

function referrer({ root, lines, entry }: Caret, sources: ValueSources, map: YamlEntry): Referrer {
  const namespaceIn = (document: YamlEntry): string =>
    scalarAt(document, 'metadata', 'namespace') || sources.namespace;
  const find: Referrer['find'] = async (kinds, namespace = namespaceIn(root)) => {
    const others = sources.texts().filter((text) => kinds.some((kind) => text.includes(kind)));
    const written = [
      ...scanDocuments(lines, entry.line - NEARBY_LINES, entry.line + NEARBY_LINES),
      ...others.flatMap((text) => scanDocuments(text.split(/\r?\n/))),
    ]
      .filter((each) => kinds.includes(scalarAt(each, 'kind')))
      .filter((each) => namespace === '' || namespaceIn(each) === namespace);
    return [...written, ...(await sources.stored(kinds, namespace)).map((one) => asEntry(one))];
  };
  return { root, map, find, guesses: true, namespace: sources.namespace };
}

/** Quotes a string that YAML would read as something else, and every string in JSON. */
function asString({ isQuoted, root }: Caret, text: string): string {
  const isPlain = !root.bracket && resolvesToText(text) && /^[\w./].*(?<!:)$/.test(text);
  return isQuoted || isPlain ? text : JSON.stringify(text);
}

async function labelsFor(
  caret: Caret,
  map: YamlEntry,
): Promise<readonly (readonly [string, string])[]> {
  const gather = rowFor(SUGGESTED_LABELS, schemaField(caret.schema, map)!);
  if (!gather || !caret.sources) return [];
  return (await gather(referrer(caret, caret.sources, map.parent!)))
    .flatMap(({ children }) => children)
    .flatMap(({ key, value }) =>
      isFinished(key) && isFinished(value) ? [[key, value] as const] : [],
    );
}

/** Returns the kinds of the document's API version, or the versions of its kind. */
function kindsOrVersions({ schema, root, entry }: Caret): readonly string[] {
  const known = schemaKinds(schema);
  const all = inOrder(
    known.map(({ kind }) => kind),
    [...skeletons(skeletonNames([])).keys()],
  ).flatMap((kind) => known.filter((each) => each.kind === kind));
  const [kind, version] = [scalarAt(root, 'kind'), scalarAt(root, 'apiVersion')];
  const fitting = all.filter((each) => each.kind === kind || each.version === version);
  return (fitting.length > 0 ? fitting : all).map((each) =>
    entry.key === 'kind' ? each.kind : each.version,
  );
}

async function values(caret: Caret, field: SchemaField): Promise<readonly Completion[]> {
  const { entry, sources, root } = caret;
  const { type = 'string', enum: allowed } = field.schema;
  if (!sources || type === 'object') return [];
  if (type === 'array') {
    const below = caret.lines[neighbor(caret.lines, entry.line, 1)] ?? '';
    if (caret.isQuoted || (isItem(below) && indentOf(below) >= entry.column)) return [];
    const items = await values(caret, fieldBelow(caret.schema, field, ITEM)!);
    return items.map((item) => ({ ...item, text: `[${item.text}]` }));
  }
  const map = entry.parent!;
  const referred = (await rowFor(SUGGESTED_VALUES, field)?.(referrer(caret, sources, map))) ?? [];
  const labels = (await labelsFor(caret, map)).filter(([key]) => key === entry.key);
  const all = [
    ...(map === root && ['apiVersion', 'kind'].includes(entry.key) ? kindsOrVersions(caret) : []),
    ...(field.id === 'Container.image' ? (sources.images ?? []) : []),
    ...referred.map((each) => referredText(entry, each)).filter(isFinished),
    ...labels.map(([, value]) => value),
    ...(allowed ?? wordsIn(type === 'boolean' ? 'true false' : rowFor(COMMON_VALUES, field))),
  ];
  return all.map(String).flatMap((label) => {
    const isBare = type === 'boolean' || (type.includes('integer') && /^\d+$/.test(label));
    if (label === '' || (isBare ? caret.isQuoted : type === 'integer')) return [];
    return { label, text: isBare ? label : asString(caret, label), kind: 'value' };
  });
}

/** Returns a key with what leads to its value. */
function keyText(caret: Caret, map: YamlEntry, name: string, { type }: JsonSchema): string {
  const key = asString(caret, name);
  if (caret.hasColon || caret.isQuoted) return key;
  if (map !== caret.entry && caret.entry.children.length > 0) return `${key}:`;
  if (map.bracket) return `${key}: `;
  return `${key}:${type === 'array' ? '\n  - ' : type === 'object' ? '\n  ' : ' '}`;
}

/** Returns whether a field can hold the lines that are already indented below the caret. */
function holdsLinesBelow({ entry }: Caret, map: YamlEntry, { type }: JsonSchema): boolean {
  const [first] = entry.children;
  return map === entry || !first || type === (first.key === ITEM ? 'array' : 'object');
}

function keys(caret: Caret, map: YamlEntry, parent: SchemaField): readonly ManifestCompletion[] {
  const required = requiredIn(parent.schema);
  const all = holdsQuantities(parent)
    ? wordsIn(rowFor(QUANTITY_KEYS, parent) ?? 'cpu memory')
    : Object.keys(parent.schema.properties ?? {});
  const common = inOrder(all, wordsIn(COMMON_FIELDS[parent.id] ?? COMMON_FIELDS[parent.struct]));
  const present = all.filter((name) => map.children.some(({ key }) => key === name));
  const isExclusive = (name: string) => EXCLUSIVE_FIELDS.get(parent.struct)?.test(name);
  return inOrder(
    common,
    common.filter((name) => required.includes(name)),
  )
    .filter((name) => !present.includes(name) && !(isExclusive(name) && present.some(isExclusive)))
    .flatMap((label) => {
      const field = fieldBelow(caret.schema, parent, label)!;
      if (!caret.hasColon && !holdsLinesBelow(caret, map, field.schema)) return [];
      const text = keyText(caret, map, label, field.schema);
      return { label, text, field, kind: required.includes(label) ? 'required' : 'optional' };
    });
}

/** Returns what can begin an item of a list. */
async function itemStarts(caret: Caret, item: SchemaField): Promise<readonly ManifestCompletion[]> {
  if (item.schema.type !== 'object') return values(caret, item);
  return caret.entry.parent!.bracket || caret.isQuoted ? [] : keys(caret, caret.entry, item);
}

/** Returns skeletons that refer to the nearest objects above the caret, or else below it or in other files. */
function wholeObjects({ lines, entry: { line } }: Caret, sources: ValueSources): Completion[] {
  const names = skeletonNames([
    ...scanDocuments(lines, line - NEARBY_LINES, line).toReversed(),
    ...scanDocuments(lines, line, line + NEARBY_LINES),
    ...sources.texts().flatMap((text) => scanDocuments(text.split(/\r?\n/))),
  ]);
  return [...skeletons(names)]
    .filter(([kind]) => sources.skeletonKinds?.includes(kind) ?? true)
    .map(([label, text]) => ({ label, text, kind: 'skeleton' }));
}

async function atKey(caret: Caret): Promise<readonly ManifestCompletion[]> {
  const { entry, root, schema, hasColon, isQuoted } = caret;
  const map = entry.parent!;
  const field = schemaField(schema, map);
  if (!field || !(map.bracket || isAligned(entry))) return [];
  const item = fieldBelow(schema, field, ITEM);
  if (item) {
    const starts = map.bracket || hasColon ? [] : await itemStarts(caret, item);
    return starts.map((each) => ({ ...each, text: `- ${each.text.replace('\n', '\n  ')}` }));
  }
  const labels = (await labelsFor(caret, map))
    .filter(([name]) => !map.children.some(({ key }) => key === name))
    .map((pair): Completion => {
      const text = pair
        .slice(0, hasColon || isQuoted ? 1 : 2)
        .map((part) => asString(caret, part))
        .join(': ');
      return { label: text, text, kind: 'value' };
    });
  const isBlank = entriesBelow(root).length === 1 && !hasColon && !root.bracket;
  return [
    ...(isBlank && caret.sources ? wholeObjects(caret, caret.sources) : []),
    ...labels,
    ...keys(caret, map, field),
  ];
}

async function atValue(caret: Caret): Promise<readonly ManifestCompletion[]> {
  const field = schemaField(caret.schema, caret.entry);
  if (!field) return [];
  return caret.entry.key === ITEM ? itemStarts(caret, field) : values(caret, field);
}

/**
 * Returns what may replace the word at a place, the most likely first, and the columns of that word.
 * Without `sources` these are only the names of fields.
 */
export async function completeManifest(
  written: readonly string[],
  { line, column }: Pick<YamlEntry, 'line' | 'column'>,
  schema: JsonSchema,
  sources: ValueSources | undefined,
): Promise<{ from: number; to: number; completions: readonly ManifestCompletion[] }> {
  const text = written[line]!;
  const nothing = { from: column, to: column, completions: [] };
  if (text.length > LINE_MAX) return nothing;
  const from = text.slice(0, column).search(/(?:\w[\w./:@-]*)?$/);
  const to = column + /^(?:[\w./@-]|:(?=\w))*/.exec(text.slice(column))![0].length;
  const before = text.charAt(from - 1);
  const isQuoted = /["']/.test(before);
  const missingQuote = isQuoted && !text.includes(before, to) ? before : '';
  const lines = written.with(line, text.slice(0, from) + WORD + missingQuote + text.slice(to));
  const root = scanDocument(lines, line);
  const entry = entriesBelow(root).find(({ key, value }) => key === WORD || value === WORD);
  // A key in place of `image:nginx` would delete the value.
  if (!entry || (entry.key === WORD && text.slice(from, to).includes(':'))) return nothing;
  const hasColon = /^["']? *:/.test(text.slice(to));
  const caret = { schema, sources, lines, root, entry, isQuoted, hasColon };
  const all = await (entry.key === WORD ? atKey(caret) : atValue(caret));
  const unique = [...new Map(all.map((each) => [each.label, each])).values()];
  return {
    from,
    to,
    completions: unique.map((each) => ({ ...each, text: each.text + missingQuote })),
  };
}

/** Returns whether the text before the caret ends a value that was offered, so that nothing is left to complete. */
export function isCompleted(
  text: string,
  column: number,
  { from, completions }: { from: number; completions: readonly Completion[] },
): boolean {
  const typed = text.slice(from, column);
  const isAtEnd = !/^[\w./:@-]/.test(text.slice(column));
  return isAtEnd && completions.some((each) => each.kind === 'value' && each.text === typed);
}
