import { expect, it } from 'vitest';
import type { CronJob } from '../../../engine/api/batch/cronjob/fields.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { nextRunOf } from './nextRunOf.ts';

const status = { lastScheduleTime: '2026-01-01T00:10:00Z' };
const at = (time: string): number => parseRfc3339(`2026-01-01T${time}Z`)!;

it.each([
  [{ schedule: '*/5 * * * *' }, '00:15'],
  [{ schedule: '0 3 * * *' }, '03:00'],
  [{ schedule: '0 * * * *', timeZone: 'Asia/Seoul' }, '10:00'],
  [{ schedule: '@monthly' }, '2026-02-01'],
  [{ schedule: '0 3 * * *', suspend: true }, undefined],
])('after a run at 00:10, the next one of %j is %s', (spec, next) => {
  expect(nextRunOf({ spec, status } as CronJob, at('00:10:01'))).toBe(next);
});

it('the next run of a delayed CronJob is not in the past', () => {
  const spec = { schedule: '*/5 * * * *', concurrencyPolicy: 'Forbid' };
  expect(nextRunOf({ spec, status } as CronJob, at('00:27:00'))).toBe('00:30');
});
