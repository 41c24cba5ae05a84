import { USUAL_ZONES } from '../../../engine/api/machines.ts';
import type { NodeRow } from '../../../protocol/rows.ts';

/** Returns the usual zones and those that have nodes, starting with the one that has the fewest. */
export function zonesBySize(nodes: Readonly<Record<string, NodeRow>>): readonly string[] {
  const used = Object.values(nodes).flatMap(({ zone }) => zone || []);
  // A cluster with zone names of its own has no use for the usual ones.
  const hasOwnNames = used.length > 0 && !used.some((zone) => USUAL_ZONES.includes(zone));
  const size = (zone: string): number => used.filter((other) => other === zone).length;
  return [...new Set([...(hasOwnNames ? [] : USUAL_ZONES), ...used])].sort(
    (a, b) => size(a) - size(b),
  );
}
