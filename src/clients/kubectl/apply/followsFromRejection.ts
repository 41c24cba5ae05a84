import { isMistyped } from '../../../engine/api/helpers/isSlip.ts';
import { templatePath } from '../../../engine/api/helpers/podTemplate.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Finding, ProblemId } from '../../../protocol/problems.ts';
import {
  agreesWith,
  isBeside,
  serviceKeysOf,
  wouldCreate,
  wouldSupply,
} from '../../../protocol/wouldCreate.ts';
import type { RejectedObject } from './RejectedObject.ts';

/** Problems that name no missing object, with the kinds whose absence causes them. */
const NEEDED_KINDS: Partial<Record<ProblemId, readonly string[]>> = {
  'claim-cannot-bind': ['PersistentVolume', 'StorageClass'],
  'ingress-no-controller': ['IngressClass'],
  'gateway-no-controller': ['GatewayClass'],
  'gateway-no-route': ['HTTPRoute'],
  'access-denied': ['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding'],
};

/** The same for kinds that count only in the namespace of the problem's object. */
const NEEDED_NEARBY: Partial<Record<ProblemId, readonly string[]>> = {
  'ingress-no-rule': ['Ingress'],
  'policy-drops-dns': ['NetworkPolicy'],
  'policy-drops-call': ['NetworkPolicy'],
  'policy-drops-proxy': ['NetworkPolicy'],
  'hpa-no-request': ['LimitRange'],
};

/** The kinds without which admission refuses a field of a Pod. */
const NEEDED_BY_FIELD: Readonly<Record<string, string>> = {
  priorityClassName: 'PriorityClass',
  runtimeClassName: 'RuntimeClass',
  resources: 'LimitRange',
};

/** Problems about an absent add-on, with a part of the name of its workload. */
const NEEDED_WORKLOAD: Partial<Record<ProblemId, string>> = {
  'ingress-no-controller': 'ingress',
  'hpa-no-metrics-server': 'metrics-server',
};

/** Returns whether a rejected object was meant to have a key. Its kind or its name may be the mistake. */
function wouldBe(key: string, rejected: RejectedObject): boolean {
  const { kind, name } = parseKey(key);
  if (!isBeside(key, rejected)) return false;
  if (rejected.name === '') return rejected.kind === kind;
  const isNamed = /[^a-z\d-]/.test(rejected.name)
    ? isMistyped(rejected.name, name)
    : rejected.name === name;
  // A SealedSecret that cannot be read probably yields the Secret of its name.
  const isKind = rejected.products ? rejected.kind === kind : rejected.kind.endsWith(kind);
  return isNamed && (rejected.kind === '' || isKind);
}

function wouldMatch(
  selector: Readonly<Record<string, string>>,
  { kind, podLabels }: RejectedObject,
): boolean {
  if (podLabels.length === 0) return templatePath(kind) !== undefined;
  return podLabels.some((labels) => agreesWith(selector, labels));
}

/** Returns whether a rejected object is the Service of a host that the workload `at` names. The host is '' if a Secret holds it. */
function wouldResolve(host: string, at: string, rejected: RejectedObject): boolean {
  if (host === '') return rejected.kind === 'Service' && isBeside(at, rejected);
  return serviceKeysOf(host, at).some((key) => wouldBe(key, rejected));
}

/** Returns whether a host is a Service that is missing because of a rejected object. */
export function explainsHost(host: string, at: string, rejected: RejectedObject): boolean {
  const isCreated = serviceKeysOf(host, at).some((key) => wouldCreate(rejected, key));
  return isCreated || wouldResolve(host, at, rejected);
}

/**
 * Returns whether a problem may exist only because another object was rejected. The page and
 * `kubarium run` leave such a problem out, because the rejection is the one to fix.
 */
export function followsFromRejection(finding: Finding, rejected: RejectedObject): boolean {
  const { id, object, other, selector, field } = finding;
  const { kind } = rejected;
  if (wouldSupply(rejected, finding)) return true;
  if (selector) return isBeside(object, rejected) && wouldMatch(selector, rejected);
  if (id === 'name-not-resolved') return wouldResolve(other, finding.at, rejected);
  if (id === 'grant-missing') return kind === 'ReferenceGrant' && isBeside(other, rejected);
  if (id.endsWith('-missing') || id === 'api-service-unavailable') return wouldBe(other, rejected);
  if (id === 'pods-refused')
    return (
      field.some((step) => NEEDED_BY_FIELD[step] === kind) &&
      (kind !== 'LimitRange' || isBeside(object, rejected))
    );
  if (NEEDED_NEARBY[id]?.includes(kind))
    return isBeside(object, rejected) && !wouldBe(object, rejected);
  const addon = NEEDED_WORKLOAD[id];
  if (addon && templatePath(kind)) return rejected.name.includes(addon);
  return NEEDED_KINDS[id]?.includes(kind) ?? false;
}
