import { describe, expect, it } from 'vitest';
import { fitPicture } from '../../base/draw/fitPicture.ts';
import { PLACES } from '../../base/draw/Place.ts';
import { overlaps } from '../../base/kit/geometry.ts';
import { fitMap, type MapDemand } from './fitMap.ts';
import { ruleMargin } from './ruleMargin.ts';

const SLIDE = { width: 1184, height: 452 };
const BOXES = [
  ['a slide', SLIDE, PLACES.slide],
  ['a slide with remarks', { width: 1184, height: 400 }, PLACES.slide],
  ['a slide with a file', { width: 720, height: 452 }, PLACES.slide],
  ['an upright slide', { width: 366, height: 470 }, PLACES.uprightSlide],
  ['a low page', { width: 900, height: 300 }, PLACES.page],
] as const;

const named = (stem: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${stem}-${i + 1}`);

/** The picture is about the last worker. */
function demandOf(workers: number, fields: Partial<MapDemand> = {}): MapDemand {
  const names = named('worker', workers);
  return {
    machines: [
      ...named('cp', 3).map((name) => ({ name, controlPlane: true })),
      ...names.map((name) => ({ name, controlPlane: false, cpuCells: 4 })),
    ],
    ranked: names.toReversed(),
    workersLeast: 1,
    rows: 2,
    hasShelf: false,
    controlPlane: 'needed',
    dock: 0,
    ...fields,
  };
}

describe.each(BOXES)('the map on %s', (_, box, place) => {
  it.each([1, 3, 5, 12, 100])('is legible with %i workers, and keeps its subject', (workers) => {
    for (const controlPlane of ['needed', 'unrelated', 'folded'] as const) {
      const fitted = fitMap(demandOf(workers, { controlPlane }), { ...place, box });
      const places = [...fitted.map.places.values()];
      expect(fitPicture({ ...place, box }, [fitted]).isCramped).toBe(false);
      expect(fitted.map.places.has(`worker-${workers}`)).toBe(true);
      expect(places.filter((one) => !one.controlPlane)).toHaveLength(workers - fitted.omitted);
      expect(places.filter((a) => places.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
      expect(fitted.map.places.has('cp-1') || controlPlane !== 'needed').toBe(true);
      expect(fitted.omitted === 0 || workers > 3).toBe(true);
    }
  });
});

it('drops an unrelated control plane only for Pods or workers that need its room', () => {
  const hasControlPlane = (workers: number, rows: number) => {
    const demand = demandOf(workers, { rows, controlPlane: 'unrelated' });
    const { map, omitted } = fitMap(demand, { ...PLACES.slide, box: SLIDE });
    expect(omitted).toBe(0);
    return map.places.has('cp-1');
  };
  expect([hasControlPlane(3, 2), hasControlPlane(3, 4), hasControlPlane(8, 2)]).toEqual([
    true,
    false,
    false,
  ]);
});

it('does not stand upright at any width that allows columns', () => {
  for (let width = 560; width < 700; width++)
    expect(
      fitMap(demandOf(3), { ...PLACES.lesson, box: { width, height: 480 } }).width,
    ).toBeGreaterThan(559);
});

it('leaves room for docked rules', () => {
  const fitted = fitMap(demandOf(3, { controlPlane: 'folded', dock: 80 }), {
    ...PLACES.slide,
    box: SLIDE,
  });
  expect(fitted.height - fitted.map.height).toBe(80);
  expect(fitPicture({ ...PLACES.slide, box: SLIDE }, [fitted]).isCramped).toBe(false);
});

it.each(['room', 'priority', 'budget'] as const)(
  'keeps every worker beside the rule %s',
  (rule) => {
    const { leastText } = PLACES.slide;
    const box = { ...SLIDE, width: SLIDE.width - ruleMargin(rule, 3, SLIDE, leastText)!.width! };
    const fitted = fitMap(demandOf(3, { controlPlane: 'folded' }), { ...PLACES.slide, box });
    expect([fitted.omitted, fitPicture({ ...PLACES.slide, box }, [fitted]).isCramped]).toEqual([
      0,
      false,
    ]);
    expect(ruleMargin(rule, 3, { ...SLIDE, height: 750 }, leastText)).toHaveProperty('height');
    expect(ruleMargin(rule, 4, SLIDE, leastText)).toBeUndefined();
    expect(ruleMargin(rule, 3, { width: 374, height: 470 }, 12)).toBeUndefined();
  },
);
