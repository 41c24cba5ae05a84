import { agentOn } from '../../../engine/addons/ebpfagent/EbpfAgentActor.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Parties, PartiesQuestion, Target } from '../../../protocol/parties.ts';
import { CASE_LABEL, CASE_OF_LABEL, caseName, OUTSIDE_CLIENT } from '../../../protocol/parties.ts';
import { selectsPod } from '../../read/podSelector.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { fullNameOf } from '../../read/StoredObjects.ts';

/** Entries of a menu, and Pods that are examined in the Service's namespace and in all. */
const MENU_MAX = 100;
const PODS_MAX = 1000;

const isSystem = (o: KubeObject): boolean =>
  o.metadata?.namespace?.startsWith('kube-') === true || fullNameOf(o) === 'default/kubernetes';

const tcpPort = (s: Service) => s.spec?.ports?.find((p) => (p.protocol ?? 'TCP') === 'TCP');

/** Sorts by ascending rank, and keeps the order within a rank. */
function ranked<T>(all: readonly T[], rank: (one: T) => number): readonly T[] {
  return all.toSorted((a, b) => rank(a) - rank(b));
}

/** A user's copy of such a Service has the labels too, but another name. */
function caseOf({ metadata }: Service): string {
  const { [CASE_LABEL]: id = '', [CASE_OF_LABEL]: of = '' } = metadata?.labels ?? {};
  return id !== '' && metadata?.name === caseName(of, id) ? id : '';
}

function callableServices(objects: StoredObjects): readonly Service[] {
  const all = (objects.list('services') as readonly Service[]).filter(
    (s) => !isSystem(s) && s.spec?.type !== 'ExternalName' && tcpPort(s),
  );
  const rank = (s: Service): number =>
    (s.spec?.clusterIP === 'None' ? 2 : 0) + (s.metadata?.namespace === 'default' ? 0 : 1);
  return ranked(all, rank);
}

function readyEndpoints(objects: StoredObjects, { metadata }: Service) {
  return (objects.list('endpointslices', metadata?.namespace) as readonly EndpointSlice[])
    .filter((s) => s.metadata?.labels?.['kubernetes.io/service-name'] === metadata?.name)
    .flatMap((s) => s.endpoints ?? [])
    .filter((e) => e.conditions?.ready !== false);
}

function targetOf(s: Service, ready: number): Target {
  const { namespace = '', name = '' } = s.metadata ?? {};
  const { port = 0, targetPort = port, nodePort = 0 } = tcpPort(s)!;
  const { selector, clusterIP = 'None' } = s.spec ?? {};
  return {
    namespace,
    name,
    case: caseOf(s),
    selector,
    port,
    targetPort,
    clusterIP: clusterIP === 'None' ? '' : clusterIP,
    nodePort,
    balancerIP: s.status?.loadBalancer?.ingress?.[0]?.ip ?? '',
    ready,
  };
}

function canCall(pod: Pod): boolean {
  const runs = pod.status?.containerStatuses?.some((c) => c.state?.running) === true;
  const leaves = pod.metadata?.deletionTimestamp !== undefined;
  const isBackend = pod.metadata?.labels?.[CASE_LABEL] !== undefined;
  return runs && !leaves && !isBackend && !isSystem(pod) && pod.spec?.hostNetwork !== true;
}

/** Returns the Pods that can call without calling themselves. Single Pods nearby come first. */
function callers(objects: StoredObjects, service: Service, wanted: string): readonly Pod[] {
  const { namespace } = service.metadata ?? {};
  const pods = new Set([
    ...objects.list('pods', namespace, PODS_MAX),
    ...objects.list('pods', '', PODS_MAX),
    objects.get(`Pod/${wanted}`),
  ] as (Pod | undefined)[]);
  const isNear = (p: Pod): boolean => p.metadata?.namespace === namespace;
  return ranked(
    [...pods]
      .filter((p) => p !== undefined)
      .filter((p) => canCall(p) && !(isNear(p) && selectsPod(service, p))),
    (p) => (isNear(p) ? 0 : 2) + (p.metadata?.ownerReferences?.length ? 1 : 0),
  );
}

function menu(all: readonly KubeObject[], chosen: KubeObject | undefined): readonly string[] {
  return [...new Set([...all.slice(0, MENU_MAX), ...(chosen ? [chosen] : [])])].map(fullNameOf);
}

/** Returns whether a kube-proxy, or the agent of its node, has something to write. */
function hasChanges({ sim }: Cluster, { up, machine, proxier }: Cluster['proxies'][number]) {
  const agent = agentOn(sim, machine);
  if (agent?.up && agent.writer.state.busy) return true;
  return up && (proxier.state.busy || proxier.state.runAt !== 0);
}

/** Handles `parties`. It reads etcd, so it also works in a large cluster. */
export function partiesAnswer(cluster: Cluster, choice: PartiesQuestion): Parties {
  const objects = storedObjects(cluster);
  const all = callableServices(objects);
  const own = all.filter((s) => caseOf(s) === '');
  const added = all.find((s) => caseOf(s) !== '');
  const wanted = added
    ? `${added.metadata?.namespace}/${added.metadata?.labels?.[CASE_OF_LABEL]}`
    : choice.service;
  const service = own.find((s) => fullNameOf(s) === wanted) ?? added ?? own[0];
  const called = added ?? service;
  const endpoints = called ? readyEndpoints(objects, called) : [];
  const target = called && targetOf(called, endpoints.length);
  const pods = service ? callers(objects, service, choice.client) : [];
  const pod = pods.find((p) => fullNameOf(p) === choice.client) ?? pods[0];
  const outside = target?.nodePort ? [OUTSIDE_CLIENT] : [];
  const clients = [...menu(pods, pod), ...outside];
  const machines = cluster.present();
  const serving = new Set(endpoints.map((e) => e.nodeName));
  const entry =
    machines.find((m) => serving.has(m.name)) ??
    machines[cluster.config.controlPlanes.length] ??
    machines[0];
  // A load balancer may choose any node.
  const entries = choice.anyNode || target?.balancerIP ? machines : [entry];
  const nodes = new Set([...entries.map((m) => m?.name), pod?.spec?.nodeName]);
  return {
    services: menu(own, service),
    service: service ? fullNameOf(service) : '',
    clients,
    client: clients.includes(choice.client) ? choice.client : (clients[0] ?? ''),
    target,
    entry: entry && { name: entry.name, ip: entry.ip },
    hasDns: objects.get('Service/kube-system/kube-dns') !== undefined,
    podNetwork: cluster.fabric.backend,
    synced: cluster.proxies.every((p) => !nodes.has(p.machine) || !hasChanges(cluster, p)),
  };
}
