import { describe, expect, it } from 'vitest';
import type { AppCall, Application } from '../../../../../protocol/application.ts';
import type { Finding } from '../../../../../protocol/problems.ts';
import {
  diagramFaults,
  drawAll,
  ROOMS,
  wordingIn,
} from '../../../../../tooling/testing/diagramFaults.ts';
import { randomApplication } from '../../../../../tooling/testing/randomApplication.ts';
import { named, shop, workload } from '../../../../../tooling/testing/shopApplication.ts';
import { BROWSER } from '../../Places.ts';
import { matchesOf } from '../matches.ts';
import { type Direction, move } from '../moves.ts';
import type { Setting } from './Drawing.ts';
import { placesOf, stack } from './places.ts';
import { segmentsOf } from '../../../../base/kit/polyline.ts';
import { LEGIBLE, boxOfFrames, scaleFor } from './scales.ts';
import type { Sheet } from './Sheet.ts';
import { Sheets } from './Sheets.ts';
import { Slots } from './Slots.ts';
import { span, wrap } from './text.ts';
import { formFor, withoutPods } from '../formFor.ts';

const call = (from: string, to: string, first = 1): AppCall => ({
  from: `Deployment/shop/${from}`,
  service: `Service/shop/${to}`,
  namedIn: '',
  first,
  last: first,
});

const THREE = ['db', 'api', 'web'].map((name) => workload(name));
const CHAIN = [call('web', 'api'), call('api', 'db', 2)];
const SHOP = shop(THREE, CHAIN);
const draw = (facts: Application, chosen: Partial<Setting> = {}) => drawAll(facts, chosen)[0]!;

function columns(facts: Application, chosen: Partial<Setting> = {}) {
  const cards = draw(facts, chosen).things.filter((thing) => thing.shape === 'card');
  return Object.fromEntries(cards.map((card) => [card.workload!.name, card.column]));
}

it('marks a call that a policy would drop in grey, unless causes are hidden', () => {
  const peers = [{ workloads: [], text: 'app=x', unmatched: true as const }];
  const ingress = { policies: [named('NetworkPolicy', 'only')], rules: [{ peers, ports: [] }] };
  const all = THREE.map((w) => (w.name === 'api' ? { ...w, ingress } : w));
  const dropped = { ...call('web', 'api'), dropped: 'ingress' } as const;
  const crosses = (calls: readonly AppCall[], chosen: Partial<Setting> = {}) =>
    draw(shop(all, calls), chosen).signs.flatMap((s) =>
      s.shape === 'cross' ? [s.id, s.tone] : [],
    );
  const labels = (chosen: Partial<Setting>) =>
    draw(shop(all, [dropped]), chosen)
      .things.map((thing) => thing.label)
      .join();
  expect(crosses([dropped])).toEqual(['ingress:Deployment/shop/api#shut', undefined]);
  expect(crosses([dropped, call('db', 'api')])).toEqual([
    'Deployment/shop/web>Service/shop/api#x',
    undefined,
  ]);
  expect(labels({})).toContain('a policy would drop web’s call');
  expect(labels({})).toMatch(/app=x \(no\s+such\s+Pod\)/);
  const hidden = { reached: new Set(['Service/shop/api']) };
  expect(crosses([dropped], hidden)).toEqual([]);
  expect(labels(hidden)).not.toMatch(/drop|such/);
});

it('says so if a frame has nothing in it', () => {
  const empty = { ...SHOP.namespaces[0]!, workloads: [], services: [], entrances: [], shelf: [] };
  const sheet = draw({ namespaces: [empty], calls: [] });
  expect(sheet.things.map(({ id }) => id)).toEqual(['Namespace/shop', 'shop#empty']);
  expect(diagramFaults(sheet)).toEqual([]);
});

