import type { Pod } from '../api/core/pod/fields.ts';
import type { Reporter } from './Reporter.ts';

/**
 * The runtime's message until a CNI plugin is configured.
 * Models: pkg/kubelet/runtime.go, containerd cri
 */
export const NO_NETWORK =
  'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';

/**
 * Whether a Pod must wait for the node's network; records an Event if so. `hostNetwork` Pods do not
 * wait.
 * Models: pkg/kubelet/kubelet.go SyncPod
 */
export function waitsForNetwork(pod: Pod, networkReady: boolean, reporter: Reporter): boolean {
  if (networkReady || pod.spec?.hostNetwork === true) return false;
  reporter.record(pod, {
    type: 'Warning',
    reason: 'NetworkNotReady',
    message: `network is not ready: ${NO_NETWORK}`,
  });
  return true;
}
