/**
 * Parts of each program in state version 1, whose snapshots do not name them, in their order.
 * `job+` expands to the four parts of the job controller, `job++` to these and its expectations.
 */
const PARTS: Readonly<Record<string, string>> = {
  etcd: 'etcd',
  'kube-apiserver': 'etcdClient kubeletClient apiserver compactor api definitions kubernetes',
  'kube-controller-manager': `
    manager api replication++ replicationcontrollers pods endpoints+ services endpoints
    endpointslice+ endpointslices nodes pod-garbage-collector+ resourcequota+ resourcequotas
    controllerrevisions daemonsets deployments replicasets statefulsets horizontalpodautoscalers
    cronjobs jobs leases configmaps limitranges persistentvolumeclaims podtemplates secrets
    serviceaccounts ingresses networkpolicies poddisruptionbudgets roles rolebindings
    csistoragecapacities namespace+ namespaces serviceaccount+ garbage-collector+
    persistentvolumes ingressclasses runtimeclasses clusterroles clusterrolebindings
    priorityclasses csidrivers csinodes storageclasses volumeattachments
    customresourcedefinitions validatingadmissionpolicies validatingadmissionpolicybindings
    daemonset++ job++ deployment+ replicaset++ statefulset++ node-ipam+ node-lifecycle+
    taint-eviction+ horizontal-pod-autoscaler+ disruption+ cronjob+ persistentvolume-binder+
    persistentvolumeclaim-protection+ persistentvolume-protection+ ttl+ ttl-after-finished+
    root-ca-certificate-publisher+ leaderEvents elector`,
  'kube-scheduler': `
    api pods nodes persistentvolumeclaims persistentvolumes storageclasses csinodes csidrivers
    csistoragecapacities volumeattachments services replicationcontrollers replicasets
    statefulsets namespaces poddisruptionbudgets scheduler events decisions queue preemption
    binding leaderEvents elector`,
  containerd: 'cni containerd processes',
  kubelet: `
    api pods node events runtimeConfig nodeLease nodeStatus pleg podWorkers status prober hooks
    killer images volumes services starter resizer workers eviction kubelet static server`,
  kernel: 'kernel firewall sockets clients loads traffic',
  'kube-proxy': 'api services slices node portals ports events proxier health',
  coredns: 'api services slices namespaces dns',
  'overlay-cni': 'api installer policies pods namespaces policyAgent',
  'nginx-ingress-controller': 'api ingresses classes services slices events ingress status',
  kubectl: 'api kubectl kubeadm',
  'cloud-controller-manager': `
    api events services nodes slices balancers queue provisionerEvents claims volumes
    provisioner`,
};

const OF_CONTROLLER = ['', 'Client', 'Events', 'Queue', 'Expectations'];

/** Names of a program's parts in state version 1: of `kubelet`, `kube-scheduler` … */
export function partsOf1(program: string): readonly string[] {
  return (PARTS[program] ?? '')
    .trim()
    .split(/\s+/)
    .flatMap((word) => {
      const [name, ...plus] = word.split('+');
      if (plus.length === 0) return [word];
      return OF_CONTROLLER.slice(0, 3 + plus.length).map((p) => `${name}-controller${p}`);
    });
}
