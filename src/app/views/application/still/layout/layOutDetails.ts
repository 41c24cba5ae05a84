import type { Rect, Size } from '../../../../base/kit/geometry.ts';
import { WORKLOADS_MAX } from '../../applicationStatus.ts';
import { COLUMNS_MAX } from '../../diagram/layout/frames.ts';
import { nameInKey } from '../../diagram/layout/keys.ts';
import type { Placed } from '../../diagram/layout/places.ts';
import {
  cardsAround,
  type Neighbors,
  neighborsOf,
  sidesWidth,
  SUBJECT_W,
} from '../../focus/neighborsOf.ts';
import { surround, type Surroundings } from '../../focus/surround.ts';
import { openCount, rulingsOf } from '../../rules/diagramRules.ts';
import {
  type Cut,
  cutsOf,
  droppedNames,
  entranceCutsOf,
  lastCutsOf,
  lowestCut,
  widest,
  workloadCount,
} from './cuts.ts';
import { type Extent, extentOf, hasRoomBeside, hasRoomForPath } from './extentOf.ts';
import { StateDrawer } from './StateDrawer.ts';
import type { Stills, StillState } from './Stills.ts';
import { boxAboveNote, type Host, legibleScale, SMALLEST_TEXT } from './Host.ts';
import { facesOf } from './layOutOverview.ts';

/** In a narrower box that is not low, the browser is above the drawing, px. */
const STACKED_BELOW = 700;
/** The rooms that are tried, px. A low one makes a drawing run sideways, and a high one downward. */
const WIDTHS = [340, 500, 620, 760, 900, 1080];
const WIDTH_LEAST = 300;
const HEIGHTS = [900, 400, 200];
/** The browser and the margins may lie outside of a room. */
const BESIDE_ROOM = 70;
/** How much of its scale a flat drawing is worth, given that it says less. */
const FLAT_WORTH = 0.88;
/** A drawing gains nothing by growing beyond this multiple of the legible scale. */
const LARGE_ENOUGH = 1.15;
/** Dropping more is worth it only if it makes the drawing this much larger. */
const GAIN_MIN = 1.08;
/** About what a callout needs beside a drawing, and below it. */
const CALLOUT = { width: 250, height: 105, wide: 360, shadow: 10 };

/** The layout that all states share. */
export interface DetailLayout extends Extent {
  /** The frames of each state. */
  readonly states: readonly (readonly Placed[])[];
  /** For each state of a focus, the cards around its frames. */
  readonly neighbors: readonly Surroundings[] | undefined;
  /** For each state, the names of what it leaves out. */
  readonly omitted: readonly (readonly string[])[];
  readonly lacksDetails: boolean;
  /** The box of the drawing, above the line that says what is not shown. */
  readonly box: Size;
  /** The area in which callouts are placed. */
  readonly area: Size;
}

interface Candidate {
  readonly room: Size;
  /** Its scale as a multiple of the legible one, weighted by its form. */
  readonly worth: number;
  readonly isLegible: boolean;
}

/** Returns the scale of a drawing with its callouts beside or below it, and the area that they then have. */
function withCallouts({ x, y, w, h }: Rect, box: Size, count: number) {
  const across = Math.max(1, Math.floor(w / CALLOUT.wide));
  const sizes = [
    [w + Math.min(1, count) * CALLOUT.width, Math.max(h, count * CALLOUT.height)],
    [w, h + Math.ceil(count / across) * CALLOUT.height],
  ] as const;
  const [beside = 0, below = 0] = sizes.map(([a, b]) => Math.min(box.width / a, box.height / b));
  const scale = Math.max(beside, below);
  const height = beside >= below ? Math.min(box.height / scale, 3 * sizes[0][1]) : 2 * sizes[1][1];
  return { scale, area: { width: x + box.width / scale - CALLOUT.shadow, height: y + height } };
}

const calloutsOf = ({ states }: Stills): number =>
  Math.min(2, Math.max(...states.map(({ findings, rules }) => openCount(rules, findings))));

/** Returns the number of callouts that need room outside of a drawing. */
function calloutsAround(stills: Stills, states: DetailLayout['states'], bounds: Rect): number {
  const isPathOnly = ({ rules, findings }: StillState): boolean =>
    openCount(rules, findings) === Number(rulingsOf(rules)[0]?.rule === 'path');
  const fitsInside = stills.states.every(isPathOnly) && hasRoomForPath(states.at(-1)!, bounds);
  // The route of a request cannot be shortened, but often leaves the corner below its entrance free.
  const {
    journey,
    findings: [finding],
  } = stills.states.at(-1)!;
  const fitsBeside =
    journey &&
    finding &&
    calloutsOf(stills) === 1 &&
    hasRoomBeside(finding.at, states.at(-1)!, bounds, CALLOUT);
  return fitsInside || fitsBeside ? 0 : calloutsOf(stills);
}

