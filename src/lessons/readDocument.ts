import * as v from 'valibot';
import { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';

/** Longest lesson or course file, in characters. */
export const FILE_MAX = 200_000;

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

/** Parses one YAML document. */
export function readDocument(text: string): Read<Located> {
  if (text.length > FILE_MAX) return refusal('tooLarge');
  const lineCounter = new LineCounter();
  const lineAt = (offset = 0): number => Math.max(1, lineCounter.linePos(offset).line);
  try {
    const doc = parseDocument(text, { lineCounter, prettyErrors: false, logLevel: 'error' });
    const [error] = doc.errors;
    if (error) return refusal('yaml', error.message, lineAt(error.pos[0]));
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
