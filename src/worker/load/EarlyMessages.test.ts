import { expect, it } from 'vitest';
import type { ToPage, ToWorker } from '../../protocol/messages.ts';
import type { Order } from '../../protocol/orders.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { EarlyMessages } from './EarlyMessages.ts';

const ordered = (order: Order): ToWorker => ({ type: 'order', id: 1, order });
const config = scenarioConfig('mixed', 1);
const RESUME = { ask: 'resume', visit: 'new', engine: 'revision' } as const;
const STORED_START = ordered({ ask: 'start', config, booted: new Uint8Array() });
const QUESTION = ordered({ ask: 'puzzle' });
const REQUEST: ToWorker = { type: 'call', id: 2, method: 'GET', path: '/api' };
const PAUSE: ToWorker = { type: 'pause' };
const DRAWN: ToWorker = { type: 'drawn' };

function receive(...messages: readonly ToWorker[]) {
  const delivered: ToWorker[] = [];
  const posted: ToPage[] = [];
  const early = new EarlyMessages(
    (message) => delivered.push(message),
    (message) => posted.push(message),
  );
  for (const message of messages) early.receive(message);
  return { early, delivered, posted };
}

it('[WO91] starts a stored boot and controls its clock while questions wait', () => {
  const { early, delivered } = receive(ordered(RESUME), STORED_START, QUESTION, PAUSE, DRAWN);
  expect(delivered.splice(0)).toEqual([ordered(RESUME), STORED_START, PAUSE, DRAWN]);
  early.release();
  early.receive(REQUEST);
  expect(delivered).toEqual([QUESTION, REQUEST]);
});

it('[WO91] opens a stored boot in another profile, but not ahead of a command', () => {
  const opening = [
    ordered({ ask: 'profiles' }),
    ordered({ ask: 'startProfile', name: 'other', config, booted: new Uint8Array() }),
  ];
  expect(receive(QUESTION, ...opening).delivered).toEqual(opening);
  expect(receive(REQUEST, ...opening).delivered).toEqual([]);
});

it.each([
  ['the boot of a profile', ordered({ ask: 'startProfile', name: 'other', config })],
  ['a request', REQUEST],
  ['a command', ordered({ ask: 'command', command: { do: 'stopLoad' } })],
  ['an advance', ordered({ ask: 'advance', us: 1 })],
  ['a boot', ordered({ ask: 'start', config })],
  ['a restore', ordered({ ask: 'restore', bytes: new Uint8Array() })],
  ['an earlier visit', ordered({ ...RESUME, from: 'old' })],
])('[WO91] queues %s, and lets only the frames go on', (_, message) => {
  const { early, delivered } = receive(message, PAUSE, STORED_START, DRAWN);
  expect(delivered.splice(0)).toEqual([DRAWN]);
  early.release();
  expect(delivered).toEqual([message, PAUSE, STORED_START]);
});

it('[WO91] reports a failed download once, again after a command, and loses nothing', () => {
  const { early, delivered, posted } = receive();
  early.fail('first');
  early.receive(QUESTION);
  early.fail('second');
  early.receive(REQUEST);
  early.fail('third');
  expect(posted).toEqual(['first', 'third'].map((message) => ({ type: 'unloaded', message })));
  early.release();
  expect(delivered).toEqual([QUESTION, REQUEST]);
});
