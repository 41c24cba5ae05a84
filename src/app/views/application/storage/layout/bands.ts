import { STORAGE_PLACES } from '../../../../../protocol/storage.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { groupedBy } from '../../../../../engine/sim/groupedBy.ts';
import { BOXES, type BoxKind, isAtHome, type Lane } from '../facts/lanes.ts';

// Lanes lie side by side. Positions here are measured across them: downward in the wide picture, and to the right in the tall one.

interface Span {
  readonly start: number;
  readonly end: number;
}

/** A place: a stem around its paths, with an arm wherever it holds a disk. */
export interface Band {
  readonly kind: BoxKind;
  readonly lane: Lane;
  /** Where it begins, and each change between stem and arm. */
  readonly steps: { readonly at: number; readonly isArm: boolean }[];
  end: number;
}

/** A pair or a disk is drawn once, across the first neighboring lanes that use it. */
export interface Shared {
  readonly hosts: readonly Lane[];
  readonly users: readonly Lane[];
}

/** The distance between the walls of two nested places. */
export const WALL = 6;

function share(
  lanes: readonly Lane[],
  thingOf: (lane: Lane) => unknown,
  canHost: (lane: Lane) => boolean,
): Shared[] {
  return [...groupedBy(lanes.filter(thingOf), thingOf).values()].map((users) => {
    const able = users.filter(canHost);
    return { users, hosts: able.filter((lane, i) => lanes[lanes.indexOf(able[0]!) + i] === lane) };
  });
}

/** Returns where the pairs of claim and volume, and the disks, are drawn. */
export function sharedThings(lanes: readonly Lane[]) {
  return {
    pairs: share(
      lanes,
      ({ claim, volume }) => claim ?? volume,
      () => true,
    ),
    disks: share(lanes, ({ disk }) => disk, isAtHome),
  };
}

interface Measures {
  readonly start: number;
  /** The room between a place's wall and what is in it. */
  readonly head: (kind: BoxKind, lane: Lane, isArm: boolean) => number;
  /** The room of a lane, given its start and the lanes before it. */
  readonly breadth: (lane: Lane, start: number, spans: ReadonlyMap<Lane, Span>) => number;
}

/** Puts the lanes side by side, with the walls of their places between them. */
export function placeLanes(lanes: readonly Lane[], { start, head, breadth }: Measures) {
  const hosts = new Set(sharedThings(lanes).disks.flatMap((disk) => disk.hosts));
  const holds = (kind: BoxKind, lane: Lane): boolean =>
    hosts.has(lane) && STORAGE_PLACES.indexOf(lane.disk!.place) <= STORAGE_PLACES.indexOf(kind);
  const bands: Band[] = [];
  const open = new Map<BoxKind, Band>();
  const spans = new Map<Lane, Span>();
  let at = start;
  const closeBefore = (next?: Lane): void => {
    for (const band of BOXES.toReversed().flatMap((kind) => open.get(kind) ?? [])) {
      const { kind, lane, steps } = band;
      if (next?.within[kind] !== lane.within[kind]) {
        band.end = at;
        open.delete(kind);
      } else if (steps.at(-1)!.isArm && !holds(kind, next)) steps.push({ at, isArm: false });
      else continue;
      at += WALL;
    }
  };
  for (const lane of lanes) {
    closeBefore(lane);
    for (const kind of BOXES.filter((box) => lane.within[box])) {
      const step = { at, isArm: holds(kind, lane) };
      const steps = open.get(kind)?.steps;
      if (!steps) {
        bands.push({ kind, lane, steps: [step], end: at });
        open.set(kind, bands.at(-1)!);
        at += head(kind, lane, step.isArm);
      } else if (step.isArm && !steps.at(-1)!.isArm) {
        steps.push(step);
        at += WALL;
      }
    }
    spans.set(lane, { start: at, end: (at += breadth(lane, at, spans)) });
  }
  closeBefore();
  const spanOf = (some: readonly Lane[]): Span => ({
    start: spans.get(some[0]!)!.start,
    end: spans.get(some.at(-1)!)!.end,
  });
  return { bands, spanOf, end: at };
}

/** Returns the middle of a span. */
export function centerOf({ start, end }: Span): number {
  return (start + end) / 2;
}

/** Returns a place's corners as [along, across], given where it begins and where its stem and arms end. */
export function cornersOf({ steps, end }: Band, near: number, stem: number, arm: number): Point[] {
  const far = steps.flatMap(({ at, isArm }, i): Point[] => [
    [isArm ? arm : stem, at],
    [isArm ? arm : stem, steps[i + 1]?.at ?? end],
  ]);
  return [[near, steps[0]!.at], ...far, [near, end]];
}
