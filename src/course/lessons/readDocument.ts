import * as v from 'valibot';
import type { Document } from 'yaml';
import { isMap, isNode, isPair, isScalar, isSeq, LineCounter, parseDocument, visit } from 'yaml';
import { oddCharacters } from '../../clients/kubectl/manifest/oddCharacters.ts';

/** The length of the longest lesson, lecture or course file without its bitmaps, in characters. */
export const FILE_MAX = 200_000;

/** The size of the largest file with its bitmaps, in bytes. No larger file can be dropped on the page. */
export const FILE_WITH_IMAGES_MAX = 10_000_000;

const BITMAP_DATA = /(data:image\/(?:png|jpeg|webp);base64,)[A-Za-z\d+/=]+/g;

/** Returns a file's text without the data of its bitmaps. Each is one word, which costs a parser little. */
export function withoutBitmaps(text: string): string {
  return text.replaceAll(BITMAP_DATA, '$1');
}

/** Returns how much text a file can still take within both limits. */
export function roomLeft(text: string): number {
  const rest = withoutBitmaps(text);
  const bytes = text.length - rest.length + new TextEncoder().encode(rest).length;
  return Math.min(FILE_MAX - rest.length, FILE_WITH_IMAGES_MAX - bytes);
}

/** Returns whether a file exceeds either limit. */
export function isTooLarge(text: string): boolean {
  return text.length > FILE_WITH_IMAGES_MAX || roomLeft(text) < 0;
}

/** A mistake in a file. The page has a text for each code (`problem.CODE`), which includes the detail. */
export interface Problem {
  readonly file?: string;
  readonly line: number;
  readonly code: string;
  readonly detail: string;
}

/** The content of a file, or its mistakes. */
export type Read<T> = { readonly value: T } | { readonly problems: readonly Problem[] };

/** The keys and indexes that lead to a value. */
export type Path = readonly unknown[];

/** Parsed YAML with its positions. */
export interface Located {
  readonly data: unknown;
  /** Returns the line of a value, or of its nearest parent that exists. */
  readonly lineOf: (path: Path) => number;
}

/** Returns a result with one mistake. */
export function refusal(code: string, detail = '', line = 1): Read<never> {
  return { problems: [{ line, code, detail }] };
}

function offsetOf(node: unknown, [key, ...rest]: Path): number | undefined {
  const pair = isMap(node)
    ? node.items.find((p) => isScalar(p.key) && String(p.key.value) === key)
    : undefined;
  const item = isSeq(node) && typeof key === 'number' ? node.items[key] : undefined;
  const first = pair?.key ?? item;
  return isNode(first) ? (offsetOf(pair?.value ?? item, rest) ?? first.range?.[0]) : undefined;
}

/** Fields that are compared with a text of the cluster. */
const COMPARED = new Set<unknown>(['equals', 'contains', 'value', 'answer', 'labels']);

/** The paths at which the value of an experiment's control is defined or chosen. */
const CONTROL_VALUE =
  /^controls\.(?:default|values(?:\.name|\.to)?)$|^(?:compare|goal\.solution|\w+\.when\.chosen|chapters\.steps\.values)\./;

/** Returns whether a path leads into data that an action or a control sends to the cluster unchanged. */
export function isPayload(path: Path): boolean {
  const keys = path.filter((key) => typeof key === 'string');
  if (keys[0] === 'controls' && keys[2] === 'to') return true;
  return keys.some((key, i) => keys[i - 1] === 'do' && /^(body|command|query|headers)$/.test(key));
}

/** Keeps the numbers of these fields as written: `equals: 1.30` does not mean 1.3. */
function keepSpelling(doc: Document): void {
  visit(doc, {
    Scalar(_, node, path) {
      const keys = path.flatMap((p) => (isPair(p) && isScalar(p.key) ? [p.key.value] : []));
      const isCompared = keys.some((key) => COMPARED.has(key)) && !isPayload(keys);
      const isVersion = /^\d+\.\d*0$/.test(node.source ?? '') && CONTROL_VALUE.test(keys.join('.'));
      if ((isCompared || isVersion) && typeof node.value === 'number') node.value = node.source;
    },
  });
}

