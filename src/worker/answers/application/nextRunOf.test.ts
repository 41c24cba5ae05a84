import { expect, it } from 'vitest';
import type { CronJob } from '../../../engine/api/batch/cronjob/fields.ts';
import { nextRunOf } from './nextRunOf.ts';

it.each([
  [{ schedule: '*/5 * * * *' }, '00:15'],
  [{ schedule: '0 3 * * *' }, '03:00'],
  [{ schedule: '0 * * * *', timeZone: 'Asia/Seoul' }, '10:00'],
  [{ schedule: '@monthly' }, '2026-02-01'],
  [{ schedule: '0 3 * * *', suspend: true }, undefined],
])('after a run at 00:10, the next one of %j is %s', (spec, next) => {
  const status = { lastScheduleTime: '2026-01-01T00:10:00Z' };
  expect(nextRunOf({ spec, status } as CronJob)).toBe(next);
});
