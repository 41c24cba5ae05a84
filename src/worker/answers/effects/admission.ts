import type { ResourceQuota } from '../../../engine/api/core/resourcequota/fields.ts';
import type { Ruled, Ruling, RulingOf } from '../../../protocol/effects.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { fullNameOf } from '../../read/StoredObjects.ts';
import { refusalOf } from '../diagnosis/refusal.ts';
import type { WorkloadSubject } from '../diagnosis/WorkloadSubject.ts';
import { judgedAs } from '../rulings/Judged.ts';
import { reportedObjections } from '../rulings/messages.ts';
import type { Objection } from '../rulings/Objection.ts';
import { sameRule } from '../rulings/Objection.ts';
import { tryAdmission } from '../rulings/tryAdmission.ts';
import { usersOf } from './quotas.ts';
import type { Snapshot } from './Snapshot.ts';

const MESSAGE_MAX = 400;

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

function rulingOf(objects: Snapshot, objection: Objection, subject: Ruled): Ruling {
  const { words, field: _, ...facts } = objection;
  if (facts.rule === 'other') return otherRefusal(subject, facts.required, words);
  const ruling = { ...facts, subject, ...refusalIn(subject) };
  if (ruling.rule !== 'quota') return ruling;
  const quota = objects.get('resourcequotas', parseKey(ruling.source).fullName) as
    | ResourceQuota
    | undefined;
  return {
    ...ruling,
    found: { ...ruling.found, ...(quota && usersOf(objects, quota, ruling.required.resource)) },
  };
}

/** Returns the rule by which the API server has refused a new object. */
export function refusalOfObject(
  objects: Snapshot,
  object: Stored,
  response: RulingOf<'other'>,
  message: string,
): Ruling {
  const { subject } = response;
  const judged = judgedAs(object);
  const reported = reportedObjections(message, judged)[0]!;
  const own = sameRule(reported, tryAdmission(objects.server, judged).objections);
  const { field } = own ?? reported;
  const cause = field.length > 0 ? { object: subject.key, field } : undefined;
  return { ...(own && own.rule !== 'other' ? rulingOf(objects, own, subject) : response), cause };
}

/** Returns the rule that keeps a controller from creating the Pods that a workload lacks, with the values of its last attempt. */
export function refusalOfPods(objects: Snapshot, w: WorkloadSubject): Ruling | undefined {
  const refusal = w.lacking > 0 ? refusalOf(w) : undefined;
  if (!refusal) return undefined;
  const { objection, judged, field } = refusal;
  const subject = { key: w.key, workload: w.key, count: w.lacking, attempt: 'create' } as const;
  const [event] = w.evidence.events(w.makers[0]!, 'FailedCreate');
  const then = event ? objects.atWriteOf('events', fullNameOf(event)) : objects;
  const earlier = sameRule(objection, tryAdmission(then.server, judged).objections);
  const ruling =
    earlier?.field.join() === objection.field.join()
      ? rulingOf(then, earlier, subject)
      : rulingOf(objects, objection, subject);
  return { ...ruling, cause: { object: w.key, field } };
}
