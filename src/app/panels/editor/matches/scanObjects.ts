import { isManifest } from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { entryAt, scalarAt, scanDocuments, type YamlEntry } from '../writing/scanYaml.ts';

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

const scanned = new WeakMap<EditorFile, readonly YamlEntry[]>();

/** Returns the objects of a file, even if some of its documents are unreadable. */
export function scanObjects(file: EditorFile, namespace: string): readonly ScannedObject[] {
  if (!scanned.has(file))
    scanned.set(file, isManifest(file) ? scanDocuments(file.text.split(/\r?\n/)) : []);
  return scanned
    .get(file)!
    .flatMap((document) => objectsOf(document, namespace))
    .map((object) => ({ ...object, file }));
}
