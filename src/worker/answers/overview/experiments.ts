import type { Deployment } from '../../../engine/api/apps/deployment/fields.ts';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { ZONE_LABEL } from '../../../engine/api/machines.ts';
import { prefixEnd, prefixOf } from '../../../engine/apiserver/storage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { isPodReady } from '../../../engine/controllers/common/podCondition.ts';
import type { RuleSource } from '../../../engine/network/kernel/proxyRules/RuleSource.ts';
import { sourceNetfilter } from '../../../engine/network/kernel/proxyRules/sourceRules.ts';
import { MEASURED_SYNCS, syncMs } from '../../../engine/network/latency/syncCosts.ts';
import { SYNC_FIGURES } from '../../../engine/network/latency/syncFigures.ts';
import { IpvsBalancer } from '../../../engine/network/netfilter/IpvsBalancer.ts';
import { judgeAtNode } from '../../../engine/network/netfilter/judgeAtNode.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';

function stored<T>(c: Cluster, prefix: string): T[] {
  const found: T[] = [];
  newestMember(c).state.kvs.range(
    prefix,
    prefixEnd(prefix),
    (kv) => void found.push(kv.value as T),
  );
  return found;
}

/** Returns the next free name `single-N`, and the scheduler's decision for the last one. */
function sampling(c: Cluster) {
  const pods = stored<Pod>(c, `${prefixOf('pods', 'default')}single-`);
  const n = Math.max(0, ...pods.map((p) => Number(p.metadata!.name!.slice('single-'.length)) || 0));
  const d = schedulerOf(c)?.decision(`default/single-${n}`);
  const last = d?.node
    ? { key: d.key, node: d.node, nodes: d.nodes, examined: d.nodes - d.notSampled }
    : undefined;
  return { next: `single-${n + 1}`, last };
}

/** Counts the rules that a Pod's first packet to the last Service passes. Changes no kernel. */
function rulesToLast(source: RuleSource): number {
  const { clusterIP: dst = '', ports } =
    source.services.findLast((s) => s.spec?.clusterIP?.includes('.'))?.spec ?? {};
  const from = { protocol: 'tcp', src: '10.128.0.2', sport: 40_000, inInterface: 'cni0' } as const;
  const packet = {
    ...from,
    dst,
    dport: ports?.[0]?.port ?? 0,
    mark: 0,
    state: 'NEW',
    dnat: false,
  } as const;
  const balancer = new IpvsBalancer();
  const env = {
    isLocal: () => false,
    chance: () => true,
    recent: { seen: () => false, note: () => undefined },
  };
  const { steps } = judgeAtNode(sourceNetfilter(source, packet, balancer), packet, env);
  return steps.reduce((n, s) => n + s.result.walked, 0);
}

/** Returns the seconds of a full sync in both modes, as upstream has measured them side by side. */
function upstreamSyncs() {
  const services = 10_000;
  const figures = SYNC_FIGURES.filter(
    (f) => f.model === 'published' && f.full && f.services === services,
  );
  const seconds = (mode: string): number =>
    Math.round(figures.find((f) => f.mode === mode)!.ms / 1000);
  return { services, iptables: seconds('iptables'), nftables: seconds('nftables') };
}

/** Compares two modes for the Services of the first worker that has rules. */
function proxy(c: Cluster) {
  const i = c.kernels.findIndex(
    (k, n) => n >= c.config.controlPlanes.length && k.kernel.state.source,
  );
  const source = c.kernels[i]?.kernel.state.source;
  if (!source) return undefined;
  const services = source.services.length;
  const modes = (['iptables', 'nftables'] as const).map((mode) => ({
    mode,
    rules: rulesToLast({ ...source, mode }),
    changeMs: syncMs(MEASURED_SYNCS, mode, services, { full: false, runs: 1 }),
    fullMs: syncMs(MEASURED_SYNCS, mode, services, { full: true, runs: 1 }),
  }));
  const { machine, proxier } = c.proxies[i]!;
  const upstream = upstreamSyncs();
  return { machine, services, modes, upstream, inForce: source.mode, wanted: proxier.state.mode };
}

function zoneFigures(c: Cluster, all: readonly Node[], name: string) {
  const nodes = all.filter((n) => n.metadata?.labels?.[ZONE_LABEL] === name);
  return {
    name,
    nodes: nodes.length,
    off: c.machines.filter((m, i) => m.labels[ZONE_LABEL] === name && !c.kernels[i]!.up).length,
    notReady: nodes.filter((n) =>
      n.status?.conditions?.some((x) => x.type === 'Ready' && x.status !== 'True'),
    ).length,
    tainted: nodes.filter((n) => n.spec?.taints?.some((t) => t.effect === 'NoExecute')).length,
  };
}

/** Returns the figures of the zone that has lost most nodes; of zone-c while all are equal. */
function zone(c: Cluster) {
  const nodes = stored<Node>(c, prefixOf('nodes', ''));
  return ['zone-c', 'zone-b', 'zone-a']
    .map((name) => zoneFigures(c, nodes, name))
    .reduce((x, y) => (y.off + y.notReady > x.off + x.notReady ? y : x));
}

/** Counts Pods, because the Deployment's status lags behind during a large rollout. */
function rollout(c: Cluster) {
  const kv = newestMember(c).state.kvs.get(`${prefixOf('deployments', 'default')}web`);
  const { replicas = 0, template } = (kv?.value as Deployment | undefined)?.spec ?? {};
  const image = template?.spec?.containers?.[0]?.image;
  if (image === undefined) return undefined;
  const ready = stored<Pod>(c, `${prefixOf('pods', 'default')}web-`).filter(isPodReady);
  const updated = ready.filter((p) => p.spec!.containers![0]!.image === image).length;
  return { replicas, image, updated, old: ready.length - updated };
}

const EXPERIMENTS = { sampling, proxy, zone, rollout };

/** The name of an experiment. */
export type ExperimentId = keyof typeof EXPERIMENTS;

type Figures = { readonly [Id in ExperimentId]?: ReturnType<(typeof EXPERIMENTS)[Id]> };

/** Returns the figures of a preset's experiments, or of only one; undefined for another cluster. */
export function experiments(c: Cluster, only?: ExperimentId): Figures | undefined {
  const wanted = Object.entries(EXPERIMENTS).filter(([id]) => id === (only ?? id));
  return c.config.preset && Object.fromEntries(wanted.map(([id, read]) => [id, read(c)]));
}