it('draws a host without a Service as a loose end, above what it means', () => {
  const named = (host: string, meant: string): AppCall => ({
    ...call('api', host, 0),
    namedIn: 'DB_HOST',
    missing: { isCalled: meant !== '', meant },
  });
  const facts = shop(THREE, [CHAIN[0]!, named('postgres', 'Service/shop/db'), named('mail', '')]);
  const problem = {
    id: 'name-not-resolved',
    at: 'Deployment/shop/api',
    other: 'postgres',
    tone: 'red',
    says: { en: '' },
    pods: [] as readonly string[],
    field: [] as Finding['field'],
  };
  const sheet = draw(facts, { findings: [problem as Finding] });
  const wire = (to: string) =>
    sheet.wires.find((w) => w.id === `Deployment/shop/api>Service/shop/${to}`);
  expect([wire('postgres'), wire('mail')]).toMatchObject([
    { look: 'dotted', tone: 'red' },
    { look: 'off', tone: undefined },
  ]);
  expect(sheet.things.find((t) => t.label?.startsWith('postgres'))?.column).toBe(2);
  expect(columns(facts)).toEqual(columns(SHOP));
  expect(diagramFaults(sheet)).toEqual([]);
  expect(
    draw(facts, { reached: new Set() })
      .things.map((t) => t.label)
      .join(),
  ).not.toContain('postgres');
});

describe('random applications have no overlap, cut name or wire through a card', () => {
  const sizes = [[1], [2], [3], [4, 2], [6], [3, 2, 1]];
  it.each(Object.entries(ROOMS))('%s', (_, room) => {
    for (let seed = 1; seed <= 18; seed++) {
      const facts = randomApplication(seed, sizes[seed % sizes.length]!);
      const variants: Partial<Setting>[] = [{}, { language: 'ko' }, { reached: new Set() }];
      const sheets = variants.flatMap((variant) => drawAll(facts, { ...room, ...variant }));
      expect([seed, ...sheets.flatMap(diagramFaults)]).toEqual([seed]);
    }
  });

  it('and the check finds each of them', () => {
    const sheet = draw(SHOP);
    const card = sheet.things.find((thing) => thing.shape === 'card')!;
    sheet.things.push({ ...card, id: 'copy', text: wrap([[span('w…', 'title')]], 99) });
    const y = card.box.y + 9;
    sheet.wires.push({
      id: 'stray',
      look: 'solid',
      points: [
        [0, y],
        [200, y],
      ],
    });
    const faults = diagramFaults(sheet);
    expect(faults).toContain(`copy overlaps ${card.id}`);
    expect(faults).toContain('copy is cut');
    expect(faults).toContain(`stray runs through ${card.id}`);
  });
});

describe('columns', () => {
  it('follow the longest path, and a cycle is cut at its newest call', () => {
    const calls = [call('db', 'web', 9), call('web', 'db', 3), ...CHAIN];
    expect(columns(shop(THREE, calls))).toEqual({ web: 0, api: 1, db: 2 });
  });

  it('stay while a new call is not settled, but its wire is drawn', () => {
    const [before, held] = [draw(shop(THREE, [])), draw(SHOP, { settled: [] })];
    const boxes = ({ things }: typeof held) => things.filter((t) => t.key).map((t) => t.box);
    expect(boxes(held)).toEqual(boxes(before));
    expect(held.ways.has('Deployment/shop/api>Service/shop/db')).toBe(true);
  });

  it.each([0, 1, 5, 40, 3000])('and the shelf stay where they are with %i Pods', (count) => {
    const web = workload(
      'web',
      Array.from({ length: count }, (_, i) => `${i}`),
    );
    const places = (facts: Application) =>
      draw(facts, { height: 800 }).things.flatMap((t) =>
        t.within ? [] : [t.id, t.box.x, t.box.y],
      );
    expect(places(shop(THREE.with(2, web), CHAIN))).toEqual(places(SHOP));
  });
});

it('a shared item stretches under its users, so that each tether drops straight', () => {
  const tethers = draw(SHOP).wires.filter((wire) => wire.look === 'tether');
  expect(tethers.map((wire) => wire.points.length)).toEqual([2, 2, 2]);
});

