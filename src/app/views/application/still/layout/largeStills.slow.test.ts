import { beforeAll, describe, expect, it } from 'vitest';
import type { Application } from '../../../../../protocol/application.ts';
import type { Journey, Stop } from '../../../../../protocol/journey.ts';
import { diagramFaults, wordingIn } from '../../../../../tooling/testing/diagramFaults.ts';
import { layeredApplication } from '../../../../../tooling/testing/layeredApplication.ts';
import { LessonWorld } from '../../../../../tooling/testing/LessonWorld.ts';
import { overviewFaults } from '../../../../../tooling/testing/overviewFaults.ts';
import { randomApplication } from '../../../../../tooling/testing/randomApplication.ts';
import { sweep } from '../../../../../tooling/testing/sweep.ts';
import { fitPicture } from '../../../../base/draw/fitPicture.ts';
import { PLACES } from '../../../../base/draw/Place.ts';
import { workloadsOf } from '../../diagram/changes/withGonePods.ts';
import { SMALL } from '../../overview/labels.ts';
import { narrowedApplication } from '../focusedApplication.ts';
import { type DiagramFacts, stillsOf } from '../stillsOf.ts';
import type { DiagramFields } from '../traits.ts';
import { type Host, SMALLEST_TEXT } from './Host.ts';
import { layOutDetails } from './layOutDetails.ts';
import { layOutOverview } from './layOutOverview.ts';

const common = { wording: wordingIn('en'), isFinal: true };
const SLIDE: Host = { ...common, box: { width: 1184, height: 496 }, place: PLACES.slide };
const HOSTS: readonly Host[] = [
  SLIDE,
  { ...SLIDE, box: { width: 724, height: 452 } },
  { ...common, box: { width: 366, height: 514 }, place: PLACES.uprightSlide },
];

/** Lays a picture out, and expects that it is whole, legible and without a fault. */
function draw(states: readonly DiagramFacts[], fields: object = {}, host = SLIDE) {
  const step = { view: 'application', light: [], ...fields } as unknown as DiagramFields;
  const stills = stillsOf(step, { states, of: 'moments' }, '');
  const details = layOutDetails(stills, host);
  const overview = details ? undefined : layOutOverview(stills, host);
  const size = details ? { width: details.bounds.w, height: details.bounds.h } : overview!;
  const layouts = [{ ...size, smallestText: SMALLEST_TEXT }];
  const { place } = overview ?? host;
  expect(place.leastText).toBeGreaterThanOrEqual(Math.min(host.place.leastText, 16 * SMALL));
  expect(fitPicture({ ...place, box: (details ?? overview)!.box }, layouts).isCramped).toBe(false);
  expect([
    ...(details?.states.flat().flatMap(({ sheet }) => diagramFaults(sheet)) ?? []),
    ...(overview?.states.flatMap(overviewFaults) ?? []),
  ]).toEqual([]);
  return { details, overviews: overview?.states ?? [] };
}

const healthy = (application: Application): DiagramFacts => ({ application, problems: [] });

describe('a slide of the cinema', () => {
  const BOOKING = 'Deployment/cinema/booking';
  let application: Application;
  beforeAll(async () => {
    const world = new LessonWorld();
    world.boot({ cluster: 'mixed', seed: 1 });
    await world.run(`kubectl apply -f - <<'END'\n${await world.template('cinema')}\nEND`);
    await world.advance(30);
    application = (await world.order({ ask: 'application', open: [], known: 0 })).facts!;
  }, 60_000);

  it('has no text below its floor in any place, and folds its main Namespace last', () => {
    const [overview] = draw([healthy(application)]).overviews;
    const { workloads } = application.namespaces.find(({ name }) => name === 'cinema')!;
    expect(overview!.graph.cards.map(({ key }) => key)).toEqual(
      expect.arrayContaining(workloads.map(({ key }) => key)),
    );
    for (const host of HOSTS.slice(1)) draw([healthy(application)], {}, host);
  });

  it.each([{ focus: [BOOKING] }, { whole: true, choices: { card: BOOKING } }])(
    'with %j has that workload in detail, between its neighbors',
    (fields) => {
      const { states, neighbors } = draw([healthy(application)], fields).details!;
      const cards = states[0]![0]!.sheet.things.filter(({ shape }) => shape === 'card');
      expect(cards).toMatchObject([{ key: BOOKING }]);
      expect(
        neighbors![0]!.cards.map(({ side, face }) => `${side} ${face.card.name}`).sort(),
      ).toEqual(['called mailer', 'called payment', 'called seats', 'callers frontend']);
    },
  );
});

it.each(sweep([2, 3, 4, 5, 6, 7, 9, 12, 18, 25, 40, 100], [3, 12, 40]))(
  'a slide of %i workloads has no text below its floor, and counts those that it folds',
  (count) => {
    const wishes = { namespaces: 1 + (count % 3), isTangled: count % 2 === 0 };
    for (const all of [layeredApplication(count, count, wishes), randomApplication(count, [count])])
      for (const host of HOSTS)
        for (const { graph } of draw([healthy(all)], {}, host).overviews)
          expect(workloadsOf(all).filter(({ key }) => !graph.homeOf(key))).toEqual([]);
  },
);

it('two moments share the plan of an overview, and the later one marks a new card', () => {
  const after = layeredApplication(1, 9, { depth: 3 });
  const [{ workloads, services, entrances, shelf }] = after.namespaces as [
    Application['namespaces'][0],
  ];
  const { key, name } = workloads.at(-1)!;
  const kept = [...workloads, ...services, ...entrances, ...shelf].filter((o) => o.name !== name);
  const before = narrowedApplication(after, new Set(kept.map((one) => one.key)));
  const [earlier, later] = draw([before, after].map(healthy), { whole: true }).overviews;
  expect(earlier!.plan).toBe(later!.plan);
  expect([earlier!.faces.of(key), later!.faces.of(key)?.change]).toEqual([undefined, 'changed']);
});

it('an overview folds no stop of a request', () => {
  const application = layeredApplication(1, 40);
  const keys = workloadsOf(application)
    .slice(-4)
    .map(({ pods }) => pods[0]!.key);
  const stops = keys.map((at): Stop => ({ code: 'pod.calls', at, params: {} }));
  const address = { method: 'GET', host: 'shop.test', path: '/', from: '', client: '' };
  const journey: Journey = { ...address, root: 1, stops, outcome: 'timeout', us: 0 };
  const states = [{ ...healthy(application), journey }];
  const [overview] = draw(
    states,
    { whole: true, stop: 4 },
    { ...SLIDE, hasRequest: true },
  ).overviews;
  expect(keys.map((key) => overview!.graph.homeOf(key)!.card.form)).toEqual(
    keys.map(() => 'workload'),
  );
});
