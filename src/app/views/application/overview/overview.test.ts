import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import type { AppCall, Application, AppNamespace } from '../../../../protocol/application.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { drawOverview, overviewFaults } from '../../../../tooling/testing/overviewFaults.ts';
import { withRandomGateways } from '../../../../tooling/testing/randomGateways.ts';
import { named, shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import EN from '../diagram/diagram.en.json' with { type: 'json' };
import KO from '../diagram/diagram.ko.json' with { type: 'json' };
import { CARDS, type Direction, walk } from '../diagram/moves.ts';
import { overviewHint } from '../statusSentence.ts';
import { type CardAttention, CardView } from './CardView.tsx';
import { fitsKind, smallWidth, STATUS_W } from './labels.ts';
import { STAGE } from './layout/layOut.ts';
import { shapeOf } from './layout/Shape.ts';
import { facesInOrder, type Overview } from './Overview.ts';
import { OverviewDrawing } from './OverviewDrawing.tsx';
import { Planner } from './Planner.ts';

const key = (name: string): string => `Deployment/shop/${name}`;
const call = (from: string, to: string, first = 1): AppCall => ({
  from: key(from),
  service: `Service/shop/${to}`,
  namedIn: first ? '' : 'BACKEND_URL',
  first,
  last: first,
});
const appOf = (names: string, calls: readonly AppCall[] = []) =>
  shop(
    names.split(' ').map((name) => workload(name)),
    calls,
  );
const SHOP = appOf('web cart db', [call('web', 'cart'), call('cart', 'db', 0)]);
const [NS] = SHOP.namespaces as [AppNamespace];
const withOwn = (own: Partial<AppNamespace>, facts = SHOP): Application => ({
  ...facts,
  namespaces: [{ ...facts.namespaces[0]!, ...own }],
});
const faceOf = (overview: Overview, name: string) =>
  facesInOrder(overview)
    .flatMap(({ own }) => own)
    .find(({ card }) => card.name === name)!;
const problem = (id: Finding['id'], at: string, more: Partial<Finding> = {}) =>
  ({
    id,
    at,
    other: '',
    pods: [],
    tone: 'red',
    says: { en: 'It is **wrong**.', ko: '' },
    ...more,
  }) as Finding;

it('a workload and its Service are one card, and calls run from left to right', () => {
  const overview = drawOverview(SHOP);
  expect([...overview.plan.stacks].map(([id, { column }]) => [id, column])).toEqual([
    ['Ingress/shop/shop', 0],
    [key('web'), 1],
    [key('cart'), 2],
    [key('db'), 3],
  ]);
  expect(overview.faces.links.map(({ isSolid }) => isSolid)).toEqual([true, true, true, false]);
  expect(faceOf(overview, 'cart')).toMatchObject({
    spoken: 'cart, Deployment in shop, 2 of 2 ready, called by web, calls db',
    marks: ['ready', 'ready'],
    disc: { count: 1, isDetached: false },
  });
  expect(overview.plan.regions).toEqual([]);
});

it('the hint says why there are no lines, or why some are dotted', () => {
  const hints = [[], SHOP.calls, [call('web', 'cart')]].map((calls) =>
    overviewHint({ ...SHOP, calls }),
  );
  expect(hints).toEqual(['onlyRoutes', 'named', 'card']);
  expect(overviewHint(withOwn({ entrances: [] }, appOf('web db')))).toBe('noCalls');
});

it('a line has the color of its caller, except where callers share it, and during a request', () => {
  const overview = drawOverview(appOf('web a b db', [call('a', 'db'), call('b', 'db')]));
  const hues = (attention: CardAttention) =>
    renderToStaticMarkup(createElement(OverviewDrawing, { overview, attention, size: 16 }))
      .match(/(?<=data-hue=")\d(?="><path class="ov-line" d="M[^"]+"><\/path><path d="">)/g)
      ?.map(Number);
  expect(hues({})).toEqual(['a', 'b'].map((name) => faceOf(overview, name).hue));
  expect(hues({ path: { keys: [], reached: 0 } })).toBeUndefined();
});

it('workloads without calls form an alphabetical grid', () => {
  const { plan, faces } = drawOverview(
    withOwn({ entrances: [] }, appOf('l k j i h g f e d c b a')),
  );
  const read = [...plan.cards].sort(([, a], [, b]) => a.y - b.y || a.x - b.x);
  expect(read.map(([id]) => id.at(-1)).join('')).toBe('abcdefghijkl');
  expect([plan.columns.length > 2, faces.links]).toEqual([true, []]);
});

it('a card with more than six callers counts them in place of their lines', () => {
  const callers = 'a b c d e f web'.split(' ');
  const draw = (some: readonly string[]) =>
    drawOverview(
      appOf(
        `${callers.join(' ')} db`,
        some.map((name) => call(name, 'db')),
      ),
    );
  const lines = ({ plan }: Overview) =>
    [...plan.lanes.keys()].filter((id) => id.endsWith('db')).length;
  const [few, many] = [draw(callers.slice(1)), draw(callers)];
  expect([lines(few), faceOf(few, 'db').note, lines(many), faceOf(many, 'db').note]).toEqual([
    6,
    '',
    0,
    '7 callers',
  ]);
  expect(overviewFaults(many)).toEqual([]);
  const hasNear = (chosen: string[]) =>
    renderToStaticMarkup(
      createElement(OverviewDrawing, { overview: many, attention: { chosen }, size: 16 }),
    ).includes('solid near');
  expect([hasNear([key('a')]), hasNear([key('db')])]).toEqual([false, true]);
});

it('a broken card still counts its callers', () => {
  const callers = 'a b c d e f web'.split(' ');
  const facts = appOf(
    `${callers.join(' ')} db`,
    callers.map((name) => call(name, 'db')),
  );
  const overview = drawOverview(facts, { findings: [problem('certificate-expired', key('db'))] });
  const card = createElement(CardView, { face: faceOf(overview, 'db'), attention: {} });
  expect(renderToStaticMarkup(card)).toMatch(/>certificate<.*>7 callers</);
  expect(overviewFaults(overview)).toEqual([]);
});

it('a Namespace that is only called stands at the right', () => {
  const data = JSON.parse(
    JSON.stringify(appOf('p q r s').namespaces[0]).replaceAll('shop', 'data'),
  ) as AppNamespace;
  const own = appOf(
    'web a b c d',
    'abcd'.split('').map((name) => call('web', name)),
  );
  const calls = 'abcd'
    .split('')
    .map((name, i) => ({ ...call(name, ''), service: `Service/data/${'pqrs'[i]}` }));
  const { plan } = drawOverview({
    namespaces: [...own.namespaces, { ...data, entrances: [] }],
    calls: [...own.calls, ...calls],
  });
  expect(plan.right).toEqual(['data']);
  expect(fitsKind(plan.regions, STAGE.leastName)).toBe(true);
});

it('equal names in two Namespaces are told apart', () => {
  const other = JSON.parse(JSON.stringify(appOf('db')).replaceAll('shop', 'data')) as Application;
  const overview = drawOverview({
    namespaces: [NS, ...other.namespaces],
    calls: [
      call('web', 'cart'),
      call('web', 'db'),
      { ...call('web', ''), service: 'Service/data/db' },
    ],
  });
  expect(faceOf(overview, 'web').calls).toEqual(['cart', 'shop/db', 'data/db']);
});

describe('a Service', () => {
  const [web, cart, db] = NS.services as [AppNamespace['services'][0], ...AppNamespace['services']];
  const draw = (...services: AppNamespace['services']) =>
    drawOverview(withOwn({ services: [web, ...services] }));

  it('without Pods detaches from the workload of its name, or stands alone', () => {
    const overview = draw({ ...cart!, workloads: [] }, db!, {
      ...db!,
      ...named('Service', 'lost'),
      workloads: [],
    });
    expect(faceOf(overview, 'cart').disc).toEqual({ count: 1, isDetached: true });
    expect(faceOf(overview, 'lost').card.form).toBe('service');
  });

  it('with two workloads has one disc, and several on a workload are counted', () => {
    const both = draw({ ...db!, workloads: [key('cart'), key('db')] });
    expect(both.graph.homeOf(key('db'))!.stack.cards.map(({ name }) => name)).toEqual([
      'cart',
      'db',
    ]);
    expect([faceOf(both, 'cart').disc?.count, faceOf(both, 'db').disc]).toEqual([1, undefined]);
    expect(
      faceOf(draw(cart!, db!, { ...db!, ...named('Service', 'metrics') }), 'db').disc?.count,
    ).toBe(2);
  });

  it('is counted in a list only on the rows that it selects', () => {
    const { faces } = draw(cart!, { ...db!, workloads: [key('cart'), key('db')] });
    expect(['cart', 'db'].map((name) => faces.discOfRow(key(name))?.count)).toEqual([2, 1]);
  });
});

it('an Ingress or a Gateway is one card, which holds its routes', () => {
  const facts = withRandomGateways(SHOP, 1);
  const { gateways, routes } = facts.namespaces[0]!.gatewayApi!;
  const { graph } = drawOverview(facts);
  const attached = routes.filter(({ parents }) => parents[0]?.gateway === gateways[0]!.key);
  expect(graph.homeOf('Ingress/shop/shop')!.card.form).toBe('entrance');
  expect(new Set(attached.map((route) => graph.homeOf(route.key)!.card.key))).toEqual(
    new Set([gateways[0]!.key]),
  );
});

it('a ConfigMap or a Secret has no card and no icon, and belongs to what uses it', () => {
  const uses = ['ConfigMap/shop/settings', 'Secret/shop/cart'].map(
    (object) => ({ object, how: 'env', path: '', optional: false }) as const,
  );
  const overview = drawOverview(
    withOwn({ workloads: NS.workloads.with(1, { ...workload('cart'), uses }) }),
  );
  expect([overview.graph.cards.length, faceOf(overview, 'cart').icons]).toEqual([4, []]);
  expect(uses.map(({ object }) => overview.graph.homeOf(object)!.card.name)).toEqual([
    'cart',
    'cart',
  ]);
});

it('an unknown host has a red stub only if it is called', () => {
  const host = (name: string, isCalled: boolean) => ({
    ...call('cart', name, 0),
    missing: { isCalled, meant: '' },
  });
  const findings = [problem('name-not-resolved', key('cart'), { other: 'redis' })];
  const overview = drawOverview(
    { ...SHOP, calls: [host('redis', true), host('mail', false)] },
    { findings },
  );
  expect(faceOf(overview, 'redis').problem).toEqual({ n: 1, tone: 'red', reason: 'not found' });
  expect(faceOf(overview, 'mail')).toBeUndefined();
});

it('kinds, claims and policies have icons, and many Pods are counted', () => {
  const gate = { policies: [named('NetworkPolicy', 'only')], rules: [] };
  const disk = {
    object: 'PersistentVolumeClaim/shop/db',
    how: 'disk',
    path: '/data',
    optional: false,
  } as const;
  const workloads = [
    { ...workload('web', 'abcdefg'.split('')), kind: 'DaemonSet' },
    { ...workload('cart'), kind: 'Job', ready: 1 },
    { ...workload('db', 'abcdef'.split('')), uses: [disk], ingress: gate },
    { ...workload('backup'), kind: 'CronJob', schedule: '0 3 * * *', nextRun: '03:00' },
  ];
  const overview = drawOverview({
    ...withOwn({ workloads }),
    calls: [{ ...call('cart', 'db'), dropped: 'ingress' }],
  });
  expect(workloads.map(({ name }) => faceOf(overview, name))).toMatchObject([
    { icons: ['node'], marks: ['ready'], count: '7' },
    { icons: [], count: '1/2' },
    { icons: ['fence', 'disk'], marks: { length: 6 }, count: '' },
    { icons: ['clock'], marks: [], note: '03:00' },
  ]);
  expect(overview.faces.links.at(-1)?.isBlocked).toBe(true);
});

it('a problem is on the card of its Service, and that of a shared Secret on each card that suffers', () => {
  const findings = [
    problem('selector-matches-nothing', 'Service/shop/db'),
    problem('config-key-missing', 'Secret/shop/keys', {
      pods: ['Pod/shop/web-a', 'Pod/shop/cart-a'],
    }),
  ];
  const overview = drawOverview(SHOP, { findings });
  expect(['db', 'web', 'cart'].map((name) => faceOf(overview, name).problem)).toMatchObject([
    { n: 1, reason: 'bad labels' },
    { n: 2, reason: 'config' },
    { n: 2, reason: 'config' },
  ]);
  expect(faceOf(overview, 'db').description).toBe('It is wrong.');
});

it('workloads that miss the same Secret show one problem with one number', () => {
  const findings = [problem('config-missing', key('web'), { alsoAt: [key('db')] })];
  const overview = drawOverview(SHOP, { findings });
  const numbers = ['web', 'cart', 'db'].map((name) => faceOf(overview, name).problem?.n);
  expect(numbers).toEqual([1, undefined, 1]);
});

it.each([
  ['service-no-endpoints', '0 replicas'],
  ['load-balancer-no-address', 'no IP'],
  ['ingress-rewrites-path', 'bad path'],
  ['ingress-no-rule', 'no route'],
] as const)('a card says of %s: %s', (id, reason) => {
  const overview = drawOverview(SHOP, { findings: [problem(id, 'Service/shop/db')] });
  expect(faceOf(overview, 'db').problem?.reason).toBe(reason);
});

it('every reason fits the narrowest card', () => {
  const reasons = [EN, KO].flatMap((texts) =>
    Object.entries(texts).filter(([id]) => id.startsWith('reason.')),
  );
  expect(reasons.filter(([, text]) => smallWidth(text) > STATUS_W.usual)).toEqual([]);
});

it('Now and Draft share a layout, and each draws its own cards', () => {
  const drafted = appOf('web cart db mail', [...SHOP.calls, call('web', 'mail', 0)]);
  const states = [SHOP, drafted];
  const draft = {
    created: new Set([key('mail')]),
    nodePorts: new Set<number>(),
    finish: () => undefined,
  };
  const [now, then] = [drawOverview(SHOP, { states }), drawOverview(drafted, { states, draft })];
  expect(now.plan).toEqual(then.plan);
  expect([faceOf(now, 'mail'), faceOf(then, 'mail').change, faceOf(then, 'web').change]).toEqual([
    undefined,
    'drafted',
    undefined,
  ]);
});

it('a changed field or a rollout marks its card', () => {
  const rolling = {
    ...NS.workloads[0]!,
    pods: NS.workloads[0]!.pods.map((pod) => ({ ...pod, updated: false })),
  };
  const changes = {
    objects: new Map([['Service/shop/db', { fields: [] }]]),
    side: 'both',
  } as const;
  const overview = drawOverview(withOwn({ workloads: NS.workloads.with(0, rolling) }), { changes });
  expect(['web', 'cart', 'db'].map((name) => faceOf(overview, name).change)).toEqual([
    'changed',
    undefined,
    'changed',
  ]);
});

it('while causes are hidden, a broken application looks like a sound one', () => {
  const broken = withOwn(
    {
      services: NS.services.map((one) => ({
        ...one,
        workloads: one.name === 'db' ? [key('cart')] : [],
      })),
      entrances: NS.entrances.map((one) => ({
        ...one,
        controller: '',
        routes: [{ ...one.routes[0]!, service: 'Service/shop/wbe' }],
      })),
      workloads: NS.workloads.map((one) => ({ ...one, egress: { policies: [], rules: [] } })),
    },
    { ...SHOP, calls: [{ ...call('web', 'typo', 0), missing: { isCalled: true, meant: '' } }] },
  );
  const seen = (facts: Application) => {
    const overview = drawOverview(facts, { reached: new Set() });
    return [overview.plan, overview.faces.links, facesInOrder(overview)];
  };
  expect(seen(broken)).toEqual(seen(SHOP));
  const { faces } = drawOverview(SHOP, { reached: new Set(['Service/shop/cart']) });
  expect(faces.links.map(({ to }) => to)).toEqual(['Ingress/shop/shop', key('cart')]);
});

it('a Helm release folds into one card', () => {
  const labels = ['app.kubernetes.io/instance=monitoring'];
  const all = Array.from({ length: 45 }, (_, i) => ({
    ...workload(`w${i}`),
    ...(i < 20 && { labels }),
  }));
  const { graph } = drawOverview(withOwn({ entrances: [] }, shop(all, [])));
  expect(graph.cards).toHaveLength(26);
  expect(graph.homeOf(key('w3'))!.card).toMatchObject({
    name: 'monitoring',
    totals: { workloads: 20 },
  });
});

it('a Pod that changes causes no layout', () => {
  const planner = new Planner();
  const planFor = (facts: Application) => {
    const { graph, t } = drawOverview(facts);
    return planner.planFor(shapeOf(graph, t), STAGE, { at: 1, objects: 7, fresh: '' });
  };
  const first = planFor(SHOP);
  for (const ends of ['', 'a', 'abcdefghijkl'])
    expect(
      planFor(withOwn({ workloads: NS.workloads.with(1, workload('cart', ends.split(''))) })),
    ).toBe(first);
  expect(planFor(appOf('web cart db mail'))).not.toBe(first);
});

it('the arrow keys follow calls and walk columns', () => {
  const { graph, plan, faces } = drawOverview(
    appOf('web a b c', [call('web', 'a'), call('web', 'b'), call('b', 'c')]),
  );
  const walked = {
    frames: [],
    graph,
    links: faces.links,
    cards: [...plan.cards].map(([id, box]) => ({ key: id, box })),
  };
  const after = (name: string, direction: Direction) =>
    walk(walked, { frame: CARDS, id: key(name) }, direction).id;
  expect([
    after('b', 'right'),
    after('c', 'left'),
    after('a', 'left'),
    after('c', 'right'),
  ]).toEqual(['c', 'b', 'web', 'c'].map(key));
  expect([after('a', 'up'), after('a', 'down')].sort()).toEqual([key('a'), key('b')]);
});
