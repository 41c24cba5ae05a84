import type { ConfigMap } from '../../../../engine/api/core/configmap/fields.ts';
import { clusterKeys } from '../../../../engine/api/core/serviceaccount/token.ts';
import { MINUTE, MS, SECOND } from '../../../../engine/sim/time.ts';
import type { ClusterOptions } from '../../../library/api.ts';
import { clusterConfig } from '../../../library/clusterConfig.ts';
import { Run } from '../../../../worker/run/Run.ts';
import type { DataFile } from './DataFile.ts';

/** A gap to the wall clock up to this long is simulated; a longer one is skipped. */
export const GAP_MAX_US = 2 * MINUTE;

/** A new cluster starts this long ago, so that its boot ends before now. */
const BOOT_US = 30 * SECOND;

/** The binaries that `--without` can leave out. Each holds a Lease of its name. */
export const OPTIONAL = ['kube-scheduler', 'kube-controller-manager'];

/** Stops, starts or restarts these binaries on the control-plane machines where that applies. */
export function switchComponents(
  run: Run,
  binaries: readonly string[],
  kind: 'stop' | 'start' | 'restart',
): void {
  const { sim } = run.cluster;
  for (const { name } of run.cluster.controlPlaneMachines()) {
    for (const target of binaries.map((binary) => `${name}/${binary}`)) {
      const applies = sim.find(target)!.up !== (kind === 'start') && sim.find(`${name}/kernel`)!.up;
      if (applies) run.command({ do: 'fault', fault: { kind, target } });
    }
  }
}

/** Lets the next leader take over at once. */
function releaseLeases(run: Run, names: readonly string[]): void {
  for (const name of names) {
    const path = `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}`;
    run.command({ do: 'request', method: 'DELETE', path, background: true });
  }
}

/** Replaces the certificates that were published during the boot, or with earlier keys. */
function publishCertificate(run: Run): void {
  const { sim, apiServers } = run.cluster;
  const { certificate } = clusterKeys(sim);
  const env = apiServers.find((s) => s.apiServer.ready)?.apiServer.env;
  for (const map of (env?.list('configmaps', '') ?? []) as readonly ConfigMap[]) {
    const { namespace, name } = map.metadata!;
    if (name !== 'kube-root-ca.crt' || map.data?.['ca.crt'] === certificate) continue;
    const path = `/api/v1/namespaces/${namespace}/configmaps/${name}`;
    const query = { fieldManager: 'kube-controller-manager' };
    const body = { ...map, data: { 'ca.crt': certificate } };
    run.command({ do: 'request', method: 'PUT', path, query, body, background: true });
  }
}

/**
 * Sets the clock forward with all timers, as a suspended machine does. The controllers restart, so
 * that they do not count the gap as missed heartbeats.
 */
export function skipTime(run: Run, to: number): void {
  const saved = run.cluster.save();
  const entries = saved.sim.queue.entries.map((e) => ({ ...e, at: e.at + to - saved.sim.now }));
  run.cluster.load({ ...saved, sim: { ...saved.sim, now: to, queue: { entries } } });
  switchComponents(run, OPTIONAL, 'restart');
}

function boot({ seed, nodes, controlPlanes, scenario }: ClusterOptions): Run {
  return new Run({
    ...clusterConfig({ seed, nodes, controlPlanes, scenario }, 1),
    epoch: Math.floor(Date.now() / 1000) * SECOND - BOOT_US,
  });
}

/**
 * Boots a cluster or loads that of the data file, and runs it up to the wall clock. `prepare` is
 * called for each cluster before it gets a request.
 */
export function openRun(
  options: ClusterOptions & { readonly without: readonly string[] },
  file: DataFile | undefined,
  prepare: (run: Run) => void,
): Run {
  const stored = file?.read(prepare);
  const run = stored ?? boot(options);
  prepare(run);
  const { sim, kubectl } = run.cluster;
  for (const ticket of kubectl.state.streams.keys()) run.command({ do: 'cancel', ticket });
  switchComponents(run, options.without, 'stop');
  switchComponents(
    run,
    OPTIONAL.filter((b) => !options.without.includes(b)),
    'start',
  );
  if (!stored) releaseLeases(run, options.without);
  publishCertificate(run);
  const now = Date.now() * MS;
  if (now - sim.now > GAP_MAX_US) skipTime(run, now - BOOT_US);
  while (run.step(now));
  run.idleUntil(now);
  run.dropPast();
  file?.rewrite(run);
  return run;
}
