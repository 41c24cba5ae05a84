/** The provisioner's name in a StorageClass, such as `standard` in a new cluster. */
export const PROVISIONER = 'kubarium/local-path';

/** The annotation of a volume that names its provisioner. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';

/** Common CSI drivers of network storage. Their volumes are folders that every node can mount. */
export const NETWORK_DRIVERS = new Set([
  'ebs.csi.aws.com',
  'efs.csi.aws.com',
  'pd.csi.storage.gke.io',
  'filestore.csi.storage.gke.io',
  'disk.csi.azure.com',
  'file.csi.azure.com',
  'driver.longhorn.io',
  'nfs.csi.k8s.io',
]);

/** It also serves classes that were written for those drivers, and for kind, k3s, minikube and Docker Desktop. */
export const PROVISIONERS = new Set([
  PROVISIONER,
  'rancher.io/local-path',
  'k8s.io/minikube-hostpath',
  'docker.io/hostpath',
  ...NETWORK_DRIVERS,
]);
