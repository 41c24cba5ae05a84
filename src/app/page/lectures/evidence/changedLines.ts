import { parseDocument } from 'yaml';
import { lineDiff } from '../../../base/kit/lineDiff.ts';
import type { Edit, Source } from './Evidence.ts';

/** A line of the YAML that an action has written, or one that it has removed. */
export interface ChangedLine {
  readonly kind: 'same' | 'added' | 'removed';
  readonly text: string;
  /** `Deployment web`; '' for the line between two documents. */
  readonly object: string;
  /** Its object has no previous version. */
  readonly isNew: boolean;
}

interface Manifest {
  readonly text: string;
  readonly object: string;
  readonly namespace: string;
}

const WRITING = /\s(?:apply|create|replace)\s/;
const HERE_DOCUMENT = /<<-? *['"]?(\w+)['"]?[^\n]*\n([^]*?)\n\s*\1$/gm;
/** After these programs, what is applied is no longer the text of the file. */
const REWRITING = /(?:^|[\s|;&(])(?:sed|awk|envsubst|yq|jq|kustomize)\s/;
const NAMESPACE_FLAG = /\s(?:-n|--namespace)[ =]+([\w-]+)/;
/** Comparing takes time that grows with the square of the lines. */
const DOCUMENT_MAX = 20_000;
const SEPARATOR: ChangedLine = { kind: 'same', text: '---', object: '', isNew: false };

function documentsIn(file: string, fallback = 'default'): readonly Manifest[] {
  const texts = file.replaceAll('\r', '').split(/^---.*\n/m);
  return texts.flatMap((text) => {
    if (text.length > DOCUMENT_MAX) return [];
    const document = parseDocument(text);
    const [kind, name, namespace] = [['kind'], ['metadata', 'name'], ['metadata', 'namespace']]
      .map((path) => document.getIn(path))
      .map((value) => (typeof value === 'string' ? value : ''));
    return kind ? { text, object: `${kind} ${name}`.trim(), namespace: namespace || fallback } : [];
  });
}

/** Returns the commands of an action, without the documents that were typed into them. */
function commandsIn({ script }: Source): string {
  return script?.is === 'line'
    ? script.text.replaceAll(HERE_DOCUMENT, (text) => text.split('\n')[0]!)
    : '';
}

function filesOf({ script }: Source): readonly string[] {
  if (script?.is !== 'line') return script ? [script.text] : [];
  if (!WRITING.test(script.text) || /--dry-run|--from-file|\s-k\s/.test(script.text)) return [];
  const typed = [...script.text.matchAll(HERE_DOCUMENT)].map((match) => match[2]!);
  return [...Object.values(script.files), ...typed];
}

const PARSED = new WeakMap<object, readonly Manifest[]>();

function manifestsOf(source: Source): readonly Manifest[] {
  const { script } = source;
  if (!script) return [];
  if (!PARSED.has(script)) {
    const commands = commandsIn(source);
    const namespace = NAMESPACE_FLAG.exec(commands)?.[1] ?? script.namespace;
    const files = REWRITING.test(commands) ? [] : filesOf(source);
    PARSED.set(
      script,
      files.flatMap((file) => documentsIn(file, namespace)),
    );
  }
  return PARSED.get(script)!;
}

const objectOf = ({ after }: Edit): string => documentsIn(after)[0]?.object ?? '';

/** Returns the objects whose YAML an action has written: `Deployment web`. */
export function writtenObjects(source: Source): readonly string[] {
  const own = manifestsOf(source).map(({ object }) => object);
  return own.length > 0 ? own : source.edits.map(objectOf).filter(Boolean);
}

function compare({ before, after }: Edit, object: string): readonly ChangedLine[] {
  const isNew = before === '';
  return lineDiff(before, after).map(({ kind, text }) => ({
    kind: isNew || kind === 'folded' ? 'same' : kind,
    text,
    object,
    isNew,
  }));
}

/** Returns the author's previous text of an object, unless a command has changed the object since. */
function previousText({ object, namespace }: Manifest, earlier: readonly Source[]): string {
  for (const source of earlier.toReversed()) {
    const own = manifestsOf(source);
    const found = own.find((one) => one.object === object && one.namespace === namespace);
    const isWritten = (): boolean => source.edits.some((edit) => objectOf(edit) === object);
    if (found && (!source.hasFailed || isWritten())) return found.text;
    if (own.length === 0 && isWritten()) break;
  }
  return '';
}

/**
 * Returns all lines that an action has written, compared with their previous version. The author's
 * text is preferred to the API server's, which has other formatting and many defaults.
 */
export function changedLines(source: Source, all: readonly Source[]): readonly ChangedLine[] {
  const earlier = all.slice(0, all.indexOf(source));
  const written = manifestsOf(source).map((manifest) => {
    const { object, text: after } = manifest;
    const before = previousText(manifest, earlier);
    const stored = source.edits.find((edit) => edit.before !== '' && objectOf(edit) === object);
    return compare(before === '' && stored ? stored : { before, after }, object);
  });
  const documents =
    written.length > 0
      ? written
      : source.edits.filter(objectOf).map((edit) => compare(edit, objectOf(edit)));
  return documents.flatMap((lines, i) => (i === 0 ? lines : [SEPARATOR, ...lines]));
}
