import type { KubeConfig } from '../kubectl/cli/Command.ts';

/** Returns the kubeconfig of the page's user. */
export function pageConfig(namespace = 'default'): KubeConfig {
  return {
    context: 'kubarium',
    cluster: 'kubarium',
    user: 'kubernetes-admin',
    server: 'https://10.0.0.10:6443',
    namespace,
  };
}
