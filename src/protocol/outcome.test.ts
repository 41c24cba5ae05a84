import { expect, it } from 'vitest';
import { recordedOutcome, verdictOf } from './outcome.ts';

it.each([
  ['ok', 200, 'answered', 'good'],
  ['ok', 302, 'answered', 'good'],
  ['ok', 404, 'answered', 'failed'],
  ['ok', 503, 'answered', 'failed'],
  ['not http', -1, 'connected', 'good'],
  ['not found', -1, 'unresolved', 'failed'],
  ['reset', -1, 'closed', 'failed'],
])('a client with %s and status %i is %s and %s', (result, status, outcome, verdict) => {
  expect(recordedOutcome(result, status)).toBe(outcome);
  expect(verdictOf(recordedOutcome(result, status), status)).toBe(verdict);
});

it('a pending request has not failed', () => {
  expect(verdictOf('pending')).toBe('waiting');
});
