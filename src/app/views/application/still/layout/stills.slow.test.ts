import { describe, expect, it } from 'vitest';
import type { Application, AppNamespace } from '../../../../../protocol/application.ts';
import type { Journey, Stop } from '../../../../../protocol/journey.ts';
import {
  diagramFaults,
  movedBoxes,
  wordingIn,
} from '../../../../../tooling/testing/diagramFaults.ts';
import { randomApplication } from '../../../../../tooling/testing/randomApplication.ts';
import { withRandomGateways } from '../../../../../tooling/testing/randomGateways.ts';
import { named, shop, workload } from '../../../../../tooling/testing/shopApplication.ts';
import { sweep } from '../../../../../tooling/testing/sweep.ts';
import { PLACES } from '../../../../base/draw/Place.ts';
import { boundsOf } from '../../../../base/kit/geometry.ts';
import type { ViewFields } from '../../../../base/picture/ViewProps.ts';
import type { Thing } from '../../diagram/layout/Drawing.ts';
import { bridgesOf, placesOf } from '../../diagram/layout/places.ts';
import { looseEnd } from '../../request/trail.ts';
import { type Compared, type DiagramFacts, stillsOf } from '../stillsOf.ts';
import { SMALLEST_TEXT } from './Host.ts';
import { type DetailLayout, layOutDetails } from './layOutDetails.ts';
import { sharedStills } from './sharedStills.ts';
import { StateDrawer } from './StateDrawer.ts';

const BOXES = {
  slide: { box: { width: 1184, height: 452 }, place: PLACES.slide },
  page: { box: { width: 940, height: 600 }, place: PLACES.page },
  phone: { box: { width: 366, height: 520 }, place: PLACES.page },
  article: { box: { width: 374, height: 348 }, place: { ...PLACES.page, dropsUnlit: true } },
};
const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
const WEB = 'Deployment/shop/web';

/** An edit of one object: its key, its field's path, and the old and the new value. */
type Edit = readonly [key: string, path: string, was: string, now: string];

function pair(before: Application, after: Application, edits: readonly Edit[] = []) {
  return [before, after].map((application, i): DiagramFacts => {
    const fields = [...new Set(edits.map(([key]) => key))].map((key) => ({
      key,
      fields: edits
        .filter(([own]) => own === key)
        .map(([, path, ...values]) => ({
          path,
          name: path.split('.').at(-1)!,
          value: values[i]!,
        })),
    }));
    return { application, problems: [], fields };
  });
}

const stepOf = (fields: object) =>
  ({ view: 'application', light: [], ...fields }) as unknown as ViewFields;

function layOut(compared: Compared, fields: object = {}, where: keyof typeof BOXES = 'page') {
  return layOutDetails(stillsOf(stepOf(fields), compared, ''), {
    ...BOXES[where],
    wording: wordingIn('en'),
  })!;
}

const thingsOf = ({ states }: Pick<DetailLayout, 'states'>, i: number): Thing[] =>
  states[i]!.flatMap(({ sheet }) => sheet.things);

/** Returns the blue marks of a state, as `id: mark`. */
function marksOf(layout: DetailLayout, i: number): string[] {
  return thingsOf(layout, i).flatMap(({ id, text, tag }) =>
    [text, tag]
      .flatMap((part) => part?.lines.flatMap(({ spans }) => spans) ?? [])
      .flatMap(({ change }) =>
        change ? `${id.replace(/\/\w+\//, ' ')}: ${Object.values(change).join('>')}` : [],
      ),
  );
}

function edited(facts: Application, change: (ns: AppNamespace) => Partial<AppNamespace>) {
  const [first, ...rest] = facts.namespaces;
  return { ...facts, namespaces: [{ ...first!, ...change(first!) }, ...rest] };
}

const withFirst = <T>(all: readonly T[], change: (first: T) => Partial<T>): T[] =>
  all.map((one, i) => (i === 0 ? { ...one, ...change(one) } : one));

