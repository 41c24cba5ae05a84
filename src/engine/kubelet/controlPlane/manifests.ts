import { MANIFEST_FOLDER } from '../../api/ClusterCommand.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { controlPlaneProgram } from '../../api/core/pod/mirror.ts';
import { decode } from '../../api/fields/decode.ts';
import { kindOfResource } from '../../api/kinds.ts';
import { hashHex, hashValue } from '../../sim/hash.ts';
import type { ControlPlaneManifest } from './staticSpec.ts';
import { keyOfObject } from '../../client/Informer.ts';

/** Manifests by program. */
export type ControlPlaneManifests = ReadonlyMap<string, ControlPlaneManifest>;

/** The order in which they start. */
export const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

const hashes = new WeakMap<Pod, string>();

/** Returns a hash that is the same for an installed Pod and for the Pod that is read from its file. */
function hashOf(pod: Pod): string {
  if (!hashes.has(pod)) {
    const kind = kindOfResource('v1', 'pods')!;
    const { tolerations: _, ...own } = pod.spec!;
    const { spec } = kind.defaults(decode(kind.fields, { spec: own }).value as Pod) as Pod;
    const { labels = {}, annotations = {} } = pod.metadata!;
    const written = Object.entries(annotations).filter(([key]) => !key.includes('/config.'));
    hashes.set(pod, hashHex(hashValue([labels, written, spec])).repeat(2));
  }
  return hashes.get(pod)!;
}

/**
 * Returns the control plane's Pods among those of a folder. Of two files with the same Pod the later
 * one counts, so a backup in the folder hides the file that it copies.
 */
export function controlPlaneManifests(
  files: readonly { readonly pod: Pod; readonly path?: string }[],
): ControlPlaneManifests {
  return new Map(
    PROGRAMS.flatMap((program) => {
      const { pod, path = `${MANIFEST_FOLDER}/${program}.yaml` } =
        files.findLast((file) => controlPlaneProgram(file.pod) === program) ?? {};
      return pod
        ? [[program, { pod, key: keyOfObject(pod), path, hash: hashOf(pod) }] as const]
        : [];
    }),
  );
}
