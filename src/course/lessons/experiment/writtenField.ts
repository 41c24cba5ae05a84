import type { Node } from 'yaml';
import { isCollection } from 'yaml';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { editDocument, valueAt } from '../../../clients/kubectl/apply/editManifest.ts';
import type { Entry } from '../../../clients/kubectl/apply/fieldPlace.ts';
import { entryEnd, entryOf } from '../../../clients/kubectl/apply/fieldPlace.ts';
import { newDocument } from '../../../clients/kubectl/apply/rewriteDocument.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import { lineOf, readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { Control } from './Experiment.ts';

/** Texts by their file names. */
export type Files = Readonly<Record<string, string>>;

/** A field in one of an experiment's files. */
export interface WrittenField {
  readonly file: string;
  readonly text: string;
  readonly doc: ManifestDocument;
  readonly path: FieldPath;
  readonly entry: Entry;
  /** It is inside braces or brackets. */
  readonly isInline: boolean;
}

const PARSED_MAX = 24;

const parsed = new Map<string, readonly ManifestDocument[]>();

/** Parses a file. The latest results are kept, because each control searches the same files several times. */
export function documentsIn(text: string): readonly ManifestDocument[] {
  const documents = parsed.get(text) ?? readManifest(text);
  parsed.delete(text);
  parsed.set(text, documents);
  if (parsed.size > PARSED_MAX) parsed.delete(parsed.keys().next().value!);
  return documents;
}

/** Returns a document's kind and name, as a control's `object` has them: `Service/web`. */
export function objectName({ value }: ManifestDocument): string {
  const parts = [valueAt(value, ['kind']), valueAt(value, ['metadata', 'name'])];
  return parts.filter((part) => typeof part === 'string').join('/');
}

/** Returns the fields that a control's `path`, `file` and `object` match. */
export function findFields(files: Files, control: Control): readonly WrittenField[] {
  if (!('path' in control) || !control.path) return [];
  const path = fieldPathSteps(control.path);
  const object = 'object' in control ? control.object : undefined;
  return Object.entries(files)
    .filter(([file]) => path.length > 0 && file === (control.file ?? file))
    .flatMap(([file, text]) =>
      documentsIn(text).flatMap((doc) => {
        if (object && !`${objectName(doc)}/`.startsWith(`${object}/`)) return [];
        const parent = path
          .slice(0, -1)
          .reduce(
            (node, step) => entryOf(node, step)?.value,
            doc.tree?.contents as Node | undefined,
          );
        const entry = entryOf(parent, path.at(-1)!);
        const isInline = isCollection(parent) && !!parent.flow;
        return entry ? [{ file, text, doc, path, entry, isInline }] : [];
      }),
    );
}

/** Returns the offsets in the file at which a field begins, its key ends, and its value ends. */
function rangeOf({ text, doc, entry }: WrittenField) {
  const above = text.split('\n', doc.startLine - 1).join('\n').length;
  const offset = text.indexOf(doc.text.trimEnd(), above);
  const start = offset + (entry.key ?? entry.value)!.range![0];
  return {
    lead: text.slice(text.lastIndexOf('\n', start) + 1, start),
    start,
    keyEnd: entry.key ? offset + entry.key.range![1] : start,
    end: offset + entryEnd(doc.text, entry),
  };
}

/** Returns a field's lines, and the text around its key or value on the first of them. */
export function linesOf(field: WrittenField, part: 'key' | 'value') {
  const { text, entry } = field;
  const { lead, start, keyEnd, end } = rangeOf(field);
  const [line, endLine] = [lineOf(text, start), lineOf(text, end)];
  const restFrom = (at: number): string => text.slice(at).split('\n', 1)[0]!;
  if (part === 'key') return { line, endLine, before: lead, after: restFrom(keyEnd) };
  const before = entry.key ? `${lead}${text.slice(start, keyEnd)}: ` : lead;
  return { line, endLine, before, after: line === endLine ? restFrom(end) : '' };
}

/** Returns the file with another value in the field. */
export function withValue(field: WrittenField, value: unknown): string {
  const { text, doc, path, entry, isInline } = field;
  if (equalJson(valueAt(doc.value, path), value)) return text;
  if (typeof value !== 'object') return editDocument(text, doc, [{ op: 'set', path, value }]);
  // A block is replaced as a whole, so that it has its author's order and nothing of the old one.
  const { lead, start, keyEnd, end } = rangeOf(field);
  const key = text.slice(start, keyEnd);
  const block = isInline
    ? `${key}${key && ': '}${JSON.stringify(value)}`
    : newDocument(entry.key ? { [path.at(-1)!]: value } : value).trimEnd();
  const indented = block.replaceAll('\n', `\n${' '.repeat(lead.length)}`);
  return text.slice(0, start) + indented + text.slice(end);
}

/** Returns the file with another key for the field. */
export function withKey(field: WrittenField, key: string): string {
  const { start, keyEnd } = rangeOf(field);
  return field.text.slice(0, start) + key + field.text.slice(keyEnd);
}

/** Returns the file without the field. */
export function withoutField({ text, doc, path }: WrittenField): string {
  return editDocument(text, doc, [{ op: 'remove', path }]);
}
