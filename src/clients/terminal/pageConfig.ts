import { CLUSTER_ENDPOINT } from '../../engine/api/kubeconfig/clusterEndpoint.ts';
import type { KubeConfig } from '../kubectl/cli/Command.ts';
import { ADMINISTRATOR } from '../../engine/api/kubeconfig/administrator.ts';

/** Returns the kubeconfig of the page's user. */
export function pageConfig(namespace = 'default'): KubeConfig {
  return {
    context: 'kubarium',
    cluster: 'kubarium',
    user: ADMINISTRATOR.username,
    server: CLUSTER_ENDPOINT,
    namespace,
  };
}
