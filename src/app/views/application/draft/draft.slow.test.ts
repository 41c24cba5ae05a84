import { describe, expect, it } from 'vitest';
import type { Application } from '../../../../protocol/application.ts';
import type { Effects } from '../../../../protocol/effects.ts';
import { diagramFaults, drawAll, ROOMS } from '../../../../tooling/testing/diagramFaults.ts';
import { randomApplication } from '../../../../tooling/testing/randomApplication.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import type { Draft } from '../../../base/stores/draftStore.ts';
import { NO_RULES } from '../../../base/stores/RuleFacts.ts';
import { savedHues } from '../../../base/stores/workloads.ts';
import { workloadsOf } from '../diagram/changes/withGonePods.ts';
import type { Setting, Thing } from '../diagram/layout/Drawing.ts';
import { stack } from '../diagram/layout/places.ts';
import { Reserved } from '../diagram/layout/Reserved.ts';
import type { Sheet } from '../diagram/layout/Sheet.ts';
import { namespacesAmong } from '../diagram/layout/united.ts';
import { sharedSheets, withRoomFor } from '../diagram/sharedSheets.ts';
import { cellsOf } from '../diagram/useKept.ts';
import { drawnDraft } from './drawnDraft.ts';
import { foreseenChips } from './foreseenChips.ts';
import { withEditorMarks } from './withEditorMarks.ts';

const EMPTY: Application = { namespaces: [], calls: [] };
const WEB = 'Deployment/shop/web';
const web = (...ends: string[]) => shop([workload('web', ends)], []);
const app = (...names: string[]) =>
  shop(
    names.map((name) => workload(name)),
    [],
  );

/** Draws a draft, the cluster beside it, and the cluster after Apply. */
function draw(
  before: Application,
  facts: Application,
  more: Partial<Draft> = {},
  chosen: Partial<Setting> = {},
) {
  const nothing = {
    effects: undefined,
    rules: NO_RULES,
    problems: [],
    unfinished: [],
    renamed: {},
  };
  const draft = drawnDraft({ before, facts, ...nothing, ...more });
  const { setting: usual, ns } = drawAll(draft.facts, chosen)[0]!;
  const reserved = new Reserved();
  const setting = withRoomFor(
    { ...usual, calls: before.calls, settled: before.calls, reserved },
    draft,
  );
  const slots: Setting['slots'] = ({ key }) =>
    workloadsOf(before)
      .find((w) => w.key === key)
      ?.pods.map((pod) => pod.key) ?? [];
  const sheetOf = (is: 'shown' | 'hidden' | 'applying', state: Application) =>
    sharedSheets(
      before,
      { ...setting, slots },
      { draft, is },
    )(namespacesAmong(state, [], [ns.name])[0]!);
  return {
    draft: sheetOf('shown', draft.facts),
    now: sheetOf('hidden', before),
    applying: sheetOf('applying', before),
    applied: drawAll(facts, { ...setting, calls: facts.calls, earlier: [before] })[0]!,
  };
}

const corners = ({ things }: Sheet) =>
  Object.fromEntries(
    things
      .filter(({ key, within, level }) => key && !within && level !== 1)
      .map(({ id, box }) => [id, [box.x, box.y]]),
  );
const spansOf = ({ text, aside, tag }: Thing) =>
  [text, aside, tag].flatMap((one) => one?.lines.flatMap(({ spans }) => spans) ?? []);
const tilesOf = ({ things }: Sheet) => things.filter(({ shape }) => shape === 'tile');

it('dots a first application, without names, nodes or ticks, and leads to no live object', () => {
  const { draft } = draw(EMPTY, web('x1', 'x2'));
  const objects = draft.things.slice(1).filter(({ key }) => key);
  expect(new Set(objects.map((thing) => thing.draft))).toEqual(new Set(['new']));
  expect(objects.filter(({ uid, action, sends, mark }) => uid ?? action ?? sends ?? mark)).toEqual(
    [],
  );
  expect(JSON.stringify(objects.map((thing) => [thing.label, spansOf(thing)]))).not.toMatch(
    /x1|worker|ready/,
  );
  expect(objects.find(({ key }) => key === WEB)?.label).toContain('2 Pods');
  expect(new Set(draft.wires.map(({ tone }) => tone))).toEqual(new Set(['blue']));
});

