import { goValue } from '../../../engine/go/json/goValue.ts';
import { attempt, BuildError, inContext, notModelled } from './BuildError.ts';
import { Resource } from './Resource.ts';
import type { Root } from './Root.ts';
import { MALFORMED, readTrees } from './tree/readTrees.ts';
import type { Tree } from './tree/Tree.ts';
import { isEmpty, isNull, Mapping, nodeAt, scalarAt, writtenFields } from './tree/Tree.ts';
import { fromJson, toJson } from './tree/treeJson.ts';

/** Annotations by which the real kustomize steers itself. */
const STEERING =
  /^internal\.config\.kubernetes\.io\/(?:previous|prefixes|suffixes|needsHashSuffix|allow|helm-generated)/;

/** Returns an object that has a kind and, unless it is a list, a name. */
export function checkedObject(tree: Tree): Mapping {
  const [apiVersion, kind] = [scalarAt(tree, 'apiVersion'), scalarAt(tree, 'kind')];
  const metadata = nodeAt(tree, 'metadata');
  const [name, namespace] = [scalarAt(metadata, 'name'), scalarAt(metadata, 'namespace')];
  if (!(tree instanceof Mapping) || (apiVersion + kind === '' && isEmpty(metadata)))
    throw new BuildError('missing Resource metadata');
  if (kind !== '' && (name !== '' || kind.endsWith('List'))) return tree;
  const maps = ['labels', 'annotations'].map((f) => goValue(writtenFields(nodeAt(metadata, f))));
  const shown = `{{${apiVersion} ${kind}} {{${name} ${namespace}} ${maps.join(' ')}}}`;
  throw new BuildError(`missing ${kind === '' ? 'kind' : 'metadata.name'} in object ${shown}`);
}

function objectsOf(trees: readonly Tree[]): Mapping[] {
  return trees.filter((tree) => !isEmpty(tree)).map(checkedObject);
}

/** Reads the objects of a text. The items of a list come after the other documents. */
export function readResources(text: string): Resource[] {
  const trees = readTrees(text);
  const sole = /\n---.*\r?\n/.test(text) ? undefined : trees[0];
  const soleItems = /^(?:Resource)?List$/.test(scalarAt(sole, 'kind')) && nodeAt(sole, 'items');
  const queue = objectsOf(Array.isArray(soleItems) ? soleItems : trees);
  const resources: Resource[] = [];
  for (const tree of queue) {
    const [kind, items] = [scalarAt(tree, 'kind'), tree.get('items')];
    if (!kind.endsWith('List') || !items) resources.push(new Resource(tree));
    else if (Array.isArray(items)) {
      const values = inContext(`trouble expanding list of ${kind}`, () => toJson(items));
      for (const item of objectsOf(fromJson(values, 'json') as Tree[])) queue.push(item);
    } else if (!isNull(items)) throw new BuildError(`expected array in ${kind}/items`);
  }
  const annotations = resources.flatMap((r) => Object.keys(r.strings('annotations')));
  const steering = annotations.find((key) => STEERING.test(key));
  if (steering) throw notModelled(`the annotation ${steering}`);
  return resources;
}

/** Reads the objects of a file. */
export function resourcesInFile(root: Root, path: string): Resource[] {
  const text = root.text(path);
  const found = attempt(() => readResources(text));
  if (!(found instanceof BuildError)) return found;
  throw found.message.startsWith(MALFORMED)
    ? new BuildError(`${found.message} in File: ${path}`)
    : found;
}
