import type { PathNode } from '../../../../../protocol/requestPath.ts';
import type { Crossing, Station } from '../../../../../protocol/wholeRequest.ts';
import type { Point, Rect, Size } from '../../../../base/kit/geometry.ts';
import { middleOf, rectAround, rectAt } from '../../../../base/kit/geometry.ts';
import { UPRIGHT_WIDTH, WIDE } from '../measures.ts';
import type { NetworkStep } from './networkSteps.ts';
import { responseEnd, wireIndex } from './networkSteps.ts';

interface Place {
  /** The points by which the packet gets here from the station before. */
  readonly way: readonly Point[];
  /** Is absent for a bridge that the packet passes for the second time, and for what an overview leaves out. */
  readonly rect: Rect | undefined;
}

export interface NodeFrame {
  readonly node: PathNode;
  readonly rect: Rect;
  /** The areas of its Pods, and the start of its title. */
  readonly waters: readonly Rect[];
  readonly title: Point;
}

export interface NetworkLayout {
  readonly isUpright: boolean;
  readonly size: Size;
  readonly frames: readonly NodeFrame[];
  readonly client: Rect;
  readonly server: Rect;
  /** One for each station. */
  readonly places: readonly Place[];
  /** The card of the inner packet. A VXLAN packet lies around it, and reaches `ENVELOPE_HEIGHT` higher. */
  readonly packet: Rect;
  readonly responseFault: Rect;
  readonly readout: Rect;
}

/** The station whose readout is open, and the readout's height. */
interface Unfolded {
  readonly index: number;
  readonly height: number;
}

export const ENVELOPE_HEIGHT = 142;

const [LEFT, MIDDLE, RIGHT] = [151, 521, 891];
const CARD_HEIGHT = 86;
const ROWS = { pod: 126, veth: 180, nat: 221, bridge: 262, route: 334, tunnel: 408, wire: 490 };

/** These faults lie between two interfaces. The others take the place of a route. */
export function isSlim(station: Station): boolean {
  return station.kind === 'fault' && ['tunnel', 'lost'].includes(station.fault.cause);
}

function sizeOf(station: Station): Point {
  const { kind } = station;
  if (kind === 'wire') return [32, 18];
  if (isSlim(station)) return [236, 32];
  if (kind === 'route' || kind === 'fault') return [276, 68];
  if (kind === 'nat' || kind === 'proxy') return [168, 26];
  return [kind === 'pod' ? 96 : 236, 36];
}

const translates = (station?: Station): boolean =>
  station?.kind === 'nat' || station?.kind === 'proxy';

/** Returns the index of the station at the bottom, where the way turns from one column to the other. */
function turnIndex(crossing: Crossing): number {
  const { stations } = crossing;
  const find = (kind: Station['kind']) => stations.findLastIndex((s) => s.kind === kind);
  const choices = [wireIndex(crossing), find('route'), find('fault'), find('bridge')];
  return choices.find((index) => index >= 0) ?? 0;
}

function rowOf({ stations }: Crossing, i: number, turn: number): number {
  const station = stations[i]!;
  const hasWire = stations[turn]!.kind === 'wire';
  const beforeTunnel = (ROWS.tunnel + ROWS.wire) / 2;
  switch (station.kind) {
    case 'nat':
    case 'proxy':
      if (i > turn) return beforeTunnel;
      if (stations[i - 1]?.kind !== 'bridge')
        return ROWS.nat + (stations[i - 1]?.kind === 'ethernet' ? 30 : 0);
      return hasWire ? 274 : ROWS.route;
    case 'bridge':
      return hasWire && translates(stations[i + 1]) ? 230 : ROWS.bridge;
    case 'fault':
      return isSlim(station) ? beforeTunnel : ROWS.route;
    case 'ethernet':
      return i === 0 ? ROWS.veth : ROWS.wire;
    case 'loopback':
      return ROWS.veth;
    default:
      return ROWS[station.kind];
  }
}

function widePlaces(crossing: Crossing): readonly Place[] {
  const { stations } = crossing;
  const turn = turnIndex(crossing);
  const hasWire = wireIndex(crossing) >= 0;
  const bottom = hasWire ? ROWS.wire : 476;
  const bridge = stations.findIndex(({ kind }) => kind === 'bridge');
  return stations.map((station, i): Place => {
    if (i === turn) {
      const at: Point = [MIDDLE, bottom];
      return { way: [[LEFT, bottom], at], rect: rectAround(at, ...sizeOf(station)) };
    }
    if (station.kind === 'fault' && station.fault.cause === 'lost')
      return { way: [[664, bottom]], rect: rectAround([664, bottom], 132, 32) };
    const at: Point = [i < turn ? LEFT : RIGHT, rowOf(crossing, i, turn)];
    const way: readonly Point[] = i === turn + 1 ? [[RIGHT, bottom], at] : [at];
    if (hasWire || station.kind !== 'bridge')
      return { way, rect: rectAround(at, ...sizeOf(station)) };
    // One bridge lies below both Pods of a node.
    return { way, rect: i === bridge ? rectAround([MIDDLE, at[1]], 976, 36) : undefined };
  });
}

const waterAround = ({ x, y, w, h }: Rect): Rect => rectAt(x - 6, y - 5, w + 12, h + 10);

function frameOf(node: PathNode, rect: Rect, cards: readonly Rect[]): NodeFrame {
  return { node, rect, waters: cards.map(waterAround), title: [rect.x + 13, rect.y + 18] };
}

/** A client outside of the cluster is drawn above the node that it calls. */
const entersFromAbove = ({ stations }: Crossing): boolean => stations[0]?.kind === 'ethernet';