it('the shelf stays where it is when a card with a gauge gets its third Pod', () => {
  const numbers = { min: 2, max: 5, metric: 'CPU', current: '1%', target: '50%', ratio: 0.02 };
  const gauge = { ...named('HorizontalPodAutoscaler', 'api'), ...numbers };
  const shelfWith = (ends: string) => {
    const facts = shop(THREE.with(1, { ...workload('api', ends.split('')), gauge }), CHAIN);
    return draw(facts).things.find((thing) => thing.shape === 'item')!.box;
  };
  expect(shelfWith('abc')).toEqual(shelfWith('ab'));
});

describe('Pods', () => {
  it('keep their slots, a new one takes the first gap, and a gap closes after 5 s, or 1 s when all are ready', () => {
    let time = 0;
    const slots = new Slots(() => time);
    const after = (now: number, ends: string[], wanted = 3): string => {
      time = now;
      slots.update([{ ...workload('web', ends), wanted }]);
      slots.closeGaps(now);
      return slots
        .of(workload('web'))
        .map((key) => key.at(-1) ?? '_')
        .join('');
    };
    expect(after(0, ['a', 'b', 'c'])).toBe('abc');
    expect(after(1000, ['c'])).toBe('__c');
    expect(after(2000, ['c', 'd'])).toBe('d_c');
    expect(slots.due).toBe(7000);
    expect(after(6999, ['c', 'd'])).toBe('d_c');
    expect(after(7000, ['c', 'd'])).toBe('dc');
    expect(after(8000, ['c'], 1)).toBe('_c');
    expect(after(9000, ['c'], 1)).toBe('c');
  });

  it('beyond the room move into gaps and into the slots of terminating Pods', () => {
    const slots = new Slots(() => 0);
    const ends = (): string =>
      slots
        .of(workload('web'))
        .map((key) => key.at(-1))
        .join('');
    slots.update([workload('web', 'abcdefg'.split(''))]);
    const web = workload('web', 'bcdefg'.split(''));
    slots.update([{ ...web, pods: web.pods.with(0, { ...web.pods[0]!, class: 'leaving' }) }]);
    expect(ends()).toBe('gfcdeb');
  });

  it('leave no empty rows at the end of their card', () => {
    const facts = shop([workload('web')], []);
    const keys = ['Pod/shop/web-a', 'Pod/shop/web-b'];
    const cardWith = (slots: readonly string[]) =>
      draw(facts, { slots: () => slots }).things.find((thing) => thing.shape === 'card')!.box;
    expect(cardWith([...keys, '', ''])).toEqual(cardWith(keys));
  });

  it('beyond the room are marks, but a troubled one stays a tile', () => {
    const web = workload('web', 'abcdefghij'.split(''));
    const pods = web.pods.with(9, { ...web.pods[9]!, class: 'failed', status: 'Error' });
    const { things } = draw(shop([{ ...web, pods }], []));
    expect(things.filter((thing) => thing.shape === 'mark')).toHaveLength(6);
    expect(things.find((thing) => thing.id === 'Pod/shop/web-j')?.shape).toBe('tile');
  });
});

describe('forms', () => {
  const many = shop([...THREE, ...['a', 'b', 'c', 'd'].map((name) => workload(name))], CHAIN);

  it('are flat in a low panel, with every Service and the first two Pods of each card in view', () => {
    const { things, isFlat } = draw(SHOP, ROOMS.low);
    const shown = things.filter((t) => t.box.y + t.box.h <= ROOMS.low.height);
    const count = (shape: string): number => shown.filter((t) => t.shape === shape).length;
    expect([isFlat, count('entrance'), count('pill'), count('tile')]).toEqual([true, 1, 3, 6]);
  });

  it('have the two cards of a canary side by side in a low panel', () => {
    const facts = shop([workload('web'), workload('canary')], []);
    const ns = facts.namespaces[0]!;
    const [web, canary] = ns.services;
    const endpoints = [...web!.endpoints, ...canary!.endpoints];
    const services = [{ ...web!, endpoints, workloads: ns.workloads.map((w) => w.key) }];
    const sheet = draw({ ...facts, namespaces: [{ ...ns, services }] }, ROOMS.low);
    const cards = sheet.things.filter((thing) => thing.shape === 'card');
    expect(new Set(cards.map((card) => card.box.y)).size).toBe(1);
    expect(sheet.signs.filter((sign) => sign.shape === 'plug')).toHaveLength(4);
    expect(diagramFaults(sheet)).toEqual([]);
  });

  it('are searched by name and label', () => {
    expect(matchesOf(many, 'APP=db')).toEqual(['Deployment/shop/db', 'Service/shop/db']);
  });
});

