import { ADMIN_KUBECONFIG } from './Api.ts';

const copyLines = (indent: string): string => `${indent}mkdir -p $HOME/.kube
${indent}sudo cp -i ${ADMIN_KUBECONFIG} $HOME/.kube/config
${indent}sudo chown $(id -u):$(id -g) $HOME/.kube/config`;

/** The beginning of the last message of `init`. */
export const INITIALIZED = `
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

${copyLines('  ')}

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=${ADMIN_KUBECONFIG}

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

`;

/** Returns the part of that message about further control-plane nodes. */
export function controlPlaneAdvice(command: string, hasUploaded: boolean): string {
  const start = 'You can now join any number of control-plane nodes';
  if (!hasUploaded) {
    return `${start} by copying certificate authorities
and service account keys on each node and then running the following as root:

  ${command}

`;
  }
  return `${start} running the following command on each as root:

  ${command}

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.

`;
}

export const WORKER_JOINED = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`;

export const CONTROL_PLANE_JOINED = `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, you need to run the following as a regular user:

${copyLines('\t')}

Run 'kubectl get nodes' to see this node join the cluster.

`;

/** Returns the error of a join for which the cluster or the machine lacks something. */
export function unfitForControlPlane(reason: string): string {
  return `
One or more conditions for hosting a new control plane instance is not satisfied.

${reason}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`;
}

export const WAS_RESET = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`;