function wideLayout(crossing: Crossing, unfolded: Unfolded | undefined): NetworkLayout {
  const [first, second] = crossing.nodes;
  const isAbove = entersFromAbove(crossing);
  const client = rectAt(13, isAbove ? 2 : 40, 276, CARD_HEIGHT);
  const server = rectAt(753, 40, 276, CARD_HEIGHT);
  const hasWire = wireIndex(crossing) >= 0;
  const left = isAbove
    ? frameOf(first, rectAt(1, 110, 300, 417), [])
    : frameOf(first, rectAt(1, 1, 300, 526), [client]);
  return {
    isUpright: false,
    size: WIDE,
    frames: hasWire
      ? [left, frameOf(second, rectAt(741, 1, 300, 526), [server])]
      : [frameOf(first, rectAt(1, 1, 1040, 526), [client, server])],
    client,
    server,
    places: widePlaces(crossing),
    packet: rectAt(350, hasWire ? 358 : 322, 342, 84),
    responseFault: rectAround([MIDDLE, 130], 320, 68),
    readout: rectAt(324, hasWire ? 2 : 14, 394, unfolded?.height ?? 0),
  };
}

/** Hands out the rows of an upright picture from the top. */
class Column {
  y = 0;

  take(width: number, height: number, gap = 18): Rect {
    this.y += gap + height;
    return rectAt((UPRIGHT_WIDTH - width) / 2, this.y - height, width, height);
  }
}

const IN_OVERVIEW = new Set<Station['kind']>(['ethernet', 'nat', 'proxy', 'wire']);

function uprightLayout(
  crossing: Crossing,
  unfolded: Unfolded | undefined,
  isOverview = false,
): NetworkLayout {
  const { stations, nodes } = crossing;
  const column = new Column();
  const isAbove = entersFromAbove(crossing);
  const client = column.take(308, CARD_HEIGHT, isAbove ? 2 : 40);
  let top = isAbove ? column.take(0, 24).y : 1;
  let cards = isAbove ? [] : [client];
  const frames: NodeFrame[] = [];
  const closeFrame = (node: PathNode): void => {
    frames.push(
      frameOf(node, rectAt(1, top, UPRIGHT_WIDTH - 2, column.take(0, 0, 14).y - top), cards),
    );
  };
  const found: { packet?: Rect; server?: Rect; readout?: Rect } = isOverview
    ? { packet: client }
    : {};
  const places = stations.map((station, i): Place => {
    if (isOverview && !IN_OVERVIEW.has(station.kind))
      return { way: [[UPRIGHT_WIDTH / 2, column.y]], rect: undefined };
    const [width, height] = sizeOf(station);
    if (station.kind === 'wire') {
      closeFrame(nodes[0]);
      found.packet ??= column.take(300, 84, 24 + (station.packet?.outer ? ENVELOPE_HEIGHT : 0));
    }
    const gap = isOverview ? 14 : station.kind === 'wire' ? 30 : 18;
    const rect = column.take(
      width,
      'device' in station ? 44 : height,
      station.kind === 'pod' && i === 0 ? -18 : gap,
    );
    if (station.kind === 'wire') [top, cards] = [column.take(0, 24).y, []];
    if (station.kind === 'pod' && i > 0) found.server = column.take(308, CARD_HEIGHT - 8, -6);
    if (unfolded?.index === i) found.readout = column.take(326, unfolded.height, 12);
    return { way: [[UPRIGHT_WIDTH / 2, rect.y + rect.h / 2]], rect };
  });
  const { server = column.take(308, CARD_HEIGHT - 8), readout = client } = found;
  cards.push(server);
  closeFrame(nodes[1]);
  const packet = found.packet ?? column.take(300, 84);
  const responseFault = crossing.responseFault ? column.take(300, 68) : packet;
  const size = { width: UPRIGHT_WIDTH, height: column.y + 4 };
  return { isUpright: true, size, frames, client, server, places, packet, responseFault, readout };
}

/** Places a crossing down one node and up the other, or upright in one column. */
export function networkLayout(
  crossing: Crossing,
  isUpright: boolean,
  unfolded?: Unfolded,
): NetworkLayout {
  return (isUpright ? uprightLayout : wideLayout)(crossing, unfolded);
}

/** Places a whole crossing in a low column, without the packet's card and the stations inside of the nodes. */
export const overviewLayout = (crossing: Crossing): NetworkLayout =>
  uprightLayout(crossing, undefined, true);

/** Returns the height in an upright picture of the place that a step's caption describes. */
export function focusOf(layout: NetworkLayout, crossing: Crossing, step: NetworkStep): number {
  if (step.reach === wireIndex(crossing) || step.beat.result === 'good') return layout.packet.y;
  const index = step.motion === 'back' ? responseEnd(crossing) : step.reach;
  return middleOf(layout.places[index]?.rect ?? layout.client)[1];
}

/** Returns the points from one station to a later one. -1 is the client, and the index after the last the server. */
export function wayBetween(layout: NetworkLayout, from: number, to: number): readonly Point[] {
  const { client, server, places, isUpright } = layout;
  const end: Point = [server.x + server.w / 2, server.y + (isUpright ? 0 : server.h)];
  const ways: readonly (readonly Point[])[] = [
    [[client.x + client.w / 2, client.y + client.h]],
    ...places.map(({ way }) => way),
    [[end[0], places.at(-1)?.way.at(-1)![1] ?? end[1]], end],
  ];
  return [ways[from + 1]!.at(-1)!, ...ways.slice(from + 2, to + 2).flat()];
}
