import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import { STORAGE_PLACES } from '../../../../protocol/storage.ts';
import { storageStates } from '../../../../tooling/testing/storageStates.ts';
import { PLACES } from '../../../base/draw/Place.ts';
import { overlaps, rectAt } from '../../../base/kit/geometry.ts';
import { causeOf } from './facts/causeOf.ts';
import { chooseLanes } from './facts/lanes.ts';
import { storageCaption } from './facts/storageCaption.ts';
import { countFates } from './facts/withDiskFates.ts';
import type { Telling } from './facts/words.ts';
import { placeLanes, sharedThings } from './layout/bands.ts';
import type { Plan } from './layout/Plan.ts';
import { plansFor } from './layout/plansFor.ts';
import en from './storage.en.json';
import ko from './storage.ko.json';

const WIDE = { width: 1000, height: 900 };
const ROOMS = [WIDE, { width: 370, height: Infinity }, { width: 480, height: 380 }];
const texts = i18next.createInstance();
let states: Awaited<ReturnType<typeof storageStates>>;

beforeAll(async () => {
  await texts.init({
    resources: { en: { storage: en }, ko: { storage: ko } },
    keySeparator: false,
    interpolation: { escapeValue: false },
  });
  states = await storageStates();
}, 60_000);

function tell(name: string, language: 'en' | 'ko' = 'en', event = ''): Telling {
  const facts = states[name]!;
  const t = texts.getFixedT(language, 'storage') as Telling['t'];
  return {
    facts,
    t,
    worded: (text) => text[language],
    whatIf: facts.whatIf.find((each) => each.event === event),
  };
}

const labelsOf = ({ shapes }: Plan) =>
  shapes.filter((shape) => 'text' in shape).filter(({ text }) => text);
const widePlanOf = (telling: Telling): Plan => plansFor(telling, WIDE, PLACES.page)[0]!;
const wordsOf = (plan: Plan): string =>
  labelsOf(plan)
    .map(({ text }) => text)
    .join(' ');

function faultsOf(plan: Plan): string[] {
  const labels = labelsOf(plan).map(({ text, at: [x, y], width, size, align = 'start' }) => ({
    text,
    size,
    ...rectAt(x - width * { start: 0, middle: 0.5, end: 1 }[align], y - size / 2, width, size),
  }));
  return labels.flatMap((one, i) => [
    ...(one.size < 16 ? [`${one.text} is tiny`] : []),
    ...(one.x >= 0 && one.y >= 0 && one.x + one.w <= plan.width && one.y + one.h <= plan.height
      ? []
      : [`${one.text} is outside`]),
    ...labels
      .slice(0, i)
      .filter((other) => overlaps(one, other))
      .map(({ text }) => `${one.text} covers ${text}`),
  ]);
}

it.each([
  ['places', 'places', /\/tmp no volume \/cache emptyDir \/index \/data \/uploads/],
  ['oneDisk', 'zone', /attached to worker-1.*made by class gp3.*of 10Gi/],
  [
    'containers',
    'pod',
    /\/var\/lib\/ log-shipper\/ .*subPath: app readOnly emptyDir logs empty In the Pod lost with the Pod$/,
  ],
  ['many', 'pod', /2 more paths/],
  ['missing', 'claimMissing', /absent does not exist/],
  ['unknown', 'unused', /Place unknown/],
  ['attach', 'multiAttach', /attached to worker-1 Multi-Attach error on worker-2.*and 2 more/],
  ['split', 'twoFolders', /orders.db On worker-1.*empty On worker-2 a different folder/],
  ['passedOver', 'passedOver', /did not use this volume/],
  ['growing', 'growing', /10Gi → 20Gi.*waiting for the/],
  ['held', 'held', /Terminating, held by shop/],
  ['released', 'released', /no Pod.*Released.*cat.jpg/],
  ['board', 'noneFits', /8Gi or more.*too small by 3Gi.*Can a new volume be made/],
  ['dead', 'deadNode', /still attached to worker-1/],
  ['countdown', 'countdown', /forced off worker-1 in/],
])('draws and explains the state %s', (name, cause, words) => {
  expect(causeOf(states[name]!).cause).toBe(cause);
  expect(wordsOf(widePlanOf(tell(name)))).toMatch(words);
});

