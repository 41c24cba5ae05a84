import type { SendOrder } from '../../../protocol/orders.ts';
import { savedHues } from '../stores/workloads.ts';

/** Returns the hues of the open cluster's workloads. The page also knows other names, which must not be shared. */
export async function clusterHues(order: SendOrder): Promise<Record<string, number>> {
  const { pods } = await order({ ask: 'rows' });
  const { facts } = await order({ ask: 'application', open: [], known: 0 });
  const keys = new Set([
    ...pods.map(({ namespace, workload }) => `${namespace}/${workload}`),
    // A workload without Pods still has a card.
    ...facts!.namespaces.flatMap((ns) => ns.workloads.map(({ name }) => `${ns.name}/${name}`)),
  ]);
  return Object.fromEntries(savedHues().shown.filter(([key]) => keys.has(key)));
}
