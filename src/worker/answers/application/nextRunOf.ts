import type { CronJob } from '../../../engine/api/batch/cronjob/fields.ts';
import { nextTime } from '../../../engine/controllers/cronjob/nextTime.ts';
import { calendarOf, zonedTime } from '../../../engine/controllers/cronjob/schedule.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { MINUTE } from '../../../engine/sim/time.ts';

const DAY = 24 * 60 * MINUTE;

/** Returns a CronJob's next scheduled run, in its time zone: `03:00`, or a date if it is over a day later. */
export function nextRunOf(cronJob: CronJob, now: number): string | undefined {
  const { metadata, spec, status } = cronJob;
  const calendar = calendarOf(cronJob);
  const last = parseRfc3339(status?.lastScheduleTime ?? metadata?.creationTimestamp ?? '');
  if (spec?.suspend || !calendar || last === undefined) return undefined;
  // A run that was delayed or skipped leaves the last one behind.
  const from = Math.max(last, now);
  const next = nextTime(calendar.schedule, from, calendar.offset);
  if (next === undefined) return undefined;
  const [date, time] = zonedTime(next, calendar.offset).split('T');
  return next - from > DAY ? date : time!.slice(0, 5);
}
