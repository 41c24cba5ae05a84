import { isManifest } from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import {
  documentStarts,
  entryAt,
  scalarAt,
  scanDocument,
  type YamlEntry,
} from '../writing/scanYaml.ts';

/** An object as far as it is written. One that is only in the cluster has no file. */
export interface ScannedObject {
  readonly key: string;
  readonly root: YamlEntry;
  readonly file?: EditorFile;
}

/** The kinds outside of Namespaces that a field can name. The table of all kinds is a large download. */
const CLUSTER_WIDE = /^(?:Namespace|Node|PersistentVolume|Cluster\w+|\w+Class)$/;

function copy(entry: YamlEntry, parent: YamlEntry | undefined): YamlEntry {
  const made: YamlEntry = { ...entry, parent, children: [] };
  for (const child of entry.children) made.children.push(copy(child, made));
  return made;
}

/** Returns a document's object, or the items of a List. Those that name no Namespace are in `namespace`. */
export function objectsOf(document: YamlEntry, namespace: string): readonly ScannedObject[] {
  const kind = scalarAt(document, 'kind');
  const items = kind.endsWith('List') && entryAt(document, 'items')?.children;
  if (items) return items.flatMap((item) => objectsOf(copy(item, undefined), namespace));
  const scope = CLUSTER_WIDE.test(kind)
    ? []
    : [scalarAt(document, 'metadata', 'namespace') || namespace];
  const key = [kind, ...scope, scalarAt(document, 'metadata', 'name')].join('/');
  return kind ? [{ key, root: document }] : [];
}

/** A document with the text that it was read from. */
interface Document {
  readonly line: number;
  readonly text: string;
  readonly root: YamlEntry;
}

const scanned = new WeakMap<EditorFile, readonly Document[]>();

/** The file that was read last. A key changes only one of its documents. */
let last: EditorFile | undefined;

function scan(file: EditorFile): readonly Document[] {
  const earlier = last?.id === file.id ? scanned.get(last)! : [];
  last = file;
  if (!isManifest(file)) return [];
  const lines = file.text.split(/\r?\n/);
  const starts = documentStarts(lines);
  return starts.map((line, index) => {
    const text = lines.slice(line, starts[index + 1]).join('\n');
    const known = earlier[index];
    if (known?.line === line && known.text === text) return known;
    return { line, text, root: scanDocument(lines, line) };
  });
}

/** Returns the objects of a file, even if some of its documents are unreadable. */
export function scanObjects(file: EditorFile, namespace: string): readonly ScannedObject[] {
  if (!scanned.has(file)) scanned.set(file, scan(file));
  return scanned
    .get(file)!
    .flatMap(({ root }) => objectsOf(root, namespace))
    .map((object) => ({ ...object, file }));
}
