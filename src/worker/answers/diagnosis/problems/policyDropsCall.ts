import { selectorText, selects } from '../../../../engine/api/helpers/labelSelector.ts';
import { templateOf } from '../../../../engine/api/helpers/podTemplate.ts';
import type { NetworkPolicy } from '../../../../engine/api/networking/networkpolicy/fields.ts';
import type { Direction } from '../../../../engine/network/cni/policy/judgePolicies.ts';
import type { Remedy, Worded } from '../../../../protocol/problems.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { allowingRule, peerFor, sharedLabels } from '../../reach/allowingRule.ts';
import { breaksCalls, isJudged, namedCalls } from '../calls.ts';
import { callingPod, droppingPolicy, hasAddress } from '../policies.ts';
import type { Fault, Rule } from '../Rule.ts';
import { ServiceSubject } from '../ServiceSubject.ts';
import { only } from '../similarName.ts';
import type { Subject } from '../Subject.ts';
import { numberIn } from '../targetPorts.ts';
import { code, plain } from '../wording.ts';
import { WorkloadSubject } from '../WorkloadSubject.ts';
import type { WorkloadObject } from '../WorkloadSubject.ts';
import { refusedCalls } from '../refusedCalls.ts';
import type { Wanted } from '../../reach/allowingRule.ts';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../../engine/api/discovery/endpointslice/fields.ts';
import { serviceNamed } from '../../../../engine/runtime/calls/serviceNamed.ts';

/** A call that a policy may drop: `port` is the Service's, or without one the Pod's. */
interface Dropped {
  readonly caller: WorkloadSubject;
  readonly service: ServiceSubject | undefined;
  readonly port: number;
  readonly isObserved: boolean;
}

/** Says why a selector of a policy in `namespace` misses a workload's Pods. */
function mismatchOf(w: WorkloadSubject, namespace: string | undefined): Worded {
  if (w.namespace !== namespace)
    return { en: 'is in another Namespace', ko: '[은/는] 다른 Namespace에 있습니다' };
  const labels = selectorText({ matchLabels: sharedLabels(podsOf(w)) });
  return labels
    ? { en: `has ${code(labels)}`, ko: `의 레이블은 ${code(labels)}입니다` }
    : { en: 'has no such label', ko: '에는 그 레이블이 없습니다' };
}

/** Says what a policy allows instead of `other`. `dropping` judges the same connection to another port. */
export function allowedInstead(
  policy: NetworkPolicy,
  direction: Direction,
  { port, other }: { readonly port: number; readonly other?: WorkloadSubject },
  dropping: (port: number) => unknown,
): Worded {
  const listed = (policy.spec?.[direction] ?? []).flatMap((rule) => rule.ports ?? []);
  const isPort = listed.some(
    (p) => typeof p.port === 'number' && p.protocol === 'TCP' && !dropping(p.port),
  );
  const { ingress = [], egress = [] } = policy.spec ?? {};
  const peers =
    direction === 'ingress'
      ? ingress.flatMap((r) => r.from ?? [])
      : egress.flatMap((r) => r.to ?? []);
  const { podSelector, namespaceSelector } = only(peers) ?? {};
  const labels = podSelector && !namespaceSelector ? selectorText(podSelector) : '';
  const { name, namespace } = policy.metadata ?? {};
  const isAdmitted =
    labels &&
    other &&
    other.namespace === namespace &&
    podsOf(other).every((pod) => selects(podSelector, pod.metadata?.labels));
  if (isPort || isAdmitted)
    return {
      en: `the policy ${name} does not allow port ${port}`,
      ko: `정책 ${name}[이/가] ${port} 포트를 허용하지 않습니다`,
    };
  const verb = direction === 'ingress' ? 'allows ingress only from' : 'allows egress only to';
  const places = namespaceSelector && !podSelector ? selectorText(namespaceSelector) : '';
  if (places.includes('='))
    return {
      en: `the policy ${verb} Namespaces with ${code(places)}`,
      ko: `정책이 ${code(places)} 레이블이 있는 Namespace만 허용합니다`,
    };
  if (!labels.includes('=')) {
    const way =
      direction === 'ingress' ? { en: 'in', ko: '들어오는' } : { en: 'out', ko: '나가는' };
    return {
      en: `no rule in the policy ${name} lets them ${way.en}`,
      ko: `정책 ${name}에 ${way.ko} 호출을 허용하는 규칙이 없습니다`,
    };
  }
  const en = `the policy ${verb} ${code(labels)}`;
  if (!other) return { en, ko: `정책이 ${code(labels)}만 허용합니다` };
  const but = mismatchOf(other, namespace);
  return {
    en: `${en}, but ${other.name} ${but.en}`,
    ko: `정책은 ${code(labels)}만 허용하는데, ${other.name}${but.ko}`,
  };
}