describe('in its panel', () => {
  const scaled = (facts: Application, width: number, height: number, usual = 1) => {
    const { namespaces } = facts;
    const scale = scaleFor(namespaces, { width, height }, { least: LEGIBLE.page, usual, most: 2 });
    const room = boxOfFrames({ width, height }, scale, namespaces.length);
    const frames = stack(drawAll(facts, room));
    const sheets = frames.map((frame) => frame.sheet);
    expect(sheets.flatMap(diagramFaults)).toEqual([]);
    const drawn = placesOf(frames);
    const zoom = Math.min(width / drawn.width, height / Math.max(drawn.height, room.height));
    const boxes = (shape: string) =>
      sheets.flatMap((s) => s.things.flatMap((t) => (t.shape === shape ? t.box : [])));
    return { zoom, boxes };
  };
  const lone = (ends: string): Application => {
    const [ns] = shop([workload('web', ends.split(''))], []).namespaces;
    return { namespaces: [{ ...ns!, entrances: [], shelf: [] }], calls: [] };
  };

  it.each([
    [487, 690, LEGIBLE.page],
    [656, 530, LEGIBLE.page],
    [742, 575, 1],
    [1280, 860, 1.3],
  ])(
    'three tiers are drawn in full at %i × %i, with a zoom of at least %f',
    (width, height, least) => {
      const { zoom, boxes } = scaled(SHOP, width, height);
      expect(boxes('tile')).toHaveLength(6);
      expect(zoom).toBeGreaterThanOrEqual(least);
    },
  );

  it('a Service lies beside its Pods in a wide one, and above them in a high one', () => {
    const isSideways = (width: number, height: number): boolean => {
      const { zoom, boxes } = scaled(lone('abcd'), width, height);
      const [pill, card] = [boxes('pill')[0]!, boxes('card')[0]!];
      expect([boxes('tile').length, zoom > 1]).toEqual([4, true]);
      return card.x > pill.x + pill.w && card.y < pill.y + pill.h;
    };
    expect([isSideways(1200, 460), isSideways(700, 800)]).toEqual([true, false]);
  });

  it('five workloads fit the width beside the inspector', () => {
    const five = [...THREE, workload('mail'), workload('cache')];
    const room = { width: 560, height: 600 };
    for (const calls of [[], CHAIN, [...CHAIN, call('web', 'mail'), call('api', 'cache')]]) {
      const sheet = draw(shop(five, calls), room);
      expect([sheet.width, diagramFaults(sheet)]).toEqual([room.width, []]);
    }
  });

  it('five workloads fit whole only in a large one', () => {
    const five = withoutPods(shop([...THREE, workload('mail'), workload('cache')], CHAIN));
    const scales = { least: LEGIBLE.page, usual: 1, most: 1.4 };
    const look = { ...wordingIn('en'), reached: undefined };
    const fits = (width: number, height: number) =>
      formFor(five, { box: { width, height, stacked: false }, scales, isWhole: false }, look) ===
      'whole';
    expect([fits(1175, 800), fits(742, 440)]).toEqual([true, false]);
  });

  it('two Namespaces share the height', () => {
    const { namespaces } = lone('a');
    const other = JSON.parse(
      JSON.stringify(namespaces).replaceAll('shop', 'other'),
    ) as typeof namespaces;
    const { zoom } = scaled({ namespaces: [...namespaces, ...other], calls: [] }, 1000, 420);
    expect(zoom).toBeGreaterThanOrEqual(0.8);
  });
});

