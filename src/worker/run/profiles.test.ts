import { expect, it } from 'vitest';
import type { ToPage } from '../../protocol/messages.ts';
import type { Order, Results } from '../../protocol/orders.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Host } from '../Host.ts';
import { QUESTIONS } from '../questions.ts';

const messages: ToPage[] = [];
const host = new Host(
  (m) => messages.push(structuredClone(m)),
  () => 0,
  QUESTIONS,
);
let last = 0;

function order<A extends Order['ask']>(o: Extract<Order, { ask: A }>): Results[A] {
  const id = ++last;
  host.receive({ type: 'order', id, order: o });
  for (;;) {
    const m = messages.find((x) => 'id' in x && x.id === id);
    if (m?.type === 'done') return m.value as Results[A];
    if (m?.type === 'failed') throw new Error(m.message);
    host.slice();
  }
}

it('[WO17] keeps a cluster a profile, of which one runs, each with its whole past', () => {
  order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  order({ ask: 'advance', us: 1e6 });
  const hash = order({ ask: 'hash' });
  order({ ask: 'startProfile', name: 'dev', config: scenarioConfig('single', 2) });
  order({ ask: 'advance', us: 5e6 });
  const rows = order({ ask: 'profiles' });
  expect(rows.map((r) => [r.name, r.open, r.controlPlanes, r.workers])).toEqual([
    ['dev', true, 1, 5],
    ['lab', false, 1, 1],
  ]);
  const names = rows[1]!.namespaces.map((n) => n.name);
  expect(names).toEqual(['default', 'kube-node-lease', 'kube-public', 'kube-system']);
  expect(() => order({ ask: 'deleteProfile', name: 'dev' })).toThrow('no other profile dev');
  const config = scenarioConfig('small', 1);
  expect(() => order({ ask: 'startProfile', name: 'lab', config })).toThrow('profile lab exists');
  expect(() => order({ ask: 'startProfile', name: '-', config })).toThrow('not a name');
  order({ ask: 'openProfile', name: 'lab' });
  expect(order({ ask: 'hash' })).toBe(hash);
  expect(order({ ask: 'deleteProfile', name: 'dev' }).map((r) => r.name)).toEqual(['lab']);
});
