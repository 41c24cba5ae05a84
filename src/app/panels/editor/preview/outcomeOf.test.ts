import { expect, it } from 'vitest';
import type { ObjectOutlook } from './outcomeOf.ts';
import { outcomeOf } from './outcomeOf.ts';

const key = 'Pod/default/a';

it.each([
  [{ key, pods: [{ class: 'good', node: 'worker-1' }] }, 'good', 'outcome.pod'],
  [{ key, pods: [{ class: 'waiting', node: '' }] }, 'bad', 'outcome.nowhere'],
  [{ state: { what: 'claim', done: true } }, 'good', 'outcome.claim.done'],
  [{ state: { what: 'claim', waits: true } }, 'wait', 'outcome.claim.waits'],
  [{ state: { what: 'endpoints' } }, 'bad', 'outcome.endpoints.open'],
  [{ state: { what: 'rollout' } }, 'wait', 'outcome.rollout.open'],
  [{ state: { what: 'rollout' }, warnings: ['a'] }, 'bad', 'outcome.rollout.open'],
  [{ state: { what: 'rollout', done: true }, warnings: ['a'] }, 'good', 'outcome.rollout.done'],
  [{}, undefined, undefined],
])('%j is %s: %s', (outlook, tone, text) => {
  const outcome = outcomeOf({
    key: '',
    pods: [],
    warnings: [],
    ...outlook,
  } as unknown as ObjectOutlook);
  expect([outcome?.tone, outcome?.text]).toEqual([tone, text]);
});