const LONG = 'a-rather-long-value-that-needs-a-line-of-its-own';

/** Changes of one field that add and remove no box. */
const EDITS: Record<string, (ns: AppNamespace) => Partial<AppNamespace>> = {
  'spec.template.image': (ns) => ({ workloads: withFirst(ns.workloads, () => ({ image: LONG })) }),
  'spec.template.env.LEVEL': (ns) => ({ workloads: [...ns.workloads] }),
  'spec.template.mountPath': (ns) => ({
    workloads: withFirst(ns.workloads, ({ uses }) => ({
      uses: uses.map((use) => ({ ...use, path: `/${LONG}` })),
    })),
  }),
  'spec.ports.targetPort': (ns) => ({
    services: withFirst(ns.services, ({ ports }) => ({
      ports: withFirst(ports, () => ({ targetPort: 'http-metrics' })),
    })),
  }),
  'spec.type': (ns) => ({ services: withFirst(ns.services, () => ({ type: 'LoadBalancer' })) }),
  'spec.selector.app': (ns) => ({
    services: withFirst(ns.services, () => ({
      selector: [`app=${LONG}`],
      workloads: ns.workloads.slice(-1).map(({ key }) => key),
      endpoints: [],
      elsewhere: [],
    })),
  }),
  'spec.rules.host': (ns) => ({
    entrances: withFirst(ns.entrances, ({ routes }) => ({
      routes: withFirst(routes, () => ({ host: `${LONG}.example` })),
    })),
  }),
};

const ROOMS = [
  { width: 900, height: 900, stacked: false },
  { width: 710, height: 200, stacked: false },
  { width: 366, height: 900, stacked: true },
];

describe.each(ROOMS)('two random states in $width × $height', ({ stacked, ...room }) => {
  const draw = (compared: Compared) => {
    const cut = { states: compared.states.map(({ application }) => application) };
    const stills = stillsOf(stepOf({}), compared, 'team-0');
    return { states: new StateDrawer(stills, cut, { ...wordingIn('en'), stacked }).drawAll(room) };
  };
  const sizes = [[1], [2], [3], [4, 2], [6]];
  const seeds = upTo(sweep(20, 3));

  it.each(seeds)('have no moved box when one field changes: seed %i', (seed) => {
    const before = randomApplication(seed, sizes[seed % sizes.length]!);
    for (const [path, edit] of Object.entries(EDITS)) {
      const { workloads, services, entrances } = edit(before.namespaces[0]!);
      const key = (workloads ?? services ?? entrances)?.[0]?.key ?? '';
      const states = pair(before, edited(before, edit), [[key, path, 'old', 'new']]);
      const layout = draw({ states, of: seed % 2 ? 'runs' : 'moments' });
      const faults = layout.states.flat().flatMap(({ sheet }) => diagramFaults(sheet));
      expect([path, ...movedBoxes(layout.states), ...faults]).toEqual([path]);
    }
  });

  it.each(seeds)('have no moved box when objects are deleted: seed %i', (seed) => {
    const before = randomApplication(seed, [2 + (seed % 3)]);
    const [{ key }, service] = [
      before.namespaces[0]!.workloads[0]!,
      before.namespaces[0]!.services.at(-1),
    ];
    const fewer = edited(before, ({ workloads, services, entrances, shelf }) => ({
      workloads: workloads.slice(1),
      services: services
        .slice(0, -1)
        .map((s) => ({ ...s, workloads: s.workloads.filter((w) => w !== key) })),
      entrances: entrances.slice(1),
      shelf: shelf.slice(1),
    }));
    const calls = before.calls.filter((c) => c.from !== key && c.service !== service?.key);
    const layout = draw({ states: pair(before, { ...fewer, calls }), of: 'moments' });
    const faults = layout.states.flat().flatMap(({ sheet }) => diagramFaults(sheet));
    expect([...movedBoxes(layout.states), ...faults]).toEqual([]);
    expect(thingsOf(layout, 1).find(({ id }) => id === key)?.shape).toBe('gone');
  });
});

