// Requests that fail for a reason which the network or a server has recorded.

import { withoutLead } from '../../../diagnosis/wording.ts';
import type { RequestFailure } from '../../../../../engine/network/sockets/RequestFailure.ts';
import { hasFailed } from '../../../../../protocol/outcome.ts';
import type { TimePod, TimeRequests } from '../../../../../protocol/overTime.ts';
import type { NoteAnchor } from '../../../../../protocol/timeNotes.ts';
import { requestSentence } from '../../../diagnosis/requests/requestSentence.ts';
import { statedField } from '../fields.ts';
import type { FailedRequests } from '../ReasonLog.ts';
import type { Account, Facts, Rule } from '../Rule.ts';
import { firstOf, podRule } from '../Rule.ts';
import { spanAt } from '../spans.ts';
import { caption, note } from '../wording.ts';

/** These follow from what happens to the Pods, which other rules tell. */
const SYMPTOMS = new Set<RequestFailure['is']>([
  'cutOff',
  'noAnswer',
  'programStatus',
  'portClosed',
  'noEndpoints',
  'noBackend',
  'noPod',
  'lost',
]);

/** Returns when the first of these failures that the picture has ended. */
function firstDrawn({ at, took, result }: TimeRequests, span: FailedRequests): number | undefined {
  const index = at.findIndex((sent, i) => hasFailed(result[i]!) && spanAt([span], sent + took[i]!));
  return index < 0 ? undefined : at[index]! + took[index]!;
}

function accountOf(
  { failure, place, says, relayedAs }: FailedRequests,
  anchor: NoteAnchor,
): Account {
  const kind = relayedAs ? 'callFails' : 'requestFails';
  const values = { reason: withoutLead(says ?? requestSentence(failure)), status: relayedAs ?? 0 };
  const field = place && statedField(place);
  return { caption: caption(kind, values), notes: [note(kind, values, { ...anchor, field })] };
}

/** A closed port is the cause itself if the Pod listens on another one, and has never responded. */
function isWrongPort({ requests, containers }: TimePod, { failure, from, until }: FailedRequests) {
  const listens = containers.some(({ runs }) =>
    runs.some(({ listening }) => spanAt(listening, (from + until) / 2)),
  );
  return failure.is === 'portClosed' && listens && requests.failed === requests.total;
}

/** Requests to a Pod are dropped or refused, or fail with a call that the Pod makes. */
export const failsInPod = podRule(({ reasons }, pod) =>
  firstOf(reasons.about('requestsFailed', pod.uid), (stated) => {
    const isCause =
      stated.relayedAs ?? (!SYMPTOMS.has(stated.failure.is) || isWrongPort(pod, stated));
    const at = isCause && pod.requests.failed > 0 && firstDrawn(pod.requests, stated);
    return at ? accountOf(stated, { pod: pod.uid, at }) : undefined;
  }),
);

/** Having no endpoint is the cause itself if a Pod is ready all the while, as with a wrong selector. */
function passesOverPods({ pods }: Facts, { failure, from, until }: FailedRequests): boolean {
  const isLeftOut = ({ ready, endpoint, deletedAt }: TimePod): boolean =>
    deletedAt === undefined &&
    [from, until].every((at) => spanAt(ready, at) && !spanAt(endpoint, at));
  return (
    from < until &&
    (failure.is === 'noEndpoints' || failure.is === 'noBackend') &&
    pods.some(isLeftOut)
  );
}

/** Requests to a Service fail before a Pod is chosen. */
export const failsInService: Rule = (facts) =>
  firstOf(facts.recording.services, ({ key, name, requests }) =>
    firstOf(facts.reasons.about('requestsFailed', key), (stated) => {
      const isCause =
        stated.says !== undefined ||
        !SYMPTOMS.has(stated.failure.is) ||
        passesOverPods(facts, stated);
      const at = isCause && requests.failed > 0 && firstDrawn(requests, stated);
      return at ? accountOf(stated, { lane: { kind: 'service', name }, at }) : undefined;
    }),
  );
