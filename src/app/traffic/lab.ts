import { session } from '../session/session.ts';
import { useCluster } from '../stores/clusterStore.ts';
import { OUTSIDE } from './compare/parties.ts';

/** A sender: `outside`, a Pod `namespace/name`, or a machine. */
type Sender = string;

/** Interval between requests in virtual time, µs. */
const APART_US = 5_000;

/** Returns the possible senders: running Pods, machines, and an external client. */
export function useSenders(): readonly Sender[] {
  const pods = useCluster((s) => s.pods);
  const machines = useCluster((s) => s.machines);
  const inPods = [...pods.values()]
    .filter((p) => p.class === 'good' && p.namespace !== 'kube-system')
    .map((p) => `${p.namespace}/${p.name}`)
    .sort();
  return [...inPods, ...machines, OUTSIDE];
}

/** Lets a little time pass between two requests. */
export async function pauseBetween(): Promise<void> {
  await session.order({ ask: 'advance', us: APART_US });
}
