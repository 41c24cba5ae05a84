import { goPattern, patternMistake } from '../../../../engine/go/regexp.ts';
import { BuildError, notModelled } from '../BuildError.ts';
import type { Tree } from './Tree.ts';
import { fieldOf, isNull, treeItems, Mapping, nodeAt, Scalar, scalarAt } from './Tree.ts';

/** Splits a path at a separator that has no backslash before it. */
export function splitPath(path: string, separator: '.' | '/'): string[] {
  const parts = path.replaceAll(`\\${separator}`, '\0').split(separator);
  if (parts.length > 1 && parts[0] === '') parts.shift();
  return parts.map((part) => part.replaceAll('\0', separator));
}

/** Splits `a.[name=b.c].[d.e]` into `a`, `[name=b.c]` and `d.e`. */
export function splitFieldPath(path: string): string[] {
  const rest = splitPath(path, '.');
  const parts: string[] = [];
  while (rest.length > 0) {
    const end = rest[0]!.startsWith('[') ? rest.findIndex((part) => part.endsWith(']')) : 0;
    const part = rest.splice(0, end < 0 ? rest.length : end + 1).join('.');
    parts.push(end === 0 || part.includes('=') ? part : part.replace(/^\[+|\]$/g, ''));
  }
  return parts;
}

/** Returns key and value of a part `[key=value]`, or undefined for other parts. */
function itemCondition(part: string): readonly [key: string, value: string] | undefined {
  if (!part.startsWith('[') || !part.endsWith(']')) return undefined;
  const at = part.indexOf('=');
  if (at > 0) return [part.slice(1, at), part.slice(at + 1, -1)];
  throw new BuildError('list path element must contain fieldName=fieldValue for element to match');
}

function step(node: Tree, part: string): Tree | undefined {
  if (/^\+?\d+$/.test(part)) return treeItems(node)[Number(part)];
  if (/^-\d+$/.test(part)) throw new BuildError(`array index ${part} cannot be negative`);
  if (part === '-') return treeItems(node).at(-1);
  if (part === '*') throw new BuildError('wildcard is not supported in PathGetter');
  const [key, value] = itemCondition(part) ?? [];
  if (key === undefined) return fieldOf(node, part);
  return treeItems(node).find((item) => {
    const field = key === '' ? item : nodeAt(item, key);
    return field && scalarAt(field) === value;
  });
}

/** Returns the one node at a path. `[name=web]` is the first item with exactly this name. */
export function lookUp(root: Tree, path: readonly string[]): Tree | undefined {
  const parts = path.map((part) => part.trim()).filter((part) => part !== '');
  return parts.reduce<Tree | undefined>((node, part) => node && step(node, part), root);
}

/** A node, with the means to replace it. */
export interface Place {
  readonly node: Tree;
  readonly replace: (node: Tree) => void;
  /** The rest of a path that leads into the text of a scalar. */
  readonly inside?: readonly string[];
}

/** Returns whether a Go pattern matches somewhere in a text. */
export function matchesPattern(pattern: string, text: string): boolean {
  const mistake = patternMistake(pattern);
  if (mistake) throw new BuildError(mistake);
  return goPattern(pattern).test(text);
}

/** Returns an empty node in which the path can go on; at its end, one of the same kind as `like`. */
function emptyFor([next]: readonly string[], like: Tree): Tree {
  if (next !== undefined) return /^\d+$|^\[.*\]$/.test(next) ? [] : new Mapping();
  if (like instanceof Scalar) return new Scalar('');
  return Array.isArray(like) ? [] : new Mapping();
}

function matchingItems(list: Tree[], path: readonly string[], create?: Tree): Place[] {
  const [part = '', ...rest] = path;
  const at = (i: number, below = rest): Place[] =>
    findPlaces({ node: list[i]!, replace: (node) => (list[i] = node) }, below, create);
  if (part === '*') return list.flatMap((_, i) => at(i));
  const [key, pattern = ''] = itemCondition(part) ?? [];
  if (key === undefined) {
    const index = Number(part);
    if (create && index === list.length) list.push(emptyFor(rest, create));
    if (index < list.length) return at(index);
    throw new BuildError(`index ${index} specified but only ${list.length} elements found`);
  }
  const below = key === '' ? [] : rest;
  const found = list.flatMap((item, i) => {
    const field = key === '' ? item : nodeAt(item, key);
    if (!(field instanceof Scalar)) return [];
    return matchesPattern(pattern, field.style !== 'plain' ? `"${field.text}"` : field.text)
      ? at(i, below)
      : [];
  });
  if (found.length > 0 || !create) return found;
  list.push(key === '' ? new Scalar(pattern) : new Mapping([[key, new Scalar(pattern)]]));
  return at(list.length - 1, below);
}

/**
 * Returns all nodes at a path. `*` is every item, and the value in `[name=web]` is a pattern that
 * also matches `web-2`. With `create`, missing nodes are made, the last one of its kind.
 * Models: kyaml yaml.PathMatcher
 */
export function findPlaces(from: Place, path: readonly string[], create?: Tree): Place[] {
  const [{ node }, [part, ...rest]] = [from, path];
  if (part === undefined) return [from];
  if (create && isNull(node))
    throw notModelled(`a replacement that creates "${part}" below a field that is null`);
  if (node instanceof Scalar && !isNull(node)) return [{ ...from, inside: path }];
  if (/^(?:\d+|\*|\[.*\])$/.test(part)) return matchingItems(treeItems(node), path, create);
  if (create && !fieldOf(node, part)) (node as Mapping).put(part, emptyFor(rest, create));
  const field = fieldOf(node, part);
  const replace = (value: Tree): unknown => (node as Mapping).set(part, value);
  return field ? findPlaces({ node: field, replace }, rest, create) : [];
}
