import type { SendOrder } from '../../../../protocol/orders.ts';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { readApplication } from '../readApplication.ts';
import { withFates } from './withFates.ts';

/**
 * Reads a Pod's files before some actions. The function that it returns is called after them. If a
 * new Pod has taken this one's place, it returns that Pod with its lost and kept files marked.
 */
export async function followFiles(inside: string, order: SendOrder) {
  const { key } = await readApplication(order, inside);
  const before = await order({ ask: 'podInside', key });
  const { objects } = await order({ ask: 'scene', kinds: ['Pod'] });
  const existing = new Set(objects.map(({ metadata }) => metadata?.uid));
  return async (): Promise<PodInside | undefined> => {
    if (!before) return undefined;
    const old = await order({ ask: 'podInside', key });
    if (old?.uid === before.uid) return undefined;
    const pod = await order({ ask: 'podInside', key: (await readApplication(order, inside)).key });
    const isSuccessor = pod?.workload === before.workload && !existing.has(pod.uid);
    return isSuccessor ? withFates(pod, before) : undefined;
  };
}
