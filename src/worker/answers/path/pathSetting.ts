import { agentOn } from '../../../engine/addons/ebpfagent/EbpfAgentActor.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { hostPort } from '../../../engine/network/rules/model/ipFamily.ts';
import { servicePortsOf } from '../../../engine/network/rules/model/ServicePortInfo.ts';
import type { RulesAround } from '../../../engine/network/kernel/proxyRules/sourceRules.ts';
import { rulesAround } from '../../../engine/network/kernel/proxyRules/sourceRules.ts';
import type { Kernel } from '../../../engine/network/kernel/Kernel.ts';
import type { NodeRules } from '../../../engine/network/kernel/NodeRules.ts';
import { OUTSIDE_IP } from '../../../engine/operations/traffic.ts';
import type {
  PathBackend,
  PathQuestion,
  PathSetting,
  ServiceAddressKind,
} from '../../../protocol/requestPath.ts';
import { Directory } from './Directory.ts';
import { mapLookups } from './mapLookups.ts';
import type { Call, Exit } from './mechanism.ts';
import { mechanismOf } from './mechanism.ts';

/** The address of a Service that a client calls, and the node whose rules apply. */
export interface Target {
  readonly client: PathSetting['client'];
  readonly node: string;
  readonly service: Service;
  readonly by: ServiceAddressKind;
  readonly ip: string;
  readonly port: number;
  /** The mode whose rules took the packet; an earlier mode may have left them behind. */
  readonly takenBy?: Dataplane | undefined;
}

export const OUTSIDE_CLIENT: PathSetting['client'] = {
  at: 'outside',
  namespace: '',
  name: '',
  workload: '',
  ip: OUTSIDE_IP,
};

/** Returns a process of a node as a client. */
export function nodeClient(name: string, ip: string): PathSetting['client'] {
  return { at: 'node', namespace: '', name, workload: '', ip };
}

export function isHeadless(service: Service): boolean {
  return service.spec?.clusterIP === 'None';
}

function leftIn(rules: NodeRules, mode: Target['takenBy']): NodeRules | undefined {
  if (!('tables' in rules)) return undefined;
  if (mode === 'ipvs') return rules.left && { mode, ipvs: rules.left };
  return mode === 'iptables' ? { mode, tables: rules.tables } : undefined;
}

function rulesOf({ state }: Kernel, key: string, mode: Target['takenBy']): RulesAround | undefined {
  const { source, rules } = state;
  if (source) return rulesAround(source, key);
  return rules ? { rules: leftIn(rules, mode) ?? rules, placeOf: (i) => i } : undefined;
}

function tcpPortsOf(service: Service) {
  return servicePortsOf(service, 'IPv4').filter(({ protocol }) => protocol === 'tcp');
}

function callOf({ client, service, by, ip, port }: Target): Call {
  const byNodePort = by === 'NodePort';
  const servicePort = tcpPortsOf(service).find((p) => (byNodePort ? p.nodePort : p.port) === port);
  // Pods and nodes that call an external address are served by all endpoints.
  const local =
    by === 'ClusterIP'
      ? servicePort?.internalLocal
      : servicePort?.externalLocal && client.at === 'outside';
  return { from: client.at, ip, port, byNodePort, local: local ?? false, servicePort };
}

function backendsOf(d: Directory, t: Target, call: Call, exits: readonly Exit[]) {
  const headless = t.by === 'Headless';
  const portName = headless ? (t.service.spec?.ports?.[0]?.name ?? '') : call.servicePort?.portName;
  if (portName === undefined) return [];
  const known = d.endpoints(t.service, portName);
  const led = exits.map((exit): PathBackend => {
    const backend = known.get(exit.address) ?? d.backendAt(exit.address);
    known.delete(exit.address);
    return { ...backend, eligible: true, ...exit };
  });
  const others = [...known.keys()].sort().map((a) => ({ ...known.get(a)!, eligible: headless }));
  return [...led, ...others];
}

/** Returns what serves a call, and the state of its writer. The maps come first, unless rules took the packet. */
function servedBy(c: Cluster, t: Target, call: Call) {
  const i = c.machines.findIndex((m) => m.name === t.node);
  const [kernel, proxy] = [c.kernels[i]?.kernel, c.proxies[i]];
  if (!kernel || !proxy) return undefined;
  const { maps } = kernel.ebpf.state;
  if (maps && (t.takenBy ?? 'ebpf') === 'ebpf') {
    const agent = agentOn(c.sim, t.node);
    return {
      ...mapLookups(kernel.ebpf, maps, call),
      mode: 'ebpf' as const,
      leftover: false,
      proxyRuns: agent?.up ?? false,
      syncedAt: agent?.writer.state.syncs.at(-1)?.at ?? 0,
    };
  }
  const { namespace, name } = t.service.metadata ?? {};
  const around = rulesOf(kernel, `${namespace}/${name}`, t.takenBy);
  if (!around) return undefined;
  const { mode } = around.rules;
  return {
    ...mechanismOf(around, call, proxy.userspace.turnsOf(call.servicePort?.name ?? '')),
    mode,
    leftover: mode !== kernel.dataplane,
    proxyRuns: proxy.up,
    syncedAt: proxy.proxier.state.endedAt,
  };
}

/** Reads what a node's kernel has for a target now; undefined while it has neither rules nor maps. */
export function settingOf(c: Cluster, d: Directory, t: Target): PathSetting | undefined {
  const call = callOf(t);
  const served = servedBy(c, t, call);
  if (!served) return undefined;
  const { namespace = '', name = '' } = t.service.metadata ?? {};
  const { exits, local = call.local, ...mechanism } = served;
  return {
    ...mechanism,
    node: d.node(t.node),
    client: t.client,
    service: {
      namespace,
      name,
      by: t.by,
      address: t.ip === '' ? '' : hostPort(t.ip, t.port),
      hasPort: call.servicePort !== undefined || t.by === 'Headless',
      ports: tcpPortsOf(t.service).map(({ port }) => port),
      local,
      affinity: (call.servicePort?.affinitySeconds ?? 0) > 0,
    },
    backends: backendsOf(d, t, call, exits),
  };
}

function seatOf(c: Cluster, d: Directory, { from, node }: PathQuestion) {
  if (from.at === 'outside') {
    const worker = c.present()[c.config.controlPlanes.length] ?? c.present()[0];
    return { client: OUTSIDE_CLIENT, node: node ?? worker?.name ?? '' };
  }
  if (from.at === 'node') {
    return { client: nodeClient(from.name, d.node(from.name).ip), node: from.name };
  }
  const pod = d.pod(from.name);
  return pod && { client: { ...pod.party, at: from.at }, node: pod.node };
}

/** Returns the picture of a client and a Service before any request, if both exist. */
export function restingPath(c: Cluster, q: PathQuestion): PathSetting | undefined {
  const d = new Directory(c);
  const seat = seatOf(c, d, q);
  const service = d.service(q.service);
  if (!seat || !service) return undefined;
  if (isHeadless(service)) {
    return settingOf(c, d, { ...seat, service, by: 'Headless', ip: '', port: 0 });
  }
  const { by = 'ClusterIP' } = q;
  const p = tcpPortsOf(service).find(({ port }) => port === (q.port ?? port));
  const [ip, port] = {
    ClusterIP: [p?.clusterIP, p?.port] as const,
    NodePort: [d.node(seat.node).ip, p?.nodePort] as const,
    LoadBalancer: [p?.loadBalancerVIPs[0], p?.port] as const,
  }[by];
  return ip && port ? settingOf(c, d, { ...seat, service, by, ip, port }) : undefined;
}
