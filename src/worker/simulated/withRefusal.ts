import type { Cluster } from '../../engine/Cluster.ts';
import type { NetTask } from '../../engine/network/client/NetTask.ts';
import type { ContainerdActor } from '../../engine/runtime/ContainerdActor.ts';
import { awaitsDeletion } from '../../engine/runtime/process/kubectl/kubectlTool.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { RefusedCall } from '../read/ObservedCall.ts';
import { callerOf } from './callerOf.ts';
import { storedObjects } from './EtcdSource.ts';

type Refusal = Pick<RefusedCall, 'failure' | 'name'>;

/** Above this number, the least recent is dropped. */
const REFUSED_MAX = 500;

/** Refusals within this time may all belong to a start. */
const START_US = 10 * SECOND;

/** Returns the container whose own command has made a call: no probe, `kubectl exec` or interactive shell. */
function containerBehind({ sim }: Cluster, { then }: NetTask) {
  if (then.what !== 'processes.answered') return undefined;
  const { id, pid } = then.data;
  const { processes, state } = (sim.actor(then.actor) as ContainerdActor).containerd;
  const process = processes.state.systems.get(id)?.system.processes.find((p) => p.pid === pid);
  if (process?.session !== 1 || awaitsDeletion(process)) return undefined;
  const spec = state.specs.get(id);
  return spec?.input && spec.command.length + spec.args.length <= 1 ? undefined : spec;
}

function workloadAt(cluster: Cluster, ip: string): string | undefined {
  for (const { machine } of cluster.kernels) {
    const uid = cluster.fabric.byName(machine)?.cni.ownerOf(ip);
    if (uid) return callerOf(cluster, machine, uid)?.workload;
  }
  return undefined;
}

function targetOf({ failure, host, port }: Pick<RefusedCall, 'failure' | 'host' | 'port'>): string {
  if (failure.is !== 'forbidden') return `${failure.is} ${host} ${port}`;
  const { verb, group, resource, subresource, namespace, path } = failure.access;
  return [verb, group, resource, subresource, namespace, path].join();
}

/** Returns the refused calls with one more. It counts a call at most once a second. */
export function withRefusal(
  all: readonly RefusedCall[],
  cluster: Cluster,
  task: NetTask,
  { failure, name }: Refusal,
): readonly RefusedCall[] {
  const { request, source, ip } = task;
  const spec = containerBehind(cluster, task);
  if (!spec || request.kind === 'relay') return all;
  // The policies are judged again for TCP only.
  if (failure.is === 'policy' && request.kind !== 'http' && request.kind !== 'dial') return all;
  const { now } = cluster.sim;
  const host = 'host' in request ? request.host : request.name;
  const call = { failure, name, host, ip, port: request.port, container: spec.name };
  const target = targetOf(call);
  const old = all.find(
    (c) => c.podUid === spec.podUid && c.container === spec.name && targetOf(c) === target,
  );
  if (old && now - old.last < SECOND) return all;
  const caller = old ?? callerOf(cluster, source.machine, spec.podUid);
  if (!caller) return all;
  const { first = now, last = now, pause = 0 } = old ?? {};
  const refused: RefusedCall = {
    ...caller,
    ...call,
    ownerUid:
      old?.ownerUid ?? storedObjects(cluster).get(caller.pod)?.metadata?.ownerReferences?.[0]?.uid,
    callee: failure.is === 'policy' ? workloadAt(cluster, failure.ip) : undefined,
    first,
    last: now,
    pause: Math.max(pause, now - last),
    repeatedAt: old?.repeatedAt ?? (now - first >= START_US ? now : undefined),
  };
  return [...all.filter((c) => c !== old), refused].slice(-REFUSED_MAX);
}
