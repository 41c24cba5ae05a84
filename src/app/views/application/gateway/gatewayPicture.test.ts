import { expect, it } from 'vitest';
import { diagramFaults, drawAll, ROOMS } from '../../../../testing/diagramFaults.ts';
import { randomApplication } from '../../../../testing/randomApplication.ts';
import { withRandomGateways } from '../../../../testing/randomGateways.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';
import { stack } from '../diagram/layout/places.ts';
import { move } from '../diagram/moves.ts';

const SIZES = [[1], [2], [3, 1], [0, 2], [8]];
const factsOf = (seed: number) =>
  withRandomGateways(randomApplication(seed, SIZES[seed % SIZES.length]!), seed);

const rooms = { ...ROOMS, narrow: { width: 540, height: 500, stacked: false } };

it.each(Object.entries(rooms))('%s: Gateways and routes are drawn without a fault', (_, room) => {
  for (let seed = 1; seed <= 5; seed++) {
    const facts = factsOf(seed);
    const variants: Partial<Setting>[] = [
      {},
      { language: 'ko', shelves: ['team-0'], opened: facts.namespaces[0]!.workloads[0]?.key ?? '' },
      { reached: new Set() },
    ];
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

it('the arrow keys follow the wire of a rule to one of its Services', () => {
  const frames = stack(drawAll(factsOf(1)));
  const { routed, ns } = frames[0]!.sheet;
  const { from } = routed.find((wire) => wire.start)!;
  const { id } = move(frames, { frame: ns.name, id: from }, 'right');
  expect(routed.flatMap((wire) => (wire.from === from ? wire.to : []))).toContain(id.split('#')[0]);
});