/** Returns the neighbors of a cut in each state, if it is a focus. `width` is the most that the drawing may have. */
function neighborsIn({ states }: Stills, { part }: Cut, { wording }: Host, width: number) {
  // The subject of a still may be narrower than that of the page.
  const most = width + SUBJECT_W - WIDTH_LEAST;
  return (
    part &&
    states.map((state) => {
      const faces = facesOf(part.graph, state, wording);
      const near = neighborsOf({ graph: part.graph, faces, state: wording }, part.focus, most);
      const drawn = cardsAround(near);
      const more = part.others.flatMap((card) =>
        drawn.includes(card) ? [] : (faces.of(card.key) ?? []),
      );
      return { ...near, below: [...near.below, ...more] };
    })
  );
}

/** Returns the names of the cards around a focus, and of their Services. */
function namesAround(neighbors: Neighbors, { part }: Cut): string[] {
  return cardsAround(neighbors)
    .flatMap(({ key }) => [key, ...part!.graph.homeOf(key)!.stack.services])
    .map(nameInKey);
}

/** One step of dropping, with its layouts. */
class Attempt {
  readonly #stills: Stills;
  readonly #cut: Cut;
  readonly #drawer: StateDrawer;
  readonly #legible: number;
  readonly #neighbors: readonly Neighbors[] | undefined;
  /** The width that the neighbors take. */
  readonly #sides: number;
  readonly #omitted: DetailLayout['omitted'];
  readonly #box: Size;
  #states: DetailLayout['states'] | undefined;
  best!: Candidate;

