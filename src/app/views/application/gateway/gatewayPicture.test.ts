import { expect, it } from 'vitest';
import type { AppNamespace } from '../../../../protocol/application.ts';
import { objectOfRow } from '../../../../protocol/gateways.ts';
import { diagramFaults, drawAll, ROOMS } from '../../../../tooling/testing/diagramFaults.ts';
import { randomApplication } from '../../../../tooling/testing/randomApplication.ts';
import { withRandomGateways } from '../../../../tooling/testing/randomGateways.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';
import { bridgesOf, placesOf, stack } from '../diagram/layout/places.ts';
import { move } from '../diagram/moves.ts';
import { subjectIn, withParents } from '../diagram/subjectIn.ts';

const SIZES = [[1], [2], [3, 1], [0, 2], [6]];
const factsOf = (seed: number) =>
  withRandomGateways(randomApplication(seed, SIZES[seed % SIZES.length]!), seed);

const rooms = { ...ROOMS, narrow: { width: 540, height: 500, stacked: false } };

it.each(Object.entries(rooms))('%s: Gateways and routes are drawn without a fault', (_, room) => {
  for (let seed = 1; seed <= 5; seed++) {
    const facts = factsOf(seed);
    const variants: Partial<Setting>[] = [{}, { language: 'ko' }, { reached: new Set() }];
    const sheets = variants.flatMap((variant) => drawAll(facts, { ...room, ...variant }));
    expect([seed, ...sheets.flatMap(diagramFaults)]).toEqual([seed]);
  }
});

it('shows no listener, rule, Secret of a listener or wire of a route while causes are hidden', () => {
  const [sheet] = drawAll(factsOf(1), { reached: new Set() });
  expect(sheet!.things.filter((thing) => thing.shape === 'table').length).toBeGreaterThan(1);
  expect(sheet!.routed).toEqual([]);
  expect(JSON.stringify(sheet!.things)).not.toMatch(/"row"|certificate of|attached|lets /);
});

it('draws a Secret that has moved from the shelf to a new Gateway', () => {
  const facts = factsOf(1);
  const [{ gatewayApi, ...ns }] = facts.namespaces as [AppNamespace];
  const key = `Secret/${ns.name}/tls`;
  const secret = { key, uid: 'tls', kind: 'Secret', name: 'tls', keys: [], size: '', phase: '' };
  const before = { ...ns, shelf: [secret] };
  const gateways = gatewayApi!.gateways.map((gateway) => ({
    ...gateway,
    listeners: gateway.listeners.map((listener) => ({ ...listener, secrets: [key] })),
  }));
  const after = { ...before, gatewayApi: { ...gatewayApi!, gateways } };
  const earlier = [{ ...facts, namespaces: [before] }];
  const [sheet] = drawAll({ ...facts, namespaces: [after] }, { earlier });
  expect(sheet!.things.filter(({ id }) => id === key)).toHaveLength(1);
});

it('keeps as much of a Gateway in view as fits with its route', () => {
  const frames = stack(drawAll(factsOf(1)));
  const { from, to } = frames[0]!.sheet.routed.find((wire) => wire.from.startsWith('Gateway/'))!;
  const [gateway, route] = [objectOfRow(from), to].map((key) => subjectIn(frames, [key])!);
  const { y, h } = route!.box;
  expect(withParents(route!, Infinity).box.y).toBeLessThanOrEqual(gateway!.box.y);
  expect(withParents(route!, h + 10).box).toMatchObject({ y: y - 10, h: h + 10 });
  expect(withParents(gateway!, Infinity).box).toEqual(gateway!.box);
});

it('a rule has a weighted wire to its Service in another Namespace, and a cross for a missing one', () => {
  const facts = withRandomGateways(shop([workload('web')], []), 1);
  const [{ gatewayApi, ...ns }] = facts.namespaces as [AppNamespace];
  const other = JSON.parse(JSON.stringify(ns).replaceAll('shop', 'data')) as AppNamespace;
  const service = other.services[0]!.key;
  const gone = 'Service/data/gone';
  const parents = [{ gateway: gatewayApi!.gateways[0]!.key, listeners: [], failure: '' }];
  const [first] = gatewayApi!.routes;
  const findings = [
    { at: first!.key, other: gone, tone: 'red', field: [], pods: [], says: { en: '' } } as never,
  ];
  const rule = {
    ...first!.rules[0]!,
    backends: [
      { service, port: 80, percent: 75, failure: '' },
      { service: gone, port: 80, percent: 25, failure: 'BackendNotFound' },
    ],
  };
  const own = {
    ...ns,
    gatewayApi: { ...gatewayApi!, routes: [{ ...first!, parents, rules: [rule] }] },
  };
  const frames = stack(drawAll({ ...facts, namespaces: [own, other] }, { findings }));
  expect(frames[0]!.sheet.things.filter(({ id }) => id.startsWith(service))).toEqual([]);
  const { wires, signs } = bridgesOf(frames, placesOf(frames));
  expect(wires.find(({ id }) => id === `${rule.key}>${service}`)?.width).toBe(7.5);
  expect(signs.find(({ id }) => id === `${rule.key}>${gone}`)?.shape).toBe('cross');
});

it('the arrow keys follow the wire of a rule to one of its Services', () => {
  const frames = stack(drawAll(factsOf(1)));
  const { routed, ns } = frames[0]!.sheet;
  const { from } = routed.find((wire) => wire.start)!;
  const { id } = move(frames, { frame: ns.name, id: from }, 'right');
  expect(routed.flatMap((wire) => (wire.from === from ? wire.to : []))).toContain(id.split('#')[0]);
});
