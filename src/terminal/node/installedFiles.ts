import { MANIFEST_FOLDER } from '../../engine/api/ClusterCommand.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { MachineView } from '../../protocol/machine.ts';
import { CLUSTER_CA, DAY_US, toPem } from '../../kubectl/pki/placeholders.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import { mapAt, textAt } from '../../kubectl/print/read.ts';
import { DATABASE_IN_USE, ETCD_DATABASE, ETCD_DIRECTORY } from '../../engine/api/etcdFiles.ts';

const PKI = '/etc/kubernetes/pki';
const ETCD_CA = '/CN=etcd-ca';

/** The settings that kubeadm writes and that hold for the simulated kubelet. */
const KUBELET_CONFIG = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  clusterDNS: ['10.96.0.10'],
  clusterDomain: 'cluster.local',
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  staticPodPath: MANIFEST_FOLDER,
};

function manifestOf(pod: KubeObject): readonly [string, string] {
  const name = textAt(pod, 'metadata.labels.component');
  const { nodeName: _, tolerations: __, ...spec } = mapAt(pod, 'spec');
  const manifest = { apiVersion: 'v1', kind: 'Pod', metadata: { ...pod.metadata, name }, spec };
  return [`${MANIFEST_FOLDER}/${name}.yaml`, goYaml(manifest)];
}

/** Returns the files that kubeadm leaves on a machine, by path. */
export function installedFiles({
  name,
  controlPlane,
  installedAt: from,
}: MachineView): Map<string, string> {
  const pair = (subject: string, issuer = CLUSTER_CA) => {
    const until = from + (subject === issuer ? 3650 : 365) * DAY_US;
    const crt = toPem('CERTIFICATE', { key: subject, subject, issuer, from, until });
    return { crt, key: toPem('PRIVATE KEY', { key: subject }) };
  };
  const kubelet = pair(`/O=system:nodes/CN=system:node:${name}`);
  const files = new Map([
    ['/etc/hostname', `${name}\n`],
    ['/var/lib/kubelet/config.yaml', goYaml(KUBELET_CONFIG)],
    ['/var/lib/kubelet/pki/kubelet-client-current.pem', kubelet.crt + kubelet.key],
    [`${PKI}/ca.crt`, pair(CLUSTER_CA).crt],
    ...controlPlane.map(manifestOf),
  ]);
  if (controlPlane.length === 0) return files;
  files.set(ETCD_DIRECTORY + ETCD_DATABASE, DATABASE_IN_USE);
  const pairs = {
    ca: pair(CLUSTER_CA),
    apiserver: pair('/CN=kube-apiserver'),
    'apiserver-etcd-client': pair('/CN=kube-apiserver-etcd-client', ETCD_CA),
    'etcd/ca': pair(ETCD_CA, ETCD_CA),
    'etcd/server': pair(`/CN=${name}`, ETCD_CA),
    'etcd/peer': pair(`/CN=${name}`, ETCD_CA),
    'etcd/healthcheck-client': pair('/CN=kube-etcd-healthcheck-client', ETCD_CA),
  };
  for (const [base, { crt, key }] of Object.entries(pairs))
    files.set(`${PKI}/${base}.crt`, crt).set(`${PKI}/${base}.key`, key);
  return files;
}