/** The API does not show whether the network of a real cluster enforces policies. */
function fateOf({ name, namespace, evidence }: WorkloadSubject, to: Subject, port: number): Worded {
  const target = `${to.name}${to.namespace === namespace ? '' : `.${to.namespace}`}:${port}`;
  const [en, ko] = evidence.isReal
    ? ['not allowed', '허용되지 않습니다']
    : ['dropped', '차단됩니다'];
  return { en: `${name}’s calls to ${target} are ${en}`, ko: `${name}의 ${target} 호출이 ${ko}` };
}

/** The labels that a CronJob's Pods get from their Job change with each run. */
const podsOf = (w: WorkloadSubject) => (w.isScheduled || !w.callers[0] ? [w.nextPod] : w.callers);

/** Returns the rule that opens a workload's Pods; none if no label sets them apart from others. */
function allowing(fenced: WorkloadSubject, wanted: Omit<Wanted, 'pods'>): Remedy | undefined {
  const { evidence, namespace } = fenced;
  const pods = podsOf(fenced);
  if (!peerFor(pods, namespace)) return undefined;
  const neighbours = {
    pods: evidence.workloads(namespace).flatMap((w) => templateOf(w) ?? []),
    policies: evidence.list('NetworkPolicy', namespace),
  };
  return allowingRule({ ...wanted, pods }, neighbours);
}

function faultOf(
  { caller, service, port, isObserved }: Dropped,
  callee: WorkloadSubject,
  direction: Direction,
): readonly Fault[] {
  const { evidence } = caller;
  const [from, to] = [callingPod(caller), callee.pods.find(hasAddress)];
  const target = service?.isProxied
    ? service.spec.ports?.find((p) => p.port === port)?.targetPort
    : port;
  const dport = to && target !== undefined ? numberIn(to, target) : undefined;
  if (!from || !to || dport === undefined) return [];
  if (!isObserved && (from.spec?.hostNetwork || to.spec?.hostNetwork)) return [];
  const dropping = (at: number) =>
    droppingPolicy(evidence, { from, to, protocol: 'tcp', dport: at }, direction);
  const policy = dropping(dport);
  const open = evidence.socketsOf(to).map((s) => s.port);
  // If the target port is the mistake, the policy is right to drop it.
  if (!policy || (!open.includes(dport) && open.some((p) => !dropping(p)))) return [];

  const [fenced, other] = direction === 'ingress' ? [callee, caller] : [caller, callee];
  const { en, ko } = allowedInstead(policy, direction, { port: dport, other }, dropping);
  const peer = peerFor(podsOf(other), fenced.namespace);
  const remedy =
    peer &&
    allowing(fenced, {
      direction,
      peers: [peer],
      ports: [{ port: dport, protocol: 'tcp' }],
      policies: [policy],
      name: `${caller.name}-to-${callee.name}`,
    });
  const called = (service ?? callee).key;
  const fate = fateOf(caller, service ?? callee, port);
  const button = { en: `Allow ${other.name}`, ko: `${other.name} 허용하기` };
  return [
    {
      object: objectKey(policy),
      field: ['spec', direction],
      identity: `${objectKey(policy)} ${direction} ${caller.key} ${called}`,
      at: fenced.key,
      other: direction === 'ingress' ? caller.key : called,
      pods: caller.callers,
      says: { en: `**${fate.en}:** ${en}.`, ko: `**${fate.ko}.** ${ko}.` },
      action: remedy && { button, remedy },
      dependsOn: [`dns ${caller.key}`],
      ...breaksCalls(caller, isObserved),
    },
  ];
}

function faultsOf(call: Dropped, callees: readonly WorkloadSubject[]): readonly Fault[] {
  return callees.flatMap((callee) =>
    (['egress', 'ingress'] as const).flatMap((direction) => faultOf(call, callee, direction)),
  );
}

