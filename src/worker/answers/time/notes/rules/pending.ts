// Pods in which nothing starts, for the causes that problems name, or else those in their status or Events.

import { withoutLead } from '../../../diagnosis/wording.ts';
import type { Deployment } from '../../../../../engine/api/apps/deployment/fields.ts';
import { SECOND } from '../../../../../engine/sim/time.ts';
import type { TimePod } from '../../../../../protocol/overTime.ts';
import { reportedReason } from '../../../diagnosis/reasons/reportedReason.ts';
import { timeOf } from '../../../diagnosis/times.ts';
import { judgedAs } from '../../../rulings/Judged.ts';
import { reasonIn, reportedPlacement } from '../../../rulings/messages.ts';
import { objectField, statedField, containerField, failureField, specOf } from '../fields.ts';
import type { Account, Facts, PodContainer, Rule } from '../Rule.ts';
import { firstOf, podRule } from '../Rule.ts';
import { laneOf } from '../spans.ts';
import { caption, note } from '../wording.ts';

/** A shorter wait is part of an ordinary start, such as that for a new volume. */
const NOTABLE_US = 5 * SECOND;

/** Reasons for waiting that follow a run, whose end another rule explains. */
const AFTER_A_RUN = new Set([
  'CrashLoopBackOff',
  'PostStartHookError',
  'RestartingAllContainers',
  'ContainerStatusUnknown',
]);

function isNotable({ recording }: Facts, from: number, until = Infinity): boolean {
  return until > recording.from && until - from >= NOTABLE_US;
}

/** The scheduler finds no node for a Pod. */
export const unschedulable = podRule((facts, pod) => {
  const last = facts.reasons.about('unschedulable', pod.uid).at(-1);
  if (!last || !isNotable(facts, pod.createdAt, pod.scheduledAt ?? pod.removedAt)) return undefined;
  const { refusals } = reportedPlacement({
    ...judgedAs(last.pod, facts.reasons.object(pod.workload)),
    at: [],
  });
  const { says, place = { object: pod.key, field: refusals[0]?.field ?? [] } } = last.cause ?? {};
  // A problem points to `containers` if no field is at fault, as with a cordoned node.
  const field =
    (place.field.at(-1) ?? 'containers') === 'containers'
      ? undefined
      : failureField(facts, pod, place);
  const parts = refusals.slice(0, 2).map(({ words }) => words);
  const message = says ? withoutLead(says) : `${parts.join(', ')}.`;
  return {
    caption: caption('unschedulable', {}),
    notes: [note('unschedulable', { message }, { pod: pod.uid, at: pod.createdAt, field })],
  };
});

function startFailure(facts: Facts, of: PodContainer): Account | undefined {
  const {
    pod,
    container: { name, runs },
  } = of;
  const nextStart = (at: number) =>
    runs.find(({ from, exit }) => from > at && exit?.reason !== 'StartError')?.from ??
    pod.removedAt;
  const wait = facts.reasons
    .about('waiting', pod.uid)
    .find(
      (each) =>
        each.container === name &&
        !AFTER_A_RUN.has(each.reason) &&
        isNotable(facts, each.at, nextStart(each.at)),
    );
  if (!wait) return undefined;
  const place = { ...laneOf(of), at: wait.at };
  if (wait.reason.includes('Image')) {
    const message = wait.cause
      ? withoutLead(wait.cause.says)
      : `(${wait.message.split(': ').at(-1)})`;
    const isForbidden = wait.reason === 'ErrImageNeverPull';
    const isTried = !isForbidden && wait.reason !== 'InvalidImageName';
    const field = containerField(facts, of, isForbidden ? 'imagePullPolicy' : 'image');
    return {
      caption: caption(isTried ? 'pullFails' : 'notPulled', { name }),
      notes: [note('pullFails', { message }, { ...place, field })],
    };
  }
  const refused = facts.reasons.about('refused', `${pod.uid}/${name}`).at(-1);
  const stated = refused ?? firstOf(runs, ({ id }) => facts.reasons.about('ended', id)[0]);
  const field = stated && failureField(facts, pod, stated.place);
  // These messages name what is missing. Others can quote a path into which a Secret's value was expanded.
  const { is } = stated ?? reportedReason(specOf(facts, of), wait.message) ?? {};
  const isQuoted = is === 'configMissing' || (is === 'runsAsRoot' && !stated);
  const message = isQuoted ? wait.message : (stated?.message ?? wait.reason);
  const kind = isQuoted || refused ? 'cannotCreate' : 'cannotRun';
  const lead = note(kind, { name, message }, { ...place, field });
  return {
    caption: caption(kind, { name, message }),
    notes: [refused && !isQuoted && is !== 'runsAsRoot' ? { ...lead, caseOf: 'cannotRun' } : lead],
  };
}

function sandboxFailure(facts: Facts, pod: TimePod): Account | undefined {
  const refused = facts.reasons.about('refused', `${pod.uid}/`).at(-1);
  if (!refused || pod.containers.some(({ runs }) => runs.length > 0)) return undefined;
  const { at, message, place } = refused;
  const field = failureField(facts, pod, place);
  return {
    caption: caption('cannotCreate', {}),
    notes: [note('cannotCreate', { message }, { pod: pod.uid, at, field })],
  };
}

/** The kubelet cannot mount a Pod's volume, pull its image, or create or start its container. */
export const cannotStart = podRule((facts, pod) => {
  const [mount] = facts.reasons.about('FailedMount', pod.uid);
  if (!mount || !isNotable(facts, mount.at, pod.containers[0]?.runs[0]?.from ?? pod.removedAt))
    return (
      sandboxFailure(facts, pod) ??
      firstOf(pod.containers, (container) => startFailure(facts, { pod, container }))
    );
  return {
    caption: caption('cannotCreate', {}),
    notes: [note('cannotCreate', { message: mount.message }, { pod: pod.uid, at: mount.at })],
  };
});

/** The API server rejects the Pods that a controller creates. */
export const podsRejected: Rule = (facts) => {
  const { subject, pods } = facts.recording;
  const { reasons } = facts;
  const workload = reasons.object(subject);
  const { status } = (workload ?? {}) as Deployment;
  const condition = status?.conditions?.find(({ reason }) => reason === 'FailedCreate');
  const event = reasons
    .about('FailedCreate', subject)
    .find(({ at }) => at >= (pods.at(-1)?.createdAt ?? 0));
  const text = condition?.message ?? event?.message;
  if (!text) return undefined;
  const path = workload && reasons.refusedField(workload, text);
  const field =
    path &&
    (objectField(facts, subject, path.join('.')) ?? statedField({ object: subject, field: path }));
  const at = event?.at ?? timeOf(condition?.lastTransitionTime);
  return {
    caption: caption('podsRejected', {}),
    notes: [note('podsRejected', { message: reasonIn(text) }, { at, field })],
  };
};
