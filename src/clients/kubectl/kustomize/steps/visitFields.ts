import { BuildError, inContext } from '../BuildError.ts';
import type { FieldSpec } from '../config/Kustomization.ts';
import type { Resource } from '../Resource.ts';
import { idText, isSelected } from '../ResourceId.ts';
import { splitPath } from '../tree/fieldPath.ts';
import type { Tree } from '../tree/Tree.ts';
import { isNull, Mapping } from '../tree/Tree.ts';

interface Visitor {
  readonly visit: (node: Tree) => void;
  /** Makes the value of a missing field, where a spec has `create`. */
  readonly empty?: (() => Tree) | undefined;
}

function walk(node: Tree, path: readonly string[], visitor: Visitor): void {
  const [part, ...rest] = path;
  if (part === undefined) return visitor.visit(node);
  if (isNull(node)) return;
  if (Array.isArray(node)) {
    return inContext(`visit traversal on path: [${path.join(' ')}]`, () => {
      for (const item of node) walk(item, path, visitor);
    });
  }
  if (!(node instanceof Mapping)) throw new BuildError('expected sequence or mapping node');
  const key = part.replace(/\[\]$/, '');
  if (key === '') throw new BuildError('cannot set or create an empty field name');
  if (isNull(node.get(key))) {
    if (key !== part) return void (node.has(key) && node.set(key, []));
    if (visitor.empty) node.set(key, rest.length > 0 ? new Mapping() : visitor.empty());
  }
  const field = node.get(key);
  if (field) walk(field, rest, visitor);
}

/**
 * Visits the fields that specs name in a resource. A path passes through lists, and never creates
 * a part that ends in `[]`. Models: kustomize filters/fieldspec
 */
export function visitFields(r: Resource, specs: readonly FieldSpec[], visitor: Visitor): void {
  const { id } = r;
  for (const { path = '', create } of specs.filter((spec) => isSelected(id, spec))) {
    inContext(
      () => `considering field '${path}' of object ${idText(r.id)}`,
      () => walk(r.tree, splitPath(path, '/'), create ? visitor : { visit: visitor.visit }),
    );
  }
}
