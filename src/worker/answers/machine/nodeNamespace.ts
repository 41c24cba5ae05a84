import type { NetworkNamespace } from '../../../engine/network/interfaces/NetworkNamespace.ts';
import { networkNamespace } from '../../../engine/runtime/networkNamespace.ts';
import type { Run } from '../../run/Run.ts';

/** Returns the interfaces, routes and sockets of a node, or undefined if there is no such node. */
export function nodeNamespace(
  { cluster }: Run,
  { node }: { readonly node: string },
): NetworkNamespace | undefined {
  if (!cluster.fabric.byName(node)) return undefined;
  const i = cluster.machines.findIndex((m) => m.name === node);
  return networkNamespace(
    cluster.kernels[i]!,
    '',
    cluster.runtimes[i]!.containerd.programs.serversIn('host'),
  );
}
