import type { AppSocket } from '../../../protocol/application.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Stored } from '../../read/StoredObjects.ts';
import { uidOnNode } from '../../../engine/api/core/pod/mirror.ts';

/** A port on which a process of a Pod listens. */
export interface PodSocket extends AppSocket {
  /** The name of its container, and its program: `nginx`. */
  readonly container: string;
  readonly program: string;
}

/** Returns the ports on which a Pod's processes listen now, in ascending order. */
export function socketsOf(index: ClusterIndex, pod: Stored): readonly PodSocket[] {
  const runtime = index.cluster.runtimes[index.node(pod.spec?.nodeName).machine];
  if (!runtime?.up) return [];
  const { programs, state } = runtime.containerd;
  const found = new Map<number, PodSocket>();
  for (const { id, name } of state.pods.get(uidOnNode(pod))?.containers ?? []) {
    for (const { model, sockets } of programs.serversOf(id)) {
      for (const { port, loopback = false } of sockets) {
        if (found.get(port)?.loopback ?? true)
          found.set(port, { port, loopback, container: name, program: model });
      }
    }
  }
  return [...found.values()].sort((a, b) => a.port - b.port);
}

/** Returns the UDP ports of a Pod's processes. */
export function udpPortsOf(index: ClusterIndex, pod: Stored): readonly number[] {
  const runtime = index.cluster.runtimes[index.node(pod.spec?.nodeName).machine]?.containerd;
  const containers = runtime?.state.pods.get(uidOnNode(pod))?.containers ?? [];
  return containers.flatMap(({ id }) =>
    runtime!.programs.serversOf(id).flatMap((s) => s.udpPorts ?? []),
  );
}

/** Returns a number that changes when a process of the cluster opens or closes a port. */
export function socketsVersion({ cluster }: ClusterIndex): number {
  return cluster.runtimes.reduce((sum, r) => sum + r.containerd.state.servers.version, 0);
}
