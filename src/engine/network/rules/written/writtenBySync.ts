import type { Dataplane } from '../../../api/Dataplane.ts';
import { mapsOf } from '../ebpf/mapsOf.ts';
import { backendMapLines, serviceMapLines } from '../ebpf/mapsText.ts';
import type { ServiceMaps } from '../ebpf/ServiceMaps.ts';
import { LARGE_CLUSTER_ENDPOINTS } from '../iptables/largeCluster.ts';
import { Prng } from '../../../sim/Prng.ts';
import type { IptablesKernel } from '../iptables/IptablesKernel.ts';
import { FRESH_KERNEL, restoreText } from '../iptables/IptablesKernel.ts';
import type { IptablesSync } from '../iptables/syncIptables.ts';
import { applyIptables, syncIptables } from '../iptables/syncIptables.ts';
import { IpvsProxier } from '../ipvs/IpvsProxier.ts';
import type { ProxyConfig } from '../model/ProxyConfig.ts';
import type { ProxiedPort } from '../model/ProxyTracker.ts';
import { NftablesProxier } from '../nftables/NftablesProxier.ts';
import { transactionText } from '../nftables/nftText.ts';
import { UserspaceProxier } from '../userspace/UserspaceProxier.ts';
import { PortsInForce } from '../model/PortsInForce.ts';

/** The inputs of a completed sync. */
export interface SyncDone {
  readonly mode: Dataplane;
  /** The ports before the sync; empty when the kernel had no rules of this mode. */
  readonly before: readonly ProxiedPort[];
  readonly ports: readonly ProxiedPort[];
  /** Services whose rules were due; undefined: all of them. */
  readonly changed?: readonly string[] | undefined;
}

/** The size of a sync's output. */
export interface Written {
  /** Lines and bytes of the input of `iptables-restore` or `nft`. */
  readonly lines: number;
  readonly bytes: number;
  /** Calls of IPVS and ipset; in the userspace mode runs of `iptables`; in ebpf entries of the maps. */
  readonly calls: number;
}

function sizeOf(texts: readonly string[], calls = 0): Written {
  const all = texts.join('');
  return { lines: all.split('\n').length - 1, bytes: all.length, calls };
}

function byIptables(s: SyncDone, config: ProxyConfig): Written {
  const sync = (
    kernel: IptablesKernel,
    ports: readonly ProxiedPort[],
    due: readonly string[] | undefined,
  ): IptablesSync => {
    const services = new Set(due);
    const endpoints = ports.reduce((n, p) => n + p.endpoints.length, 0);
    const input = {
      config,
      family: 'IPv4' as const,
      ports,
      changed: (x: string) => services.has(x),
      full: due === undefined,
      large: endpoints > LARGE_CLUSTER_ENDPOINTS,
      cleanUp: true,
    };
    return syncIptables(input, kernel);
  };
  const before =
    s.before.length === 0
      ? FRESH_KERNEL
      : applyIptables(FRESH_KERNEL, sync(FRESH_KERNEL, s.before, undefined), true);
  const { filter, nat } = sync(before, s.ports, s.changed);
  return sizeOf([restoreText('filter', filter), restoreText('nat', nat)]);
}

function byNftables(s: SyncDone, config: ProxyConfig): Written {
  const proxier = new NftablesProxier(config, 'IPv4');
  const due = new PortsInForce();
  if (s.before.length > 0) {
    due.set(s.before);
    proxier.sync(due, 0);
  }
  due.set(s.ports, s.changed);
  const { transactions } = proxier.sync(due, 0, false, s.changed === undefined);
  return sizeOf(transactions.map((t) => transactionText(t, 'IPv4')));
}

function byIpvs(s: SyncDone, config: ProxyConfig): Written {
  const proxier = new IpvsProxier(config, 'IPv4');
  const due = new PortsInForce();
  if (s.before.length > 0) {
    due.set(s.before);
    proxier.sync(due);
  }
  due.set(s.ports, s.changed ?? servicesOf([...s.before, ...s.ports]));
  const { calls, tables } = proxier.sync(due);
  const texts = [restoreText('filter', tables.filter), restoreText('nat', tables.nat)];
  return sizeOf(texts, calls.length);
}

function servicesOf(ports: readonly ProxiedPort[]): readonly string[] {
  return [...new Set(ports.map((p) => p.port.service))];
}

function byUserspace(s: SyncDone, config: ProxyConfig): Written {
  const prng = new Prng(1);
  const proxier = new UserspaceProxier(config, { base: 1, size: 65_535 });
  const due = new PortsInForce();
  due.set(s.before);
  proxier.sync(due.take(), 0, (n) => prng.int(n));
  due.set(s.ports, s.changed ?? servicesOf([...s.before, ...s.ports]));
  const { calls, checks } = proxier.sync(due.take(), 0, (n) => prng.int(n));
  return { lines: 0, bytes: 0, calls: calls.length + checks };
}

function byEbpf(s: SyncDone, { nodeIPs }: ProxyConfig): Written {
  const entries = (maps: ServiceMaps) => {
    const lines = [...serviceMapLines(maps, nodeIPs.IPv4 ?? ''), ...backendMapLines(maps)];
    return new Map(lines.map(({ key, text }) => [key, text]));
  };
  const old = mapsOf(s.before);
  const [before, after] = [entries(old), entries(mapsOf(s.ports, old))];
  const keys = [...new Set([...before.keys(), ...after.keys()])];
  const calls = keys.filter((key) => before.get(key) !== after.get(key)).length;
  return { lines: 0, bytes: 0, calls };
}

const BY_MODE: Readonly<Record<Dataplane, (s: SyncDone, c: ProxyConfig) => Written>> = {
  iptables: byIptables,
  ipvs: byIpvs,
  nftables: byNftables,
  userspace: byUserspace,
  ebpf: byEbpf,
};

/** Measures a sync's output by repeating it on a scratch kernel. */
export function writtenBySync(s: SyncDone, config: ProxyConfig): Written {
  return BY_MODE[s.mode](s, config);
}
