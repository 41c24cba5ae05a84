import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { PodTemplate } from '../../../engine/api/helpers/podTemplate.ts';
import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { kindOfObject } from '../../../engine/api/kinds.ts';
import { withDefaults } from '../../../engine/apiserver/admission/limitRanger.ts';
import type { Ruled, Ruling, RulingOf } from '../../../protocol/effects.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { fullNameOf } from '../../read/StoredObjects.ts';
import { refusalOf } from '../diagnosis/refusal.ts';
import type { WorkloadSubject } from '../diagnosis/WorkloadSubject.ts';
import { limitObjection, rangesIn } from './limitRanges.ts';
import { securityObjection } from './podSecurity.ts';
import { quotaObjection } from './quotas.ts';
import type { Snapshot } from './Snapshot.ts';

/** The messages of the rules that `objections` applies. */
const OWN_MESSAGES =
  /^(?:(?:exceeded|failed) quota|violates PodSecurity)| per (?:Container|Pod) is /;
const MESSAGE_MAX = 400;

/** Returns the Pod that a template asks for, as admission first sees it. */
export function podFrom({ metadata, spec = {} }: PodTemplate, namespace: string): Pod {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, namespace }, spec };
  return kindOfObject('v1', 'Pod')!.defaults(pod);
}

/** Applies the API server's own checks to a new object, in their order. */
function objections(objects: Snapshot, given: Stored) {
  const kind = kindOfObject(given.apiVersion ?? '', given.kind ?? '');
  const { namespace } = given.metadata ?? {};
  if (!kind || !namespace) return [];
  const ranges = rangesIn(objects, namespace);
  const pod = given.kind === 'Pod' ? ranges.reduce(withDefaults, given as Pod) : undefined;
  const object = (pod ?? given) as Stored;
  return [
    limitObjection(ranges, object),
    pod && securityObjection(objects, namespace, pod, 'enforce'),
    quotaObjection(objects, kind, object),
  ].filter((objection) => objection !== undefined);
}

function refusalIn({ key }: Ruled) {
  const { namespace } = parseKey(key);
  return { place: namespace && `Namespace/${namespace}`, outcome: 'refused', action: 0 } as const;
}

/** Returns a refusal of which only the message is known. */
export function otherRefusal(
  subject: Ruled,
  required: RulingOf<'other'>['required'],
  message: string,
): RulingOf<'other'> {
  const found = { message: message.slice(0, MESSAGE_MAX) };
  return { rule: 'other', source: '', subject, required, found, ...refusalIn(subject) };
}

/** Returns the rule behind the message with which the API server has refused a new object. */
export function refusalOfObject(
  objects: Snapshot,
  object: Stored,
  subject: Ruled,
  message: string,
): Ruling | undefined {
  const objection = objections(objects, object).find(({ words }) => message.includes(words));
  if (!objection) return undefined;
  const { words: _, ...facts } = objection;
  return { ...facts, subject, ...refusalIn(subject) };
}

/** Returns the rule that keeps a controller from creating the Pods that a workload lacks. */
export function refusalOfPods(objects: Snapshot, w: WorkloadSubject): Ruling | undefined {
  const message = refusalOf(w);
  if (message === '') return undefined;
  const subject = { key: w.key, workload: w.key, count: w.lacking, attempt: 'create' } as const;
  const pod = podFrom(templateOf(w.makers[0]!) ?? {}, w.namespace) as Stored;
  const isAboutPod =
    OWN_MESSAGES.test(message) && !/requested: \S*(?:claims|storage)=/.test(message);
  if (!isAboutPod) return otherRefusal(subject, { code: 403, reason: 'FailedCreate' }, message);
  const [event] = w.evidence.events(w.makers[0]!, 'FailedCreate');
  const then = event ? objects.atWriteOf('events', fullNameOf(event)) : objects;
  const ruling = refusalOfObject(then, pod, subject, message);
  // The controller may wait for minutes before it tries again, and the rule may have room by now.
  const isStanding = objections(objects, pod).some(
    ({ rule, source }) => rule === ruling?.rule && source === ruling.source,
  );
  return isStanding ? ruling : undefined;
}
