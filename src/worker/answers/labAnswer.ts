import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { Service } from '../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../engine/api/discovery/endpointslice/fields.ts';
import { gatewayOf } from '../../engine/network/cni/hostLocal.ts';
import type { LabClient } from '../../lab/labWay.ts';
import type { LabSetting, ModeLatency } from '../../lab/ModeLab.ts';
import { ModeLab } from '../../lab/ModeLab.ts';
import type { SyncRow } from '../../lab/modeSyncs.ts';
import { modeSyncs } from '../../lab/modeSyncs.ts';
import type { ServicePortInfo } from '../../engine/kubeproxy/rules/model/ServicePortInfo.ts';
import type { ProxyConfig } from '../../engine/kubeproxy/rules/model/ProxyConfig.ts';
import { ProxyTracker } from '../../engine/kubeproxy/rules/model/ProxyTracker.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import { OUTSIDE_IP } from '../../engine/operations/traffic.ts';
import type { LabAnswer, LabQuestion } from '../../protocol/labQuestion.ts';
import { newestMember } from '../newestMember.ts';
import { isLarge } from '../overview/isLarge.ts';
import { StoredObjects } from '../overview/StoredObjects.ts';

const lab = new ModeLab();

const FIRST_PORT = 40_000;

/**
 * Returns the Services and endpoints that a node's kube-proxy tracks, and their revisions. Of a large
 * cluster it has only the target; the lab's background Services take the place of the others.
 */
function trackerOf(c: Cluster, node: string, target: string): readonly [ProxyTracker, string] {
  const tracker = new ProxyTracker('IPv4', node);
  const versions: string[] = [];
  const objects = new StoredObjects(newestMember(c));
  const prefix = isLarge(c) ? target : '';
  for (const kv of objects.below(`/registry/services/${prefix}`, prefix ? 1 : Infinity)) {
    versions.push(`${kv.key} ${kv.modRevision}`);
    tracker.setService(kv.value as Service);
  }
  for (const kv of objects.below(`/registry/endpointslices/${prefix.replace(/[^/]*$/, '')}`)) {
    versions.push(String(kv.modRevision));
    tracker.setSlice(kv.value as EndpointSlice);
  }
  return [tracker, versions.join(' ')];
}

interface Seat {
  readonly config: ProxyConfig;
  readonly client: LabClient;
}

/** Returns a node's kube-proxy with a client whose packets reach the node's kernel. */
function seatOf(
  c: Cluster,
  node: string,
  client: Pick<LabClient, 'ip' | 'inInterface'>,
  nth: number,
): Seat | undefined {
  const i = c.machines.findIndex((m) => m.name === node);
  const machine = c.machines[i];
  if (!machine) return undefined;
  const { podCIDR } = c.runtimes[i]!.cni.state;
  const gateway = podCIDR === '' ? machine.ip : gatewayOf(podCIDR);
  const own = ['127.0.0.1', machine.ip, gateway];
  const port = FIRST_PORT + (nth % 20_000);
  return {
    config: c.proxies[i]!.proxier.config,
    client: { ...client, port, gateway, nodeIP: machine.ip, own },
  };
}

/** Returns the client and the node whose rules apply. External clients use the last worker. */
function askerOf(c: Cluster, { from, nth }: LabQuestion): Seat | undefined {
  const { machines } = c;
  if (from.at === 'outside') {
    return seatOf(c, machines.at(-1)!.name, { ip: OUTSIDE_IP, inInterface: 'eth0' }, nth);
  }
  if (from.at === 'node') {
    const ip = machines.find((m) => m.name === from.name)?.ip ?? '';
    return seatOf(c, from.name, { ip, inInterface: '' }, nth);
  }
  const pod = newestMember(c).state.kvs.get(`/registry/pods/${from.name}`)?.value;
  const { spec, status } = (pod ?? {}) as Pod;
  const ip = status?.podIP ?? '';
  return ip === '' ? undefined : seatOf(c, spec?.nodeName ?? '', { ip, inInterface: 'cni0' }, nth);
}

/** Returns a Service port's address of the given kind, or undefined if it has none. */
function addressOf(p: ServicePortInfo, by: LabQuestion['by'], nodeIP: string) {
  const [vip] = p.loadBalancerVIPs;
  if (by === 'loadBalancer') return vip === undefined ? undefined : { ip: vip, port: p.port };
  if (by === 'nodePort') return p.nodePort === 0 ? undefined : { ip: nodeIP, port: p.nodePort };
  return { ip: p.clusterIP, port: p.port };
}

/** Traces one request of a client to a Service port, in all modes. */
export function labWays(c: Cluster, q: LabQuestion): LabAnswer | undefined {
  const seat = askerOf(c, q);
  if (!seat) return undefined;
  const [tracker, version] = trackerOf(c, seat.config.nodeName, q.to);
  const own = tracker.ports();
  const asked = own.find((p) => p.port.service === q.to && p.port.protocol === 'tcp');
  const by = asked && addressOf(asked.port, q.by, seat.client.nodeIP);
  if (!asked || !by) return undefined;
  const { services, place, model, nth } = q;
  const modes = lab.ways({ services, place, model, nth, ...seat, own, asked, by, version });
  return { address: `${by.ip}:${by.port}`, endpoints: asked.choice.cluster.length, modes };
}

/** Returns how long first packets take in all modes, from any Pod of the cluster. */
export function labLatencies(c: Cluster, s: LabSetting): readonly ModeLatency[] {
  const node = c.machines.at(-1)!.name;
  const seat = seatOf(c, node, { ip: '10.244.0.200', inInterface: 'cni0' }, 0);
  return seat ? lab.latencies(s, seat.config, seat.client) : [];
}

/** Returns the size and duration of kube-proxy's syncs per mode, for a number of Services. */
export function labSyncs(c: Cluster, { model, services }: LabSetting): readonly SyncRow[] {
  return modeSyncs(model, services, c.proxies.at(-1)!.proxier.config);
}
