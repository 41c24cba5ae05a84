import { fitPicture } from '../../base/draw/fitPicture.ts';
import type { Place } from '../../base/draw/Place.ts';
import { FOLDED_H, NARROW_BELOW } from '../../base/graph/grid.ts';
import { type Layout, layout, type MapSetting } from '../../base/graph/layout.ts';
import { FITTING_H, type MachineInput } from '../../base/graph/MachineInput.ts';
import type { Size } from '../../base/kit/geometry.ts';

/** What a picture of the map has to show. */
export interface MapDemand extends Pick<MapSetting, 'details' | 'guests'> {
  readonly machines: readonly MachineInput[];
  /** The names of the workers, beginning with those that the picture is about. */
  readonly ranked: readonly string[];
  /** So many workers stay in any box. */
  readonly workersLeast: number;
  /** The rows of Pods, taints and disks in the fullest worker. */
  readonly rows: number;
  readonly hasShelf: boolean;
  readonly controlPlane: 'needed' | 'unrelated' | 'folded';
  /** The height of the rules that are docked below the map. */
  readonly dock: number;
}

/** The map with what is below it. */
interface FittedMap extends Size {
  readonly map: Layout;
  /** The number of workers that are left out. */
  readonly omitted: number;
  readonly smallestText: number;
  readonly labelsGrow: true;
}

const LABELS = { smallestText: 13, labelsGrow: true } as const;
/** The heights at which the map is laid out before it is enlarged, and that of the line about omitted nodes. */
const HEIGHT = { least: 323, most: 410, withShelf: 470, note: 18 };
const UPRIGHT_WIDTH = 366;
/** The height that the map needs for each further row in a tank, of which the tanks get only a part. */
const ROW_H = 1.9 * FITTING_H;
/** The rows that a tank has at the least height. */
const ROWS_LEAST = 2;
const TIGHT_FORMS = ['wide', 'abreast', 'tiles'] as const;
/** The numbers of workers that are tried if not all fit. */
const WORKER_COUNTS = [48, 28, 12, 8, 6, 5, 4, 3, 2, 1];

/** Returns the smallest box in which the tanks show what they hold. */
function usualBox({ rows, hasShelf }: MapDemand, box: Size, folded: boolean): Size {
  if (box.width < NARROW_BELOW) return { width: UPRIGHT_WIDTH, height: 0 };
  const extra = Math.max(0, (rows - ROWS_LEAST) * ROW_H - (folded ? FOLDED_H : 0));
  const height = hasShelf ? HEIGHT.withShelf : Math.min(HEIGHT.most, HEIGHT.least + extra);
  return { width: NARROW_BELOW, height };
}

/** Returns whether the control plane is left out, in the order in which that is tried. */
function foldings({ controlPlane, rows }: MapDemand, usual: Size, most: Size): boolean[] {
  if (controlPlane !== 'unrelated') return [controlPlane === 'folded'];
  // It gives way before Pods lose their names.
  return rows > ROWS_LEAST && usual.height > most.height ? [true] : [false, true];
}

function* layoutsOf(demand: MapDemand, place: Place): Generator<FittedMap> {
  const { box } = place;
  const { machines, ranked, workersLeast, details = false, guests = false, dock } = demand;
  const boxAt = (least: Size, scaleMax = Infinity): Size => {
    const { box } = fitPicture({ ...place, scrolls: false }, [{ ...least, ...LABELS, scaleMax }]);
    // Rounding must not take the width below that of a wide map.
    return { ...box, width: Math.max(box.width, least.width) };
  };
  const most = boxAt({ width: 0, height: 0 }, place.leastText / LABELS.smallestText);
  const fewer = WORKER_COUNTS.filter((count) => count < ranked.length && count >= workersLeast);
  for (const count of [ranked.length, ...fewer]) {
    const kept = new Set(ranked.slice(0, count));
    const shown = machines.filter(({ name, controlPlane }) => controlPlane || kept.has(name));
    const omitted = ranked.length - count;
    for (const folded of foldings(demand, usualBox(demand, box, false), most)) {
      const usual = boxAt(usualBox(demand, box, folded));
      const settings: MapSetting[] = [
        ...(usual.width < most.width ? [usual] : []),
        ...(box.width < NARROW_BELOW ? [] : TIGHT_FORMS).map((form) => ({ ...most, form })),
        most,
      ];
      for (const setting of settings) {
        // A wide map has the note on its Pod network.
        const isNarrow = setting.form ? setting.form === 'abreast' : setting.width < NARROW_BELOW;
        const below = dock + (omitted > 0 && isNarrow ? HEIGHT.note : 0);
        const size = {
          width: Math.floor(setting.width),
          height: Math.floor(setting.height - below),
        };
        const map = layout(shown, 'card', { ...setting, ...size, details, guests, folded });
        yield { map, omitted, width: map.width, height: map.height + below, ...LABELS };
      }
    }
  }
}

/** Returns the fullest map that is legible in a place: it gets tighter, and then loses the control plane and workers. */
export function fitMap(demand: MapDemand, place: Place): FittedMap {
  return fitPicture(place, layoutsOf(demand, place)).layout;
}