describe('a wrong targetPort', () => {
  const broken = shop(THREE, CHAIN, 8080);
  const tones = (findings: Finding[]) =>
    draw(broken, { findings }).signs.flatMap((s) => (s.shape === 'misfit' ? (s.tone ?? '') : []));

  it('is a plug beside its socket, which only a finding makes red', () => {
    const says = { en: 'It is **wrong**.', ko: '' };
    const [at, field] = ['Service/shop/web', ['spec', 'ports', 0, 'targetPort']];
    const finding = {
      id: 'target-port-closed' as const,
      object: at,
      at,
      field,
      other: '',
      pods: [],
      says,
    };
    expect(tones([])).toEqual(['', '', '', '', '', '']);
    const found = tones([{ ...finding, tone: 'red', button: says, remedy: { do: 'line' } }]);
    expect(found).toEqual(['red', 'red', '', '', '', '']);
  });

  it('looks and reads like a sound Service while causes are hidden, as does a wrong selector', () => {
    const [ns] = broken.namespaces;
    const lost = { selector: ['app=x'], workloads: [], endpoints: [] };
    const services = ns!.services.with(0, { ...ns!.services[0]!, ...lost });
    const seen = (facts: Application) => {
      const { things, wires, signs } = draw(facts, { reached: new Set() });
      return JSON.stringify([things, wires, signs]);
    };
    expect(seen({ ...broken, namespaces: [{ ...ns!, services }] })).toBe(seen(SHOP));
    expect(seen(SHOP)).not.toMatch(/TOKEN|nginx/);
  });
});

it.each(Object.entries(ROOMS))(
  '%s: there is a right-angled way between any two stops',
  (_, room) => {
    const facts = randomApplication(5, [3, 5]);
    const places = placesOf(stack(drawAll(facts, room)));
    const pods = facts.namespaces.flatMap((ns) => ns.workloads.flatMap((w) => w.pods.slice(0, 1)));
    const services = facts.namespaces.flatMap((ns) => ns.services);
    for (const from of [BROWSER, ...pods.map((pod) => pod.key)]) {
      for (const { key } of [...services, ...pods].filter((o) => o.key !== from)) {
        const slanted = segmentsOf(places.way(from, key)!).filter((s) => s.w > 0 && s.h > 0);
        expect([from, key, ...slanted]).toEqual([from, key]);
      }
    }
  },
);

it('the arrow keys follow wires and walk columns', () => {
  const frames = stack(drawAll(SHOP));
  let spot = { frame: 'shop', id: 'Namespace/shop' };
  const keys: Direction[] = ['down', 'right', 'down', 'down', 'right', 'right', 'left', 'left'];
  expect(keys.map((key) => (spot = move(frames, spot, key)).id.replace('/shop/', ' '))).toEqual([
    'Ingress shop',
    'Service web',
    'Deployment web',
    'Pod web-a',
    'Service api',
    'Deployment api',
    'Service api',
    'Deployment web',
  ]);
});

it('lays a Namespace out again only when it or its slots have changed', () => {
  const [{ ns, setting }] = drawAll(shop([workload('web')], [])) as [Sheet];
  const sheets = new Sheets(setting);
  const first = sheets.of(ns, setting.slots);
  const other = { ...ns, name: 'other' };

  expect(sheets.of(other, setting.slots).ns.name).toBe('other');
  expect(sheets.of(ns, (w) => setting.slots(w))).toBe(first);
  expect(sheets.of(ns, (w) => ['', ...setting.slots(w)])).not.toBe(first);
});

describe('a slide', () => {
  const slide = { width: 910, height: 353, isFixed: true };

  it.each([
    [1, true],
    [2, true],
    [3, false],
  ])('with %i workloads has its Ingress at the left: %s', (count, isBeside) => {
    const { things } = draw(shop(THREE.slice(-count), []), slide);
    const { x, w } = things.find(({ shape }) => shape === 'entrance')!.box;
    const pills = things.filter(({ shape }) => shape === 'pill');
    expect(pills.every(({ box }) => box.x > x + w)).toBe(isBeside);
  });

  it.each([slide, { width: 397, height: 570, stacked: true, isFixed: true }])(
    'has no overlap and no wire through a thing at a width of $width',
    (room) => {
      for (let seed = 1; seed <= 60; seed++)
        expect(
          drawAll(randomApplication(seed, [1 + (seed % 2)]), room).flatMap(diagramFaults),
          `${seed}`,
        ).toEqual([]);
    },
  );
});
