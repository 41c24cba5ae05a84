import { describe, expect, it } from 'vitest';
import type { Application } from '../../../../protocol/application.ts';
import { layeredApplication } from '../../../../tooling/testing/layeredApplication.ts';
import { drawOverview, overviewFaults } from '../../../../tooling/testing/overviewFaults.ts';
import { randomApplication } from '../../../../tooling/testing/randomApplication.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { narrowedApplication } from '../still/focusedApplication.ts';
import { nameSizeIn, STAGE } from './layout/layOut.ts';
import type { Plan } from './layout/Plan.ts';
import { facesInOrder } from './Overview.ts';

const upTo = (count: number, step = 1): number[] =>
  Array.from({ length: Math.ceil(count / step) }, (_, i) => count - i * step);

describe('no text is cut or covered, no line crosses a card, and only a cycle runs backwards', () => {
  it('with long names and every kind of object', () => {
    for (const count of sweep(upTo(40), upTo(40, 3))) {
      const third = Math.ceil(count / 3);
      const facts = randomApplication(
        count,
        count % 2 ? [count] : [third, third, count - 2 * third],
      );
      for (const chosen of [{}, { language: 'ko' }, { reached: new Set<string>() }] as const)
        expect([count, ...overviewFaults(drawOverview(facts, chosen))]).toEqual([count]);
    }
  });

  it('with cycles and hubs', () => {
    for (const count of sweep(upTo(40), upTo(40, 3))) {
      const facts = layeredApplication(count, count, {
        isTangled: true,
        namespaces: 1 + (count % 4),
      });
      expect([count, ...overviewFaults(drawOverview(facts))]).toEqual([count]);
    }
  });

  it('and the check finds a card that is out of place', () => {
    const overview = drawOverview(layeredApplication(1, 8));
    const [first, second] = overview.plan.cards;
    const cards = new Map(overview.plan.cards).set(first![0], { ...second![1], w: 2 });
    const faults = overviewFaults({ ...overview, plan: { ...overview.plan, cards } }).join();
    expect(faults).toMatch(/is cut.* overlaps .* crosses /);
  });
});

it.each([1, 2, 3])(
  '25 workloads in chains of six and %i Namespaces fit whole at 1280 × 720, with names of 16 px',
  (namespaces) => {
    for (const seed of sweep(upTo(120), upTo(10))) {
      const overview = drawOverview(
        layeredApplication(seed, 25, { depth: 6 - (seed % 5), namespaces }),
      );
      const { width, height } = overview.plan;
      expect([
        seed,
        width * 16 < STAGE.width + 0.5,
        height * 16 < STAGE.height + 0.5,
        ...overviewFaults(overview),
      ]).toEqual([seed, true, true]);
    }
  },
);

it('18 in three Namespaces fit with their regions', () => {
  for (const seed of sweep(upTo(60), upTo(6))) {
    const { plan } = drawOverview(layeredApplication(seed, 18, { depth: 4, namespaces: 3 }));
    expect([
      seed,
      plan.regions.length,
      plan.width * 16 < STAGE.width + 0.5,
      plan.height * 16 < STAGE.height + 0.5,
    ]).toEqual([seed, 3, true, true]);
  }
});

it('where the regions give way, the cards name their Namespace, and a list keeps its headings', () => {
  const overview = drawOverview(layeredApplication(1, 25, { depth: 4, namespaces: 3 }), {
    room: { ...STAGE, height: 330 },
  });
  expect(overview.plan.regions).toEqual([]);
  const workloads = facesInOrder(overview)[0]!.own.filter(({ card }) => card.workload);
  expect(workloads.map(({ note }) => note)).toEqual(
    workloads.map(({ card }) => card.key.split('/')[1]),
  );
  expect(new Set(facesInOrder(overview, false).map(({ name }) => name))).toEqual(
    new Set(['shop', 'team-0', 'team-1']),
  );
});

it('a larger application keeps its least size, and is panned', () => {
  const { plan } = drawOverview(layeredApplication(1, 38, { depth: 12 }));
  expect(nameSizeIn(plan, STAGE)).toBe(16);
  expect(plan.width * 16).toBeGreaterThan(STAGE.width);
});

/** Returns the pairs of stacks that share a column in both plans, and have swapped places. */
function swapped(before: Plan, after: Plan): string[] {
  return [...before.stacks].flatMap(([a, first]) =>
    [...before.stacks].flatMap(([b, second]) => {
      const [one, other] = [after.stacks.get(a)!, after.stacks.get(b)!];
      const share = first.column === second.column && one.column === other.column;
      return share && first.y < second.y && one.y > other.y ? `${a} ${b}` : [];
    }),
  );
}

function without(facts: Application, name: string): Application {
  const keys = facts.namespaces.flatMap((ns) => [...ns.workloads, ...ns.services, ...ns.entrances]);
  return narrowedApplication(
    facts,
    new Set(keys.flatMap((one) => (one.name === name ? [] : one.key))),
  );
}

it('a new workload that nothing else depends on leaves the others in their columns and their order', () => {
  for (const seed of sweep(upTo(30), upTo(4))) {
    const facts = layeredApplication(seed, 14, { depth: 4 });
    const ends = facts.namespaces[0]!.workloads.slice(4).filter(
      ({ key }) => !facts.calls.some(({ from }) => from === key),
    );
    for (const { name } of ends) {
      const former = drawOverview(without(facts, name)).plan;
      const { plan } = drawOverview(facts, { former });
      const moved = [...former.stacks].filter(
        ([id, { column }]) => plan.stacks.get(id)!.column !== column,
      );
      // A card that gets its first call leaves those without one.
      const callers = facts.calls.flatMap(({ from, service }) =>
        service.endsWith(`/${name}`) ? from : [],
      );
      const others = swapped(former, plan).filter(
        (pair) => !callers.some((key) => pair.includes(key)),
      );
      expect([seed, name, ...others, ...moved]).toEqual([seed, name]);
    }
  }
});

it.each([
  [100, 1],
  [300, 12],
  [1000, 60],
])(
  '%i workloads in %i Namespaces fold into 40 cards and six regions, and all are counted',
  (count, namespaces) => {
    const facts = layeredApplication(1, count, { namespaces });
    const { key } = facts.namespaces.at(-1)!.workloads.at(-1)!;
    const overview = drawOverview(facts, { wanted: [key] });
    const { cards } = overview.graph;
    expect(cards.length).toBeLessThanOrEqual(40);
    expect(overview.plan.regions.length).toBeLessThanOrEqual(6);
    expect(
      cards.reduce(
        (sum, card) => sum + (card.totals?.workloads ?? Number(card.form === 'workload')),
        0,
      ),
    ).toBe(count);
    expect(overview.graph.homeOf(key)!.card.key).toBe(key);
    expect(overviewFaults(overview)).toEqual([]);
  },
);
