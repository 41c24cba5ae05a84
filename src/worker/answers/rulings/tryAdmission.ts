import type { LimitRange } from '../../../engine/api/core/limitrange/fields.ts';
import type { ResourceQuota } from '../../../engine/api/core/resourcequota/fields.ts';
import type { PodTemplate } from '../../../engine/api/helpers/podTemplate.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { kindOfObject } from '../../../engine/api/kinds.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { ApiResponse } from '../../../engine/api/Request.ts';
import { isDisabled } from '../../../engine/apiserver/admission/Admission.ts';
import { admit, validateAdmission } from '../../../engine/apiserver/admission/chain.ts';
import { claimMistakes, podMistakes } from '../../../engine/apiserver/admission/limitMistakes.ts';
import { chargeOf } from '../../../engine/apiserver/admission/resourceQuota.ts';
import type { SecurityPolicy } from '../../../engine/apiserver/podsecurity/policyOf.ts';
import { policyOf } from '../../../engine/apiserver/podsecurity/policyOf.ts';
import { violationsOf } from '../../../engine/apiserver/podsecurity/violationsOf.ts';
import type { Status } from '../../../engine/apiserver/status.ts';
import { isResponse } from '../../../engine/apiserver/status.ts';
import { beforeCreate, withSystemFields } from '../../../engine/apiserver/strategy/beforeCreate.ts';
import type { Environment } from '../../../engine/apiserver/Task.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import type { Judged } from './Judged.ts';
import { reportedObjections } from './messages.ts';
import type { Objection } from './Objection.ts';
import { limitObjection, quotaObjection, securityObjection } from './Objection.ts';

/** The objects and the flags that admission reads. */
export type ServerView = Pick<Environment, 'get' | 'list' | 'settings'>;

const DRY_RUN = {
  operation: 'CREATE',
  subresource: '',
  old: undefined,
  user: { username: '', groups: [] },
  dryRun: true,
} as const;

export function policyIn(server: ServerView, namespace: string): SecurityPolicy {
  const config = server.settings?.podSecurity;
  if (config?.namespaces.includes(namespace)) return policyOf(undefined);
  return policyOf(server.get('namespaces', '', namespace)?.metadata?.labels, config?.defaults);
}

/** Returns what a Namespace's level has against a Pod or a template. */
export function levelObjection(
  server: ServerView,
  namespace: string,
  { metadata = {}, spec = {} }: PodTemplate,
  mode: 'enforce' | 'warn',
): Objection<'podSecurity'> | undefined {
  if (server.settings?.podSecurity?.runtimeClasses.includes(spec.runtimeClassName ?? ''))
    return undefined;
  const version = policyIn(server, namespace)[mode];
  return securityObjection(namespace, version, violationsOf(version, metadata, spec));
}

function rangesAndLevel(env: Environment, judged: Judged, namespace: string): Objection[] {
  const { object } = judged;
  const isPod = object.kind === 'Pod';
  const ranges = isDisabled('LimitRanger', env) ? [] : env.list('limitranges', namespace);
  const limits = ranges.flatMap((range: LimitRange) => {
    const [mistake] = (isPod ? podMistakes : claimMistakes)(object, range);
    return mistake ? limitObjection(judged, mistake, objectKey(range)) : [];
  });
  const level =
    isPod && !isDisabled('PodSecurity', env) && levelObjection(env, namespace, object, 'enforce');
  return level ? [...limits, level] : limits;
}

function quotas(env: Environment, judged: Judged, kind: Kind, namespace: string): Objection[] {
  if (isDisabled('ResourceQuota', env)) return [];
  return env.list('resourcequotas', namespace).flatMap((quota: ResourceQuota) => {
    const charge = chargeOf(quota, kind, judged, env.now);
    if (charge.do !== 'refuse' || !charge.resource) return [];
    const { resource, asked } = charge;
    const [hard = '0', used = '0'] = [
      quota.status?.hard?.[resource],
      quota.status?.used?.[resource],
    ];
    return quotaObjection(judged, { name: quota.metadata!.name!, resource, hard, used, asked });
  });
}

/**
 * Runs the API server's admission on a new object, without webhooks and without changing anything.
 * Returns the object with its defaults, and the objections in the server's order.
 */
export function tryAdmission(
  server: ServerView,
  given: Judged,
): { readonly object: KubeObject; readonly objections: readonly Objection[] } {
  const env = { ...server, now: 0, prng: new Prng(1) };
  const sent = withSystemFields(given.object, env.now, env.prng);
  const { name = '', namespace = '' } = sent.metadata ?? {};
  const kind = kindOfObject(sent.apiVersion ?? '', sent.kind ?? '')!;
  if (kind.kind !== 'Pod' && kind.kind !== 'PersistentVolumeClaim')
    return { object: sent, objections: quotas(env, given, kind, namespace) };
  const request = { ...DRY_RUN, kind, namespace, name };
  // The other plugins compare no values, so their response says all that there is to know.
  const stated = ({ body }: ApiResponse) =>
    reportedObjections((body as Status).message ?? '', given);
  const admitted = admit({ ...request, object: sent }, env);
  const object = 'code' in admitted ? admitted : beforeCreate(kind, admitted.object!);
  if (isResponse(object)) return { object: sent, objections: stated(object) };
  const judged = { ...given, object };
  const compared = rangesAndLevel(env, judged, namespace);
  const denial = compared.length === 0 && validateAdmission({ ...request, object }, env);
  return {
    object,
    objections: [...(denial ? stated(denial) : compared), ...quotas(env, judged, kind, namespace)],
  };
}
