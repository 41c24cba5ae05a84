import { expect, it, vi } from 'vitest';
import type { Application, AppNamespace } from '../../../../protocol/application.ts';
import { diagramFaults, drawAll, wordingIn } from '../../../../tooling/testing/diagramFaults.ts';
import { layeredApplication } from '../../../../tooling/testing/layeredApplication.ts';
import { randomApplication } from '../../../../tooling/testing/randomApplication.ts';
import { withRandomGateways } from '../../../../tooling/testing/randomGateways.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { overlaps } from '../../../base/kit/geometry.ts';
import { segmentsOf } from '../../../base/kit/polyline.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';
import { NO_CHANGES } from '../diagram/layout/Changes.ts';
import { bridgesOf, placesOf, stack } from '../diagram/layout/places.ts';
import { Faces } from '../overview/faces.ts';
import { graphOf } from '../overview/graphOf.ts';
import { keysOnFrames } from '../rules/diagramRules.ts';
import { endsOf, focusOf, stacksUsing, withinFocus } from './Focus.ts';
import { neighborsOf } from './neighborsOf.ts';
import { surround } from './surround.ts';

function draw(all: Application, key: string, width = 1400, reached?: ReadonlySet<string>) {
  const graph = graphOf([all], { reached });
  const state = {
    ...wordingIn('en'),
    facts: all,
    findings: [],
    changes: NO_CHANGES,
    reached,
  };
  const focus = focusOf({ all, graph }, key, { hidesUses: !!reached })!;
  const endsAt = endsOf(focus, graph);
  const brevity = endsAt && { endsAt };
  const frames = stack(
    drawAll(withinFocus(all, focus), { width: 520, height: 420, brevity, reached }),
  );
  const neighbors = neighborsOf({ graph, state, faces: new Faces(graph, state) }, focus, width);
  return {
    focus,
    frames,
    ...surround(frames, neighbors, { graph, focus, hasFrames: false, width: 0 }),
  };
}

const names = 'a b c d e f g'.split(' ');
const call = (from: string, to: string) => ({
  from: `Deployment/shop/${from}`,
  service: `Service/shop/${to}`,
  namedIn: 'URL',
  first: 0,
  last: 0,
});
const SHOP = shop(
  ['web', ...names].map((name) => workload(name)),
  [...names.map((name) => call('web', name)), call('a', 'web')],
);

it('a Pod, its Service and its ReplicaSet have the focus of their workload', () => {
  for (const key of ['Pod/shop/b-a', 'Service/shop/b', 'ReplicaSet/shop/b-7d9c'])
    expect(draw(SHOP, key).focus.key).toBe('Deployment/shop/b');
});

it('a Secret concerns every workload that uses it', () => {
  const graph = graphOf([shop([workload('a'), { ...workload('b'), uses: [] }, workload('c')], [])]);
  expect(stacksUsing(graph, 'Secret/shop/keys').map(({ id }) => id)).toEqual([
    'Deployment/shop/a',
    'Deployment/shop/c',
  ]);
});

it('a rule has a focus, but a mistyped name in its Namespace has none', () => {
  const quota = { place: 'Namespace/shop', source: 'ResourceQuota/shop/pods' };
  const onFrames = keysOnFrames({ standing: [quota as RuleFacts['standing'][0]], blocking: [] });
  const find = (key: string) => focusOf({ all: SHOP, graph: graphOf([SHOP]) }, key, { onFrames });
  expect([find(quota.source)?.key, find('Deployment/shop/typo')]).toEqual([
    quota.source,
    undefined,
  ]);
});

it('shows five neighbors a side, each once, and counts the others', () => {
  const { cards, labels, lines } = draw(SHOP, 'Deployment/shop/web');
  expect(cards.map(({ side, face }) => `${side} ${face.card.name}`)).toEqual([
    'callers shop',
    ...names.slice(0, 5).map((name) => `called ${name}`),
  ]);
  expect(labels.at(-1)!.text).toBe('+2 more');
  expect(lines.map(({ isMutual }) => isMutual).indexOf(true)).toBe(1);
});

it('makes faces only for the callers that it shows', () => {
  const callers = Array.from({ length: 40 }, (_, i) => `c${i}`);
  const hub = shop(
    ['db', ...callers].map((name) => workload(name)),
    callers.map((name) => call(name, 'db')),
  );
  const made = vi.spyOn(Faces.prototype, 'of');
  const { cards } = draw(hub, 'Deployment/shop/db');
  expect(new Set(made.mock.calls.map(([key]) => key))).toEqual(
    new Set(cards.map(({ key }) => key)),
  );
  made.mockRestore();
});

