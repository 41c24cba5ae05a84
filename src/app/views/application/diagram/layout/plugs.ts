import type { AppEndpoint, AppSocket } from '../../../../../protocol/application.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { gateKey, tileKey } from '../../Places.ts';
import type { Card } from './cards.ts';
import type { Sign } from './Drawing.ts';
import type { Trunk } from './pills.ts';
import { type Sheet, toneOf } from './Sheet.ts';
import { ITEM } from './shelf.ts';
import { span, wrap } from './text.ts';
import type { Seat } from './tiles.ts';

/** How far a socket stands out of its tile. */
const SOCKET_OUT = 16;
/** How far below a tile's wire a plug hangs that fits no socket. */
const MISFIT_DROP = { usual: 17, flat: 13 };
const ELSEWHERE_MAX = 4;

interface Branch {
  readonly seat: Seat;
  readonly endpoint: AppEndpoint;
}

const down = ({ x, y, side, isSideways }: Trunk, [u, v]: Point): Point[] => [
  ...(isSideways ? [side] : []),
  [x, y],
  [x, v],
  [u, v],
];

/** Returns the socket that a tile shows: one that a Service sends to, if there is one. */
function socketOf({ pod }: Seat, trunks: readonly Trunk[]): AppSocket | undefined {
  const sentTo = trunks.flatMap(
    (t) => t.service.endpoints.find((e) => e.pod === pod.key)?.ports ?? [],
  );
  const open = pod.sockets.filter((socket) => !socket.loopback);
  const isMeant = (socket: AppSocket): boolean => sentTo.includes(socket.port);
  return open.find(isMeant) ?? pod.sockets.find(isMeant) ?? open[0] ?? pod.sockets[0];
}

/** Draws the sockets of a card's tiles. One that only its own Pod reaches lies inside the tile. */
export function drawSockets(sheet: Sheet, card: Card, trunks: readonly Trunk[]): void {
  for (const seat of card.seats) {
    const socket = seat.isTile && socketOf(seat, trunks);
    if (!socket) continue;
    const { key } = seat.pod;
    const findings = sheet.setting.findings.filter((f) => socket.loopback && f.pods.includes(key));
    const at: Point = [socket.loopback ? seat.box.x + 14 : seat.box.x - SOCKET_OUT, seat.y];
    const { box } = seat;
    sheet.boxes.set(tileKey(key), box);
    // A ring around the Pod includes its socket.
    if (!socket.loopback) sheet.boxes.set(key, { ...box, x: at[0], w: box.w + SOCKET_OUT });
    const turn = socket.loopback ? -90 : 0;
    const text = String(socket.port);
    sheet.signs.push({
      id: `${key}#socket`,
      shape: 'socket',
      at,
      turn,
      text,
      part: { key: card.workload.key, is: 'containerPort', text },
      tone: toneOf(findings),
    });
  }
}

/** Returns the cross on a card's ingress gate, unless another workload can still get in. */
function shutGate(sheet: Sheet, { workload }: Card): Sign | undefined {
  const admits = workload.ingress?.rules.some(
    ({ peers }) => peers.length === 0 || peers.some((peer) => peer.workloads.length > 0),
  );
  const id = `${gateKey(workload.key, 'ingress')}#shut`;
  return admits === false ? sheet.signs.find((sign) => sign.id === id) : undefined;
}

/** Returns the x at which a wire ends: at a Pod's socket, or else at the edge of its card. */
function edgeOf(seat: Seat, trunk: Trunk, card: Card): number {
  const socket = seat.isTile ? socketOf(seat, [trunk]) : undefined;
  return socket && !socket.loopback ? seat.box.x - SOCKET_OUT : card.box.x;
}

