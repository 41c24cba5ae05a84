import { goJson } from '../../../../engine/go/json/goJson.ts';
import { quoted } from '../../../../engine/kubectl/errors.ts';
import { BuildError, inContext, notModelled } from '../BuildError.ts';
import { decodeStruct, sliceType } from '../config/decodeStruct.ts';
import { REPLACEMENT } from '../config/goTypes.ts';
import type { FieldOptions, Replacement, ReplacementTarget } from '../config/Kustomization.ts';
import type { Resource } from '../Resource.ts';
import { idText, isSelected } from '../ResourceId.ts';
import type { Root } from '../Root.ts';
import type { Place } from '../tree/fieldPath.ts';
import { findPlaces, lookUp, splitFieldPath } from '../tree/fieldPath.ts';
import { readTrees, readValue } from '../tree/readTrees.ts';
import type { Tree } from '../tree/Tree.ts';
import { checkSize, copyTree, isEmpty, Scalar, scalarAt, wrongKind } from '../tree/Tree.ts';
import { toJson } from '../tree/treeJson.ts';
import { checkPatterns, ID_FIELDS, matchesId, matchesMetadata } from './selectors.ts';
import type { Step } from './Step.ts';

type Source = NonNullable<Replacement['source']>;

const NAME = 'metadata.name';
const ONLY_SCALARS = 'delimiter option can only be used with scalar nodes';

function sourceResource(all: readonly Resource[], source: Source): Resource {
  const {
    name,
    namespace,
    fieldPath,
    options: { delimiter = '', index = 0, create = false } = {},
  } = source;
  const found = all.filter((r) =>
    r.ids.some(
      (id) =>
        isSelected(id, source) &&
        (!name || name === id.name) &&
        (!namespace || namespace === (id.namespace || 'default')),
    ),
  );
  if (found.length === 1) return found[0]!;
  const options = (delimiter || create) && `${delimiter}(${index}), create=${create}`;
  const shown = [idText(source), fieldPath, options].filter(Boolean).join(':');
  throw new BuildError(
    found.length > 0 ? `multiple matches for selector ${shown}` : `nothing selected by ${shown}`,
  );
}

function sourceValue(all: readonly Resource[], source: Source): Tree {
  const { tree } = sourceResource(all, source);
  const [path, { delimiter, index = 0 } = {}] = [source.fieldPath || NAME, source.options];
  const node = inContext('error looking up replacement source', () =>
    lookUp(tree, splitFieldPath(path)),
  );
  if (!node || isEmpty(node)) {
    throw new BuildError(
      `fieldPath \`${path}\` is missing for replacement source ${idText(source)}`,
    );
  }
  if (!delimiter) return node;
  if (!(node instanceof Scalar)) throw new BuildError(ONLY_SCALARS);
  const part = node.text.split(delimiter)[index];
  if (part !== undefined) return new Scalar(part, node.tag, node.style);
  throw new BuildError(`options.index ${index} is out of bounds for value ${node.text}`);
}

/** Writes a value to a place. A scalar gets only the text, and so keeps its type. */
function write(
  { node, replace }: Place,
  value: Tree,
  { delimiter, index = 0 }: FieldOptions,
): void {
  if (!(node instanceof Scalar)) {
    if (delimiter) throw new BuildError(ONLY_SCALARS);
    return replace(copyTree(value));
  }
  const parts = delimiter ? node.text.split(delimiter) : [''];
  if (delimiter && index < 0) parts.unshift(scalarAt(value));
  else parts[delimiter ? Math.min(index, parts.length) : 0] = scalarAt(value);
  node.text = parts.join(delimiter);
}