it('prints a node port only if Apply would get the same one', () => {
  const withNodePort = (nodePort: number): Application => {
    const facts = web('a');
    const [ns] = facts.namespaces;
    const services = ns!.services.map((s) => ({ ...s, ports: [{ ...s.ports[0]!, nodePort }] }));
    return { ...facts, namespaces: [{ ...ns!, services }] };
  };
  const printed = (before: Application, nodePorts: readonly number[]) =>
    /nodePort (\d+|…)/.exec(
      draw(before, withNodePort(30_080), { nodePorts })
        .draft.things.flatMap(spansOf)
        .map(({ text }) => text)
        .join(''),
    )?.[1];
  expect(printed(EMPTY, [30_080])).toBe('30080');
  expect(printed(withNodePort(30_080), [])).toBe('30080');
  expect(printed(EMPTY, [])).toBe('…');
  expect(printed(web('a'), [])).toBe('…');
});

it('keeps existing Pods solid, and shows that a new one would fail', () => {
  const { pods, ...rest } = workload('web');
  const failing = { ...pods[1]!, class: 'failed', status: 'CrashLoopBackOff' } as const;
  const { draft } = draw(web('a'), shop([{ ...rest, ready: 1, pods: [pods[0]!, failing] }], []));
  expect(tilesOf(draft)).toMatchObject([
    { draft: 'existing', mark: 'ready' },
    { draft: 'new', mark: 'crashloop' },
  ]);
});

it('has the same elements whatever names the copy has generated', () => {
  const ids = ({ things, wires, signs }: Sheet) =>
    [...things, ...wires, ...signs].map(({ id }) => id);
  expect(ids(draw(web('a'), web('b', 'c')).draft)).toEqual(
    ids(draw(web('a'), web('y', 'x')).draft),
  );
});

it('outlines what is unfinished or refused', () => {
  const unfinished = [
    { key: 'Pod/shop/a', needs: 'containers' },
    { key: 'Service/shop/', needs: 'name' },
  ];
  const rulings = [{ outcome: 'refused', subject: { key: WEB, attempt: 'create' } }];
  const effects = { subject: [], written: [], deleted: [], rulings } as unknown as Effects;
  const { draft, now } = draw(EMPTY, EMPTY, { unfinished, effects });
  expect(draft.things.slice(1).map(({ label }) => label)).toEqual([
    'Service, needs name',
    'Deployment web, not created',
    'Pod a, needs containers',
  ]);
  expect(corners(now)).toEqual({});
});

it('keeps the place of a renamed object, and gives a new one a free place', () => {
  const { draft: first } = draw(EMPTY, app('web', 'api'));
  const cells = cellsOf(
    { frames: stack([first]) },
    { 'Deployment/shop/db': 'Deployment/shop/api' },
  );
  const next = (...names: string[]) => draw(EMPTY, app(...names), {}, { cells }).draft;
  expect(Object.values(corners(next('web', 'db')))).toEqual(Object.values(corners(first)));
  const grown = next('web', 'mail', 'db').cells;
  expect(['web', 'db', 'mail'].map((name) => grown.get(`Deployment/shop/${name}`)?.column)).toEqual(
    [0, 1, 2],
  );
});

it('moves no card for a mistyped selector, and keeps the outlines during Apply', () => {
  const ns = { ...web('a').namespaces[0]!, entrances: [] };
  const services = ns.services.map((s) => ({
    ...s,
    selector: ['app=wbe'],
    workloads: [],
    endpoints: [],
  }));
  const [right, wrong] = [ns, { ...ns, services }].map((one) =>
    draw(EMPTY, { namespaces: [one], calls: [] }, {}, ROOMS.low),
  );
  expect(corners(wrong!.draft)).toEqual(corners(right!.draft));
  const outlines = right!.applying.things.slice(1).map(({ id, box }) => [id, [box.x, box.y]]);
  expect(Object.fromEntries(outlines)).toEqual(corners(right!.draft));
});

it.each(['desktop', 'low', 'small'] as const)(
  'moves nothing while a workload gets its Service and Ingress: %s',
  (room) => {
    const whole = web('a', 'b', 'c').namespaces[0]!;
    const { key } = whole.services[0]!;
    const steps = [
      [{ entrances: [], services: [] }, []],
      [{ entrances: [], services: [] }, ['Service/shop/front']],
      [{ entrances: [], services: [] }, [key]],
      [{ entrances: [] }, []],
      [{ entrances: [] }, [whole.entrances[0]!.key]],
      [{}, []],
      [
        {
          entrances: whole.entrances.map((e) => ({
            ...e,
            routes: [{ ...e.routes[0]!, service: `${key}b` }],
          })),
        },
        [],
      ],
      [
        { services: [...whole.services, { ...whole.services[0]!, key: `${key}c`, name: 'webc' }] },
        [],
      ],
    ] as const;
    const places: ReturnType<typeof corners> = {};
    let cells: Setting['cells'];
    for (const [step, keys] of steps) {
      const facts = { namespaces: [{ ...whole, ...step }], calls: [] };
      const unfinished = keys.map((one) => ({ key: one, needs: 'name' }));
      const setting = { ...ROOMS[room], leavesRoom: true, cells };
      const { draft } = draw(EMPTY, facts, { unfinished }, setting);
      cells = draft.cells;
      expect.soft({ ...corners(draft), ...places }).toMatchObject(corners(draft));
      expect.soft(diagramFaults(draft)).toEqual([]);
      Object.assign(places, corners(draft));
      // The shelf is below everything, so it makes way for a second Service.
      if (!('entrances' in step) || step.entrances.length > 0) delete places['Secret/shop/keys'];
    }
  },
);