  constructor(stills: Stills, cut: Cut, host: Host) {
    const { box, place, wording, margin = 1 } = host;
    const { states, lacksDetails } = cut;
    this.#stills = stills;
    this.#cut = cut;
    this.#legible = margin * legibleScale(place);
    const own = Math.floor(box.width / this.#legible);
    const beside = own - CALLOUT.width;
    this.#neighbors = neighborsIn(stills, cut, host, own);
    this.#sides = Math.max(0, ...(this.#neighbors ?? []).map(sidesWidth));
    const stacked = this.#sides === 0 && box.width < STACKED_BELOW && box.height > box.width / 1.5;
    this.#drawer = new StateDrawer(stills, cut, { ...wording, stacked });
    this.#omitted = states.map((state, i) => {
      const drawn = this.#neighbors ? namesAround(this.#neighbors[i]!, cut) : [];
      return droppedNames(stills.states[i]!.facts, state).filter((name) => !drawn.includes(name));
    });
    this.#box = lacksDetails || this.#omitted.flat().length > 0 ? boxAboveNote(host) : box;
    this.#search([own, own - BESIDE_ROOM]);
    if (calloutsOf(stills) > 0 && beside >= WIDTHS[0]!) this.#search([beside]);
  }

  /** Returns whether all states are legible, with their wires. */
  suffices(): boolean {
    if (!this.best.isLegible) return false;
    if (this.#judge(this.best.room, this.#drawn()).isLegible) return true;
    if (!this.#cut.brevity?.isBare) return false;
    // The other states make it higher than its sketch, and little is left to drop.
    const room = { ...this.best.room, height: HEIGHTS.at(-1)! };
    const states = this.#drawer.drawAll(room);
    const low = this.#judge(room, states);
    if (low.isLegible) [this.best, this.#states] = [low, states];
    return low.isLegible;
  }

  /** Returns whether it is worth dropping more than another does. */
  isBetterThan({ best }: Attempt): boolean {
    return this.best.worth > GAIN_MIN * best.worth;
  }

  /** Returns the neighbors of the frames of the last states, and what must be in view of both. */
  #measure(states: DetailLayout['states']) {
    const choices = this.#cut.part && { ...this.#cut.part, hasFrames: false, width: 0 };
    const neighbors =
      choices &&
      states.map((frames, i) => surround(frames, this.#neighbors!.at(i - states.length)!, choices));
    const extent = extentOf(states, this.#stills, neighbors);
    const callouts = neighbors
      ? calloutsOf(this.#stills)
      : calloutsAround(this.#stills, states, extent.bounds);
    return { ...extent, ...withCallouts(extent.bounds, this.#box, callouts), neighbors };
  }

  #drawn(): readonly (readonly Placed[])[] {
    return (this.#states ??= this.#drawer.drawAll(this.best.room));
  }

  layout(): DetailLayout {
    const states = this.#drawn();
    const lacksDetails = this.#cut.lacksDetails === true;
    return {
      ...this.#measure(states),
      states,
      lacksDetails,
      omitted: this.#omitted,
      box: this.#box,
    };
  }

  /** Returns a flat layout that is legible across its box, and scrolls if it is too high. */
  scrollingLayout(): DetailLayout {
    const own = Math.floor(this.#box.width / this.#legible);
    for (const width of [own, own - BESIDE_ROOM / 2, WIDTH_LEAST]) {
      this.#states = this.#drawer.drawAll({ width, height: HEIGHTS.at(-1)! });
      const { w } = extentOf(this.#states, this.#stills).bounds;
      if (w <= own) break;
    }
    const layout = this.layout();
    const { x, y, h } = layout.bounds;
    // A callout that finds no room in sight leaves only its number.
    const height = y + Math.max(h, this.#box.height / this.#legible + CALLOUT.shadow);
    return { ...layout, area: { width: x + own - CALLOUT.shadow, height } };
  }

  #judge(room: Size, states: readonly (readonly Placed[])[]): Candidate {
    const share = this.#measure(states).scale / this.#legible;
    const isFlat = states.flat().some(({ sheet }) => sheet.isFlat);
    const worth = Math.min(LARGE_ENOUGH, share) * (isFlat ? FLAT_WORTH : 1);
    return { room, worth, isLegible: share >= 1 };
  }

  /** Tries the rooms of some widths, and keeps the best. */
  #search(widths: readonly number[]): void {
    for (const width of widths.map((wanted) => Math.max(wanted - this.#sides, WIDTH_LEAST)))
      for (const height of HEIGHTS) {
        if (this.best && this.best.worth >= LARGE_ENOUGH) return;
        const sketch = this.#judge({ width, height }, [this.#drawer.sketch({ width, height })]);
        if (!this.best || byMerit(sketch, this.best) < 0) this.best = sketch;
      }
  }

  /** Tries all rooms, for a drawing that is legible in none. */
  searchAll(): this {
    this.#states = undefined;
    this.#search(WIDTHS);
    return this;
  }
}

const byMerit = (a: Candidate, b: Candidate): number =>
  Number(b.isLegible) - Number(a.isLegible) || b.worth - a.worth;

/** Returns the layout of the first cut that is legible. */
function firstLegible(stills: Stills, cuts: Iterable<Cut>, host: Host): DetailLayout | undefined {
  for (const cut of cuts) {
    const attempt = new Attempt(stills, cut, host);
    if (attempt.suffices()) return attempt.layout();
  }
  return undefined;
}

/** Returns whether illegible details say more than an overview: those of a short route, or of a single workload. */
function staysInDetail(stills: Stills, { hasRequest }: Host): boolean {
  const all = widest(stills);
  const isSingle = stills.subject.length > 0 || all.at(-1)!.namespaces.length < 2;
  return workloadCount(all) <= (hasRequest ? COLUMNS_MAX : Number(isSingle));
}

/** Returns the layout of an application that is illegible in its `least` cut, or undefined if it needs the overview. */
function crampedLayout(stills: Stills, least: Cut, best: Attempt | undefined, host: Host) {
  const { place, isFinal, hasRequest } = host;
  const scrolls = place.dropsUnlit && workloadCount(least.states) <= COLUMNS_MAX;
  const lowest = scrolls
    ? new Attempt(stills, lowestCut(stills, least), { ...host, margin: 1 }).scrollingLayout()
    : undefined;
  const isTooHigh =
    !lowest || lowest.bounds.h * place.leastText > lowest.box.height * SMALLEST_TEXT;
  const lacksRoom = calloutsOf(stills) > 0 || (place.dropsUnlit && isTooHigh);
  const entrances = lacksRoom && firstLegible(stills, entranceCutsOf(stills, least), host);
  if (entrances) return entrances;
  // The route of a request needs all its stops, and a comparison all its parts.
  const mayDropMore = isFinal && !hasRequest;
  if (lowest && (!mayDropMore || stills.focus.length > 1)) return lowest;
  if (best?.searchAll().suffices()) return best.layout();
  const last = mayDropMore && firstLegible(stills, lastCutsOf(stills, least), host);
  return last || (lowest ?? (!isFinal || staysInDetail(stills, host) ? best?.layout() : undefined));
}

/**
 * Lays all states out alike, and drops what is unrelated to their subject until the text is legible.
 * Returns undefined if they need the overview.
 */
export function layOutDetails(stills: Stills, host: Host): DetailLayout | undefined {
  let best: Attempt | undefined;
  let [last, least] = ['', { states: [] } as Cut];
  for (const cut of cutsOf(stills)) {
    least = cut;
    // A step may find nothing to drop.
    const content = cut.brevity ? '' : JSON.stringify(cut.states);
    if ((content !== '' && content === last) || workloadCount(cut.states) > WORKLOADS_MAX) continue;
    last = content || last;
    const attempt = new Attempt(stills, cut, host);
    if (attempt.suffices()) return attempt.layout();
    if (!best || attempt.isBetterThan(best)) best = attempt;
  }
  return crampedLayout(stills, least, best, host);
}
