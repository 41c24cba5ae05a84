// The only reader of the messages with which admission and the scheduler refuse.

import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { matchesNode } from '../../../engine/api/helpers/nodeAffinity.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { claimMistakes, podMistakes } from '../../../engine/apiserver/admission/limitMistakes.ts';
import type { LimitMistake } from '../../../engine/apiserver/admission/limitMistakes.ts';
import { violationsOf } from '../../../engine/apiserver/podsecurity/violationsOf.ts';
import { shortResource } from '../../../engine/scheduler/why/Findings.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type { Judged } from './Judged.ts';
import { containersIn, replicaOf } from './Judged.ts';
import type { NodeRefusal, Unschedulable } from './NodeRefusal.ts';
import { closestFirst, placementField } from './NodeRefusal.ts';
import type { Objection } from './Objection.ts';
import { limitObjection, quotaObjection, securityObjection } from './Objection.ts';

/** The rules that compare no values: their words, their field in a Pod's spec, and the kind of a missing object. */
const PLAIN_RULES: readonly (readonly [RegExp, string, string?])[] = [
  [/^error looking up service account ([^\s:]+)/, 'serviceAccountName', 'ServiceAccount'],
  [/^no PriorityClass with name (\S+)/, 'priorityClassName', 'PriorityClass'],
  [/^the integer value of priority/, 'priority'],
  [/^the string value of PreemptionPolicy/, 'preemptionPolicy'],
  [/^pod rejected: RuntimeClass "(.*?)"/, 'runtimeClassName', 'RuntimeClass'],
  [/^pod rejected: Pod(?:'s)? Overhead/, 'overhead'],
  [/^conflict: runtimeClass/, 'nodeSelector'],
  [/^affinity\.PodAntiAffinity/, 'affinity.podAntiAffinity'],
];

/** The scheduler's words for each kind of refusal. The first match counts. */
const NODE_RULES: readonly (readonly [RegExp, NodeRefusal['kind']])[] = [
  [/unbound immediate|persistentvolumeclaim "|pod is not owner/, 'claim'],
  [/volumes to bind/, 'noVolume'],
  [/PersistentVolume's node affinity|volume node affinity|volume zone/, 'volumeAffinity'],
  [/ReadWriteOncePod/, 'volumeInUse'],
  [/^Insufficient |^Too many pods/, 'resources'],
  [/taint/, 'taint'],
  [/unschedulable/, 'cordon'],
  [/node affinity\/selector/, 'selector'],
  [/existing pods anti-affinity/, 'repelled'],
  [/pod anti-affinity/, 'antiAffinity'],
  [/pod affinity rules/, 'podAffinity'],
  [/missing required label/, 'spreadLabel'],
  [/topology spread/, 'spread'],
  [/free ports/, 'port'],
  [/satisfy plugin|requested node name/, 'pinned'],
];

const BOUND =
  /^(?:(min|max)imum (\S+) usage|(\S+) max limit to request ratio) per (\w+) is (\S+?)(?:, but (?:(request|limit|provided ratio) is ([^\s,\]]+)|no [^,\]]+)|\. +No \w+ is specified)/;

/** Returns the API server's message without the name of the refused object. */
export function reasonIn(message: string): string {
  return message.replace(/^.*? is (?:forbidden|invalid): |^.*? cannot be handled as a \w+: /s, '');
}

/** Returns why a webhook has refused a request or could not be called, without its name and URL. */
export function webhookReason(message: string): string {
  return message.replace(
    /^failed to call webhook: (?:Post "\S*": )?|^.*? denied the request:? /,
    '',
  );
}

/** Returns the webhook, policy or quota that a refusal names. */
export function refuserIn(message: string) {
  const [, failed, denying, rest = ''] =
    /(?:failed calling webhook "(.*?)": |admission webhook "(.*?)" )(.*)/s.exec(message) ?? [];
  const [, validating, policy, binding, text] =
    /(ValidatingAdmissionP|p)olicy '(.*?)' with binding '(.*?)' denied request: (.*)/s.exec(
      message,
    ) ?? [];
  const [, quota, amounts] = /(?:exceeded|failed) quota: ([^\s,:]+)[,:] (.*)/s.exec(message) ?? [];
  const name = failed ?? denying ?? policy ?? quota;
  if (name === undefined) return undefined;
  const policyKind = validating === 'p' ? 'MutatingAdmissionPolicy' : 'ValidatingAdmissionPolicy';
  const kind = rest ? 'webhook' : policy ? policyKind : 'ResourceQuota';
  const reason = rest ? rest.replace(/^denied the request: /, '') : (text ?? amounts!);
  return { kind, name, binding, reason, isUnreached: failed !== undefined };
}

function quotasIn(reason: string, judged: Judged): readonly Objection[] {
  const [, name, lacking, containers = ''] =
    /^(?:exceeded|failed) quota: ([^\s,:]+)(?:: must specify ([^\s,]+)(?: for: ([^\s;]+))?)?/.exec(
      reason,
    ) ?? [];
  if (!name) return [];
  const [requested, used, limited] = [/requested: (\S+)/, /used: (\S+)/, /limited: (\S+)/].map(
    (list) => {
      const pairs = (list.exec(reason)?.[1] ?? '').matchAll(/([^=,]+)=([^,]+)/g);
      return new Map([...pairs].map(([, resource, amount]) => [resource!, amount!]));
    },
  );
  const container = containersIn(judged).find((one) => containers.split(',').includes(one.name!));
  // A webhook may have added the container.
  if (containers && !container) return [];
  return (lacking ? [lacking] : [...requested!.keys()]).map((resource) =>
    quotaObjection(judged, {
      name,
      resource,
      asked: requested!.get(resource),
      used: used!.get(resource) ?? '0',
      hard: limited!.get(resource) ?? '0',
      container: container?.name,
    }),
  );
}

/** The message names no container, so the bound that it states is applied again. */
function boundIn(reason: string, judged: Judged): Objection | undefined {
  const [text, end, bounded, rated, type = '', amount = '', of, value] =
    BOUND.exec(reason.replace(/^\[/, '')) ?? [];
  if (!text) return undefined;
  const resource = bounded ?? rated!;
  const limits = [{ type, [end ?? 'maxLimitRequestRatio']: { [resource]: amount } }];
  const check = judged.object.kind === 'Pod' ? podMistakes : claimMistakes;
  const all = check(judged.object, { spec: { limits } });
  const same = all.find((one) => one.text === text);
  if (same) return limitObjection(judged, same);
  // The value then includes a default, which the template does not show.
  const container =
    type === 'Container'
      ? containersIn(judged).find(({ resources }) => !resources?.limits?.[resource])?.name
      : '';
  const stated = {
    bound: (end ?? 'ratio') as LimitMistake['bound'],
    per: type,
    resource,
    amount,
    value,
    text,
  };
  if (container === undefined) return undefined;
  return limitObjection(judged, { ...stated, container, of: of === 'request' ? of : 'limit' });
}

function levelIn(reason: string, { metadata = {}, spec = {} }: Pod): Objection | undefined {
  const [, level, minor] = /^violates PodSecurity "(\w+):(?:v1\.(\d+))?/.exec(reason) ?? [];
  if (level !== 'baseline' && level !== 'restricted') return undefined;
  const version = { level, minor: minor ? Number(minor) : undefined } as const;
  const named = violationsOf(version, metadata, spec).filter((one) => reason.includes(one.reason));
  return securityObjection(metadata.namespace ?? '', version, named);
}

function plainRuleIn(reason: string): Objection {
  const [pattern, own, kind] = PLAIN_RULES.find(([words]) => words.test(reason)) ?? [];
  const [, invalid = ''] = /^\[?((?:spec|metadata)\.\S+): /.exec(reason) ?? [];
  const [, resource] = /^[^,]*requests: .*? equal to (\S+) limit/.exec(reason) ?? [];
  return {
    rule: 'other',
    source: kind ? `${kind}/${pattern!.exec(reason)![1]}` : '',
    required: { code: 403, reason: 'FailedCreate' },
    found: { message: reason },
    field: [...fieldPathSteps(own ? `spec.${own}` : invalid), ...(resource ? [resource] : [])],
    words: reason,
  };
}

/** Returns what a message of the API server has against an object: one objection, or one for each resource of a quota. */
export function reportedObjections(message: string, judged: Judged): readonly Objection[] {
  const reason = reasonIn(message);
  const quotas = quotasIn(reason, judged);
  if (quotas.length > 0) return quotas;
  return [boundIn(reason, judged) ?? levelIn(reason, judged.object) ?? plainRuleIn(reason)];
}

/** Returns the Pod or the claim of a workload that a controller's message is about. */
export function refusedIn(message: string, workload: KubeObject, maker = workload): Judged {
  const [pod, ...claims] = replicaOf(workload, maker);
  const [, name] = /persistentvolumeclaims? "(\S+)-\d+" is /i.exec(message) ?? [];
  return claims.find(({ object }) => object.metadata?.name === `${name}-0`) ?? pod;
}

/** Returns the kind of one of the scheduler's reasons. */
export function kindOfReason(reason: string): NodeRefusal['kind'] | undefined {
  return NODE_RULES.find(([words]) => words.test(reason))?.[1];
}

/** Returns why a Pod fits on no node, according to its condition. Known nodes tell a selector from an affinity. */
export function reportedPlacement(judged: Judged, known: readonly Node[] = []): Unschedulable {
  const { spec: { nodeSelector, affinity } = {}, status } = judged.object as Pod;
  const { message = '' } = status?.conditions?.find(({ type }) => type === 'PodScheduled') ?? {};
  const isAffinity =
    affinity?.nodeAffinity &&
    (!nodeSelector || known.some((node) => matchesNode({ nodeSelector }, node)));
  const [, nodes, reasons = ''] = /^(?:0\/(\d+) nodes are available: )?(.*?)(?:\. |\.?$)/s.exec(
    message,
  )!;
  const refusals = reasons.split(/, (?=\d+ )/).map((words) => {
    const [, count = nodes, reason = ''] = /^(?:(\d+) )?(.*)/s.exec(words)!;
    const stated = kindOfReason(reason) ?? 'other';
    const kind = stated === 'selector' && isAffinity ? 'nodeAffinity' : stated;
    const subject = kind === 'resources' ? shortResource(reason) : '';
    return {
      kind,
      subject,
      words,
      count: Number(count ?? 0),
      field: placementField(judged, kind, subject),
    };
  });
  return { nodes: Number(nodes ?? 0), refusals: closestFirst(refusals) };
}