/** Draws a wire to each tile and each row of marks that has an endpoint. */
function drawBranches(sheet: Sheet, trunk: Trunk, card: Card): void {
  const { service } = trunk;
  const endpoints = new Map(service.endpoints.map((e) => [e.pod, e]));
  const rows = new Map<number, Branch>();
  for (const seat of card.seats) {
    const x = seat.isTile ? edgeOf(seat, trunk, card) : seat.box.x;
    sheet.ways.set(`${service.key}>${seat.pod.key}`, down(trunk, [x, seat.y]));
    const endpoint = endpoints.get(seat.pod.key);
    if (endpoint && !rows.get(seat.y)?.endpoint.ready) rows.set(seat.y, { seat, endpoint });
  }
  for (const branch of rows.values()) drawBranch(sheet, trunk, branch, card);
  const id = `${service.key}>${card.workload.key}`;
  if (rows.size === 0) sheet.wires.push({ id, points: sheet.ways.get(id)!, look: 'off' });
}

function drawBranch(sheet: Sheet, trunk: Trunk, { seat, endpoint }: Branch, card: Card): void {
  const { service } = trunk;
  const id = `${service.key}>${seat.isTile ? seat.pod.key : `${card.workload.key}#${seat.y}`}`;
  const socket = seat.isTile ? socketOf(seat, [trunk]) : undefined;
  const edge = edgeOf(seat, trunk, card);
  const isReady = endpoint.ready;
  const [port] = endpoint.ports;
  if (isReady && socket && port !== undefined && !endpoint.ports.includes(socket.port)) {
    const tone = toneOf(sheet.findingsAt(service.key));
    const at: Point = [trunk.x, seat.y + sheet.sized(MISFIT_DROP)];
    sheet.wires.push({ id, points: down(trunk, at).slice(0, -1), look: 'solid', tone });
    const part = { key: service.key, is: 'targetPort', text: String(port) } as const;
    sheet.signs.push({ id: `${id}#misfit`, shape: 'misfit', at, text: part.text, part, tone });
    return;
  }
  const points = down(trunk, [edge, seat.y]);
  const gate = shutGate(sheet, card);
  if (gate)
    sheet.wires.push({
      id: `${id}#gate`,
      points: [points[0]!, [trunk.x, gate.at[1]]],
      look: 'solid',
    });
  sheet.wires.push({ id, points, look: isReady && !gate ? 'solid' : 'off' });
  sheet.signs.push({ id, shape: isReady && !gate ? 'plug' : 'unplugged', at: [edge, seat.y] });
}

/** While causes are hidden, every Service has the same question mark until a request gets through. */
function drawUntried(sheet: Sheet, trunk: Trunk, cards: readonly Card[], below: number): void {
  const { key, workloads } = trunk.service;
  const reached = cards.filter((card) => workloads.includes(card.workload.key));
  for (const card of reached.length > 0 ? reached : cards) {
    const points = down(trunk, [card.box.x, card.box.y + 22]);
    const look = reached.length > 0 ? 'solid' : 'off';
    sheet.wires.push({ id: `${key}>${card.workload.key}`, points, look });
    for (const s of card.seats) sheet.ways.set(`${key}>${s.pod.key}`, down(trunk, [s.box.x, s.y]));
  }
  if (reached.length > 0) return;
  const at: Point = [trunk.x, cards[0] ? (below + cards[0].box.y) / 2 : below + 20];
  if (!cards[0])
    sheet.wires.push({ id: `${key}#ask`, points: [[trunk.x, trunk.y], at], look: 'off' });
  sheet.signs.push({ id: `${key}#ask`, shape: 'ask', at });
}

function drawDangling(sheet: Sheet, { service, x, y, side, foot, isSideways }: Trunk): void {
  const tone = toneOf(sheet.findingsAt(service.key));
  const id = `${service.key}#dangling`;
  if (sheet.signs.some((sign) => sign.id === id)) return;
  // Beside the card, the plug would cover the label that the selector misses.
  const isBeside = isSideways && service.workloads.length > 0;
  if (isBeside) sheet.wires.push({ id, points: [side, [x, y]], look: 'solid', tone });
  sheet.signs.push({ id, shape: 'dangling', at: isBeside ? [x, y] : foot, tone });
}

