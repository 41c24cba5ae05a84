import type { Node } from '../node/fields.ts';
import type { Pod } from './fields.ts';

/** The annotation with the origin of a static Pod. */
export const SOURCE = 'kubernetes.io/config.source';

/** The annotation that marks a mirror Pod. */
export const MIRROR = 'kubernetes.io/config.mirror';

/** The annotation with the uid that a static Pod has on its node. */
export const HASH = 'kubernetes.io/config.hash';

/** Returns the program of one of kubeadm's four static Pods, by the Pod's name; undefined for any other Pod. */
export function controlPlaneProgram({ metadata, spec }: Pod): string | undefined {
  const [, program, node] =
    /^(etcd|kube-(?:apiserver|controller-manager|scheduler))-(.+)/.exec(metadata?.name ?? '') ?? [];
  return metadata?.namespace === 'kube-system' && node === spec?.nodeName ? program : undefined;
}

/** Whether a Pod is the mirror of a manifest that a user has written. */
export function isFileMirror(pod: Pod): boolean {
  const annotations = pod.metadata?.annotations;
  const isMirror = annotations?.[MIRROR] !== undefined && annotations[SOURCE] === 'file';
  return isMirror && controlPlaneProgram(pod) === undefined;
}

/** Whether a kubelet has read a Pod from a file. */
export function isStaticPod({ metadata }: Pod): boolean {
  return metadata?.uid !== undefined && metadata.annotations?.[HASH] === metadata.uid;
}

/** Returns the uid under which a Pod's node runs it. That of a mirror is its static Pod's. */
export function uidOnNode({ metadata }: Pod): string {
  return metadata?.annotations?.[MIRROR] ?? metadata?.uid ?? '';
}

/** Returns the mirror of a static Pod, which belongs to its Node. */
export function mirrorOf({ metadata, spec }: Pod, node: Node): Pod {
  const { uid, annotations, ...own } = metadata!;
  const { name, uid: ownerUid } = node.metadata!;
  const owner = { apiVersion: 'v1', kind: 'Node', name, uid: ownerUid, controller: true };
  return {
    metadata: { ...own, annotations: { ...annotations, [MIRROR]: uid! }, ownerReferences: [owner] },
    spec,
  } as Pod;
}

/** Whether a Pod is a mirror for which the runtime has no containers. */
export function isInertMirror(p: Pod): boolean {
  return p.metadata?.annotations?.[MIRROR] !== undefined && !isFileMirror(p);
}
