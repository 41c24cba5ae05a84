import { expect, it } from 'vitest';
import type { UsersMark } from '../../../protocol/users.ts';
import { causeOfEnd } from './outages.ts';

const outage = (from: number, to: number) => ({
  from: from * 1e6,
  to: to * 1e6,
  failed: 9,
  seenUntil: 0,
});
const own = (kind: UsersMark['kind'], second: number): UsersMark => ({
  kind,
  name: 'own',
  at: second * 1e6,
  isOwn: true,
});
const gain = (second: number): UsersMark => ({
  ...own('endpoints', second),
  isOwn: false,
  count: 1,
});

it('credits an action only if it came before the Service got a Pod', () => {
  expect(causeOfEnd(outage(0, 60), [own('zoneOn', 58), gain(60)])?.kind).toBe('zoneOn');
  expect(causeOfEnd(outage(0, 60), [gain(60), own('zoneOn', 62)])?.kind).toBe('endpoints');
});

it('does not credit a switch of the mode with ending the failures that it has caused', () => {
  expect(causeOfEnd(outage(59.9, 60), [own('mode', 60)])).toBeUndefined();
  expect(causeOfEnd(outage(30, 60), [own('mode', 60)])?.kind).toBe('mode');
});
