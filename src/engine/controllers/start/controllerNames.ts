/** The controllers of kube-controller-manager without `-controller`, each with its older name after `=` where that differs. */
const CONTROLLERS = `bootstrap-signer=bootstrapsigner certificatesigningrequest-approving=csrapproving
  certificatesigningrequest-cleaner=csrcleaner certificatesigningrequest-signing=csrsigning cloud-node-lifecycle
  clusterrole-aggregation cronjob daemonset deployment device-taint-eviction= disruption endpoints=endpoint endpointslice
  endpointslice-mirroring=endpointslicemirroring ephemeral-volume garbage-collector=garbagecollector
  horizontal-pod-autoscaler=horizontalpodautoscaling job kube-apiserver-serving-clustertrustbundle-publisher=
  legacy-serviceaccount-token-cleaner=legacy-service-account-token-cleaner namespace node-ipam=nodeipam
  node-lifecycle=nodelifecycle node-route=route persistentvolume-attach-detach=attachdetach persistentvolume-binder
  persistentvolume-expander persistentvolume-protection=pv-protection persistentvolumeclaim-protection=pvc-protection
  pod-garbage-collector=podgc podcertificaterequest-cleaner= podgroup-protection= replicaset replicationcontroller
  resourceclaim=resource-claim-controller resourcepoolstatusrequest= resourcequota
  root-ca-certificate-publisher=root-ca-cert-publisher selinux-warning= service-cidr= service-lb=service serviceaccount
  serviceaccount-token statefulset storage-version-migrator=svm storageversion-garbage-collector=storage-version-gc
  taint-eviction= token-cleaner=tokencleaner ttl ttl-after-finished validatingadmissionpolicy-status=
  volumeattributesclass-protection=`;

const OFF_BY_DEFAULT = /^(?:bootstrap-signer|token-cleaner|selinux-warning)-/;

/** Returns the present name of a controller; undefined for an unknown one. */
export function controllerName(given: string): string | undefined {
  for (const word of CONTROLLERS.split(/\s+/)) {
    const [stem = '', alias = stem] = word.split('=');
    if (given === `${stem}-controller` || (alias !== '' && given === alias))
      return `${stem}-controller`;
  }
  return undefined;
}

/** Returns whether the items of `--controllers`, with present names, select a controller. The first mention counts. */
export function isSelected(name: string, items: readonly string[]): boolean {
  const mention = items.find((item) => item === name || item === `-${name}`);
  return mention === undefined
    ? items.includes('*') && !OFF_BY_DEFAULT.test(name)
    : mention === name;
}
