import type { NodeRow, ObjectRow } from '../../../protocol/rows.ts';
import type { Streams } from '../../../protocol/streams.ts';
import { clusterOfRows, type ClusterView, type Rows } from '../../base/stores/ClusterView.ts';
import { findSelection } from '../../base/stores/findSelection.ts';
import { readMap } from '../../panels/canvas/facts/readMap.ts';
import { readKin, readShelf } from '../../panels/canvas/facts/readShelf.ts';
import { userOf } from '../../panels/canvas/localDisks.ts';
import { readUsers } from '../../panels/canvas/users/readUsers.ts';
import { isInFocus, narrowingFocus } from './focusedPods.ts';
import type { ClusterFields } from './traits.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';

/** Leaves out other workloads' disks and waiting Pods. Their Pods on nodes stay, because the meters count them. */
function narrowed(cluster: ClusterView, focus: readonly string[]): ClusterView {
  const own = [...cluster.pods.values()].filter((pod) => isInFocus(pod, focus));
  const waiting = own.flatMap(({ node, uid }) => (node === '' ? uid : []));
  const isKept = (row: ObjectRow): boolean => !row.disk || userOf(row, own) !== undefined;
  const objects = Object.entries(cluster.objects).filter(([, row]) => isKept(row));
  return {
    ...cluster,
    podsOn: { ...cluster.podsOn, '': waiting },
    objects: Object.fromEntries(objects),
  };
}

/** What a picture of the map is read from. */
export interface MapSource extends Pick<ViewFacts, 'login'> {
  readonly rows: Rows;
  readonly picture: ClusterFields;
}

/** Reads the map with the choices of a picture, in place of the user's. */
export function readStillMap({ rows, picture, login }: MapSource, hidesCauses = false) {
  const { select, namespace = '', details = false, system = false } = picture;
  const whole = clusterOfRows(rows);
  const focus = narrowingFocus(picture);
  const cluster = focus ? narrowed(whole, focus) : whole;
  const selected = select ? findSelection(select, whole) : '';
  const choices = { selected, namespace, details, system, login, hidesCauses };
  const { objects } = cluster;
  const hasShelf = selected in objects || namespace !== '' || details;
  return {
    map: readMap(cluster, choices),
    details,
    shelf: hasShelf
      ? { rows: readShelf(cluster, choices), objects, selected, namespace }
      : undefined,
    kin: hasShelf ? readKin(selected, cluster, hidesCauses) : [],
  };
}

/** The countdown to an eviction is what a taint has decided. */
function withoutEviction(node: NodeRow): NodeRow {
  return node.wait?.what === 'eviction' ? { ...node, wait: undefined } : node;
}

/** Reads the map with users. A picture's `select` chooses a workload. */
export function readStillUsers({ rows, picture }: MapSource, streams: Streams | undefined) {
  const { select = '', details = false, hide = [] } = picture;
  if (!streams || hide.includes('users')) return undefined;
  const choices = { chosen: select, selected: select, details };
  const shown = hide.includes('taint') ? { ...rows, nodes: rows.nodes.map(withoutEviction) } : rows;
  return readUsers(clusterOfRows(shown), streams, choices);
}

/** The map, and the shelf if the picture needs one. */
export type StillMapFacts = ReturnType<typeof readStillMap>;
