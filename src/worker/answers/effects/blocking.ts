import type { Ruling } from '../../../protocol/effects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { killedForMemory } from '../diagnosis/problems/outOfMemory.ts';
import type { WorkloadSubject } from '../diagnosis/WorkloadSubject.ts';
import { refusalOfPods } from './admission.ts';
import { statedAmount } from '../rulings/amounts.ts';
import type { Snapshot } from './Snapshot.ts';
import { unschedulableRulings } from './unschedulable.ts';

/** No picture has room for more, and a full cluster may have thousands. */
const RULINGS_MAX = 20;

function memoryRuling(w: WorkloadSubject): Ruling | undefined {
  const killed = killedForMemory(w).filter(({ limit }) => limit);
  if (!killed[0]) return undefined;
  const { name, limit, pod, container } = killed[0];
  const request = container.resources?.requests?.['memory'];
  const count = new Set(killed.map((one) => one.pod)).size;
  return {
    rule: 'memoryLimit',
    source: '',
    place: w.key,
    subject: { key: objectKey(pod), workload: w.key, count, attempt: 'run' },
    required: { limit: statedAmount(limit!) },
    found: { container: name, request: request === undefined ? undefined : statedAmount(request) },
    outcome: 'refused',
    action: 0,
  };
}

/** Returns the rules that keep the Pods of some workloads from being created, scheduled or run. */
export function blockingRulings(
  objects: Snapshot,
  workloads: readonly WorkloadSubject[],
): readonly Ruling[] {
  const found: Ruling[] = [];
  for (const w of workloads) {
    if (found.length >= RULINGS_MAX) break;
    const own = [
      refusalOfPods(objects, w),
      ...unschedulableRulings(objects, w.pods),
      memoryRuling(w),
    ];
    found.push(...own.filter((ruling) => ruling !== undefined));
  }
  return found;
}
