import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { Informer } from '../../client/Informer.ts';

const lists = new WeakMap<object, readonly KubeObject[]>();

/** Returns an informer's objects as one frozen list for all informers that share its content. */
export function sharedList<T extends KubeObject>(informer: Informer<T>): readonly T[] {
  const root = informer.state.store.snap();
  let list = lists.get(root);
  if (!list) lists.set(root, (list = Object.freeze(informer.list())));
  return list as readonly T[];
}
