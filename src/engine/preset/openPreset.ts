import type { ClusterConfig, OnProgress } from '../api/ClusterConfig.ts';
import type { Node } from '../api/core/node/fields.ts';
import { Cluster } from '../Cluster.ts';
import type { NodeLifecycleController } from '../controllers/nodelifecycle/NodeLifecycleController.ts';
import { Controller } from '../controllers/common/Controller.ts';
import { MS } from '../sim/time.ts';
import { fillInformers } from './fillInformers.ts';
import { NodeCopier } from './NodeCopier.ts';
import { Records } from './Records.ts';
import { post, runUntilQuiet, Sample } from './Sample.ts';
import { WorkloadCopier } from './WorkloadCopier.ts';
import { workloadsOf } from './workloads.ts';

/** The limits that Kubernetes is tested for. A node has 110 Pods, two of them from DaemonSets. */
const NODES_MAX = 5000;
const PODS_MAX = 150_000;
const SERVICES_MAX = 10_000;
const PODS_PER_NODE = 108;

/** Time for the status of the DaemonSets to be updated. */
const SETTLE_US = 200 * MS;

function check({ preset, workers, addons }: ClusterConfig): void {
  if (workers.length > 0 || !addons)
    throw new RangeError('a preset needs add-ons and no other workers');
  const { nodes, pods, services } = preset!;
  const limits = [
    ['nodes', nodes, NODES_MAX],
    ['pods', pods, Math.min(PODS_MAX, nodes * PODS_PER_NODE)],
    ['services', services, Math.min(SERVICES_MAX, pods)],
  ] as const;
  for (const [name, n, max] of limits) {
    if (!Number.isInteger(n) || n < 1 || n > max)
      throw new RangeError(`preset.${name} must be an integer from 1 to ${max}`);
  }
}

/** Updates the state that the control plane and kube-proxy derive from their caches. */
function updateComponents(c: Cluster, nodes: readonly Node[]): void {
  const { scheduler } = c.schedulers.find((s) => s.elector.leading)!;
  scheduler.lead(false);
  for (const { proxier } of c.proxies) proxier.adoptCaches();
  const manager = c.controllerManagers.find((m) => m.elector.leading)!;
  const { known } = manager.parts.get('node-lifecycle-controller')!.state as Pick<
    NodeLifecycleController['state'],
    'known'
  >;
  for (const { metadata } of nodes) known.set(metadata!.name!, metadata!.uid!);
  for (const name of ['node-ipam-controller', 'ttl-controller', 'daemonset-controller']) {
    const controller = manager.parts.get(name);
    if (controller instanceof Controller) controller.activate();
  }
  for (const actor of c.sim.actors) for (const part of actor.parts.values()) part.rebuild?.();
  scheduler.lead(true);
}

/**
 * Returns the running cluster of a configuration with a preset. The control plane boots the plain
 * way; workers and workloads are copies of a `Sample`. Throws when the preset exceeds a limit.
 */
export function openPreset(config: ClusterConfig, progress?: OnProgress): Cluster {
  check(config);
  const preset = config.preset!;
  progress?.('controlPlane', 0);
  const sample = new Sample(config);
  progress?.('nodes', 0.05);
  const c = new Cluster(config);
  const first = config.controlPlanes.length;
  const workers = c.machines.slice(first).map((m) => m.name);
  c.boot(workers);
  const workloads = workloadsOf(preset);
  for (const name of new Set(workloads.slice(1).map((w) => w.namespace))) {
    post(c, { path: '/api/v1/namespaces', body: { metadata: { name } } });
  }
  runUntilQuiet(c, sample.cluster.sim.now);
  const records = new Records(c);
  const nodeCopier = new NodeCopier(sample, c);
  const nodes = workers.map((_, i) => {
    progress?.('nodes', 0.15 + (0.15 * i) / workers.length);
    return nodeCopier.copy(first + i, records);
  });
  const copier = new WorkloadCopier(sample, c, nodes);
  workloads.forEach((workload, i) => {
    progress?.('pods', 0.3 + (0.45 * i) / workloads.length);
    copier.copy(workload, records);
  });
  progress?.('caches', 0.75);
  records.commit();
  fillInformers(c);
  progress?.('caches', 0.82);
  updateComponents(c, nodes);
  progress?.('caches', 0.92);
  c.sim.runUntil(c.sim.now + SETTLE_US);
  return c;
}
