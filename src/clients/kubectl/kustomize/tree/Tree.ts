import { DEPTH_MAX } from '../../../../engine/go/depth.ts';
import { resolvesToText } from '../../../../engine/go/yaml/yamlScalar.ts';
import { MANIFEST_MAX } from '../../manifest/manifestMax.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { BuildError, notModelled } from '../BuildError.ts';
import type { Tag } from './plainScalar.ts';
import { plainScalar } from './plainScalar.ts';

/**
 * kustomize edits YAML nodes, not JSON values, and its results show that: a quoted field stays a
 * string when a patch sets a number. So a build works on these trees, and changes them in place.
 */
export type Tree = Scalar | Mapping | Tree[];

/** `quoted` stands for `|` too, and `folded` is `>`. */
export type Style = 'plain' | 'quoted' | 'folded';

/** A scalar as it was written. Without a tag, its text decides the type. */
export class Scalar {
  text: string;
  tag: Tag | undefined;
  style: Style;

  constructor(text: string, tag?: Tag, style: Style = 'plain') {
    this.text = text;
    this.tag = tag;
    this.style = style;
  }

  get isString(): boolean {
    return (this.tag ?? 'str') === 'str';
  }

  /** Takes a new value and keeps the style. */
  assign(text: string, tag?: Tag): void {
    this.text = text;
    this.tag = tag;
  }
}

/** The error for a key such as `9000` without quotes. */
export const KEY_NOT_STRING = 'json: unsupported type: map[interface {}]interface {}';

/** Returns whether a line is, as a document of YAML 1.1, something other than a string. */
function needsQuotes(text: string): boolean {
  if (text === '' || text.includes('\n')) return false;
  if (/^[a-z/]/i.test(text) && !/: |:$| #/.test(text)) return !resolvesToText(text);
  const [document] = readManifest(text);
  return !document?.mistake && typeof document?.value !== 'string';
}

/** A YAML mapping. */
export class Mapping extends Map<string, Tree> {
  /** Keys that have no JSON form, each with the error that printing it gives. */
  faults?: Map<string, string>;

  /** Sets a field. An existing scalar is overwritten in place, and a new key has no quotes. */
  put(key: string, value: Tree): void {
    const old = this.get(key);
    const isPlainText = value instanceof Scalar && value.isString && value.style === 'plain';
    if (isPlainText && needsQuotes(value.text)) value.style = 'quoted';
    if (old instanceof Scalar && value instanceof Scalar) {
      value.style = old.style;
      return old.assign(value.text, value.tag);
    }
    this.set(key, value);
    if (!old) this.mark(key, plainScalar(key)[0] === 'str' ? undefined : KEY_NOT_STRING);
  }

  /** Sets or clears the fault of a key. */
  mark(key: string, fault: string | undefined): void {
    if (fault === undefined) this.faults?.delete(key);
    else (this.faults ??= new Map()).set(key, fault);
  }

  /** Returns the mapping in a field, which is created if necessary. */
  child(key: string): Mapping {
    const old = this.get(key);
    if (old instanceof Mapping) return old;
    const made = new Mapping();
    this.set(key, made);
    return made;
  }
}

/** Returns whether a node is absent or null. */
export function isNull(node: Tree | undefined): node is undefined | (Scalar & { tag: 'null' }) {
  return node === undefined || (node instanceof Scalar && node.tag === 'null');
}

/** Returns whether a node is absent, null, `{}` or `[]`. */
export function isEmpty(node: Tree | undefined): boolean {
  if (node instanceof Mapping) return node.size === 0;
  return Array.isArray(node) ? node.length === 0 : isNull(node);
}

/** Returns the node below the keys, or undefined. */
export function nodeAt(node: Tree | undefined, ...keys: readonly string[]): Tree | undefined {
  return keys.reduce((at, key) => (at instanceof Mapping ? at.get(key) : undefined), node);
}

/** Returns the text of the scalar below the keys; '' for null and for anything else. */
export function scalarAt(node: Tree | undefined, ...keys: readonly string[]): string {
  const found = nodeAt(node, ...keys);
  return found instanceof Scalar && found.tag !== 'null' ? found.text : '';
}

/** Returns the fields of a mapping as they were written, so null may be `null`. */
export function writtenFields(node: Tree | undefined): Record<string, string> {
  const fields = node instanceof Mapping ? [...node] : [];
  return Object.fromEntries(fields.map(([k, v]) => [k, v instanceof Scalar ? v.text : '']));
}

/** Replaces a field by a mapping of strings. Removes the field when there are none. */
export function setStrings(
  parent: Mapping,
  field: string,
  strings: Readonly<Record<string, string>>,
): void {
  parent.delete(field);
  for (const [key, text] of Object.entries(strings))
    parent.child(field).put(key, new Scalar(text, 'str', text.includes('\n') ? 'quoted' : 'plain'));
}

/** Returns a deep copy. */
export function copyTree<T extends Tree>(node: T): T;
export function copyTree(node: Tree): Tree {
  if (node instanceof Scalar) return new Scalar(node.text, node.tag, node.style);
  if (Array.isArray(node)) return node.map(copyTree);
  const copy = new Mapping([...node].map(([key, value]) => [key, copyTree(value)]));
  if (node.faults) copy.faults = new Map(node.faults);
  return copy;
}

/** Returns the name of a node's kind in kustomize's messages. */
export function kindName(node: Tree): string {
  if (node instanceof Scalar) return 'ScalarNode';
  return Array.isArray(node) ? 'SequenceNode' : 'MappingNode';
}

/** Returns the error for a node of an unexpected kind. */
export function wrongKind(expected: string, node: Tree): BuildError {
  const contents = node instanceof Scalar ? `: node contents:\n${node.text}\n` : '';
  return new BuildError(
    `wrong node kind: expected ${expected} but got ${kindName(node)}${contents}`,
  );
}

/** Returns a field of a node that must be a mapping or null. */
export function fieldOf(node: Tree, key: string): Tree | undefined {
  if (node instanceof Mapping) return node.get(key);
  if (isNull(node)) return undefined;
  throw wrongKind('MappingNode', node);
}

/** Returns the items of a node that must be a list or null. */
export function treeItems(node: Tree | undefined): Tree[] {
  if (Array.isArray(node)) return node;
  if (isNull(node)) return [];
  throw wrongKind('SequenceNode', node);
}

/** Returns a node that must be a scalar. */
export function asScalar(node: Tree): Scalar {
  if (node instanceof Scalar) return node;
  throw wrongKind('ScalarNode', node);
}

/** The size that a node counts besides its text. */
const NODE_SIZE = 10;

/** Refuses a tree or JSON value that copies of itself have made larger than a manifest can be. */
export function checkSize(root: unknown): void {
  let size = 0;
  const measure = (node: unknown, depth: number): void => {
    const value = node instanceof Scalar ? node.text : node;
    size += NODE_SIZE + (typeof value === 'string' ? value.length : 0);
    if (size > MANIFEST_MAX || depth > DEPTH_MAX)
      throw notModelled(`an object of more than ${MANIFEST_MAX / 1e6} MB or ${DEPTH_MAX} levels`);
    if (typeof value !== 'object' || value === null) return;
    for (const child of value instanceof Mapping ? value.values() : Object.values(value))
      measure(child, depth + 1);
  };
  measure(root, 0);
}
