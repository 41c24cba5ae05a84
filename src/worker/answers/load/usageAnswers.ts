import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { ScalingDecision } from '../../../engine/api/metrics/ScalingDecision.ts';
import { milliValue, quantityValue } from '../../../engine/api/quantity.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { HorizontalController } from '../../../engine/controllers/podautoscaler/HorizontalController.ts';
import { allocatableOf } from '../../../engine/kubelet/allocatable.ts';
import type { ContainerResources } from '../../../engine/runtime/RuntimePod.ts';
import type { Counters, UsageTrack } from '../../../engine/runtime/usage/Cgroup.ts';
import { countersAt, totalOf } from '../../../engine/runtime/usage/Cgroup.ts';
import { nodeStats, staticStats } from '../../../engine/runtime/usage/nodeStats.ts';
import { HISTORY_US, SAMPLE_US } from '../../../engine/sim/sampling.ts';
import { MINUTE, MS } from '../../../engine/sim/time.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { ContainerUsage, Usage, UsageHistory } from '../../../protocol/usage.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { backlogs } from '../../simulated/backlogs.ts';

/** A server that keeps up has no request this old, even if it waits for the next period of its CPU limit. */
const BEHIND_US = 250 * MS;

/** Returns the ends of the complete sampling intervals from `since` on, for at least a minute. */
function sampleTimes({ sim: { now } }: Cluster, since: number): readonly number[] {
  const last = now - (now % SAMPLE_US);
  const count = Math.ceil(Math.min(HISTORY_US, Math.max(MINUTE, last - since)) / SAMPLE_US);
  return Array.from({ length: count + 1 }, (_, i) => last - (count - i) * SAMPLE_US);
}

/** Adds requests and limits. There is no total limit when a container has none. */
export function boundsOf(all: readonly ContainerResources[], resource: 'cpu' | 'memory') {
  const read = resource === 'cpu' ? milliValue : quantityValue;
  const limits = all.map((r) => read(r.limits?.[resource]));
  return {
    request: all.reduce((sum, r) => sum + read(r.requests?.[resource]), 0),
    limit: limits.includes(0) ? 0 : limits.reduce((a, b) => a + b, 0),
  };
}

function usageOf(
  times: readonly number[],
  read: (at: number) => Counters,
  resources: readonly ContainerResources[],
): Usage {
  const [first, ...samples] = [times[0]! - SAMPLE_US, ...times].map(read);
  const cpu = samples.map((s, i) =>
    Math.round((1000 * (s.cpuUs - (samples[i - 1] ?? first!).cpuUs)) / SAMPLE_US),
  );
  return {
    cpu: { values: cpu, ...boundsOf(resources, 'cpu') },
    memory: { values: samples.map((s) => s.memoryBytes), ...boundsOf(resources, 'memory') },
  };
}

function totalAt(tracks: readonly UsageTrack[], at: number): Counters {
  return totalOf(tracks.map((track) => countersAt(track, at)));
}

function runningResources(tracks: readonly UsageTrack[]): readonly ContainerResources[] {
  return tracks
    .filter((t) => t.container.state === 'running')
    .map((t) => t.container.resources ?? {});
}

/** Returns the sources of a node's usage; undefined when its machine has no power. */
function sourcesOf(cluster: Cluster, node: string | undefined) {
  const i = cluster.machines.findIndex((m) => m.name === node);
  if (!cluster.kernels[i]?.up) return undefined;
  return {
    ...cluster.kubelets[i]!.statsSources(),
    allocatable: allocatableOf(cluster.kubelets[i]!.facts),
  };
}

function stored(cluster: Cluster, path: string): unknown {
  return newestMember(cluster).state.kvs.get(`/registry/${path}`)?.value;
}