describe('marks', () => {
  const app = (...workloads: Parameters<typeof workload>[]) =>
    shop(
      workloads.map((one) => workload(...one)),
      [],
    );
  const moments = (...all: Parameters<typeof pair>) =>
    layOut({ states: pair(...all), of: 'moments' });

  it('are in the later moment, and a new workload has one for all its Pods', () => {
    const layout = moments(app(['web']), app(['web', ['a', 'b', 'c']], ['db']), [
      [WEB, 'spec.replicas', '2', '3'],
    ]);
    expect(marksOf(layout, 0)).toEqual([]);
    expect(marksOf(layout, 1).sort()).toEqual([
      'Deployment db: new',
      'Deployment web: 2>3',
      'Pod web-c: new',
      'Service db: new',
    ]);
    expect(thingsOf(layout, 0).filter(({ id }) => id.includes('db'))).toEqual([]);
  });

  it('keep the slot of a replaced Pod, without a wire', () => {
    const layout = moments(app(['web']), app(['web', ['b', 'c']]));
    const boxOf = (i: number, id: string) => thingsOf(layout, i).find((t) => t.id === id)!.box;
    expect(marksOf(layout, 1)).toEqual(['Pod web-a: replaced', 'Pod web-c: new']);
    expect(boxOf(1, 'Pod/shop/web-a')).toEqual(boxOf(0, 'Pod/shop/web-a'));
    expect(layout.states[1]![0]!.sheet.wires.filter(({ id }) => id.includes('web-a'))).toEqual([]);
  });

  it('show two undrawn fields and count the rest, but a screen reader gets all', () => {
    const edits = ['A', 'B', 'C', 'D'].map((name): Edit => [WEB, `spec.env.${name}`, '', name]);
    const layout = moments(app(['web']), app(['web']), edits);
    expect(marksOf(layout, 1)).toEqual(['Deployment web: >A', 'Deployment web#changes: >B']);
    expect(JSON.stringify(thingsOf(layout, 1))).toContain('2 more changes');
    expect(thingsOf(layout, 1).find(({ id }) => id === WEB)!.description).toContain(
      'D changed from none to D',
    );
  });

  it('show each run its own value, and match Pods by slot', () => {
    const edit: Edit = ['Service/shop/web', 'spec.ports[0].targetPort', '80', '8080'];
    const states = pair(app(['web']), shop([workload('web', ['x', 'y'])], [], 8080), [edit]);
    const layout = layOut({ states, of: 'runs' });
    expect([marksOf(layout, 0), marksOf(layout, 1)]).toEqual([
      ['Service web: 80'],
      ['Service web: 8080'],
    ]);
  });

  it('do not call an object new in the run that only names it', () => {
    const whole = app(['web']);
    const lacking = edited(whole, () => ({ shelf: [] }));
    const layout = layOut({ states: pair(lacking, whole), of: 'runs' });
    expect(thingsOf(layout, 0).map(({ id }) => id)).toContain('Secret/shop/keys');
    expect([marksOf(layout, 0), marksOf(layout, 1)]).toEqual([[], ['Secret keys: new']]);
  });

  it('show all of a value that was removed', () => {
    const layout = moments(app(['web']), app(['web']), [[WEB, 'spec.env.A', 'a=b', '']]);
    expect(marksOf(layout, 1)).toEqual(['Deployment web: a=b>']);
  });

  it('outline the last objects of a Namespace', () => {
    const layout = moments(app(['web']), { namespaces: [], calls: [] });
    expect(marksOf(layout, 1)).toContain('Deployment web: deleted');
  });

  it.each([
    ['deleted', [], true],
    ['only emptied', ['shop'], false],
  ])('tell whether a Namespace was %s', (_, namespaces, isDeleted) => {
    const [before, after] = pair(app(['web']), { namespaces: [], calls: [] });
    const states = [
      { ...before!, namespaces: ['shop'] },
      { ...after!, namespaces },
    ];
    const layout = layOut({ states, of: 'moments' });
    expect(layout.states.map(([frame]) => frame!.sheet.isDeleted)).toEqual([false, isDeleted]);
    expect(marksOf(layout, 1).includes('Namespace/shop: deleted')).toBe(isDeleted);
  });

  it('outline a deleted Gateway and route in their places, without a wire', () => {
    const before = withRandomGateways(randomApplication(1, [2]), 1);
    const { gateways, routes } = before.namespaces[0]!.gatewayApi!;
    const [{ gatewayApi: _, ...rest }, ...others] = before.namespaces as [AppNamespace];
    const layout = moments(before, { ...before, namespaces: [rest, ...others] });
    for (const { key } of [...gateways, ...routes]) {
      const [was, now] = [0, 1].map((i) => thingsOf(layout, i).find(({ id }) => id === key)!);
      expect(now).toMatchObject({ shape: 'gone', box: { x: was!.box.x, w: was!.box.w } });
    }
    expect(thingsOf(layout, 1).filter(({ shape }) => shape === 'row')).toEqual([]);
    expect(layout.states[1]![0]!.sheet).toMatchObject({ routed: [], entries: [] });
  });

  it('show the address of a replacement only if the old one was called', () => {
    const withPod = (end: string, more: object) => {
      const web = workload('web', [end]);
      return shop([{ ...web, pods: withFirst(web.pods, () => more) }], []);
    };
    const after = withPod('b', { ip: '10.0.0.2' });
    expect(marksOf(moments(withPod('a', { address: '10.0.0.1' }), after), 1)).toEqual([
      'Pod web-a: 10.0.0.1>',
      'Pod web-a: replaced',
      'Pod web-b: >10.0.0.2',
      'Pod web-b: new',
    ]);
    expect(marksOf(moments(withPod('a', { ip: '10.0.0.1' }), after), 1)).toHaveLength(2);
  });

  it('leave a Pod in its card until it has left its controller', () => {
    const lone = { ...workload('web', ['a']), ...named('Pod', 'web-a'), kind: 'Pod' };
    const after = edited(app(['web', ['b', 'c']]), (ns) => ({
      workloads: [...ns.workloads, lone],
    }));
    const layout = moments(app(['web']), after);
    const tiles = (i: number) => thingsOf(layout, i).filter(({ id }) => id.startsWith(lone.key));
    expect([tiles(0), tiles(1)]).toMatchObject([[{ within: WEB }], [{ within: undefined }]]);
  });

  it('show that Pods have become ready', () => {
    const unready = shop([{ ...workload('web'), ready: 0 }], []);
    expect(marksOf(moments(unready, app(['web'])), 1)).toEqual(['Deployment web: 0>2']);
  });

  it('are withheld from the picture and from screen readers while a question is open', () => {
    const states = pair(app(['web'], ['db']), app(['web', ['c']]), [
      [WEB, 'spec.replicas', '2', '1'],
    ]);
    const drawn = (isWithheld: boolean) =>
      JSON.stringify(thingsOf(layOut({ states, of: 'moments', isWithheld }), 1));
    expect(drawn(false)).toMatch(/"change"|changed|"gone"/);
    expect(drawn(true)).not.toMatch(/"change"|changed|"gone"/);
  });
});

