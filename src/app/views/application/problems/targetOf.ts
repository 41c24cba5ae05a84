import type { AppNamespace } from '../../../../protocol/application.ts';
import { rowKey } from '../../../../protocol/gateways.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { boundsOf, overlaps, type Point, type Rect } from '../../../base/kit/geometry.ts';
import { gateKey, type Places } from '../Places.ts';
import { affectedBy } from './affectedBy.ts';
import type { Wish } from './placeCallouts.ts';

/** What callouts need of a drawing. */
export type Drawn = Omit<Places, 'way' | 'omits'>;

/** What a problem's callout points at. */
export interface Target extends Pick<Wish, 'anchors' | 'neighbors'> {
  /** The center of the octagon that stands for a closed callout. */
  readonly octagon: Point;
}

/** Each Pod that is tried costs a search for free room. */
const PODS_TRIED = 3;
/** A card with more room than this below its Pods has something there, such as a gauge, px. */
const CARD_PADDING = 16;

/** Returns the Pods that have a problem of their workload. If all of several Pods have it, their card is the better target. */
function podTarget(
  { at, pods }: Finding,
  places: Drawn,
  namespace: AppNamespace | undefined,
): Target | undefined {
  const card = places.box(at);
  const keys = namespace?.workloads.find(({ key }) => key === at)?.pods.map(({ key }) => key);
  if (!card || !keys) return undefined;
  const boxesOf = (some: readonly string[]) =>
    some
      .flatMap((key) => places.box(key) ?? [])
      .filter((box) => overlaps(box, card) && box.h < card.h);
  const [all, affected] = [boxesOf(keys), boxesOf(keys.filter((key) => pods.includes(key)))];
  const [first] = affected;
  if (!first || (affected.length === all.length && all.length > 1)) return undefined;
  const { y, h } = boundsOf(all);
  const head = { ...card, h: y - card.y };
  const foot = { ...card, y: y + h, h: card.y + card.h - y - h };
  const isTile = first.w > card.w / 2;
  return {
    anchors: all.length === 1 ? [first, card] : affected.slice(0, PODS_TRIED),
    neighbors: [head, ...all, ...(foot.h > CARD_PADDING ? [foot] : [])],
    // The corner of a tile is just as near to the Pod above it.
    octagon: isTile
      ? [first.x + first.w + 8, first.y + first.h / 2]
      : [first.x + first.w / 2, first.y + first.h + 8],
  };
}

const ON_SHELF = /^(?:ConfigMap|Secret|PersistentVolumeClaim)\//;

/** Returns where an object's box has its octagon. An item of the shelf has its mount path above its corner. */
export function octagonAt(key: string, { x, y, w, h }: Rect): Point {
  return ON_SHELF.test(key) ? [x + w + 2, y + h / 2] : [x + w - 6, y];
}

/** Returns what a problem's callout may point at, or undefined if none of it is drawn. */
export function targetOf(
  problem: Finding,
  places: Drawn,
  namespaces: readonly AppNamespace[] = [],
): Target | undefined {
  const { id, object, field, other } = problem;
  const at = affectedBy(problem).find((key) => places.box(key)) ?? problem.at;
  const name = parseKey(at).namespace;
  const namespace = namespaces.find((each) => each.name === name);
  const loose = id === 'name-not-resolved' ? places.row(`Service/${name}/${other}`) : undefined;
  const rule = field[1] === 'rules' ? places.row(rowKey(at, field[2] ?? '')) : loose;
  const isPolicy = object.startsWith('NetworkPolicy/');
  const pods = rule || isPolicy ? undefined : podTarget({ ...problem, at }, places, namespace);
  if (pods) return pods;
  const gate = gateKey(at, field[1] === 'egress' ? 'egress' : 'ingress');
  const cards = namespace?.services.find(({ key }) => key === at)?.workloads ?? [];
  const keys = isPolicy ? [gate, at] : [at, ...cards.slice(0, 2)];
  const all =
    at.startsWith('Gateway/') && other.startsWith(`Secret/${name}/`) ? [other, ...keys] : keys;
  const anchors = [...(rule ? [rule] : []), ...all.flatMap((key) => places.box(key) ?? [])];
  const [first] = anchors;
  return first && { anchors, octagon: octagonAt(all.find((key) => places.box(key)) ?? at, first) };
}
