import type { MutatingWebhook } from '../../api/admissionregistration/webhookFields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { REVIEW } from '../../api/admissionregistration/reviewVerb.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { WebhookAnswer } from './WebhookCall.ts';

/** The payload of a review's rows in the trace. */
export interface TracedReview {
  readonly hook: MutatingWebhook;
  readonly answer: WebhookAnswer;
}

interface Review extends TracedReview {
  /** The Pod that its packets have reached. */
  readonly pod: Pod | undefined;
  /** The step that has asked, and the one that goes on with the answer. */
  readonly cause: number;
  readonly resumed: number;
}

/**
 * Adds a finished review to the trace. Its Pod is known only now, so both rows are written at once.
 * Their ids lead from the suspended request to its continuation.
 */
export function traceReview({ sim, id, now }: Actor, review: Review): void {
  const { hook, answer, cause, resumed } = review;
  const { metadata: { namespace = '', name = '', uid = '' } = {}, spec } = review.pod ?? {};
  const pod = spec && { key: `${namespace}/${name}`, uid, node: spec.nodeName ?? '' };
  const info = { verb: REVIEW, object: hook.name ?? '', body: { hook, answer }, pod };
  const ends = { cause, root: sim.root, from: id, to: id };
  if (pod) sim.trace.add({ ...ends, seq: sim.current.seq }, now, now, { ...info, kind: 'request' });
  sim.trace.add({ ...ends, seq: resumed }, now, now, { ...info, kind: 'response' });
}