/** Returns an application without its Ingress and its Secret, in the Namespace that has no frame. */
function plain(application: Application): Application {
  const less = edited(application, () => ({ entrances: [], shelf: [] }));
  return JSON.parse(JSON.stringify(less).replaceAll('shop', 'default')) as Application;
}

describe('consecutive slides', () => {
  const around = { ...BOXES.slide, wording: wordingIn('en'), isFinal: true };
  const app = (...workloads: Parameters<typeof workload>[]) =>
    plain(
      shop(
        workloads.map((one) => workload(...one)),
        [],
      ),
    );
  /** Returns the layout of each slide, with only its own state. */
  function show(...moments: readonly (readonly [Application, fields?: object])[]) {
    const facts = moments.map(([application]) => ({ application, problems: [] }));
    const slides = moments.map(([, fields = {}], i) => {
      const states = facts.slice(Math.max(0, i - 1), i + 1);
      const stills = stillsOf(stepOf(fields), { states, of: 'moments' }, '');
      return { stills, shown: states.length - 1, hasRequest: false };
    });
    return slides.map((_, i) => {
      const { stills, shown } = sharedStills(slides, i, around);
      const { states, omitted, bounds } = layOutDetails(stills, around)!;
      return { frames: states[shown]!, omitted: omitted[shown]!, bounds };
    });
  }

  it('share their bounds and move no box', () => {
    const pods = [['a'], ['a', 'b'], ['a']];
    const all = show(...pods.map((own) => [app(['web', own])] as const));
    for (const { frames, bounds } of all) {
      expect(bounds).toEqual(all[0]!.bounds);
      expect(movedBoxes([all[0]!.frames, frames])).toEqual([]);
      expect(frames.flatMap(({ sheet }) => diagramFaults(sheet))).toEqual([]);
    }
  });

  it('do not lose the names of their Pods to a later slide that is fuller', () => {
    const [first] = show([app(['web'])], [app(['web', ['c', 'd', 'e']])]);
    const pod = first!.frames[0]!.sheet.things.find(({ id }) => id === 'Pod/default/web-a');
    expect(pod?.shape).toBe('tile');
  });

  it('keep their own layouts if they focus on different workloads', () => {
    const both = app(['web'], ['db']);
    const all = show(
      ...['web', 'db'].map((name) => [both, { focus: [`Deployment/default/${name}`] }] as const),
    );
    expect(all.map(({ omitted }) => omitted)).toEqual([['db'], ['web']]);
  });
});

