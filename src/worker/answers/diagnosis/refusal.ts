import type { MutatingWebhookConfiguration } from '../../../engine/api/admissionregistration/webhookFields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { ResourceQuota } from '../../../engine/api/core/resourcequota/fields.ts';
import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { addQuantities, compareQuantities } from '../../../engine/api/quantity.ts';
import { isOnLoopback } from '../../../engine/apiserver/webhooks/calledWebhooks.ts';
import { isTerminalPhase } from '../../../engine/kubelet/podSpec.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { statusOf } from '../../rows/nodeRow.ts';
import { statedAmount } from '../rulings/amounts.ts';
import type { Judged } from '../rulings/Judged.ts';
import { replicaOf } from '../rulings/Judged.ts';
import { refusedIn, reportedObjections } from '../rulings/messages.ts';
import type { Objection } from '../rulings/Objection.ts';
import { sameRule } from '../rulings/Objection.ts';
import type { ServerView } from '../rulings/tryAdmission.ts';
import { tryAdmission } from '../rulings/tryAdmission.ts';
import type { Evidence } from './Evidence.ts';
import { isWebhookCalled } from './isWebhookCalled.ts';
import { ADMISSION_KINDS } from './ObjectIndex.ts';
import { strategyField, waitsForSurge } from './ownOldPod.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';
import { workloadSubjects, conditionOf, isReady } from './WorkloadSubject.ts';

/** Why admission refuses a workload's Pod or claim. `field` is in the workload. */
interface Refusal {
  readonly objection: Objection;
  readonly judged: Judged;
  readonly field: FieldPath;
}

/** What a policy can read of a controller's request, but not of a template. */
const OF_REQUEST =
  /request\.|authorizer|ownerReferences|object\.metadata\.(?:name\b|generateName)|job-name|controller-|-hash|pod-(?:name|index)/;

/** Returns whether a rollout or a deletion may yet make room for a workload's next Pod. */
export function isMakingRoom(w: WorkloadSubject): boolean {
  // Without its kubelet, a Pod stays Terminating.
  const isStuck = ({ spec }: Pod): boolean =>
    w.evidence
      .nodes()
      .some((node) => node.metadata?.name === spec?.nodeName && statusOf(node) === 'Unknown');
  if (w.allPods.some((pod) => pod.metadata?.deletionTimestamp && !isStuck(pod))) return true;
  return w.oldPods.length > 0 && w.pods.some((pod) => pod.spec?.nodeName && !isReady(pod));
}

/** Returns the message with which the API server refuses the Pods that a workload lacks, or ''. */
export function lastMessage(w: WorkloadSubject): string {
  const [maker] = w.makers;
  if (!maker || w.lacking === 0 || isMakingRoom(w)) return '';
  const hasCondition = maker.kind?.startsWith('Replica');
  if (hasCondition && !conditionOf(maker, 'ReplicaFailure')) return '';
  const [failed] = w.evidence.events(maker, 'FailedCreate');
  const isLater = (pod: Pod): boolean =>
    (pod.metadata?.creationTimestamp ?? '') > (failed?.lastTimestamp ?? '');
  if (!hasCondition && w.pods.some(isLater)) return '';
  return (failed ?? conditionOf(maker, 'ReplicaFailure'))?.message ?? '';
}

/** Returns undefined if a template does not tell what admission will decide, as on a real cluster. */
function serverOf(evidence: Evidence): ServerView | undefined {
  const settings = evidence.ask('server settings', (deciders) => deciders.serverSettings());
  if (!settings || settings.podSecurity?.usernames.some((name) => name.startsWith('system:')))
    return undefined;
  const hasWebhook = evidence
    .list<MutatingWebhookConfiguration>('MutatingWebhookConfiguration')
    .some((all) =>
      all.webhooks?.some((hook) => isOnLoopback(hook) || isWebhookCalled(evidence, hook, all)),
    );
  const policies = [...ADMISSION_KINDS.values()].flatMap((kind) =>
    kind.includes('Policy') ? evidence.list(kind) : [],
  );
  if (hasWebhook || policies.some(({ spec = {} }) => OF_REQUEST.test(JSON.stringify(spec))))
    return undefined;
  const list = (resource: string, namespace: string) =>
    evidence.list(ADMISSION_KINDS.get(resource) ?? resource, namespace);
  return {
    settings,
    list,
    get: (resource, namespace, name) =>
      evidence.get(
        [ADMISSION_KINDS.get(resource) ?? resource, namespace, name].filter(Boolean).join('/'),
      ),
  };
}

