import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../../protocol/problems.ts';
import { drawAll, ROOMS } from '../../../../tooling/testing/diagramFaults.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import { overlaps, rectAround } from '../../../base/kit/geometry.ts';
import { segmentsOf } from '../../../base/kit/polyline.ts';
import { placesOf, stack } from '../diagram/layout/places.ts';
import { placeCallouts, placeWidening } from './placeCallouts.ts';
import { targetOf } from './targetOf.ts';

const WEB = workload('web', ['a', 'b', 'c']);
const FACTS = shop([WEB], []);
const PODS = WEB.pods.map(({ key }) => key);
const SIZES = [{ width: 228, height: 90 }];

const failing = (pods: readonly string[]): Finding => ({
  id: 'liveness-restarts',
  object: WEB.key,
  at: WEB.key,
  field: [],
  other: '',
  pods,
  failedProbes: 3,
  tone: 'red',
  says: { en: '', ko: '' },
  button: { en: '', ko: '' },
  remedy: { do: 'line' },
});

describe.each([
  ['page', ROOMS.desktop, 0],
  ['phone', ROOMS.phone, 0],
  ['slide', { width: 910, height: 353, isFixed: true }, 200],
])('on a %s', (_, room, spare) => {
  function aim(pods: readonly string[]) {
    const problem = failing(pods);
    const places = placesOf(stack(drawAll(FACTS, { ...room, findings: [problem] })));
    return { places, target: targetOf(problem, places, FACTS.namespaces)! };
  }

  it.each(PODS)('the pointer and the octagon touch %s and no other Pod', (pod) => {
    const { places, target } = aim([pod]);
    const area = { width: places.width, height: places.height + 120 };
    const [spot] = placeWidening(
      [{ ...target, sizes: SIZES, insists: false }],
      places.taken,
      area,
      spare,
    );
    for (const parts of [segmentsOf(spot!.line), [rectAround(target.octagon, 22)]]) {
      const touched = PODS.filter((key) =>
        parts.some((part) => overlaps(part, places.box(key)!, 1)),
      );
      expect(touched).toEqual([pod]);
    }
  });

  it('a problem of all Pods, of none, or of a deleted one belongs to the card', () => {
    for (const pods of [PODS, [], ['Pod/shop/web-gone']]) {
      const { places, target } = aim(pods);
      expect(target.anchors).toEqual([places.box(WEB.key)]);
    }
  });
});

it('a callout that cannot reach its Pod opens beside the card without a pointer', () => {
  const neighbors = [0, 48, 96].map((y) => ({ x: 0, y, w: 300, h: 42 }));
  const wish = { anchors: [neighbors[1]!], neighbors, sizes: SIZES, insists: false };
  const [spot] = placeCallouts([wish], neighbors, { width: 300, height: 400 });
  expect(spot).toMatchObject({ box: { y: 148 }, line: [] });
});