describe('a request', () => {
  const layOutRequest = (application: Application, from: string, ...stops: Stop[]) => {
    const address = { method: 'GET', host: 'shop.test', path: '/', from, client: from };
    const journey: Journey = { ...address, root: 1, stops, outcome: 'timeout', us: 0 };
    return layOut({ states: [{ application, problems: [], journey }], of: 'moments' }, {}, 'slide');
  };

  it('through an Ingress is legible on a slide, without the Services of other rules', () => {
    const toApi = { host: 'shop.test', path: '/api', service: 'Service/shop/api', port: '80' };
    const both = edited(shop([workload('web'), workload('api')], []), ({ entrances }) => ({
      entrances: withFirst(entrances, ({ routes }) => ({ routes: [...routes, toApi] })),
    }));
    const stops: Stop[] = [
      { code: 'ingress.rule', at: 'Ingress/shop/shop', params: {} },
      { code: 'service.lists', at: toApi.service, params: {} },
      { code: 'pod.answers', at: 'Pod/shop/api-a', params: {} },
    ];
    const layout = layOutRequest(both, '', ...stops);
    const { box, bounds, omitted } = layout;
    const scale = Math.min(box.width / bounds.w, box.height / bounds.h);
    expect(scale * SMALLEST_TEXT).toBeGreaterThanOrEqual(PLACES.slide.leastText);
    expect(thingsOf(layout, 0).map(({ id }) => id)).toEqual(
      expect.arrayContaining(stops.map(({ at }) => at)),
    );
    expect(omitted[0]).toContain('web');
  });

  it('fits above an article on a phone, without the former backend of its Ingress', () => {
    const toApi = { host: 'api.test', path: '/', service: 'Service/default/api', port: '80' };
    const both = JSON.stringify(shop([workload('web'), workload('api', ['a'])], []));
    const before = JSON.parse(both.replaceAll('shop', 'default')) as Application;
    const application = edited(before, ({ entrances }) => ({
      entrances: withFirst(entrances, ({ routes }) => ({ routes: [...routes, toApi] })),
    }));
    const keys = [application.namespaces[0]!.entrances[0]!.key, toApi.service, 'Pod/default/api-a'];
    const stops = keys.map((at): Stop => ({ code: 'service.lists', at, params: {} }));
    const address = { method: 'GET', host: 'api.test', path: '/', from: '', client: '' };
    const journey: Journey = { ...address, root: 1, stops, outcome: 'timeout', us: 0 };
    const [earlier, later] = pair(before, application);
    const states = [earlier!, { ...later!, journey }];
    const layout = layOut({ states, of: 'moments' }, { whole: true }, 'article');
    expect(layout.bounds.w).toBeLessThanOrEqual(layout.box.width);
    expect(layout.bounds.h).toBeLessThanOrEqual(layout.box.height);
    expect(thingsOf(layout, 1).map(({ id }) => id)).toEqual(expect.arrayContaining(keys));
    expect(layout.omitted[1]).toContain('web');
  });

  it('to another Namespace follows the one wire of its call', () => {
    const [from, service] = ['Deployment/default/client', 'Service/shop/web'];
    const apps = [shop([workload('web')], []), plain(shop([workload('client')], []))];
    const namespaces = apps.flatMap((app) => app.namespaces);
    const calls = [{ from, service, namedIn: '', first: 1, last: 1 }];
    const keys = ['Pod/default/client-a', service, 'Pod/shop/web-a'];
    const stops = keys.map((at): Stop => ({ code: 'service.lists', at, params: {} }));
    const frames = layOutRequest({ namespaces, calls }, keys[0]!, ...stops).states[0]!;
    expect(bridgesOf(frames, placesOf(frames)).wires).toMatchObject([{ id: `${from}>${service}` }]);
  });

  describe('in a crowded application', () => {
    const [CLIENT, SERVICE] = ['Pod/default/client-a', 'Service/default/web'];
    const gate = (name: string) => ({
      policies: [named('NetworkPolicy', name)],
      rules: [{ peers: [{ workloads: [], text: 'role=frontend' }], ports: [] }],
    });
    const limits = { min: 2, max: 6, metric: 'CPU', current: '0%', target: '50%', ratio: 0 };
    const gauge = { ...named('HorizontalPodAutoscaler', 'web'), ...limits };
    const web = { ...workload('web'), gauge, ingress: gate('in'), egress: gate('out') };
    const crowded = plain(
      edited(shop([web, workload('db'), workload('api')], []), ({ services, workloads }) => ({
        services: withFirst(services, ({ ports }) => ({
          type: 'LoadBalancer',
          outside: ['203.0.113.10:80'],
          ports: withFirst(ports, () => ({ nodePort: 31762 })),
        })),
        workloads: [
          ...workloads,
          { ...workload('client', ['a']), ...named('Pod', 'client-a'), kind: 'Pod', uses: [] },
        ],
      })),
    );
    const calls = [{ from: CLIENT, service: SERVICE, namedIn: '', first: 1, last: 1 }];
    const application = { ...crowded, calls };
    const expectLegible = (layout: DetailLayout, ...keys: string[]) => {
      const { box, bounds } = layout;
      const scale = Math.min(box.width / bounds.w, box.height / bounds.h);
      expect(scale * SMALLEST_TEXT).toBeGreaterThanOrEqual(PLACES.slide.leastText);
      expect(thingsOf(layout, 0).map(({ key }) => key)).toEqual(expect.arrayContaining(keys));
      expect(layout.lacksDetails).toBe(true);
    };

    it('is legible on a slide, with the gate that it has passed', () => {
      const passed = { direction: 'ingress', toward: '', policies: ['in'] } as const;
      const stops: Stop[] = [
        { code: 'service.lists', at: SERVICE, params: {} },
        { code: 'pod.answers', at: 'Pod/default/web-a', params: {}, gate: passed },
      ];
      const layout = layOutRequest(application, CLIENT, { ...stops[0]!, at: CLIENT }, ...stops);
      expectLegible(layout, CLIENT, SERVICE, 'Pod/default/web-a', 'NetworkPolicy/default/in');
    });

    it('has a client and a Service that are legible beside the output of a lookup', () => {
      const compared = { states: [{ application, problems: [] }], of: 'moments' } as const;
      const stills = stillsOf(stepOf({ focus: [CLIENT, SERVICE] }), compared, '');
      const around = { ...BOXES.slide, wording: wordingIn('en'), isFinal: true };
      const box = { width: 724, height: 490 };
      expectLegible(layOutDetails(stills, { ...around, box })!, CLIENT, SERVICE);
    });
  });

  it('has room for the name that it could not resolve', () => {
    const client = { ...workload('client', ['a']), ...named('Pod', 'client-a'), kind: 'Pod' };
    const application = plain(edited(shop([client], []), () => ({ services: [] })));
    const at = 'Pod/default/client-a';
    const stop: Stop = { code: 'caller.noName', at, params: { target: 'db' }, last: true };
    const { states, bounds } = layOutRequest(application, at, stop);
    const places = placesOf(states[0]!);
    expect(boundsOf([bounds, looseEnd(places.box(at)!, 'db', places).label])).toEqual(bounds);
  });
});

