import { firstMachineName } from '../../../engine/api/machines.ts';
import type { Clusters } from '../Clusters.ts';

/** Returns the node on which `kubeadm init` ran. A node's tools and docker run there outside of `ssh`. */
export function firstNode({ clusters }: { readonly clusters?: Clusters | undefined }): string {
  return firstMachineName((name) => clusters?.hasMachine(name) === true);
}