/** Draws beside a card the label of its Pods that a Service's selector misses, if there is room for it. */
function drawMissedLabel(sheet: Sheet, trunk: Trunk, card: Card): void {
  const { key, selector } = trunk.service;
  const { labels } = card.workload;
  const keys = selector.flatMap((label) => (labels.includes(label) ? [] : label.split('=')[0]!));
  const label = labels.find((l) => keys.includes(l.split('=')[0]!)) ?? labels[0];
  const isMissed = sheet.findingsAt(key).some((f) => f.id === 'selector-matches-nothing');
  if (!label || !isMissed || card.workload.kind === 'Pod') return;
  const part = { key: card.workload.key, is: 'label', text: label } as const;
  const text = wrap([[{ ...span(label, 'code'), part }]], card.box.x - trunk.x + 18);
  if (text.lines.length > 2) return;
  const box = { x: card.box.x - text.w - 7, y: card.box.y + 6, w: text.w + 4, h: text.h + 2 };
  sheet.put({ id: `${key}#missed`, shape: 'note', look: 'labels', box, text, column: -1 });
  const start = { ...trunk, isSideways: false, y: box.y + box.h, x: Math.max(trunk.x, box.x + 4) };
  for (const seat of card.seats.filter((s) => s.isTile)) {
    const points = down(start, [edgeOf(seat, trunk, card), seat.y]);
    sheet.wires.push({ id: `${key}#missed${seat.pod.key}`, points, look: 'off' });
  }
}

/** Draws the wires from a pill to the Pods of its unit. `below` is the lower edge of the pills. */
export function drawTrunk(sheet: Sheet, trunk: Trunk, cards: readonly Card[], below: number): void {
  const { service } = trunk;
  if (!service.uid) return;
  const selected = cards.filter((card) => service.workloads.includes(card.workload.key));
  for (const { workload, box, first } of selected) {
    sheet.ways.set(`${service.key}>${workload.key}`, down(trunk, [box.x, first]));
    sheet.links.push([service.key, workload.key]);
  }
  if (service.elsewhere.length > 0 && cards.length === 0) return;
  if (sheet.setting.reached) return drawUntried(sheet, trunk, cards, below);
  if (selected.length === 0) drawDangling(sheet, trunk);
  const isAlone =
    cards.length === 1 && !sheet.links.some(([, to]) => to === cards[0]!.workload.key);
  if (selected.length === 0 && isAlone) drawMissedLabel(sheet, trunk, cards[0]!);
  for (const card of selected) drawBranches(sheet, trunk, card);
}

/** Draws what a Service leads to outside the cluster, and returns its lower edge. */
export function drawElsewhere(
  sheet: Sheet,
  trunk: Trunk,
  at: { x: number; y: number; w: number },
): number {
  const { key, elsewhere } = trunk.service;
  const names = elsewhere.slice(0, ELSEWHERE_MAX).map((name) => [span(name, 'code')]);
  const more =
    elsewhere.length > ELSEWHERE_MAX ? [span(`+${elsewhere.length - ELSEWHERE_MAX}`, 'dim')] : [];
  const text = wrap([...names, more, [span(sheet.setting.t('noPod'), 'dim')]], at.w - 52);
  const box = { ...at, h: Math.max(ITEM.h, text.h + ITEM.aroundText) };
  const id = `${key}#elsewhere`;
  sheet.put({ id, shape: 'item', look: 'outline', icon: 'outside', box, text, column: -1 });
  const end: Point = [box.x, box.y + ITEM.h / 2];
  sheet.wires.push({ id, points: down(trunk, end), look: 'solid' });
  sheet.signs.push({ id, shape: 'tip', at: end });
  return box.y + box.h;
}
