import { parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import { nameObjects } from '../../lastAction/nameAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { problemOf } from '../../lastAction/readDetails.ts';

/** Says which of a Job's or CronJob's settings has decided how it runs; or ''. */
export function describeJob(key: string, details: Details): string {
  const problem = problemOf([key], details);
  const { schedule, suspend } = details.cronJobs.get(key)?.spec ?? {};
  if (schedule && !problem) {
    const values = literals({ name: parseKey(key).name, schedule });
    return translate(suspend ? 'proposal:job.suspended' : 'proposal:job.scheduled', values);
  }
  const { spec, status } = details.jobs.get(key) ?? {};
  if (!spec) return '';
  const { backoffLimit: count, completions = 1, parallelism, activeDeadlineSeconds } = spec;
  const { failed = 0, succeeded = 0, conditions = [] } = status ?? {};
  const job = nameObjects([key]);
  const end = conditions.find(({ type, status: is }) => is === 'True' && type !== 'Suspended');
  const failures = failed > 0 ? translate('application:batch.failedPods', { count: failed }) : '';
  if (end?.reason === 'DeadlineExceeded')
    return translate('proposal:job.late', { job, seconds: activeDeadlineSeconds });
  if (end?.reason === 'BackoffLimitExceeded')
    return `${failures} ${translate(count ? 'proposal:job.exhausted' : 'proposal:job.noRetry', { job, count })}`.trim();
  if (problem || spec.suspend) return '';
  // With a limit for each index, `backoffLimit` defaults to the largest integer.
  if (!end && failed > 0 && failed <= (count ?? 0) && spec.backoffLimitPerIndex === undefined)
    return `${failures} ${translate('proposal:job.retrying', { job, count })}`;
  return completions > 1
    ? translate('proposal:job.parallel', { job, done: succeeded, wanted: completions, parallelism })
    : '';
}