it.each(['en', 'ko'] as const)(
  'keeps every label large, apart and within the picture (%s)',
  (language) => {
    const faults = Object.keys(states).flatMap((name) =>
      ['', 'container', 'claim'].flatMap((event) => {
        const telling = tell(name, language, event);
        const plans = ROOMS.flatMap((room) => plansFor(telling, room, PLACES.uprightSlide));
        expect(JSON.stringify([plans, storageCaption(telling)])).not.toMatch(/NaN|undefined|\{\{/);
        return plans.flatMap(faultsOf).map((fault) => `${name}: ${fault}`);
      }),
    );
    expect([...new Set(faults)]).toEqual([]);
  },
);

it('heads the columns of claims and volumes only if it draws one', () => {
  expect(wordsOf(widePlanOf(tell('places')))).toContain('Volume (PV)');
  expect(wordsOf(widePlanOf(tell('containers')))).not.toContain('(PV');
});

it('encloses a disk in its own node, and in no place that it outlives', () => {
  for (const facts of Object.values(states)) {
    const { lanes } = chooseLanes(facts, { most: 5 });
    const { bands, spanOf } = placeLanes(lanes, { start: 0, head: () => 20, breadth: () => 50 });
    for (const lane of sharedThings(lanes).disks.flatMap(({ hosts }) => hosts)) {
      const { place, node } = lane.disk!;
      const { start } = spanOf([lane]);
      const around = bands.filter(
        ({ steps, end }) => end > start && steps.findLast(({ at }) => at <= start)?.isArm,
      );
      expect(
        around.filter(({ kind }) => STORAGE_PLACES.indexOf(kind) < STORAGE_PLACES.indexOf(place)),
      ).toEqual([]);
      if (place === 'node') expect(around.at(-1)?.lane.within.node ?? '').toBe(node);
    }
  }
});

it('outlines one place for What if…, and marks every disk', () => {
  const plan = widePlanOf(tell('places', 'en', 'node'));
  expect(plan.shapes.filter((shape) => 'path' in shape && shape.width === 5)).toHaveLength(1);
  expect(wordsOf(plan).match(/lost|out of reach|kept/g)).toEqual([
    'lost',
    'lost',
    'out of reach',
    'kept',
    'kept',
  ]);
});

it('goes on after its Pod is deleted, with the fates that What if… has foretold', () => {
  expect(wordsOf(widePlanOf(tell('places', 'en', 'pod'))).match(/would be lost/g)).toHaveLength(2);
  expect(countFates(states['deleted']!)).toEqual({ lostFiles: 2, keptFiles: 3 });
});

it('draws nothing red for a claim that waits for its first Pod', () => {
  expect(JSON.stringify(widePlanOf(tell('later')))).not.toMatch(/"fail|"error"/);
});

it('gives two runs one size', () => {
  const sizes = (name: string, other: string) =>
    plansFor(tell(name), ROOMS[2]!, PLACES.page, { other: states[other] }).map(
      ({ width, height }) => [width, height],
    );
  expect(sizes('containers', 'attach')).toEqual(sizes('attach', 'containers'));
});

it('shows only the chosen path on a phone', () => {
  const [plan] = plansFor(tell('places'), ROOMS[1]!, PLACES.page, {
    isLive: true,
    path: 'uploads',
  });
  expect(wordsOf(plan!).match(/ \/\w+/g)).toEqual([' /uploads']);
});

it('shows another node only while a slide asks about a hostPath', () => {
  const telling = tell('split');
  const pod = telling.facts.pods.find(({ node }) => node === 'worker-1')!;
  const rows = telling.facts.rows
    .filter((row) => row.pod === pod.key && row.via)
    .map((row) => ({ ...row, via: 'hostPath' }));
  const planOf = (isAsked: boolean) =>
    widePlanOf({ ...telling, facts: { ...telling.facts, pods: [pod], rows, isAsked } });
  expect(wordsOf(planOf(true))).toContain('worker-2 no Pod');
  expect(faultsOf(planOf(true))).toEqual([]);
  expect(wordsOf(planOf(false))).not.toContain('no Pod');
});
