import type { Rollout, RolloutPod, RolloutSet } from '../../../../../protocol/rollout.ts';
import type { Fit } from '../../../../base/draw/fitPicture.ts';
import type { Place } from '../../../../base/draw/Place.ts';
import type { FramedLayout } from '../../../../base/draw/PictureFrame.tsx';
import type { Point, Rect, Size } from '../../../../base/kit/geometry.ts';
import { clamp, rectAt } from '../../../../base/kit/geometry.ts';
import { sumOf } from '../../../../base/kit/sumOf.ts';

/** One Pod, or several in the same state if there is no room for each. */
export interface PodGroup {
  readonly pods: readonly RolloutPod[];
  readonly isEndpoint: boolean;
}

export interface PlacedSet {
  readonly set: RolloutSet;
  readonly rect: Rect;
  readonly cards: readonly (PodGroup & { readonly rect: Rect })[];
}

/** The least box of an arrangement. */
interface RolloutForm extends FramedLayout {
  readonly upright: boolean;
  /** The least height of its chart, or 0 without one. */
  readonly chart: number;
  /** Its heading has only the first line. */
  readonly isLow: boolean;
}

/** The parts of the picture in its own units. */
export interface RolloutLayout extends Size, Pick<RolloutForm, 'upright' | 'isLow'> {
  readonly service: Rect;
  readonly sets: readonly PlacedSet[];
  /** From the Service to each card of ready endpoints. */
  readonly wires: readonly (readonly Point[])[];
  readonly chart: Rect | undefined;
}

/** The margin of the picture, and the padding of a ReplicaSet. */
export const MARGIN = 2;
export const PADDING = 8;
/** The space between two ReplicaSets side by side. */
export const SET_GAP = 22;

const GAP = 6;
const CARD = { least: 76, most: 150, height: 44, top: 20 };
const SET = { width: 184, height: 116 };
const SERVICE = { width: 270, height: 46 };
const TITLE_HEIGHT = { usual: 44, low: 26 };
/** The room for the wires: below the Service, or left of stacked ReplicaSets. */
const WIRE_ROOM = 18;
/** The height of the chart. */
export const CHART = { low: 132, lowUpright: 140, least: 176, most: 310 };
/** Boxes from this width on have the ReplicaSets side by side, px. */
export const WIDE_FROM = 600;
/** The width in units above which the picture grows instead of spreading out. */
const USUAL_WIDTH = { wide: 860, upright: 400 };
/** The size of the smallest labels. */
export const TYPE = 13;
/** The lines have room for type up to this size. */
const LABELS = { smallestText: 15, labelsGrow: true, fills: 'box' } as const;

/** Which Pods share a card, from the most detailed form to the most compact. */
const FORMS: readonly ((pod: RolloutPod) => boolean)[] = [
  () => false,
  (pod) => pod.class === 'leaving',
  () => true,
];

/** Pods read from left to right as they are replaced: terminating, ready, starting. */
const rankOf = (pod: RolloutPod): number =>
  pod.class === 'leaving' ? 0 : pod.class === 'good' ? 1 : 2;

function groupsOf(
  { pods }: RolloutSet,
  endpoints: ReadonlySet<string>,
  shares: (pod: RolloutPod) => boolean,
): readonly PodGroup[] {
  const groups = new Map<string, PodGroup & { pods: RolloutPod[] }>();
  for (const pod of pods.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const isEndpoint = endpoints.has(pod.name);
    const id = shares(pod) ? `${pod.status} ${pod.class} ${isEndpoint}` : pod.name;
    if (!groups.has(id)) groups.set(id, { pods: [], isEndpoint });
    groups.get(id)!.pods.push(pod);
  }
  return [...groups.values()];
}

function setWidth({ length }: readonly PodGroup[], card: number): number {
  return Math.max(SET.width, length * (card + GAP) - GAP + 2 * PADDING);
}

function placeCards(groups: readonly PodGroup[], { x, y, w }: Rect): PlacedSet['cards'] {
  const pitch = Math.min(CARD.most + GAP, (w - 2 * PADDING + GAP) / groups.length);
  return groups.map((group, i) => ({
    ...group,
    rect: rectAt(x + PADDING + i * pitch, y + CARD.top, pitch - GAP, CARD.height),
  }));
}

function wireTo(card: Rect, set: Rect, service: Rect, upright: boolean): readonly Point[] {
  const end = card.x + card.w / 2;
  const bus = upright ? set.y + 6 : (set.y + service.y + service.h) / 2;
  const trunk = upright ? MARGIN + 4 : service.x + service.w / 2;
  const middle = service.y + service.h / 2;
  const start: Point[] = upright
    ? [
        [service.x, middle],
        [trunk, middle],
      ]
    : [[trunk, service.y + service.h]];
  return [...start, [trunk, bus], [end, bus], [end, card.y - 2]];
}

