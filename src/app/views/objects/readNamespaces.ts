import type { SendOrder } from '../../../protocol/orders.ts';

/** The kinds that show what a namespace is for, besides its Pods. The page has no rows for Leases. */
export const LISTED_KINDS = ['Service', 'Lease', 'ConfigMap'];

export type ListedObject = Readonly<Record<'kind' | 'namespace' | 'name', string>>;

/** Reads the objects of those kinds. */
export async function readNamespaces(order: SendOrder): Promise<readonly ListedObject[]> {
  const { objects } = await order({ ask: 'inventory', kinds: LISTED_KINDS });
  return objects.map(({ kind = '', metadata: { namespace = '', name = '' } = {} }) => ({
    kind,
    namespace,
    name,
  }));
}
