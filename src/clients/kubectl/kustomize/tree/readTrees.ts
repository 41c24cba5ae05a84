import type { Document, Scalar as YamlScalar, YAMLMap } from 'yaml';
import { isAlias, isMap, isScalar, isSeq, visit } from 'yaml';
import { base64Text } from '../../../../engine/go/base64.ts';
import type { ManifestDocument } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { lineOf, readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { BuildError } from '../BuildError.ts';
import type { Tag } from './plainScalar.ts';
import { plainScalar } from './plainScalar.ts';
import type { Tree } from './Tree.ts';
import { KEY_NOT_STRING, Mapping, Scalar } from './Tree.ts';

/** Begins the message for a resource's text that is not YAML. */
export const MALFORMED = 'MalformedYAMLError';

function scalarOf({ source = '', type, tag }: YamlScalar, inFlow: boolean): Scalar {
  const named = tag?.replace('tag:yaml.org,2002:', '');
  if (named === 'binary') return new Scalar(base64Text(source), 'str');
  if (named !== undefined && /^(?:int|float|bool|null|timestamp)$/.test(named))
    return new Scalar(source, named as Tag);
  if (type !== 'PLAIN')
    return new Scalar(source, 'str', type === 'BLOCK_FOLDED' ? 'folded' : 'quoted');
  if (named !== undefined) return new Scalar(source, 'str');
  // Inside `{}` and `[]`, kustomize writes these with quotes before it reads them again.
  return new Scalar(
    source,
    plainScalar(source)[0],
    inFlow && /^$|:/.test(source) ? 'quoted' : 'plain',
  );
}

function mappingOf(node: YAMLMap, document: ManifestDocument): Mapping {
  const mapping = new Mapping();
  const merged: Tree[] = [];
  const offsets = new Map<string, number>();
  const line = (offset: number): number => document.startLine + lineOf(document.text, offset) - 1;
  for (const pair of node.items) {
    const { text: key, isString, style } = treeOf(pair.key, document, false) as Scalar;
    const value = treeOf(pair.value, document, node.flow === true);
    const [offset, first] = [(pair.key as YamlScalar).range?.[0] ?? 0, offsets.get(key)];
    if (key === '<<' && style === 'plain') merged.push(...[value].flat());
    else if (first === undefined) {
      offsets.set(key, offset);
      mapping.set(key, value);
      if (!isString) mapping.mark(key, KEY_NOT_STRING);
    } else if (!mapping.faults?.has(key)) {
      const repeated = `mapping key "${key}" already defined at line ${line(first)}`;
      mapping.mark(key, `yaml: unmarshal errors:\n  line ${line(offset)}: ${repeated}`);
    }
  }
  for (const [key, value] of merged.flatMap((m) => (m instanceof Mapping ? [...m] : [])))
    if (!mapping.has(key)) mapping.set(key, value);
  return mapping;
}

function treeOf(node: unknown, document: ManifestDocument, inFlow: boolean): Tree {
  if (isAlias(node)) return treeOf(node.resolve(document.tree as Document), document, inFlow);
  if (isMap(node)) return mappingOf(node, document);
  if (isSeq(node)) return node.items.map((item) => treeOf(item, document, node.flow === true));
  return isScalar(node)
    ? scalarOf(node, inFlow)
    : new Scalar('', 'null', inFlow ? 'quoted' : 'plain');
}

/** Returns the syntax tree of a document. `context` begins the message for a syntax error. */
function syntaxOf(document: ManifestDocument, whole: string, context: string): Document {
  const { mistake, tree, text } = document;
  if (!tree || mistake) {
    const message = mistake?.message ?? '';
    throw new BuildError(message.replace('error converting YAML to JSON: ', context));
  }
  // A block text in a last line without a line end has none, as in every inline patch.
  const end = text.trimEnd();
  if (whole.slice(whole.trimEnd().length).includes('\n') || !whole.trimEnd().endsWith(end))
    return tree;
  visit(tree, {
    Scalar(_, node) {
      if (node.type?.startsWith('BLOCK') && (node.range?.[1] ?? 0) >= end.length)
        node.value = node.source = (node.source ?? '').replace(/\n$/, '');
    },
  });
  return tree;
}

/** Reads the documents of a text, with aliases expanded. Models: kyaml kio.ByteReader */
export function readTrees(text: string): Tree[] {
  return readManifest(text).map((d) =>
    treeOf(syntaxOf(d, text, `${MALFORMED}: `).contents, d, false),
  );
}

/** Reads the first document of a text as kubectl reads YAML; undefined when there is none. */
export function readValue(text: string): unknown {
  const [first] = readManifest(text);
  return first && syntaxOf(first, text, '').toJS({ maxAliasCount: -1 });
}