/** Returns the groups of Pods in each form, and the room that they need above the chart. */
function measure({ sets, service }: Rollout, upright: boolean, isLow = false) {
  const endpoints = new Set(service?.endpoints);
  const forms = FORMS.map((shares) => sets.map((set) => groupsOf(set, endpoints, shares)));
  const left = MARGIN + (upright && service ? WIRE_ROOM : 0);
  const widthOf = (form: (typeof forms)[number], card = CARD.least): number => {
    const widths = form.map((groups) => setWidth(groups, card));
    return (
      left +
      MARGIN +
      (upright ? Math.max(0, ...widths) : sumOf(widths) + SET_GAP * (sets.length - 1))
    );
  };
  const title = TITLE_HEIGHT[isLow ? 'low' : 'usual'];
  const serviceTop = upright ? title : MARGIN;
  const tightTop = service
    ? serviceTop + SERVICE.height + (upright ? GAP : WIRE_ROOM)
    : title + GAP;
  const setsHeight = (upright ? sets.length : 1) * (SET.height + GAP) + MARGIN;
  return { forms, left, widthOf, serviceTop, tightTop, setsHeight };
}

/** Returns the candidate layouts for a box. If the box cannot scroll, the chart can shrink or be omitted. */
export function rolloutForms(rollout: Rollout, box: Size, place: Place): RolloutForm[] {
  const upright = box.width < WIDE_FROM && box.width < box.height * 1.25;
  const usual = box.width / USUAL_WIDTH[upright ? 'upright' : 'wide'];
  const scaleMax = Math.max(usual, place.leastText / TYPE);
  const formOf = (chart: number, isLow = false): RolloutForm => {
    const { forms, widthOf, tightTop, setsHeight } = measure(rollout, upright, isLow);
    const height = tightTop + setsHeight + chart + MARGIN;
    return { ...LABELS, width: widthOf(forms.at(-1)!), height, scaleMax, upright, chart, isLow };
  };
  if (place.dropsUnlit) return [formOf(CHART.least), formOf(CHART.lowUpright, true)];
  return [CHART.least, ...(place.scrolls ? [] : [CHART.low, 0])].map((chart) => formOf(chart));
}

/** Lays out a rollout in its box. Pods are grouped before the type gets smaller. */
export function layOutRollout(rollout: Rollout, { box, layout }: Fit<RolloutForm>): RolloutLayout {
  const { sets, service: hasService } = rollout;
  const [{ width }, { upright, isLow }] = [box, layout];
  const { forms, left, widthOf, serviceTop, tightTop, setsHeight } = measure(
    rollout,
    upright,
    isLow,
  );
  // A box with height to spare gives some of it to the wires.
  const air =
    upright || !hasService ? 0 : Math.min(WIRE_ROOM * 1.5, (box.height - layout.height) / 4);
  const top = tightTop + air;
  const chartTop = top + setsHeight + air / 4;
  const height = Math.min(box.height, chartTop + (layout.chart && CHART.most));

  const form = forms.find((one) => widthOf(one) <= width) ?? forms.at(-1)!;
  let card = CARD.most;
  while (card > CARD.least && widthOf(form, card) > width) card--;
  const spare = (width - widthOf(form, card)) / sets.length;
  const widths = form.map((groups) => setWidth(groups, card) + spare);
  const placed = sets.map((set, i) => {
    const rect = upright
      ? rectAt(left, top + i * (SET.height + GAP), width - left - MARGIN, SET.height)
      : rectAt(left + sumOf(widths.slice(0, i)) + i * SET_GAP, top, widths[i]!, SET.height);
    return { set, rect, cards: placeCards(form[i]!, rect) };
  });

  const serviceWidth = upright ? width - left - MARGIN : clamp(width * 0.36, 230, SERVICE.width);
  const service = rectAt(
    upright ? left : (width - serviceWidth) / 2,
    serviceTop,
    serviceWidth,
    SERVICE.height,
  );
  const wires = placed.flatMap(({ rect, cards }) =>
    cards.filter((one) => one.isEndpoint).map((one) => wireTo(one.rect, rect, service, upright)),
  );
  const below = rectAt(MARGIN, chartTop, width - 2 * MARGIN, height - chartTop - MARGIN);
  const chart = layout.chart > 0 ? below : undefined;
  return { width, height, upright, isLow, service, sets: placed, wires, chart };
}