it('gives up its labels in a narrow room, and then puts its neighbors below', () => {
  const at = (width: number) => draw(SHOP, 'Deployment/shop/b', width);
  expect([at(900).left < 0, at(400).left, at(400).cards]).toMatchObject([
    true,
    0,
    [{ side: 'below', face: { note: 'caller' } }],
  ]);
  const labelled = (width: number) =>
    draw(SHOP, 'Deployment/shop/web', width).labels.some(({ isCode }) => isCode);
  expect([labelled(900), labelled(790)]).toEqual([true, false]);
});

it('of an Ingress has its routes, and cards for their Services', () => {
  const { frames, cards } = draw(SHOP, 'Ingress/shop/shop');
  expect(frames[0]!.sheet.things.flatMap(({ key }) => key ?? [])).toEqual([
    'Namespace/shop',
    'Ingress/shop/shop',
  ]);
  expect(cards.map(({ key }) => key)).toEqual(['Deployment/shop/web']);
});

it('draws nothing twice, and has no overlap or line through a card', () => {
  for (const seed of sweep([1, 2, 3, 4, 5, 6, 7, 8], [1, 2])) {
    const facts =
      seed % 2
        ? randomApplication(seed, [6, 5])
        : layeredApplication(seed, 12, { namespaces: 3, isTangled: true });
    for (const { key } of facts.namespaces.flatMap((ns) => [...ns.workloads, ...ns.entrances])) {
      const { frames, cards, lines, labels } = draw(facts, key);
      const things = frames.flatMap(({ sheet }) =>
        sheet.things.filter(({ level, within }) => level !== 1 && !within),
      );
      const boxes = [...things, ...cards, ...labels].map(({ box }) => box);
      const parts = lines.flatMap(({ pieces }) => pieces.flatMap(segmentsOf));
      const faults = [
        ...frames.flatMap(({ sheet }) => diagramFaults(sheet)),
        ...things.filter((thing) => cards.some((card) => card.key === thing.key)),
        ...cards.filter(({ box }) => boxes.some((other) => other !== box && overlaps(box, other))),
        ...boxes.filter((box) => parts.some((part) => overlaps(part, box, -4))),
      ];
      expect([seed, key, ...faults]).toEqual([seed, key]);
    }
  }
});

it('a call between two Namespaces of a small application is one wire', () => {
  const other = JSON.parse(
    JSON.stringify(shop([workload('db')], []).namespaces[0]).replaceAll('shop', 'data'),
  ) as Application['namespaces'][0];
  const across = { ...call('web', ''), service: 'Service/data/db' };
  const frames = stack(
    drawAll({ namespaces: [...shop([workload('web')], []).namespaces, other], calls: [across] }),
  );
  expect(bridgesOf(frames, placesOf(frames)).wires.map(({ id }) => id)).toEqual([
    `${across.from}>${across.service}`,
  ]);
});

it('while causes are hidden, a broken application has the cards and the focuses of a sound one', () => {
  const sound = withRandomGateways(shop([workload('web'), workload('a')], [call('web', 'a')]), 1);
  const [ns] = sound.namespaces as [AppNamespace];
  const parents = [{ gateway: 'Gateway/shop/typo', listeners: [], failure: 'NoGateway' }];
  const api = ns.gatewayApi!;
  const wrong = {
    ...ns,
    services: ns.services.map((one) => ({ ...one, selector: ['app=typo'], workloads: [] })),
    workloads: ns.workloads.map((one) => ({ ...one, image: 'typo', uses: [] })),
    gatewayApi: { ...api, routes: api.routes.map((route) => ({ ...route, parents })) },
  };
  const broken = { namespaces: sound.namespaces.with(0, wrong), calls: [call('web', 'typo')] };
  const reached = new Set<string>();
  const seen = (facts: Application) =>
    graphOf([facts], { reached }).cards.map(({ key }) => {
      const { frames, cards, lines } = draw(facts, key, 1400, reached);
      const sheets = frames.map(({ sheet: { things, wires, signs } }) => [things, wires, signs]);
      return { key, sheets, cards, lines };
    });
  expect(seen(sound).map(({ key }) => key)).toContain(api.routes[0]!.key);
  expect(seen(broken)).toEqual(seen(sound));
});
