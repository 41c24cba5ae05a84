import { equalJson, isMap } from '../../../engine/go/json/jsonValue.ts';
import type { FieldEdit, FieldPath } from '../../../protocol/problems.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import { writtenObjects } from './fieldPlace.ts';
import { rewriteDocument } from './rewriteDocument.ts';

/** Returns a field of a value, or undefined. */
export function valueAt(value: unknown, path: FieldPath): unknown {
  return path.reduce<unknown>((v, step) => (v as Record<string, unknown> | null)?.[step], value);
}

/** Returns a copy of a value with an edit made at `path`. Maps on the way are created. */
function edited(value: unknown, path: FieldPath, edit: FieldEdit): unknown {
  const [step, ...rest] = path;
  if (step === undefined) {
    if (edit.op === 'remove') return undefined;
    if (edit.op === 'set') return edit.value;
    const list = Array.isArray(value) ? (value as unknown[]) : [];
    // A fix that is pressed twice adds its item once.
    return list.some((item) => equalJson(item, edit.value)) ? list : [...list, edit.value];
  }
  const inner = edited(valueAt(value, [step]), rest, edit);
  if (typeof step === 'number')
    return ((value ?? []) as unknown[]).toSpliced(step, 1, ...(inner === undefined ? [] : [inner]));
  const entries = Object.entries({ ...(value as object), [step]: inner });
  return Object.fromEntries(entries.filter(([, v]) => v !== undefined));
}

/** Returns whether a value has the field that an edit removes, or the list items that it changes. */
function fits(value: unknown, { op, path }: FieldEdit): boolean {
  const needed =
    op === 'remove' ? path.length : path.findLastIndex((s) => typeof s === 'number') + 1;
  return valueAt(value, path.slice(0, needed)) !== undefined;
}

/** Returns the edits that turn one value into another. `path` is where both lie. */
export function editsBetween(from: unknown, to: unknown, path: FieldPath): readonly FieldEdit[] {
  if (equalJson(from, to)) return [];
  if (to === undefined) return [{ op: 'remove', path }];
  if (Array.isArray(from) && Array.isArray(to) && from.length === to.length)
    return to.flatMap((item, i) => editsBetween(from[i], item, [...path, i]));
  if (!isMap(from) || !isMap(to)) return [{ op: 'set', path, value: to }];
  return Object.keys({ ...from, ...to }).flatMap((k) => editsBetween(from[k], to[k], [...path, k]));
}

/**
 * Converts edits of a stored object to edits of its manifest, whose containers and other named items
 * may be in another order. Returns undefined if the manifest lacks one of the items.
 */
export function inOwnOrder(
  edits: readonly FieldEdit[],
  stored: unknown,
  written: unknown,
): readonly FieldEdit[] | undefined {
  const own = edits.map((edit) => {
    const path: (string | number)[] = [];
    for (const [depth, step] of edit.path.entries()) {
      const name = valueAt(stored, [...edit.path.slice(0, depth + 1), 'name']);
      const list = valueAt(written, path);
      const hasName = (item: unknown): boolean => valueAt(item, ['name']) === name;
      const hasMoved = name !== undefined && Array.isArray(list) && !hasName(list[Number(step)]);
      path.push(hasMoved ? list.findIndex(hasName) : step);
    }
    return { ...edit, path };
  });
  return own.some(({ path }) => path.includes(-1)) ? undefined : own;
}

/**
 * Returns a manifest with edits made to its object `key`, and all other text as it is. Returns
 * undefined if it lacks the object, or a part of it that the edits need.
 */
export function editManifest(
  manifest: string,
  key: string,
  edits: readonly FieldEdit[],
  namespace = 'default',
): string | undefined {
  const written = writtenObjects(manifest, namespace).get(key);
  if (!written) return undefined;
  const { doc, prefix } = written;
  let wanted = doc.value;
  for (const edit of edits) {
    if (!fits(valueAt(wanted, prefix), edit)) return undefined;
    wanted = edited(wanted, [...prefix, ...edit.path], edit);
  }
  return withDocument(manifest, doc, wanted);
}

/** Returns a YAML file with edits made to one of its documents, which need not be an object of a known kind. */
export function editDocument(
  text: string,
  doc: ManifestDocument,
  edits: readonly FieldEdit[],
): string {
  const wanted = edits.reduce((value, edit) => edited(value, edit.path, edit), doc.value);
  return withDocument(text, doc, wanted);
}

function withDocument(manifest: string, doc: ManifestDocument, wanted: unknown): string {
  const text = manifest.replace(/\r\n?/g, '\n');
  const old = doc.text.trimEnd();
  const lineStart = text.split('\n', doc.startLine - 1).reduce((n, l) => n + l.length + 1, 0);
  const start = text.indexOf(old, lineStart);
  const rewritten = rewriteDocument(`${old}\n`, wanted).trimEnd();
  const result = text.slice(0, start) + rewritten + text.slice(start + old.length);
  return manifest.includes('\r\n') ? result.replaceAll('\n', '\r\n') : result;
}
