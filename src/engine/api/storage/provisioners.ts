/** The provisioner's name in a StorageClass, such as `standard` in a new cluster. */
export const PROVISIONER = 'kubarium/local-path';

/** The annotation of a volume that names its provisioner. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';

/** The provisioners of kind, k3s, minikube and Docker Desktop work like the built-in one. */
const LOCAL_PROVISIONERS = new Set([
  PROVISIONER,
  'rancher.io/local-path',
  'k8s.io/minikube-hostpath',
  'docker.io/hostpath',
]);

/** Returns whether a name is that of a CSI driver. Its volumes are folders that every node can mount. */
export function isStorageDriver(name: string): boolean {
  return /^[\w.-]{1,63}$/.test(name) && /\bcsi\b|^driver\.longhorn\.io$/.test(name);
}

/** Returns whether the built-in provisioner serves the classes that name a provisioner. */
export function isServedProvisioner(name: string): boolean {
  return LOCAL_PROVISIONERS.has(name) || isStorageDriver(name);
}
