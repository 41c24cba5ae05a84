import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../../engine/api/admissionregistration/webhookFields.ts';
import { requestInfo } from '../../../engine/apiserver/requestInfo.ts';
import type { ObjectField, Worded } from '../../../protocol/problems.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import type { RefusedWrite } from '../../simulated/FailureLog.ts';
import { editedAt } from '../diagnosis/times.ts';
import { code } from '../diagnosis/wording.ts';
import { refuserIn } from '../rulings/messages.ts';

/** A webhook, with its configuration and its field there. */
export interface PlacedWebhook {
  readonly hook: MutatingWebhook;
  readonly configuration: Stored;
  readonly field: readonly ['webhooks', number];
}

/** What refuses a write: its field, its name in a sentence, and its own words. */
export interface Refuser extends ObjectField {
  readonly name: Worded;
  readonly reason: string;
  /** It is a webhook that could not be called. */
  readonly isUnreached: boolean;
}

/** Returns the webhooks of all configurations. */
export function webhooksIn(objects: StoredObjects): readonly PlacedWebhook[] {
  return ['mutating', 'validating']
    .flatMap((phase) => objects.list(`${phase}webhookconfigurations`))
    .flatMap((configuration) =>
      ((configuration as MutatingWebhookConfiguration).webhooks ?? []).map((hook, i) => ({
        hook,
        configuration,
        field: ['webhooks', i] as const,
      })),
    );
}

/** Returns the object that has refused a write, unless it is gone or was edited since. */
export function refuserOf(objects: StoredObjects, write: RefusedWrite): Refuser | undefined {
  const stated = refuserIn(write.message);
  if (!stated) return undefined;
  const { kind, name, binding, reason, isUnreached } = stated;
  const standing = (field: ObjectField['field'], named: Worded, ...all: (Stored | undefined)[]) =>
    all.every((o) => o && editedAt(o) <= write.last)
      ? { object: objectKey(all[0]!), field, name: named, reason, isUnreached }
      : undefined;
  if (kind === 'webhook') {
    const found = webhooksIn(objects).find(({ hook }) => hook.name === name);
    const named = { en: `The webhook ${code(name)}`, ko: `웹훅 ${code(name)}` };
    return found && standing([...found.field, 'rules'], named, found.configuration);
  }
  const named = { en: `The ${kind} ${code(name)}`, ko: `${kind} ${code(name)}` };
  if (kind === 'ResourceQuota') {
    const quota = objects.get(`${kind}/${requestInfo(write.path).namespace}/${name}`);
    return standing(['spec', 'hard'], named, quota);
  }
  const [policy, bound] = [
    objects.get(`${kind}/${name}`),
    objects.get(`${kind}Binding/${binding}`),
  ];
  return standing(['spec', 'matchConstraints'], named, policy, bound);
}
