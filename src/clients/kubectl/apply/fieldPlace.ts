import type { Node, Pair } from 'yaml';
import { isAlias, isCollection, isMap, isScalar, isSeq } from 'yaml';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { UnknownTypeError } from '../../../engine/kubectl/errors.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import { manifestObjects } from '../manifest/manifestObjects.ts';
import type { Position } from '../manifest/positionOf.ts';
import { placeIn } from '../manifest/positionOf.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import { knownKind } from '../resources/customKinds.ts';
import { infoKey } from '../../../engine/kubectl/apply/applyRequests.ts';

/** Where a field is written. The columns enclose its key and value, as far as they are on `line`. */
export interface FieldPlace extends Position {
  /** The last line of its value. */
  readonly endLine: number;
  /** False if the text lacks the field. The place is then the key of the nearest field around it. */
  readonly exact: boolean;
}

/** An object of a manifest, with the path to it in its document: `['items', 2]` in a List. */
export interface WrittenObject {
  readonly info: Info;
  readonly doc: ManifestDocument;
  readonly prefix: FieldPath;
}

interface Parsed {
  readonly text: string;
  readonly namespace: string;
  readonly objects: ReadonlyMap<string, WrittenObject>;
  /** Documents of kinds that a CustomResourceDefinition may define later. */
  readonly unknown: readonly KubeObject[];
}

let last: Parsed | undefined;

const isKnown = ({ apiVersion = '', kind = '' }: KubeObject): boolean =>
  knownKind(apiVersion, kind) !== undefined;

/** Returns a manifest's objects by key. Of two with one key the later counts, as in an Apply. */
export function writtenObjects(
  text: string,
  namespace: string,
): ReadonlyMap<string, WrittenObject> {
  if (last?.text === text && last.namespace === namespace && !last.unknown.some(isKnown))
    return last.objects;
  const { infos, unusable } = manifestObjects(text, 'STDIN', { namespace, enforce: false });
  const objects = new Map(
    infos.map((info) => [
      infoKey(info),
      { info, doc: info.doc!, prefix: fieldPathSteps(info.prefix) },
    ]),
  );
  const unknown = unusable
    .filter(({ error }) => error instanceof UnknownTypeError)
    .map(({ doc }) => doc.value as KubeObject);
  last = { text, namespace, objects, unknown };
  return objects;
}

/** An entry of a map, or an item of a list, which has no key. */
export interface Entry {
  readonly key: Node | undefined;
  readonly value: Node | undefined;
}

/** Returns an entry that a map or list has itself, not through an alias. */
export function entryOf(node: unknown, step: string | number): Entry | undefined {
  if (isSeq<Node>(node)) {
    const value = typeof step === 'number' ? node.items[step] : undefined;
    return value && { key: undefined, value };
  }
  if (!isMap(node)) return undefined;
  const pair = (node.items as Pair<Node, Node | null>[]).findLast(
    ({ key }) => isScalar(key) && String(key.value) === String(step),
  );
  return pair && { key: pair.key, value: pair.value ?? undefined };
}

/** Returns the offset after a node's last character. Its own range includes comments and line ends. */
export function entryEnd(text: string, { key, value }: Entry): number {
  if (isCollection(value) && !value.flow) {
    const item = value.items.at(-1) as Node | Entry;
    return entryEnd(text, isMap(value) ? (item as Entry) : { key: undefined, value: item as Node });
  }
  return text.slice(0, (value ?? key)!.range![1]).trimEnd().length;
}

function placeOf(doc: ManifestDocument, entry: Entry, exact: boolean): FieldPlace {
  const start = (entry.key ?? entry.value)!.range![0];
  const end = entryEnd(doc.text, entry);
  const endLine = placeIn(doc, end, end).line;
  const whole = placeIn(doc, start, end);
  if (!entry.key || (exact && endLine === whole.line)) return { ...whole, endLine, exact };
  return { ...placeIn(doc, start, entry.key.range![1]), endLine, exact };
}

/** Returns a line, from 1, of a file that is written as a `|` block. */
function lineInBlock(doc: ManifestDocument, node: unknown, line: unknown): FieldPlace | undefined {
  if (!isScalar(node) || node.type !== 'BLOCK_LITERAL' || typeof line !== 'number')
    return undefined;
  const [start, end] = node.range!;
  const lines = doc.text
    .slice(start, end)
    .trimEnd()
    .split('\n', line + 1);
  const to = start + lines.join('\n').length;
  const place = placeIn(doc, to - lines.at(-1)!.trimStart().length, to);
  return { ...place, endLine: place.line, exact: true };
}

/**
 * Returns where a manifest has a field of the object `key` (`Service/shop/api`), or undefined if it
 * lacks the object. Objects that name no namespace are in `namespace`. An empty path is the name.
 */
export function fieldPlace(
  text: string,
  key: string,
  path: FieldPath,
  namespace = 'default',
): FieldPlace | undefined {
  const written = writtenObjects(text, namespace).get(key);
  if (!written) return undefined;
  const { doc, prefix } = written;
  const trail = (steps: FieldPath): readonly Entry[] => {
    const entries: Entry[] = [];
    let node: unknown = doc.tree!.contents;
    for (const step of [...prefix, ...steps]) {
      const entry = entryOf(isAlias(node) ? node.resolve(doc.tree!) : node, step);
      if (!entry) break;
      entries.push(entry);
      node = entry.value;
    }
    return entries.slice(prefix.length);
  };
  // The API server moves a Secret's `stringData` into `data`.
  const plain = path[0] === 'data' ? trail(['stringData', ...path.slice(1)]) : [];
  const found = plain.length > 1 ? plain : trail(path);
  const inBlock = lineInBlock(doc, found.at(-1)?.value, path[found.length]);
  if (inBlock) return inBlock;
  const entry = found.at(-1) ?? trail(['metadata', 'name']).at(-1);
  if (!entry) return { line: doc.line, endLine: doc.line, column: 1, endColumn: 2, exact: false };
  const place = placeOf(doc, entry, found.length === path.length || found.length === 0);
  return { ...place, exact: found.length === path.length };
}