/** Returns whether a CronJob waits for its next Pod. */
export function isNotDue(w: WorkloadSubject): boolean {
  return w.isScheduled && w.pods.length === 0;
}

/** Returns the Pod of a template that has none yet, with what admission would say. */
export function futurePod(w: WorkloadSubject) {
  const server = isNotDue(w) ? serverOf(w.evidence) : undefined;
  if (!server) return undefined;
  const [judged] = replicaOf(w.object);
  const { object, objections } = tryAdmission(server, judged);
  return { judged: { ...judged, object }, objections };
}

/** A full quota may have room by the time a Pod is due, unless all Pods of the Namespace will stay. */
function willLast(w: WorkloadSubject, objection: Objection): boolean {
  if (objection.rule !== 'quota') return true;
  const {
    required: { hard },
    found: { asked },
  } = objection;
  if (!asked || asked.value > hard.value) return true;
  const stays = ({ spec, status, metadata }: Pod): boolean =>
    isTerminalPhase(status?.phase) ||
    (spec?.restartPolicy === 'Always' && !metadata?.deletionTimestamp);
  return workloadSubjects(w.evidence, w.namespace).every(
    (other) => other.oldPods.length === 0 && other.allPods.every(stays),
  );
}

/** Returns a reported objection with the present amounts of its quota; none if that has room by now. */
function withPresentQuota({ evidence }: WorkloadSubject, objection: Objection): Objection | [] {
  if (objection.rule !== 'quota' || !objection.found.asked) return objection;
  const {
    source,
    required: { resource },
    found,
  } = objection;
  const { spec, status } = evidence.get<ResourceQuota>(source) ?? {};
  const [hard, used = '0'] = [spec?.hard?.[resource], status?.used?.[resource]];
  if (!hard || compareQuantities(addQuantities(used, found.asked!.text), hard) <= 0) return [];
  return {
    ...objection,
    required: { resource, hard: statedAmount(hard) },
    found: { ...found, total: statedAmount(used) },
  };
}

/** The controller may wait for minutes before it tries again, so the rules are applied as they are now. */
function standingObjection(w: WorkloadSubject, judged: Judged, message: string) {
  const reported = reportedObjections(message, judged);
  const first = reported[0]!;
  // A webhook, or a field that the controller has added, would not be found again.
  const server = first.rule === 'other' && !first.source ? undefined : serverOf(w.evidence);
  if (!server) return reported.flatMap((one) => withPresentQuota(w, one))[0];
  const { objections } = tryAdmission(server, judged);
  return sameRule(first, objections) ?? objections[0];
}

/** Returns whether the previous revision asks for the same resources, so that its Pod would make enough room. */
function hasSameSize({ makers, oldPods, spec }: WorkloadSubject): boolean {
  const owner = oldPods[0]?.metadata?.ownerReferences?.[0]?.uid;
  const maker = makers.slice(1).find(({ metadata }) => metadata?.uid === owner);
  const [before, after] = [maker ? templateOf(maker)?.spec : oldPods[0]?.spec, spec].map((each) =>
    each?.containers?.map(({ resources }) => resources),
  );
  return equalJson(before, after);
}

/** Returns whether a rollout's new Pod would fit in a quota without an old one. */
export function isHeldByOldPod(
  w: WorkloadSubject,
  { required, found }: Objection<'quota'>,
): boolean {
  const isEnough = required.resource.endsWith('pods') || hasSameSize(w);
  return waitsForSurge(w) && found.total.value <= required.hard.value && isEnough;
}

function fieldOf(w: WorkloadSubject, objection: Objection, { at }: Judged): FieldPath {
  const own = [...at, ...objection.field];
  if (objection.rule !== 'quota' || !objection.found.asked) return own;
  if (isHeldByOldPod(w, objection)) return strategyField(w);
  // Fewer replicas do not help if not even one fits.
  const isTooMany = w.pods.length > 0 || objection.field.length === 0;
  return isTooMany && !w.isJob && w.kind !== 'DaemonSet' ? ['spec', 'replicas'] : own;
}

/** Returns why admission refuses the Pods that a workload lacks, or will refuse those that are not due yet. */
export function refusalOf(w: WorkloadSubject, message = lastMessage(w)): Refusal | undefined {
  const future = message ? undefined : futurePod(w);
  const judged = message ? refusedIn(message, w.object, w.makers[0]) : future?.judged;
  if (!judged) return undefined;
  const objection = future
    ? future.objections.find((one) => willLast(w, one))
    : standingObjection(w, judged, message);
  return objection && { objection, judged, field: fieldOf(w, objection, judged) };
}
