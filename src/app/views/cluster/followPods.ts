import type { SendOrder } from '../../../protocol/orders.ts';

/** Reads the identity of each Pod. */
export async function readPods(order: SendOrder) {
  const { objects } = await order({ ask: 'inventory', kinds: ['Pod'] });
  return objects.map(({ metadata: { uid = '', name = '', ownerReferences } = {} }) => ({
    uid,
    name,
    owner: ownerReferences?.[0]?.uid ?? '',
  }));
}

/** The Pods at one moment. */
export type KnownPods = Awaited<ReturnType<typeof readPods>>;

/** Reads which Pods have gone and come since an earlier moment. */
export async function followPods(order: SendOrder, had: KnownPods) {
  const has = await readPods(order);
  const lacks = (pods: KnownPods, uid: string) => !pods.some((pod) => pod.uid === uid);
  return {
    gonePods: had.filter(({ uid }) => lacks(has, uid)),
    markedPods: has.map(({ uid }) => uid).filter((uid) => lacks(had, uid)),
  };
}
