import type { Cluster } from '../engine/Cluster.ts';
import { imageCode } from '../engine/kubelet/imageCode.ts';
import { imageNameError } from '../engine/kubelet/images/imageName.ts';
import type { ContainerView, ImageNote } from '../protocol/imageAnswers.ts';

/** Returns a note for each well-formed name that is not an image of the catalogue. */
export function imageNotes(images: readonly string[]): readonly ImageNote[] {
  return images.flatMap((image) => {
    if (imageNameError(image) !== undefined) return [];
    const { kind, ...more } = imageCode().lookUpImage(image);
    return kind === 'known' ? [] : [{ image, kind, ...more }];
  });
}

/** Returns the ports of a running container; undefined when it does not run. */
export function containerView(cluster: Cluster, id: string): ContainerView | undefined {
  const runtime = cluster.runtimes.find((r) => r.containerd.container(id))?.containerd;
  if (runtime?.container(id)?.state !== 'running') return undefined;
  const { programs, state } = runtime;
  const { ports, podUid } = state.specs.get(id)!;
  const sockets = programs.serversOf(id).flatMap((server) => server.sockets);
  return {
    listening: [...new Set(sockets.map((s) => `${s.loopback ? '127.0.0.1:' : ''}${s.port}`))],
    closed: ports.filter((port) => !programs.find(podUid, port)),
  };
}
