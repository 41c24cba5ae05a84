import type { KeyAfter, TextKeys } from '../../base/kit/translate.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { KubeEventRow } from '../../../protocol/rows.ts';
import { isSystem } from '../../base/stores/isSystem.ts';

/** An Event with the second of its last occurrence. */
export interface TimedEvent extends KubeEventRow {
  readonly second: number;
}

/** The reasons that have a sentence, in the order in which they happen within one second. */
const REASONS =
  `ScalingReplicaSet SuccessfulCreate Scheduled Pulling Pulled Created Started Completed SuccessfulDelete
Killing SuccessfulRescale ProvisioningSucceeded NodeReady NodeNotSchedulable NodeNotReady Evicted FailedCreate
FailedBinding ProvisioningFailed FailedScheduling FailedMount FailedCreatePodSandBox Unhealthy Failed BackOff`.split(
    /\s/,
  );

/** The kubelet follows a failed pull with these, which add nothing. */
const ECHO = /^Error: (?:ErrImagePull|ImagePullBackOff)$/;

/** A caption is about an Event for at most this time. */
const CAPTION_S = 120;

/** Returns the key of an Event's sentence. */
export function sentenceKey({ reason, about, message }: KubeEventRow): TextKeys['real'] {
  if (reason === 'BackOff' && message.includes('pulling')) return 'event.BackOffPull';
  if (reason === 'Failed' && message.startsWith('Failed to pull')) return 'event.FailedPull';
  if (reason === 'SuccessfulCreate' && about.startsWith('CronJob/')) return 'event.other';
  return REASONS.includes(reason) ? `event.${reason as KeyAfter<'real:event.'>}` : 'event.other';
}

/** Returns Events, the newest first. */
export function newestEvents(rows: Iterable<KubeEventRow>): readonly TimedEvent[] {
  const rank = ({ reason }: KubeEventRow): number => REASONS.indexOf(reason);
  return Array.from(rows, (e) => ({
    ...e,
    second: Math.floor(Date.parse(e.last) / 1000) || 0,
  }))
    .filter((e) => !ECHO.test(e.message))
    .sort((a, b) => b.second - a.second || rank(b) - rank(a));
}

/** Returns the Event for the caption: the newest one that is a warning or is not about the cluster's own objects. */
export function captionEvent(
  events: readonly TimedEvent[],
  second: number,
): TimedEvent | undefined {
  const found = events.find((e) => e.type === 'Warning' || !isSystem(parseKey(e.about).namespace));
  return found && second - found.second < CAPTION_S ? found : undefined;
}
