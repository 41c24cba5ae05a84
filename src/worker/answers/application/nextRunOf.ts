import type { CronJob } from '../../../engine/api/batch/cronjob/fields.ts';
import { nextTime } from '../../../engine/controllers/cronjob/nextTime.ts';
import { calendarOf, zonedTime } from '../../../engine/controllers/cronjob/schedule.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { MINUTE } from '../../../engine/sim/time.ts';

const DAY = 24 * 60 * MINUTE;

/** Returns the run that follows a CronJob's last one, in its time zone: `03:00`, or a date if it is over a day later. */
export function nextRunOf(cronJob: CronJob): string | undefined {
  const { metadata, spec, status } = cronJob;
  const calendar = calendarOf(cronJob);
  const last = parseRfc3339(status?.lastScheduleTime ?? metadata?.creationTimestamp ?? '');
  if (spec?.suspend || !calendar || last === undefined) return undefined;
  const next = nextTime(calendar.schedule, last, calendar.offset);
  if (next === undefined) return undefined;
  const [date, time] = zonedTime(next, calendar.offset).split('T');
  return next - last > DAY ? date : time!.slice(0, 5);
}
