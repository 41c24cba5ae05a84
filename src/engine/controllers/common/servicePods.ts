import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import { hasLabels, sameLabels } from '../../api/helpers/labelSelector.ts';
import { isPodReady, podConditionOf } from './podCondition.ts';
import { isPodTerminal } from './pods.ts';

type ServicePort = NonNullable<NonNullable<Service['spec']>['ports']>[number];

/** Number of Services from which an index is faster than a scan. */
const INDEXED_FROM = 20;

/** Returns keys of the Services that select a Pod. */
function servicesOf(services: Informer<Service>, pod: Pod): readonly string[] {
  const { namespace = '', labels = {} } = pod.metadata ?? {};
  const out: string[] = [];
  const consider = (s: Service): void => {
    if (s.spec?.selector && hasLabels(s.spec.selector, labels)) out.push(keyOfObject(s));
  };
  if (services.state.store.size < INDEXED_FROM) services.eachIn(namespace, consider);
  else {
    for (const value of new Set(['', ...Object.values(labels)])) {
      services.byIndex('selector', `${namespace}/${value}`).forEach(consider);
    }
  }
  return out.sort();
}

/** Whether a Pod's change affects its endpoint. Models: podEndpointsChanged */
function endpointChanged(old: Pod, pod: Pod): boolean {
  const ends = old.metadata?.deletionTimestamp ?? pod.metadata?.deletionTimestamp;
  if (ends !== undefined || isPodReady(old) !== isPodReady(pod)) return true;
  const a = old.status?.podIPs ?? [];
  const b = pod.status?.podIPs ?? [];
  return a.length !== b.length || a.some((x, i) => x.ip !== b[i]!.ip);
}

function servicesToUpdate(services: Informer<Service>, old: Pod, pod: Pod): readonly string[] {
  const changed = endpointChanged(old, pod);
  const named =
    old.spec?.hostname !== pod.spec?.hostname || old.spec?.subdomain !== pod.spec?.subdomain;
  if (sameLabels(old, pod) && !named) return changed ? servicesOf(services, pod) : [];
  const now = servicesOf(services, pod);
  const before = servicesOf(services, old);
  if (changed) return [...new Set([...now, ...before])];
  return [...now.filter((k) => !before.includes(k)), ...before.filter((k) => !now.includes(k))];
}

/**
 * Enqueues the Services whose endpoints a Pod's change affects.
 * Models: endpointslice/util/controller_utils.go GetPodUpdateProjectionKey, GetServicesToUpdate
 */
export function followServicePods(
  pods: Informer<Pod>,
  services: Informer<Service>,
  working: () => boolean,
  wake: (key: string) => void,
): void {
  const all = (pod: Pod): void => {
    if (working()) for (const key of servicesOf(services, pod)) wake(key);
  };
  pods.onEvent({
    add: all,
    update: (old, pod) => {
      if (working()) for (const key of servicesToUpdate(services, old, pod)) wake(key);
    },
    delete: all,
  });
}

/** Returns Pods that a Service selects, in key order. */
export function podsOfService(pods: Informer<Pod>, s: Service): readonly Pod[] {
  const namespace = s.metadata?.namespace ?? '';
  const selector = s.spec?.selector ?? {};
  const [first, second] = Object.entries(selector);
  const found = first ? pods.byLabel(namespace, ...first) : [];
  if (!first) pods.eachIn(namespace, (pod) => void found.push(pod));
  return second ? found.filter((pod) => hasLabels(selector, pod.metadata?.labels)) : found;
}

/** Whether a Pod is an endpoint at all. Models: ShouldPodBeInEndpoints */
export function isEndpoint(pod: Pod, terminatingToo: boolean): boolean {
  if (isPodTerminal(pod)) return false;
  if (!pod.status?.podIP && (pod.status?.podIPs?.length ?? 0) === 0) return false;
  return terminatingToo || pod.metadata?.deletionTimestamp === undefined;
}

/** Whether the endpoint includes the Pod's host name. Models: ShouldSetHostname */
export function shouldSetHostname(pod: Pod, s: Service): boolean {
  return Boolean(pod.spec?.hostname) && pod.spec?.subdomain === s.metadata?.name;
}

/** Returns a container's port that a Service's port leads to. Models: endpointslice FindPort */
export function findPort(pod: Pod, port: ServicePort): number | undefined {
  const { targetPort, protocol } = port;
  if (typeof targetPort !== 'string') return targetPort ?? port.port;
  const sidecars = (pod.spec?.initContainers ?? []).filter((c) => c.restartPolicy === 'Always');
  for (const c of [...(pod.spec?.containers ?? []), ...sidecars]) {
    const found = c.ports?.find((p) => p.name === targetPort && p.protocol === protocol);
    if (found) return found.containerPort;
  }
  return undefined;
}

/** Times of the last changes that a Service's endpoints reflect. */
export interface TriggerTimes {
  readonly service: string;
  /** Names of its Pods, sorted, and the last readiness transition of each. */
  readonly pods: readonly string[];
  readonly readyAt: readonly string[];
}

/**
 * Returns the time of the change that triggered this update: the oldest new readiness transition,
 * or the creation of a new Service.
 * Models: endpointslice/util/trigger_time_tracker.go
 */
export function triggerTime(
  old: TriggerTimes | undefined,
  s: Service,
  pods: readonly Pod[],
): { readonly times: TriggerTimes; readonly at: string | undefined } {
  const service = s.metadata?.creationTimestamp ?? '';
  const names: string[] = [];
  const readyAt: string[] = [];
  const known = old?.pods ?? [];
  let i = 0;
  let at: string | undefined;
  for (const pod of pods) {
    const name = pod.metadata?.name ?? '';
    const time = podConditionOf(pod, 'Ready')?.lastTransitionTime;
    if (time === undefined) continue;
    names.push(name);
    readyAt.push(time);
    while (i < known.length && known[i] !== name && known[i]! < name) i++;
    const before = known[i] === name ? old!.readyAt[i++]! : '';
    if (time > before && (at === undefined || time < at)) at = time;
  }
  if (service > (old?.service ?? '') && (at === undefined || service < at)) at = service;
  return { times: { service, pods: names, readyAt }, at: old ? at : service };
}