/** A value that begins with the markup of a text, which YAML reads as its own syntax. */
const MARKUP_FIRST = /^\s*(?:- +)*(?:[\w-]+: +|- +)(`|\*\*)/;

/** An unquoted value with a colon, which YAML takes for another key. Wrong indentation causes the same errors. */
const INNER_COLON = /\w: +[^\s'"{[#][^:#]*:(?: |$)/;
const NESTING_ERROR = /^(?:Nested mappings|Block collections)/;

/** Replaces the parser's message about such values by the advice to quote them. */
function withQuoteAdvice(lines: readonly string[], problem: Problem): Problem {
  if (problem.code !== 'yaml') return problem;
  if (NESTING_ERROR.test(problem.detail) && INNER_COLON.test(lines[problem.line - 1] ?? ''))
    return { ...problem, code: 'colon', detail: '' };
  // The error of an unresolved alias has no position.
  const line = /alias/i.test(problem.detail)
    ? lines.findIndex((l) => MARKUP_FIRST.exec(l)?.[1] === '**') + 1
    : problem.line;
  const detail = MARKUP_FIRST.exec(lines[line - 1] ?? '')?.[1];
  return detail ? { line, code: 'markup', detail } : problem;
}

/** Adds the likely causes to the mistakes of a text that was copied from a web page or a slide. */
export function withHints<T>(text: string, read: Read<T>): Read<T> {
  if ('value' in read || isTooLarge(text)) return read;
  const lines = withoutBitmaps(text).split(/\r?\n/);
  const hints = oddCharacters(lines).map(({ code, line }) => ({ line, code, detail: '' }));
  return { problems: [...hints, ...read.problems.map((p) => withQuoteAdvice(lines, p))] };
}

/** Removes a byte order mark and carriage returns. */
export function normalized(source: string): string {
  return source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
}

/** Parses one YAML document. */
export function readDocument(text: string): Read<Located> {
  return isTooLarge(text) ? refusal('tooLarge') : parseLocated(text);
}

/** Parses one YAML document whose size the caller has checked. */
export function parseLocated(text: string): Read<Located> {
  const lineCounter = new LineCounter();
  const lineAt = (offset = 0): number => Math.max(1, lineCounter.linePos(offset).line);
  try {
    const doc = parseDocument(text, { lineCounter, prettyErrors: false, logLevel: 'error' });
    const [error] = doc.errors;
    if (error?.code === 'MULTIPLE_DOCS') return refusal('documents', '', lineAt(error.pos[0]));
    if (error) return refusal('yaml', error.message, lineAt(error.pos[0]));
    keepSpelling(doc);
    return { value: { data: doc.toJS(), lineOf: (path) => lineAt(offsetOf(doc.contents, path)) } };
  } catch (error) {
    return refusal('yaml', (error as Error).message);
  }
}

function problemOf(issue: v.GenericIssue, { lineOf }: Located): Problem {
  const path = issue.path?.map((p) => p.key) ?? [];
  const line = lineOf(path);
  if (issue.kind === 'validation') {
    const [code = '', ...detail] = issue.message.split(' ');
    return { line, code, detail: detail.join(' ') };
  }
  if (issue.expected === 'never') return { line, code: 'unknown', detail: String(path.at(-1)) };
  if (issue.input === undefined) return { line, code: 'missing', detail: String(path.at(-1)) };
  if (issue.expected === 'Array') return { line, code: 'list', detail: '' };
  if (issue.expected === 'Object') return { line, code: 'map', detail: '' };
  return { line, code: 'expected', detail: (issue.expected ?? '').replace(/["()]/g, '') };
}

/** Validates a document against a schema. */
export function validate<S extends v.GenericSchema>(
  schema: S,
  doc: Located,
): Read<v.InferOutput<S>> {
  const result = v.safeParse(schema, doc.data, { abortPipeEarly: true });
  if (result.success) return { value: result.output };
  return { problems: result.issues.map((i) => problemOf(i, doc)).sort((a, b) => a.line - b.line) };
}
