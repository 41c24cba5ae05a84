import type { Point } from '../../../base/kit/geometry.ts';
import { middleOf } from '../../../base/kit/geometry.ts';
import { namePlates } from '../../../base/graph/labels.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { bodyOf, interiorOf, stationOf } from '../../../base/graph/stations.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import type { Board, Card } from './Board.ts';
import { scoresHeight } from './ScoreRows.tsx';
import type { Show } from './Show.ts';
import { drawnKeys, needsBody } from './Show.ts';

/** Font sizes, px, and the least size of a card's body, em. */
const EMS = [14, 13, 12];
const BODY_MIN = { w: 12.5, h: 9.5 };
const BELOW_HEAD = 2;
const ABOVE_EDGE = 7;
/** On a node that has Pods, the middle of a new one is this far above the body's lower edge. */
const ABOVE_BOTTOM = 23;

/** Whether the map shows Pods on a node, other than those that the scene draws. */
function isOccupied(node: string, show: Show): boolean {
  const { pods, podsOn } = readCluster();
  const drawn = drawnKeys(show);
  const rows = (podsOn[node] ?? []).flatMap((uid) => pods.get(uid) ?? []);
  return rows.some((p) => !isSystem(p.namespace) && !drawn.has(`${p.namespace}/${p.name}`));
}

/** Returns the map's cards as a board; undefined if they are too small to draw on. */
export function mapBoard(show: Show, l: Layout): Board | undefined {
  const { nodes, scheduler } = show.first;
  const own = stationOf(l, `${scheduler}/kube-scheduler`);
  const server = stationOf(l, `${scheduler}/kube-apiserver`);
  if (!own || !server || l.level !== 'card' || l.narrow || l.packing || l.rows.length > 1)
    return undefined;
  const cards = new Map<string, Card>();
  for (const [name, box] of l.places) {
    const { head } = interiorOf(box, l);
    const y = box.y + head.y + head.h + BELOW_HEAD;
    const body = { ...bodyOf(box, l), y, h: box.y + box.h - ABOVE_EDGE - y };
    const ports = ['kubelet', 'kube-proxy'].map((binary) => stationOf(l, `${name}/${binary}`)!);
    const water = middleOf(bodyOf(box, l));
    const berth: Point = isOccupied(name, show)
      ? [water[0], body.y + body.h - ABOVE_BOTTOM]
      : water;
    cards.set(name, {
      box,
      body,
      berth,
      kubelet: middleOf(ports[0]!),
      ports: box.controlPlane ? [] : ports,
    });
  }
  const bodies = nodes.flatMap((n) => (needsBody(n, show) && cards.get(n.name)?.body) || []);
  const height = Math.max(BODY_MIN.h, scoresHeight(show));
  const em = EMS.find((px) => bodies.every((b) => b.w >= BODY_MIN.w * px && b.h >= height * px));
  if (em === undefined) return undefined;
  const junction: Point = [server.lineX, l.apiY];
  const toServer = server.y > own.y ? `M${own.lineX} ${own.y + own.h}V${server.y}` : '';
  const way = `${toServer}M${server.lineX} ${server.y + server.h}V${l.apiY}`;
  return {
    width: l.width,
    freeFrom: l.kubectl.x + l.kubectl.w,
    freeTo: namePlates(l).api.x,
    em,
    cards,
    junction,
    way,
  };
}