function ofNamedCalls(caller: WorkloadSubject): readonly Fault[] {
  if (!caller.wantsPods && caller.callers.length === 0) return [];
  return namedCalls(caller).flatMap(({ named, service, observed }) => {
    const { evidence } = caller;
    if ([caller, service].every((o) => evidence.list('NetworkPolicy', o.namespace).length === 0))
      return [];
    const isNamed = isJudged(caller, named);
    const dropped =
      named.how === 'args' && !isNamed
        ? []
        : observed.filter(({ end }) => end === 'ingress' || end === 'egress');
    const ports = new Set([
      ...dropped.map((call) => call.port),
      ...(isNamed ? [named.calledPort] : []),
    ]);
    return [...ports].flatMap((port) => {
      const call = { caller, service, port, isObserved: dropped.some((c) => c.port === port) };
      return faultsOf(call, service.workloads);
    });
  });
}

/** Policies see the address and the port of an API server itself, and not those of its Service. */
function toApiServer(caller: WorkloadSubject, ip: string, dport: number): readonly Fault[] {
  const { evidence, name } = caller;
  const slice = evidence.get<EndpointSlice>('EndpointSlice/default/kubernetes');
  const servers = slice?.endpoints?.flatMap(({ addresses = [] }) => addresses) ?? [];
  const from = callingPod(caller);
  if (!from || !servers.includes(ip) || slice?.ports?.[0]?.port !== dport) return [];
  const to = { spec: { hostNetwork: true }, status: { podIP: ip } };
  const policy = droppingPolicy(evidence, { from, to, protocol: 'tcp', dport }, 'egress');
  if (!policy) return [];
  const by = plain(policy.metadata?.name ?? '');
  const says = {
    en: `**${name} cannot reach the API server:** the NetworkPolicy ${by} blocks port ${dport} of the control plane.`,
    ko: `**${name}[이/가] API 서버에 연결할 수 없습니다.** NetworkPolicy ${by}[이/가] 컨트롤 플레인의 ${dport}번 포트를 막습니다.`,
  };
  const remedy = allowing(caller, {
    direction: 'egress',
    peers: servers.map((server) => ({ ipBlock: { cidr: `${server}/32` } })),
    ports: [{ port: dport, protocol: 'tcp' }],
    policies: [policy],
    name: `${name}-to-api-server`,
  });
  const button = { en: 'Allow the API server', ko: 'API 서버 허용하기' };
  return [
    {
      object: objectKey(policy),
      field: ['spec', 'egress'],
      identity: `${objectKey(policy)} egress ${caller.key}`,
      pods: caller.callers,
      says,
      action: remedy && { button, remedy },
      ...breaksCalls(caller),
    },
  ];
}

/** Returns whether a Pod is there to show that a policy works: it was run by hand, or expects either outcome. */
function testsPolicy({ kind, isByHand, containers }: WorkloadSubject): boolean {
  const text = containers.flatMap(({ container: c }) => [c.command, c.args]).join();
  const hasBothOutcomes = (text.includes('&&') && text.includes('||')) || /\belse\s/.test(text);
  return isByHand || (kind === 'Pod' && hasBothOutcomes);
}

function ofRefusedCalls(caller: WorkloadSubject): readonly Fault[] {
  const { evidence } = caller;
  return refusedCalls(caller).flatMap(({ failure, callee: key, name, ip, port }) => {
    if (failure.is !== 'policy') return [];
    if (key === undefined) return toApiServer(caller, failure.ip, failure.port);
    const object = evidence.get<WorkloadObject>(key);
    if (!object || testsPolicy(caller)) return [];
    const callee = new WorkloadSubject(evidence, object);
    const named = name && serviceNamed(evidence, name, '');
    const found = evidence
      .list<Service>('Service', callee.namespace)
      .find((one) => one.spec?.clusterIP === ip || objectKey(one) === named);
    if (!found && ip !== failure.ip) return [];
    const service = found && new ServiceSubject(evidence, found);
    return faultsOf({ caller, service, port, isObserved: true }, service?.workloads ?? [callee]);
  });
}

/** A policy would drop a call to a Service that the caller names, or keeps dropping a call of its command. */
export const policyDropsCall: Rule<'workload'> = {
  id: 'policy-drops-call',
  of: 'workload',
  find: (caller) => [...ofNamedCalls(caller), ...ofRefusedCalls(caller)],
};
