import { expect, it } from 'vitest';
import { drawAll } from '../../../../tooling/testing/diagramFaults.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import { placeRules } from '../../../base/draw/rules/placeRules.ts';
import { overlaps } from '../../../base/kit/geometry.ts';
import { placesOf, stack } from '../diagram/layout/places.ts';
import { anchorsOf, groundOf, withTagsOn } from './anchors.ts';

it('keeps a refusal off the tag of a Pod that is no longer in a file', () => {
  const key = 'Pod/shop/web-a';
  const [ns] = shop([{ ...workload('web', ['a']), kind: 'Pod', key, uses: [] }], []).namespaces;
  const namespaces = [{ ...ns!, services: [], entrances: [], shelf: [] }];
  const room = { width: 578, height: 411, stacked: true, headroom: new Map([['shop', 120]]) };
  const frames = stack(drawAll({ namespaces, calls: [] }, room));
  const coversTag = (tagged: readonly string[]): boolean => {
    const places = withTagsOn(placesOf(frames), tagged);
    const anchor = anchorsOf(frames, places).of('Namespace/shop')!;
    const wish = { ...anchor, tab: undefined, open: { width: 300, height: 128, above: 28 } };
    const [spot] = placeRules([wish], groundOf(frames, places, room.height));
    const pod = places.box(key)!;
    return overlaps(spot!.box, { ...pod, y: pod.y - 12 });
  };
  expect([coversTag([]), coversTag([key])]).toEqual([true, false]);
});
