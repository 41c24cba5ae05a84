import type { Finding } from '../../../../protocol/problems.ts';
import { type KinLine, kinOf } from '../../../base/graph/kin.ts';
import { shelf, type ShelfRow } from '../../../base/graph/shelf.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import type { MapChoices } from './readMap.ts';

type Rows = Pick<ClusterView, 'objects' | 'pods'>;

/** Moves objects with a problem to the top, with what they own, since few rows may fit. */
function troubledFirst(rows: readonly ShelfRow[], { objects }: Rows, problems: readonly Finding[]) {
  const keys = new Set(problems.flatMap((p) => [p.object, p.at]));
  const troubled: ShelfRow[] = [];
  const rest: ShelfRow[] = [];
  let group = rest;
  for (const row of rows) {
    const object = objects[row.uid]!;
    if (row.depth === 0) group = keys.has(keyOfRow(object.kind, object)) ? troubled : rest;
    group.push(row);
  }
  return [...troubled, ...rest];
}

/** Reads the rows of the objects that are on no machine. */
export function readShelf(
  cluster: Rows,
  { namespace, system, details, selected }: Omit<MapChoices, 'hidesCauses'>,
  problems: readonly Finding[] = [],
): readonly ShelfRow[] {
  const filter = { namespace, isSystem, system: system && details, selected };
  return troubledFirst(shelf(cluster.objects, cluster.pods, filter), cluster, problems);
}

/** Reads the lines from a thing to its owners, to what it owns and to what it selects. */
export function readKin(
  uid: string,
  { objects, pods }: Rows,
  hidesCauses: boolean,
): readonly KinLine[] {
  return kinOf(uid, objects, pods).filter(({ why }) => !hidesCauses || why === 'owns');
}
