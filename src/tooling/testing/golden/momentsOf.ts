import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { SimTime } from '../../../engine/sim/time.ts';
import { SECOND } from '../../../engine/sim/time.ts';

/**
 * Returns one moment for each distinct output that a command may have between `from` and `to`. Ages
 * change at whole seconds and at the microsecond offsets of the objects' times.
 */
export function momentsOf(
  objects: readonly KubeObject[],
  from: SimTime,
  to: SimTime,
): readonly SimTime[] {
  const found = JSON.stringify(objects).matchAll(/\d\d:\d\d:\d\d\.(\d{6})Z/g);
  const parts = new Set([0, ...[...found].map((m) => Number(m[1]))]);
  const moments = new Set([from]);
  for (let second = from - (from % SECOND); second <= to; second += SECOND) {
    for (const part of parts) moments.add(second + part);
  }
  return [...moments].filter((m) => m >= from && m <= to).sort((a, b) => a - b);
}
