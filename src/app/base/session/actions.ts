import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import type { ClusterCommand, Fault } from '../../../engine/api/ClusterCommand.ts';
import type { ProxyMode } from '../../../engine/api/ProxyMode.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { ObjectRow } from '../../../protocol/rows.ts';
import { lacksService, mayAddExample } from '../stores/trafficExample.ts';
import { handedIn } from './handedIn.ts';
import type { Call } from './session.ts';
import { session } from './session.ts';
import { readCluster } from '../stores/clusterStore.ts';
import { reportFailure } from '../stores/failureStore.ts';
import { offeredModes, proxyModeOrder } from '../stores/proxyModes.ts';

const MERGE = { 'content-type': 'application/merge-patch+json' };

function command(c: ClusterCommand): void {
  void session.order({ ask: 'command', command: c });
}

/** Sends the first request of a button's action. */
async function request(call: Call): Promise<void> {
  session.separate();
  await session.call(call);
}

function fault(f: Fault): void {
  command({ do: 'fault', fault: f });
}

/** Deletes a Pod through the API server, with the Pod's own grace period. */
export function deletePod(namespace: string, name: string): void {
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  void request({ method: 'DELETE', path });
}

/** Kills the main process of a Pod's container, by default the first, as a crash would. */
export function killContainer(namespace: string, name: string, container?: string): void {
  fault({
    kind: 'kill-container',
    target: `${namespace}/${name}`,
    ...(container && { container }),
  });
}

/** Sets the replicas of a workload of the group `apps`, like `kubectl scale`. */
export async function scale(workload: ObjectRow, replicas: number): Promise<void> {
  const { kind, namespace, name } = workload;
  const path = `/apis/apps/v1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}/scale`;
  await request({ method: 'PATCH', path, headers: MERGE, body: { spec: { replicas } } });
}

/** Pauses or resumes a Deployment (`Deployment/shop/web`), like `kubectl rollout pause`. */
export async function setPaused(key: string, paused: boolean): Promise<void> {
  const { namespace, name } = parseKey(key);
  const path = `/apis/apps/v1/namespaces/${namespace}/deployments/${name}`;
  const body = { spec: { paused: paused || null } };
  await request({ method: 'PATCH', path, headers: MERGE, body, run: true, hurry: true });
}

/** Cordons or uncordons a node. */
export async function setSchedulable(node: string, on: boolean): Promise<void> {
  const body = { spec: { unschedulable: on ? null : true } };
  await request({ method: 'PATCH', path: `/api/v1/nodes/${node}`, headers: MERGE, body });
}

/**
 * Returns Pods that a drain evicts: all but those of a DaemonSet, which would come back at once.
 */
function evictable(node: string): readonly { namespace: string; name: string }[] {
  const { podsOn, pods, objects } = readCluster();
  return (podsOn[node] ?? [])
    .map((uid) => pods.get(uid))
    .filter((p) => p !== undefined)
    .filter((p) => objects[p.owner]?.kind !== 'DaemonSet' && p.class !== 'finished');
}

/** Cordons a node and evicts its Pods, like `kubectl drain --ignore-daemonsets`. */
export async function drain(node: string): Promise<void> {
  await setSchedulable(node, false);
  await Promise.all(
    evictable(node).map(({ namespace, name }) =>
      session.call({
        method: 'POST',
        path: `/api/v1/namespaces/${namespace}/pods/${name}/eviction`,
        body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } },
      }),
    ),
  );
}

/** Powers a machine off, or kills one of its processes. */
export function stop(target: string): void {
  fault({ kind: 'stop', target, how: target.includes('/') ? 'kill' : 'power' });
}

/** Starts what was stopped. */
export function start(target: string): void {
  fault({ kind: 'start', target });
}

/** Switches a machine, `zone=NAME` or `control-plane` on or off. `isSwitchedOn` reads its state. */
export function switchPower(target: string, isOn: boolean): void {
  (isOn ? start : stop)(target);
}

/** Stops and starts at once. */
export function restart(target: string): void {
  fault({ kind: 'restart', target });
}

/** Cuts a machine off from all others. */
export function cutOff(target: string): void {
  fault({ kind: 'partition', target });
}

/** Adds latency to a machine's links in both directions. */
export function slow(target: string, latencyMs: number): void {
  fault({ kind: 'link', target, latencyMs });
}

/** Restores a machine's links. */
export function heal(target: string): void {
  fault({ kind: 'heal', target });
}

/** Switches the mode of one node's kube-proxy. Without a Service, it also adds the example. */
export function setProxyMode(machine: string, mode: ProxyMode): void {
  if (lacksService() && mayAddExample()) void handedIn().switchWithExample(machine, mode);
  else void session.order(proxyModeOrder(mode, { machine }));
}

/** Switches the mode of all nodes. While the control plane is down, they keep theirs. */
export function switchProxies(mode: Dataplane): void {
  if (!offeredModes().includes(mode)) return;
  session.order({ ...proxyModeOrder(mode), run: true }).catch((error: { code?: string }) => {
    if (error.code !== 'NotSwitched') reportFailure(error);
  });
}

/** Ends the load that the browser or a Pod sends. */
export function stopLoad(): void {
  command({ do: 'stopLoad' });
}

/** Adds a worker configured like the last one. */
export function addWorker(): void {
  command({ do: 'addWorker' });
}

/** Deletes the Node object and takes the machine away for good. */
export function removeWorker(machine: string): void {
  command({ do: 'removeWorker', machine });
}