it.each([390, 645])(
  'moves nothing while two workloads get their Services and Ingress: %i px',
  (height) => {
    const whole = app('web', 'api').namespaces[0]!;
    const [front, api] = whole.services.map((s) => ({
      ...s,
      key: `${s.key}s`,
      name: `${s.name}s`,
    }));
    const steps = [
      { services: [] },
      { services: [front!] },
      { services: [front!, { ...api!, workloads: [], endpoints: [] }] },
      { services: [front!, api!] },
      { entrances: whole.entrances },
    ];
    const places: ReturnType<typeof corners> = {};
    for (const step of steps) {
      const facts = { namespaces: [{ ...whole, entrances: [], ...step }], calls: [] };
      const { draft } = draw(EMPTY, facts, {}, { width: 770, height, leavesRoom: true });
      // The shelf is centered below its users.
      const { 'Secret/shop/keys': _, ...now } = corners(draft);
      expect.soft({ ...now, ...places }).toMatchObject(now);
      expect.soft(diagramFaults(draft)).toEqual([]);
      Object.assign(places, now);
    }
  },
);

it('uses up no hue', () => {
  const saved = savedHues();
  const chipOf = (name: string) => foreseenChips([`new/${name}`])('new', name);
  expect([chipOf('xa').hue, savedHues()]).toEqual([chipOf('xb').hue, saved]);
});

describe('Now, the draft and the applied objects have the same places', () => {
  it.each(Object.entries(ROOMS))('%s', (_, room) => {
    for (let seed = 1; seed <= 8; seed++) {
      const facts = randomApplication(seed, [1 + (seed % 8)]);
      const [ns] = facts.namespaces;
      const workloads = ns!.workloads.map((w) => ({ ...w, pods: w.pods.slice(0, 1), wanted: 1 }));
      const smaller = { ...ns!, workloads, entrances: [], services: ns!.services.slice(1) };
      for (const before of [EMPTY, { namespaces: [smaller], calls: [] }]) {
        const { draft, now, applied } = draw(before, facts, {}, room);
        expect(corners(draft)).toMatchObject(corners(now));
        expect(corners(applied)).toEqual(corners(draft));
        expect([seed, now.height, ...diagramFaults(draft)]).toEqual([seed, draft.height]);
      }
    }
  });
});

it('marks matching values, the caret and a leftover without moving a box', () => {
  const sheet = drawAll(web('a', 'b'))[0]!;
  const service = 'Service/shop/web';
  const parts = [
    { key: 'Ingress/shop/shop', is: 'backend', text: 'web:80' },
    { key: service, is: 'name', text: 'web' },
    { key: service, is: 'targetPort', text: '80' },
    { key: service, is: 'selector', text: 'app=web' },
    { key: WEB, is: 'label', text: 'app=web' },
    { key: WEB, is: 'label', text: 'never=applied' },
    { key: 'Secret/shop/keys', is: 'key', text: 'NEW' },
    { key: WEB, is: 'containerPort', text: '80' },
    { key: 'Secret/shop/keys', is: 'key', text: 'TOKEN' },
  ] as const;
  const { things, signs } = withEditorMarks(sheet, { object: service, parts, leftovers: [WEB] });
  expect(
    things
      .flatMap(spansOf)
      .flatMap(({ match }) => match?.is ?? [])
      .join(' '),
  ).toBe('backend name targetPort selector label label key');
  expect(signs.filter(({ isMatch }) => isMatch)).toHaveLength(2);
  expect(things.find(({ hasCaret }) => hasCaret)?.key).toBe(service);
  expect(things.find(({ isLeftover }) => isLeftover)?.label).toMatch(
    /^Deployment web.*no longer in a file$/,
  );
  expect(things.map(({ box }) => box)).toEqual(sheet.things.map(({ box }) => box));
});
