import { expect, it } from 'vitest';
import type { Journey, Stop } from '../../../../protocol/journey.ts';
import { drawAll } from '../../../../tooling/testing/diagramFaults.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import type { Point, Rect } from '../../../base/kit/geometry.ts';
import { placesOf, stack } from '../diagram/layout/places.ts';
import type { Places } from '../Places.ts';
import { crossPlace, legsOf, looseEnd, symptomWay } from './trail.ts';

const BOXES: Readonly<Record<string, Rect>> = {
  browser: { x: 0, y: 20, w: 0, h: 0 },
  service: { x: 100, y: 0, w: 80, h: 40 },
  'ingress:workload': { x: 100, y: 90, w: 40, h: 20 },
  pod: { x: 160, y: 180, w: 80, h: 40 },
};

// prettier-ignore
const WAYS: Readonly<Record<string, readonly Point[]>> = {
  'browser service': [[0, 20], [100, 20]],
  'service pod': [[120, 40], [120, 200], [160, 200]],
};

const PLACES: Places = {
  width: 300,
  height: 300,
  taken: [],
  box: (key) => BOXES[key],
  row: () => undefined,
  omits: () => false,
  way: (from, to) => WAYS[`${from} ${to}`],
};

const SERVICE: Stop = { code: 'service.nodePort', at: 'service', params: {} };
const GATE: Stop = {
  code: 'gate.in',
  at: 'pod',
  params: {},
  gate: { direction: 'ingress', toward: 'pod', policies: [] },
};
const POD: Stop = { code: 'pod.answers', at: 'pod', params: {} };

function journey(...stops: readonly Stop[]): Journey {
  const address = { method: 'GET', host: 'shop', path: '/' };
  return { ...address, root: 1, from: '', client: '', stops, outcome: 'timeout', us: 0 };
}

it('divides a wire at its gate, and brings the answer back along all wires', () => {
  const back: Stop = { code: 'answer.back', at: '', params: {} };
  const legs = legsOf(journey(SERVICE, GATE, POD, back), PLACES, () => 'workload');
  expect(legs.map((l) => [l.points[0], l.points.at(-1)].join(' to '))).toEqual([
    '0,20 to 100,20',
    '120,40 to 120,100',
    '120,100 to 160,200',
    '160,200 to 18,20',
  ]);
});

it.each([
  ['pod.accepts', 'web-a', 2],
  ['pod.refuses', 'web-a', 2],
  ['pod.answers', 'db-a', 4],
  ['pod.silent', 'ingress-nginx', 0],
] as const)('after %s, a response by %s begins at its author', (code, by, author) => {
  const places = placesOf(stack(drawAll(shop([workload('web'), workload('db')], []))));
  const request = journey(
    { code: 'ingress.rule', at: 'Ingress/shop/shop', params: {} },
    { code: 'service.lists', at: 'Service/shop/web', params: {} },
    { code: 'pod.resolves', at: 'Pod/shop/web-a', params: { name: 'web-a' } },
    { code: 'service.picks', at: 'Service/shop/db', params: {} },
    { code, at: 'Pod/shop/db-a', params: { name: 'db-a' } },
    { code: 'answer.back', at: '', params: { by } },
  );
  const legs = legsOf(request, places, (pod) => pod);
  expect(legs.at(-1)!.points[0]!.join()).toBe(legs[author]!.points.at(-1)!.join());
});

it('puts the cross of a symptom in the same place for every cause', () => {
  const causes = [
    journey({ ...SERVICE, code: 'service.empty', last: true }),
    journey(SERVICE, { ...GATE, code: 'gate.dropsIn', last: true }),
    journey(SERVICE, GATE, { ...POD, code: 'pod.refuses', last: true }),
  ];
  for (const j of causes) expect(symptomWay(j, PLACES)?.middle).toEqual([50, 20]);
});

it('hangs an unknown name on the side of its caller that is free', () => {
  const caller = BOXES['pod']!;
  const above = { x: 160, y: 130, w: 80, h: 40 };
  expect(looseEnd(caller, 'webb', PLACES).points.join(' ')).toBe('200,180 200,171');
  const { points } = looseEnd(caller, 'webb', { ...PLACES, taken: [above] });
  expect(points.join(' ')).toBe('200,220 200,229');
});

it('keeps the cross of a failure clear of the answer’s dot', () => {
  const box = BOXES['service']!;
  const failed = { points: [[87, 20]] satisfies Point[], box };
  expect(crossPlace(failed, { points: [[18, 20]] })).toEqual([87, 20]);
  expect(crossPlace(failed, { points: [[78, 20]] })![1]).toBe(box.y);
});

it('leads from Pod to Pod if no Service selects the called one', () => {
  const [ns] = shop([workload('client'), workload('web')], []).namespaces;
  const facts = { namespaces: [{ ...ns!, services: [], entrances: [] }], calls: [] };
  const places = placesOf(stack(drawAll(facts)));
  const { x, y, h } = places.box('Pod/shop/web-b')!;
  expect(places.way('Pod/shop/client-a', 'Pod/shop/web-b')!.at(-1)).toEqual([x, y + h / 2]);
});
