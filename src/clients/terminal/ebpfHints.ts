import { EBPF_AGENT_FILE } from '../../engine/api/nodePaths.ts';

/** Returns the hint for a new cluster without kube-proxy. `machine` has the agent's manifest. */
export function noProxyHint(machine: string): string {
  return `hint: without kube-proxy, Services and DNS do not work. To install the eBPF agent instead, run: ssh ${machine} cat ${EBPF_AGENT_FILE} | kubectl apply -f -\n`;
}

/** For a user who has given kube-proxy the mode `ebpf`. */
export const NO_PROXY_MODE_HINT =
  'hint: ebpf is not a mode of kube-proxy, but an agent that replaces it. Choose ebpf in the Traffic view, or create a cluster with "kubeProxyMode: none" in kind and install the agent there\n';

/** For a user who has asked minikube for Cilium. */
export const CILIUM_HINT =
  'hint: minikube keeps kube-proxy beside Cilium, and only the VXLAN network is modelled. To replace kube-proxy as Cilium can, choose ebpf in the Traffic view\n';
