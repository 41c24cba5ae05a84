import type { Deployment } from '../../../../../engine/api/apps/deployment/fields.ts';
// What Deployments and StatefulSets wait for before their next step.

import { valueAt } from '../../../../../engine/api/apiextensions/valueAt.ts';
import { SECOND } from '../../../../../engine/sim/time.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import type { TimePod } from '../../../../../protocol/overTime.ts';
import { rolledBackAt } from '../../../../../protocol/rolledBackAt.ts';
import type { TimeNote } from '../../../../../protocol/timeNotes.ts';
import { objectField } from '../fields.ts';
import type { Account, Facts, Rule } from '../Rule.ts';
import { podRule } from '../Rule.ts';
import { during } from '../spans.ts';
import { caption, lasting, note } from '../wording.ts';

const ORDERS = {
  create: 'createsInOrder',
  remove: 'removesInOrder',
  update: 'updatesInOrder',
} as const;

function orderNote(facts: Facts, pod: TimePod): TimeNote | undefined {
  const wait = facts.reasons.about('awaited', pod.uid).at(-1);
  if (!wait) return undefined;
  const { step, next } = wait;
  const end =
    step === 'remove'
      ? pod.removedAt
      : (pod.ready.find(({ until = Infinity }) => until > wait.at)?.from ?? pod.removedAt);
  const at = end ?? facts.recording.until;
  if (at < facts.recording.from) return undefined;
  const field =
    step === 'update'
      ? objectField(facts, pod.workload, 'spec.updateStrategy.type', 'RollingUpdate')
      : objectField(facts, pod.workload, 'spec.podManagementPolicy', 'OrderedReady');
  return note(ORDERS[step], { name: pod.name, next }, { pod: pod.uid, at, field });
}

/** The StatefulSet controller states that one Pod waits for another. A wait that still lasts comes first. */
export const ordered: Rule = (facts) => {
  const notes = facts.pods.flatMap((pod) => orderNote(facts, pod) ?? []);
  const lead = notes.find(({ anchor }) => anchor.at === facts.recording.until) ?? notes[0];
  return lead && { caption: caption('ordered', {}), notes: [lead, ...notes] };
};

/** Returns whether a Deployment has a strategy, and its controller has stated a wait while this old Pod ran. */
function isHeldBy(
  type: 'RollingUpdate' | 'Recreate',
  { reasons, recording }: Facts,
  pod: TimePod,
): boolean {
  if (!pod.isOld || !pod.workload.startsWith('Deployment/') || pod.disruption) return false;
  const { strategy, paused } = (reasons.object(pod.workload) as Deployment | undefined)?.spec ?? {};
  if (paused || strategy?.type !== type) return false;
  const end = (type === 'Recreate' ? pod.removedAt : pod.deletedAt) ?? recording.until;
  const holds = reasons.about('rolloutHeld', parseKey(pod.workload).fullName);
  // The Pods to which a rollback returns may be older than this one.
  const since =
    rolledBackAt(recording, pod.workload) ??
    recording.pods.find((other) => other.workload === pod.workload && !other.isOld)?.createdAt;
  const from = type === 'Recreate' ? pod.deletedAt : since;
  // A Pod that the first step removes has not waited, even if the controller is done before it is deleted.
  const hasWaited = from !== undefined && (type === 'Recreate' || end - from > SECOND / 2);
  return hasWaited && end >= recording.from && holds.some(({ at }) => at >= from && at <= end);
}

function rollingAccount(facts: Facts, pod: TimePod): Account | undefined {
  if (!isHeldBy('RollingUpdate', facts, pod)) return undefined;
  const field = objectField(
    facts,
    pod.workload,
    'spec.strategy.rollingUpdate.maxUnavailable',
    '25%',
  );
  const stays = note(
    'rolloutWaits',
    {},
    { pod: pod.uid, at: pod.deletedAt ?? facts.recording.until, field },
  );
  const us =
    Number(valueAt(facts.reasons.object(pod.workload), 'spec.minReadySeconds') ?? 0) * SECOND;
  const fresh = facts.pods.find(
    (other) => us > 0 && other.workload === pod.workload && !other.isOld && other.ready.length > 0,
  );
  const from = fresh?.ready[0]?.from ?? 0;
  const proves =
    fresh &&
    note(
      'minReady',
      { time: lasting(us) },
      {
        pod: fresh.uid,
        ...during(from, from + us),
        field: objectField(facts, pod.workload, 'spec.minReadySeconds'),
      },
    );
  return { caption: caption('rollout', {}), notes: [stays, proves] };
}

/** A rolling update still keeps an old Pod. */
export const rolloutStuck = podRule((facts, pod) =>
  pod.deletedAt === undefined ? rollingAccount(facts, pod) : undefined,
);

/** A rolling update has kept an old Pod until a new one could take over. */
export const rollsOut = podRule(rollingAccount);

/** A Deployment with the Recreate strategy waits for its old Pods to stop. */
export const recreates = podRule((facts, pod) => {
  if (!isHeldBy('Recreate', facts, pod)) return undefined;
  const fresh = facts.pods.find((other) => other.workload === pod.workload && !other.isOld);
  const field = objectField(facts, pod.workload, 'spec.strategy.type');
  const wait = during(pod.deletedAt!, fresh?.createdAt ?? facts.recording.until);
  return {
    caption: caption('recreates', {}),
    notes: [note('recreates', {}, { pod: (fresh ?? pod).uid, ...wait, field })],
  };
});

/** A Deployment is paused. */
export const paused: Rule = (facts) => {
  const { subject, until } = facts.recording;
  if (valueAt(facts.reasons.object(subject), 'spec.paused') !== true) return undefined;
  const field = objectField(facts, subject, 'spec.paused');
  return { caption: caption('paused', {}), notes: [note('paused', {}, { at: until, field })] };
};
