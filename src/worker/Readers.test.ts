import { expect, it } from 'vitest';
import type { Order } from '../protocol/orders.ts';
import { scenarioConfig } from '../scenarios/scenarios.ts';
import { HostPage, POD, PODS } from '../testing/HostPage.ts';
import { QUESTIONS } from './questions.ts';

const ASK: Order = { ask: 'object', key: `Pod/default/${POD.metadata.name}` };
const CREATE: Order = {
  ask: 'command',
  command: { do: 'request', method: 'POST', path: PODS, body: POD },
};

/** Returns a page whose readers load when the test says so. Its orders have ids from 100. */
function start() {
  const loads: { resolve(table: typeof QUESTIONS): void; reject(error: Error): void }[] = [];
  const page = new HostPage(
    'single',
    true,
    () => new Promise((resolve, reject) => loads.push({ resolve, reject })),
  );
  let id = 100;
  return {
    page,
    loads,
    send(...orders: readonly Order[]): void {
      for (const order of orders) page.send({ type: 'order', id: id++, order });
    },
    /** Returns the results so far, in the order of their arrival. */
    async results(): Promise<readonly string[]> {
      await Promise.resolve();
      page.slices(20);
      return page.messages.flatMap((m) => {
        if ((m.type !== 'done' && m.type !== 'failed') || m.id < 100) return [];
        return `${m.id} ${m.type === 'failed' ? m.code : m.value === undefined ? 'nothing' : 'value'}`;
      });
    },
  };
}

it('[WO91] loads the readers once, at the first question that needs them, and keeps the order', async () => {
  const { page, loads, send, results } = start();
  page.hash();
  expect(loads).toHaveLength(0);
  send(ASK, CREATE, ASK);
  expect(await results()).toEqual([]);
  loads[0]!.resolve(QUESTIONS);
  expect(await results()).toEqual(['100 nothing', '101 value', '102 nothing']);
  page.order({ ask: 'advance', us: 1e6 });
  expect(page.order(ASK)).toBeDefined();
  expect(loads).toHaveLength(1);
});

it('[WO91] answers a question at its own moment when a seek follows it', async () => {
  const { page, loads, send, results } = start();
  const at = page.order({ ask: 'now' }) * 1000;
  page.order({ ask: 'advance', us: 1e6 });
  page.call('POST', PODS, POD);
  send(ASK, { ask: 'seek', at: at + 500_000 }, ASK);
  loads[0]!.resolve(QUESTIONS);
  expect(await results()).toEqual(['100 value', '101 nothing', '102 nothing']);
});

it('[WO91] answers questions during a replay, which defers only the command between them', async () => {
  const { page, loads, send, results } = start();
  page.order({ ask: 'advance', us: 1e5 });
  const input = page.order({ ask: 'input' });
  send({ ask: 'start', config: input.config, input }, ASK, CREATE, ASK);
  loads[0]!.resolve(QUESTIONS);
  expect(await results()).toEqual(['101 nothing', '103 nothing', '100 value', '102 value']);
});

it('[WO91] starts a new cluster without waiting for them, and ends the questions before it', async () => {
  const { loads, send, results } = start();
  send(ASK, { ask: 'start', config: scenarioConfig('single', 1), paused: true }, ASK);
  expect(await results()).toEqual(['100 Left', '101 value']);
  loads[0]!.resolve(QUESTIONS);
  expect(await results()).toEqual(['100 Left', '101 value', '102 nothing']);
});

it('[WO91] fails only the questions when the load fails, and tries again after a rest', async () => {
  const { page, loads, send, results } = start();
  send(ASK, CREATE, ASK);
  loads[0]!.reject(new Error('offline'));
  expect(await results()).toEqual(['100 ReadersNotLoaded', '101 value', '102 ReadersNotLoaded']);
  expect(loads).toHaveLength(1);
  page.slices(200);
  send(ASK);
  loads[1]!.resolve(QUESTIONS);
  expect((await results()).at(-1)).toBe('103 nothing');
});
