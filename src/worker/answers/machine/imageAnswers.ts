import { retiredImage } from '../../../engine/api/helpers/retiredImage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { isPulledByNodes } from '../../../engine/runtime/described/describedImages.ts';
import { ownNames, pullFromRegistry } from '../../../engine/runtime/docker/registries.ts';
import { hasOpenPorts } from '../../../engine/runtime/hasOpenPorts.ts';
import { lookUpImage } from '../../../engine/runtime/images/registry.ts';
import { fullImageName, imageNameError } from '../../../engine/runtime/images/imageName.ts';
import type { ContainerView, ImageNote } from '../../../protocol/imageAnswers.ts';

/** Returns a note for each well-formed name that is retired, or neither in the catalogue nor built with `docker`. */
export function imageNotes(cluster: Cluster, images: readonly string[]): readonly ImageNote[] {
  const { docker } = cluster.runtimes[0]!.containerd.state;
  return images.flatMap((image): ImageNote | [] => {
    if (imageNameError(image) !== undefined) return [];
    const own = ownNames(docker, image);
    const { built, error } = pullFromRegistry(cluster.sim, { image, hasCredentials: true });
    if (built || own.includes(fullImageName(image))) return [];
    if (error && own.length > 0) return { image, kind: 'noTag' };
    const { kind, ...more } = lookUpImage(image);
    if (kind === 'private' && isPulledByNodes(cluster.sim, image))
      return { image, kind: 'standIn' };
    if (kind !== 'known') return { image, kind, ...more };
    const retired = retiredImage(fullImageName(image));
    return retired ? { image, kind: retired.kind } : [];
  });
}

/** Returns the ports of a running container; undefined when it does not run. */
export function containerView(cluster: Cluster, id: string): ContainerView | undefined {
  const runtime = cluster.runtimes.find((r) => r.containerd.container(id))?.containerd;
  if (runtime?.container(id)?.state !== 'running') return undefined;
  const { programs, state } = runtime;
  const { ports, podUid } = state.specs.get(id)!;
  const servers = programs.serversOf(id).filter(hasOpenPorts);
  const sockets = servers.flatMap((server) => server.sockets);
  return {
    listening: [...new Set(sockets.map((s) => `${s.loopback ? '127.0.0.1:' : ''}${s.port}`))],
    ...(servers.some((server) => server.anyPort) && { anyPort: true }),
    closed: ports.filter((port) => !programs.find(podUid, port)),
  };
}
