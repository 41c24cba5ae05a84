import type { Application } from '../../../protocol/application.ts';
import { literals } from '../../../protocol/markup.ts';
import { formatNumber } from '../../base/kit/formatNumber.ts';
import { translate } from '../../base/kit/translate.ts';
import type { ApplicationStatus, Batch } from './applicationStatus.ts';

/** Describes a Job by its completions, or a CronJob by its schedule. */
export function batchSentence({ name, schedule, job, wanted, ready }: Batch): string {
  if (!job) return translate('application:batch.scheduled', literals({ name, schedule }));
  const values = { name, count: wanted, wanted: formatNumber(wanted), done: formatNumber(ready) };
  const progress = translate(`application:batch.${job.state}`, values);
  if (job.failed === 0) return progress;
  return `${progress} ${translate('application:batch.failedPods', { count: job.failed })}`;
}

/** Returns the hint for the overview, which explains missing or dotted lines first. A phone's list has no lines. */
export function overviewHint({ namespaces, calls }: Application, isList = false) {
  const drawn = calls.filter(({ missing }) => !missing);
  const hasRoutes = namespaces.some((ns) => ns.entrances[0] ?? ns.gatewayApi?.routes[0]);
  if (drawn.length === 0) return hasRoutes ? 'onlyRoutes' : 'noCalls';
  return isList || drawn.every(({ first }) => first > 0) ? 'card' : 'named';
}

/** Returns the caption about the state of an application that has this number of problems. */
export function statusSentence(status: ApplicationStatus, problems: number): string {
  const { state, name, ready, wanted, services, served, batches } = status;
  const subject = translate(`application:${name === '' ? 'subject' : 'subject.named'}`, { name });
  const share = { count: wanted, ready: formatNumber(ready), wanted: formatNumber(wanted) };
  const [batch, nextBatch] = batches.slice(0, 2).map(batchSentence);
  const pods =
    wanted > 0
      ? translate('application:status.share', share)
      : (batch ?? translate('application:status.noPods'));
  const order = problems > 1 ? ` ${translate('application:status.numbered')}` : '';
  if (problems > 0 && state === 'up')
    return translate('application:status.despite', { ...share, subject, count: problems }) + order;
  if (problems > 0)
    return translate('application:status.problems', { subject, count: problems, pods }) + order;
  if (wanted === 0 && batch) return `**${batch}** ${nextBatch ?? ''}`.trim();
  if (state !== 'up') return translate(`application:status.${state}`, { subject, pods });
  const key = services > 0 && served === ready ? 'served' : 'up';
  const behind = translate('application:services', { count: services });
  const values = { subject, count: ready, ready: share.ready, behind };
  return `${translate(`application:status.${key}`, values)} ${batch ?? ''}`.trim();
}
