import { MANIFEST_FOLDER } from './ClusterCommand.ts';
import { PKI_FOLDER, RUNTIME_ENDPOINT } from './nodePaths.ts';

/** The address of the Service `kube-dns`. */
export const CLUSTER_DNS = '10.96.0.10';

export const CLUSTER_DOMAIN = 'cluster.local';

/** Durations that kubeadm writes as `0s`, which the kubelet replaces with its defaults. */
const UNSET = `cpuManagerReconcilePeriod evictionPressureTransitionPeriod fileCheckFrequency
httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency
nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod shutdownGracePeriodCriticalPods
streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod`;

/** The KubeletConfiguration that kubeadm writes. Models: cmd/kubeadm/app/componentconfigs/kubelet.go */
export const KUBEADM_KUBELET_CONFIG: Readonly<Record<string, unknown>> = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  authentication: {
    anonymous: { enabled: false },
    webhook: { cacheTTL: '0s', enabled: true },
    x509: { clientCAFile: `${PKI_FOLDER}/ca.crt` },
  },
  authorization: {
    mode: 'Webhook',
    webhook: { cacheAuthorizedTTL: '0s', cacheUnauthorizedTTL: '0s' },
  },
  cgroupDriver: 'systemd',
  clusterDNS: [CLUSTER_DNS],
  clusterDomain: CLUSTER_DOMAIN,
  containerRuntimeEndpoint: RUNTIME_ENDPOINT,
  crashLoopBackOff: {},
  healthzBindAddress: '127.0.0.1',
  healthzPort: 10_248,
  logging: {
    flushFrequency: 0,
    options: { json: { infoBufferSize: '0' }, text: { infoBufferSize: '0' } },
    verbosity: 0,
  },
  memorySwap: {},
  rotateCertificates: true,
  staticPodPath: MANIFEST_FOLDER,
  ...Object.fromEntries(UNSET.split(/\s/).map((key) => [key, '0s'])),
};

/** Returns whether a kubelet may set a label of its node. Models: kubelet/pkg/apis/well_known_labels.go */
export function isKubeletLabel(key: string): boolean {
  return (
    !/^(?:.*\.)?(?:kubernetes|k8s)\.io\//.test(key) ||
    /^(?:.*\.)?(?:kubelet|node)\.kubernetes\.io\//.test(key) ||
    /^(?:beta\.)?kubernetes\.io\/(?:os|arch)$|^kubernetes\.io\/hostname$/.test(key) ||
    /^(?:topology|failure-domain\.beta)\.kubernetes\.io\/(?:zone|region)$/.test(key) ||
    key === 'beta.kubernetes.io/instance-type'
  );
}
