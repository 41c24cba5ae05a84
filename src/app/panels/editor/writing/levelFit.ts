import nesting from 'virtual:kubernetes-shapes';
import { readShapes, type Shape } from './readShapes.ts';
import { ITEM, scalarAt, type YamlEntry } from './scanYaml.ts';

/** Whether a line can begin in a level: by the kind's fields, for all that is known, or not even in YAML. */
export type Fit = 'known' | 'possible' | 'unknownField' | 'invalid';

/** The beginning of a line. */
export interface LineStart {
  readonly line: number;
  /** Its dash, its key, or both. */
  readonly keys: readonly string[];
  /** The line has ended without a value, so its key holds a block. */
  readonly opensBlock: boolean;
}

const ANY_KEY = '*';

const { kinds, shapes } = readShapes(nesting);

/** The fields that objects of other kinds are likely to have. */
const OTHER_KIND: Shape = {
  apiVersion: -1,
  kind: -1,
  metadata: shapes[kinds['v1 Pod']!]!['metadata']!,
  spec: -1,
  data: -1,
  [ANY_KEY]: -1,
};

function shapeBelow(shape: Shape | undefined, key: string): Shape | undefined {
  return shape && shapes[shape[Object.hasOwn(shape, key) ? key : ANY_KEY] ?? -1];
}

function shapeOf(entry: YamlEntry): Shape | undefined {
  if (entry.parent) return shapeBelow(shapeOf(entry.parent), entry.key);
  const index = kinds[`${scalarAt(entry, 'apiVersion')} ${scalarAt(entry, 'kind')}`];
  return index === undefined ? OTHER_KIND : shapes[index];
}

function fitIn(shape: Shape | undefined, keys: readonly string[], opensBlock: boolean): Fit {
  const [key, ...inner] = keys;
  if (!shape) return 'possible';
  if (key === undefined) return 'known';
  const below = shapeBelow(shape, key);
  if (Object.hasOwn(shape, key)) return below ? fitIn(below, inner, opensBlock) : 'known';
  if (key === ITEM || !Object.hasOwn(shape, ANY_KEY)) return 'unknownField';
  if (!below) return 'possible';
  // A label can have any name, but it holds no block.
  return opensBlock && Object.keys(below).length === 0 ? 'unknownField' : 'known';
}

/** Returns how a line fits among the entries of a document, a key or an item. */
export function levelFit(level: YamlEntry, { line, keys, opensBlock }: LineStart): Fit {
  const others = level.children.filter((child) => child.line !== line).map(({ key }) => key);
  const isItem = keys[0] === ITEM;
  if (others.some((key) => (key === ITEM) !== isItem)) return 'invalid';
  if (!isItem && others.includes(keys[0]!)) return 'unknownField';
  return fitIn(shapeOf(level), keys, opensBlock);
}

/** Returns whether a key in a level has a field, or a list, that another line could begin. */
export function canHold(level: YamlEntry, key: string, inner: string): boolean {
  return Object.hasOwn(shapeBelow(shapeOf(level), key) ?? {}, inner);
}