/** Writes into the JSON that a string holds. Returns whether the path exists there. */
function writeInside(holder: Scalar, path: readonly string[], value: Tree, create?: Tree): boolean {
  const [node = holder] = readTrees(holder.text);
  if (node instanceof Scalar)
    throw wrongKind(/^(?:\d+|\*|\[.*)$/.test(path[0]!) ? 'SequenceNode' : 'MappingNode', node);
  const places = findPlaces({ node, replace: () => undefined }, path, create);
  if (places.length === 0) return false;
  if (!/^\s*[[{]/.test(holder.text) || places.some((place) => place.inside))
    throw notModelled(`a replacement of "${path.join('.')}" inside a string of YAML`);
  for (const place of places) write(place, value, {});
  const json = goJson(toJson(node));
  const isIndented = holder.text.includes('\n') && holder.text.includes('  ');
  holder.text = isIndented ? indented(json) : json;
  return true;
}

/** Indents compact JSON by two spaces. */
function indented(json: string): string {
  let margin = '\n';
  return json.replace(/"(?:[^"\\]|\\.)*"|\{\}|\[\]|[[\]{},:]/g, (token) => {
    if (token === '{' || token === '[') return token + (margin += '  ');
    if (token === '}' || token === ']') return (margin = margin.slice(0, -2)) + token;
    return token === ',' ? token + margin : token === ':' ? ': ' : token;
  });
}

function writeField(r: Resource, path: string, value: Tree, options: FieldOptions): void {
  const create = options.create ? value : undefined;
  const missing = `unable to find ${create ? 'or create ' : ''}field ${quoted(path)} in replacement target`;
  const parts = splitFieldPath(path);
  const places = inContext(missing, () =>
    findPlaces({ node: r.tree, replace: () => undefined }, parts, create),
  );
  if (places.length === 0) throw new BuildError(missing);
  for (const place of places) {
    const { node, inside } = place;
    if (!inside) write(place, value, options);
    else if (places.length > 1 || parts.slice(0, -inside.length).includes('*'))
      throw notModelled(`a replacement inside several strings: ${path}`);
    else if (!inContext(missing, () => writeInside(node as Scalar, inside, value, create)))
      throw new BuildError(missing);
  }
  checkSize(r.tree);
}

function isTarget(r: Resource, { select = {}, reject = [] }: ReplacementTarget): boolean {
  const { ids } = r;
  const isRejected = reject.some(
    (s) =>
      (Boolean(s.labelSelector || s.annotationSelector) && matchesMetadata(s, r)) ||
      (ID_FIELDS.some((field) => s[field]) && ids.some((id) => matchesId(s, id))),
  );
  return !isRejected && matchesMetadata(select, r) && ids.some((id) => matchesId(select, id));
}

function replace(
  all: readonly Resource[],
  { source, sourceValue: text, targets }: Replacement,
): void {
  if ((!source && text === undefined) || !targets)
    throw new BuildError('replacements must specify a source and at least one target');
  if (source && text !== undefined)
    throw new BuildError('value and resource selectors are mutually exclusive');
  const value = source ? sourceValue(all, source) : new Scalar(text ?? '');
  for (const target of targets) {
    if (!target.select) throw new BuildError('target must specify resources to select');
    inContext('error creating target selector', () =>
      [target.select ?? {}, ...(target.reject ?? [])].forEach(checkPatterns),
    );
    const paths = target.fieldPaths?.length ? target.fieldPaths : [NAME];
    for (const r of all.filter((other) => isTarget(other, target)))
      for (const path of paths) writeField(r, path, value, target.options ?? {});
  }
}

function loaded(root: Root, entry: Replacement): readonly Replacement[] {
  if (!entry.path) return [entry];
  if (entry.source || entry.targets?.length)
    throw new BuildError('cannot specify both path and inline replacement');
  const text = root.text(entry.path);
  const value = inContext('error converting YAML to JSON', () => readValue(text));
  if (typeof value !== 'object') {
    const type = value === undefined ? 'invalid' : typeof value;
    throw new BuildError(
      `unsupported replacement type encountered within replacement path: ${type}`,
    );
  }
  return inContext('error unmarshaling JSON: while decoding JSON', () =>
    decodeStruct([value].flat(), sliceType(REPLACEMENT), { converting: true }),
  ) as Replacement[];
}

/** Configures `replacements`, which copy a field of one resource into others. */
export function replacementStep(root: Root, entries: readonly Replacement[] = []): Step {
  const replacements = entries.flatMap((entry) => loaded(root, entry));
  return (all) => {
    for (const replacement of replacements) replace(all, replacement);
  };
}