/** Returns the latest usage of all nodes by name, and of all running Pods by uid. */
export function currentUsage(cluster: Cluster): Readonly<Record<string, Usage>> {
  const times = sampleTimes(cluster, cluster.sim.now).slice(-1);
  const all: Record<string, Usage> = {};
  for (const { name } of cluster.present()) {
    const sources = sourcesOf(cluster, name);
    if (!sources) continue;
    all[name] = usageOf(times, (at) => nodeStats(sources, at), [{ limits: sources.allocatable }]);
    const running = sources.tracks.filter((t) => t.container.state === 'running');
    for (const uid of new Set(running.map((t) => t.container.podUid))) {
      const own = running.filter((t) => t.container.podUid === uid);
      all[uid] = usageOf(times, (at) => totalAt(own, at), runningResources(own));
    }
  }
  return all;
}

/** Returns the part of each node's CPU that was in use in the last sampling interval, 0 to 1. */
export function cpuInUse(cluster: Cluster): Readonly<Record<string, number>> {
  const times = sampleTimes(cluster, cluster.sim.now).slice(-1);
  const parts = cluster.present().flatMap(({ name }) => {
    const sources = sourcesOf(cluster, name);
    if (!sources) return [];
    const { cpu } = usageOf(times, (at) => nodeStats(sources, at), [
      { limits: sources.allocatable },
    ]);
    return [[name, Math.min(1, cpu.values[0]! / cpu.limit)] as const];
  });
  return Object.fromEntries(parts);
}

/** Returns the number of requests that wait for CPU time in each Pod that has fallen behind, by uid. */
export function queuedRequests(cluster: Cluster): Readonly<Record<string, number>> {
  const all: Record<string, number> = {};
  for (const { container, requests } of backlogs(cluster, BEHIND_US))
    all[container.podUid] = (all[container.podUid] ?? 0) + requests;
  return all;
}

/** Returns the latest usage of each container of a Pod (`Pod/default/web`) that has started. */
export function podUsage(cluster: Cluster, pod: string): readonly ContainerUsage[] {
  const key = parseKey(pod).fullName;
  const { spec, metadata } = (stored(cluster, `pods/${key}`) ?? {}) as Pod;
  const sources = sourcesOf(cluster, spec?.nodeName);
  if (!sources) return [];
  const tracks = sources.tracks.filter((t) => t.container.podUid === metadata?.uid);
  const statics = sources.statics.filter((s) => s.key === key);
  if (tracks.length + statics.length === 0) return [];
  const times = sampleTimes(cluster, cluster.sim.now).slice(-1);
  const sidecars = (spec?.initContainers ?? []).filter((c) => c.restartPolicy === 'Always');
  return [...(spec?.containers ?? []), ...sidecars].map(({ name = '', resources = {} }) => {
    const own = tracks.filter((t) => t.container.name === name);
    const read = (at: number): Counters =>
      totalOf([totalAt(own, at), ...staticStats({ ...sources, statics }, at)]);
    return { name, ...usageOf(times, read, [resources as ContainerResources]) };
  });
}

/** Returns the millicores or the bytes of memory that the Pods of a node use; undefined for another resource. */
export function podsUsage(cluster: Cluster, node: string, resource: string): number | undefined {
  const sources = sourcesOf(cluster, node);
  if (!sources || (resource !== 'cpu' && resource !== 'memory')) return undefined;
  const times = sampleTimes(cluster, cluster.sim.now).slice(-1);
  return usageOf(times, (at) => totalAt(sources.tracks, at), [])[resource].values[0];
}

/** Returns the recent usage of a node (`Node/worker-1`). */
export function nodeUsage(cluster: Cluster, key: string): UsageHistory | undefined {
  const sources = sourcesOf(cluster, parseKey(key).name);
  if (!sources) return undefined;
  const times = sampleTimes(cluster, sources.startedAt);
  const usage = usageOf(times, (at) => nodeStats(sources, at), [{ limits: sources.allocatable }]);
  return { times, ...usage };
}

/** Returns the last decision of an autoscaler (`default/web`) and its earlier rescales. */
export function scalingDecisions(cluster: Cluster, key: string): readonly ScalingDecision[] {
  const leader = cluster.controllerManagers.find((m) => m.up && m.elector.leading);
  const controller = [...(leader?.parts.values() ?? [])].find(
    (p) => p instanceof HorizontalController,
  );
  return controller?.state.decisions.get(key) ?? [];
}