describe('when space is short', () => {
  const NAMES = ['web', 'api', 'db', 'cart', 'mail'];
  const many = shop(
    NAMES.map((name) => workload(name)),
    [],
  );
  const one = (application: Application): Compared => ({
    states: [{ application, problems: [] }],
    of: 'moments',
  });
  const scaleOf = ({ box, bounds }: DetailLayout): number =>
    Math.min(box.width / bounds.w, box.height / bounds.h);

  it.each([
    { width: 1184, height: 452, count: 1, least: 1.4 },
    { width: 710, height: 452, count: 2, least: 1 },
  ])('$count workloads in $width px have a scale of $least or more', ({ count, least, ...box }) => {
    const facts = shop(many.namespaces[0]!.workloads.slice(0, count), []);
    const stills = stillsOf(stepOf({}), one(facts), '');
    const place = box.width < box.height ? PLACES.uprightSlide : PLACES.slide;
    const layout = layOutDetails(stills, { box, place, wording: wordingIn('en') })!;
    expect(scaleOf(layout)).toBeGreaterThanOrEqual(least);
    expect(layout.omitted).toEqual([[]]);
  });

  it('unrelated cards are named instead of drawn before the text gets too small', () => {
    const layout = layOut(one(many), { select: 'Deployment/shop/db' }, 'slide');
    expect(scaleOf(layout) * SMALLEST_TEXT).toBeGreaterThanOrEqual(PLACES.slide.leastText);
    expect(thingsOf(layout, 0).filter(({ shape }) => shape === 'card')).toMatchObject([
      { key: 'Deployment/shop/db' },
    ]);
    expect(layout.omitted[0]).toEqual(expect.arrayContaining(['web', 'api', 'cart', 'mail']));
  });

  it('a Namespace that has only a rule keeps its frame', () => {
    const place = 'Namespace/default';
    const rule = {
      rule: 'podSecurity',
      source: '',
      place,
      mode: 'enforce',
      level: 'baseline',
    } as const;
    const rules = { standing: [rule], blocking: [] };
    const application = { namespaces: [], calls: [] };
    const layout = layOut({ states: [{ application, problems: [], rules }], of: 'moments' });
    expect(layout.states[0]!.map(({ sheet }) => sheet.ns.name)).toEqual(['default']);
  });

  it('a changed Secret of the workload in focus stays', () => {
    const KEYS = 'Secret/shop/keys';
    const compared = {
      states: pair(many, many, [[KEYS, 'type', 'a', 'b']]),
      of: 'moments',
    } as const;
    const layout = layOut(compared, { focus: [WEB] }, 'slide');
    expect(thingsOf(layout, 1).map(({ key }) => key)).toContain(KEYS);
  });

  it.each([2, 5])('an Ingress with %i backends fits a phone, and none looks missing', (count) => {
    const routes = NAMES.slice(0, count).map((name) => ({
      host: 'shop.test',
      path: `/${name}`,
      service: `Service/shop/${name}`,
      port: '80',
    }));
    const facts = edited(many, (ns) => ({
      entrances: withFirst(ns.entrances, () => ({ routes })),
    }));
    const layout = layOut(one(facts), { focus: ['Ingress/shop/shop'] }, 'article');
    const { sheet } = layout.states[0]![0]!;
    expect(scaleOf(layout)).toBeGreaterThanOrEqual(1);
    expect(diagramFaults(sheet)).toEqual([]);
    expect(JSON.stringify([sheet.things, sheet.signs])).not.toMatch(/outline|dangling/);
    expect(layout.omitted[0]!.join()).toContain('web');
  });

  it('the longest status is whole in a tile that has the room', () => {
    const [web, status] = [workload('web'), 'CreateContainerConfigError'];
    const pods = web.pods.map((pod) => ({ ...pod, status, class: 'failed' as const, sockets: [] }));
    const things = thingsOf(layOut(one(plain(shop([{ ...web, pods }], [])))), 0);
    expect(JSON.stringify(things.map(({ text }) => text))).toContain(status);
  });

  it('the changed value of a ConfigMap does not cover the label above it', () => {
    const text = JSON.stringify(shop([workload('web')], [])).replaceAll('Secret', 'ConfigMap');
    const [facts, key] = [JSON.parse(text) as Application, 'ConfigMap/shop/keys'];
    const states = pair(facts, facts, [[key, 'data.MODE', 'test', 'live']]);
    const item = thingsOf(layOut({ states, of: 'moments' }), 1).find(({ id }) => id === key)!;
    expect(item.sizes?.['tag-top']).toBeGreaterThan(item.box.h / 2);
  });

  it('nothing is dropped while all fits', () => {
    const two = shop(many.namespaces[0]!.workloads.slice(0, 2), []);
    expect(layOut(one(two), { select: WEB }).omitted).toEqual([[]]);
  });

  it('a changed object in kube-system stays, and the unchanged Namespace goes', () => {
    const system = JSON.stringify(many.namespaces[0]).replaceAll('shop', 'kube-system');
    const namespaces = [
      ...many.namespaces,
      { ...(JSON.parse(system) as AppNamespace), system: true },
    ];
    const key = named('Deployment', 'db').key.replace('shop', 'kube-system');
    const facts = { namespaces, calls: [] };
    const states = pair(facts, facts, [[key, 'spec.replicas', '0', '2']]);
    const { states: drawn } = layOut({ states, of: 'moments' }, {}, 'slide');
    for (const frames of drawn) {
      expect(frames.map(({ sheet }) => sheet.ns.name)).toEqual(['kube-system']);
      expect(frames[0]!.sheet.things.find(({ id }) => id === key)?.shape).toBe('card');
    }
  });

  it.each(upTo(sweep(12, 2)))(
    'the subject of a random application is drawn without a fault: seed %i',
    (seed) => {
      const facts = randomApplication(seed, [5, 2]);
      const { key } = facts.namespaces[0]!.workloads[seed % 5]!;
      const layout = layOut(one(facts), { select: key }, seed % 2 ? 'slide' : 'phone');
      expect(thingsOf(layout, 0).map(({ id }) => id)).toContain(key);
      expect(layout.states[0]!.flatMap(({ sheet }) => diagramFaults(sheet))).toEqual([]);
    },
  );
});
