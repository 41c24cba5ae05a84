import type { ClusterConfig } from '../api/ClusterConfig.ts';
import type { ApiServerActor } from '../apiserver/ApiServerActor.ts';
import { addonsReady } from '../bootstrap/addonsReady.ts';
import type { Manifest } from '../api/kubeadm/Manifest.ts';
import { Informer } from '../client/Informer.ts';
import type { LeaderElector } from '../client/LeaderElector.ts';
import type { KubeletActor } from '../kubelet/KubeletActor.ts';
import type { KubeadmRuns } from '../machine/KubeadmRuns.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import { SECOND } from '../sim/time.ts';

/** Timeout of a boot. */
const BOOT_US = 120 * SECOND;

/** The parts of a cluster that show whether it has booted. */
interface Booting {
  readonly config: ClusterConfig;
  readonly sim: Simulation;
  readonly kubeadm: KubeadmRuns;
  readonly apiServers: readonly ApiServerActor[];
  readonly controllerManagers: readonly { readonly elector: LeaderElector }[];
  readonly schedulers: readonly { readonly elector: LeaderElector }[];
  readonly kubelets: readonly KubeletActor[];
}

/** Whether all running informers of a process have synced. */
function hasSynced(a: Actor): boolean {
  for (const p of a.parts.values())
    if (p instanceof Informer && p.state.running && !p.synced) return false;
  return true;
}

function hasBooted(c: Booting, manifests: readonly Manifest[]): boolean {
  const account = '/registry/serviceaccounts/default/default';
  const isAside = (a: Actor): boolean => !a.up || c.kubeadm.roleOf(a.machine) === 'prepared';
  const hasProxy = c.config.kubeProxy !== false;
  const cannotSync = (a: Actor): boolean => !hasProxy && a.program === 'coredns';
  return (
    c.apiServers.every((s) => s.isBackend) &&
    c.controllerManagers.some((m) => m.elector.leading) &&
    c.schedulers.some((m) => m.elector.leading) &&
    c.kubelets.every((k) => isAside(k) || k.nodeStatus.state.registered) &&
    c.sim.actors.every((a) => isAside(a) || cannotSync(a) || hasSynced(a)) &&
    c.apiServers.every((s) => s.apiServer.state.cache.has(account)) &&
    addonsReady(
      manifests,
      (key) => c.apiServers[0]!.apiServer.state.cache.get(key)?.value,
      hasProxy,
    )
  );
}

/** Runs a started cluster until it serves and the add-ons of `manifests` are ready. Throws when it does not. */
export function runUntilBooted(c: Booting, manifests: readonly Manifest[]): void {
  const until = c.sim.now + BOOT_US;
  while (!hasBooted(c, manifests)) {
    if (c.sim.now >= until) throw new Error('the cluster did not boot');
    c.sim.runUntil(c.sim.now + SECOND);
  }
}
