import type { ClusterConfig } from '../api/ClusterConfig.ts';
import { CNI_CONFIG } from '../api/cniConfig.ts';
import { proxyConfigText, proxyKubeconfigText } from '../api/proxyDefaults.ts';
import { CLUSTER_DNS } from '../api/kubeletDefaults.ts';
import { SERVICE_CIDR } from '../api/core/service/serviceRange.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { AUTHORITY_PEM } from '../api/certificates/placeholders.ts';
import { API_PORT, CLUSTER_ENDPOINT, ENDPOINT_IP } from '../api/kubeconfig/clusterEndpoint.ts';
import { isOld } from '../api/oldNumbers.ts';
import {
  CLUSTER_ADMINS,
  clusterInfo,
  joinRights,
  kubeletConfig,
} from '../api/kubeadm/joinManifests.ts';
import type { Manifest } from '../api/kubeadm/Manifest.ts';
import { configMap } from '../api/kubeadm/Manifest.ts';
import { KUBERNETES_VERSION } from '../api/release.ts';

const REGISTRY = 'registry.k8s.io';

/** What `kubeadm init` was given. */
export interface ClusterSettings {
  readonly version: string;
  /** `--control-plane-endpoint`, or ''. */
  readonly endpoint: string;
  /** `--pod-network-cidr`, or ''. */
  readonly podSubnet: string;
}

/** Returns the images that go with a release of 1.35 or 1.36, beside those of the control plane. */
export function releaseImages(version: string) {
  const old = isOld(version);
  return {
    proxy: `${REGISTRY}/kube-proxy:${version}`,
    coredns: `${REGISTRY}/coredns/coredns:${old ? 'v1.13.1' : 'v1.14.2'}`,
    pause: `${REGISTRY}/pause:${old ? '3.10.1' : '3.10.2'}`,
    etcd: `${REGISTRY}/etcd:${old ? '3.6.6-0' : '3.6.8-0'}`,
  };
}

/** Ours: routes between the nodes' ranges, one hop of encapsulation. */
const CNI_IMAGE = 'docker.io/kubarium/overlay-cni:v1.0.0';

/** Ours: serves Services as Cilium's replacement of kube-proxy does. */
const EBPF_AGENT_IMAGE = 'docker.io/kubarium/ebpf-agent:v1.0.0';

const SYSTEM = '/api/v1/namespaces/kube-system';
const APPS = '/apis/apps/v1/namespaces/kube-system';
const LINUX = { 'kubernetes.io/os': 'linux' };
const ALL_TAINTS = [{ operator: 'Exists' }];

function serviceAccount(name: string): Manifest {
  const metadata = { name, namespace: 'kube-system' };
  return { path: `${SYSTEM}/serviceaccounts`, object: { metadata } };
}

function clusterConfiguration(
  { version, endpoint, podSubnet }: ClusterSettings,
  hasProxy: boolean,
): string {
  return `apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes${endpoint && `\ncontrolPlaneEndpoint: ${endpoint}`}
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: ${REGISTRY}
kind: ClusterConfiguration
kubernetesVersion: ${version}
networking:
  dnsDomain: cluster.local${podSubnet && `\n  podSubnet: ${podSubnet}`}
  serviceSubnet: ${SERVICE_CIDR}
proxy:${hasProxy ? ' {}' : '\n  disabled: true'}
scheduler: {}
`;
}

const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
`;

/** A DaemonSet whose Pods live in the node's own network, on every node whatever its taints. */
function nodeAgent(name: string, image: string, pod: object, container: object): Manifest {
  const labels = { 'k8s-app': name };
  const spec = {
    priorityClassName: 'system-node-critical',
    serviceAccountName: name,
    hostNetwork: true,
    nodeSelector: LINUX,
    tolerations: ALL_TAINTS,
    ...pod,
    containers: [{ name, image, imagePullPolicy: 'IfNotPresent', ...container }],
  };
  return {
    path: `${APPS}/daemonsets`,
    object: {
      metadata: { name, namespace: 'kube-system', labels },
      spec: {
        selector: { matchLabels: labels },
        updateStrategy: { type: 'RollingUpdate' },
        template: { metadata: { labels }, spec },
      },
    } as KubeObject,
  };
}

const kubeProxy = (image: string): Manifest =>
  nodeAgent(
    'kube-proxy',
    image,
    {
      volumes: [
        { name: 'kube-proxy', configMap: { name: 'kube-proxy' } },
        { name: 'xtables-lock', hostPath: { path: '/run/xtables.lock', type: 'FileOrCreate' } },
        { name: 'lib-modules', hostPath: { path: '/lib/modules' } },
      ],
    },
    {
      command: [
        '/usr/local/bin/kube-proxy',
        '--config=/var/lib/kube-proxy/config.conf',
        '--hostname-override=$(NODE_NAME)',
      ],
      env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
      securityContext: { privileged: true },
      volumeMounts: [
        { name: 'kube-proxy', mountPath: '/var/lib/kube-proxy' },
        { name: 'xtables-lock', mountPath: '/run/xtables.lock' },
        { name: 'lib-modules', mountPath: '/lib/modules', readOnly: true },
      ],
    },
  );

const CNI = nodeAgent(
  'overlay-cni',
  CNI_IMAGE,
  {
    volumes: [
      { name: 'cni', hostPath: { path: '/etc/cni/net.d' } },
      { name: 'config', configMap: { name: 'overlay-cni' } },
    ],
  },
  {
    resources: {
      requests: { cpu: '100m', memory: '50Mi' },
      limits: { memory: '50Mi' },
    },
    securityContext: { capabilities: { add: ['NET_RAW', 'NET_ADMIN'] } },
    volumeMounts: [
      { name: 'cni', mountPath: '/etc/cni/net.d' },
      { name: 'config', mountPath: '/etc/overlay-cni' },
    ],
  },
);

const DNS_LABELS = { 'k8s-app': 'kube-dns' };

const DNS_SERVICE: Manifest = {
  path: `${SYSTEM}/services`,
  object: {
    metadata: {
      name: 'kube-dns',
      namespace: 'kube-system',
      labels: {
        ...DNS_LABELS,
        'kubernetes.io/cluster-service': 'true',
        'kubernetes.io/name': 'CoreDNS',
      },
      annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
    },
    spec: {
      clusterIP: CLUSTER_DNS,
      ports: [
        { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
        { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
        { name: 'metrics', port: 9153, protocol: 'TCP', targetPort: 9153 },
      ],
      selector: DNS_LABELS,
    },
  } as KubeObject,
};

const COREDNS_CONTAINER = {
  name: 'coredns',
  imagePullPolicy: 'IfNotPresent',
  args: ['-conf', '/etc/coredns/Corefile'],
  resources: { limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' } },
  volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
  ports: [
    { containerPort: 53, name: 'dns', protocol: 'UDP' },
    { containerPort: 53, name: 'dns-tcp', protocol: 'TCP' },
    { containerPort: 9153, name: 'metrics', protocol: 'TCP' },
    { containerPort: 8080, name: 'liveness-probe', protocol: 'TCP' },
    { containerPort: 8181, name: 'readiness-probe', protocol: 'TCP' },
  ],
  livenessProbe: {
    httpGet: { path: '/health', port: 'liveness-probe', scheme: 'HTTP' },
    initialDelaySeconds: 60,
    timeoutSeconds: 5,
    successThreshold: 1,
    failureThreshold: 5,
  },
  readinessProbe: { httpGet: { path: '/ready', port: 'readiness-probe', scheme: 'HTTP' } },
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
    readOnlyRootFilesystem: true,
  },
};

const coreDns = (image: string): Manifest => ({
  needsNodes: true,
  path: `${APPS}/deployments`,
  object: {
    metadata: { name: 'coredns', namespace: 'kube-system', labels: DNS_LABELS },
    spec: {
      replicas: 2,
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      selector: { matchLabels: DNS_LABELS },
      template: {
        metadata: { labels: DNS_LABELS },
        spec: {
          priorityClassName: 'system-cluster-critical',
          serviceAccountName: 'coredns',
          affinity: {
            podAntiAffinity: {
              preferredDuringSchedulingIgnoredDuringExecution: [
                {
                  weight: 100,
                  podAffinityTerm: {
                    labelSelector: {
                      matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }],
                    },
                    topologyKey: 'kubernetes.io/hostname',
                  },
                },
              ],
            },
          },
          tolerations: [
            { key: 'CriticalAddonsOnly', operator: 'Exists' },
            { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
          ],
          nodeSelector: LINUX,
          dnsPolicy: 'Default',
          containers: [{ ...COREDNS_CONTAINER, image }],
          volumes: [
            {
              name: 'config-volume',
              configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] },
            },
          ],
        },
      },
    },
  } as KubeObject,
});

/** Claims without a class get this one: a folder on the node of the Pod that needs it first. */
const STANDARD_CLASS: Manifest = {
  path: '/apis/storage.k8s.io/v1/storageclasses',
  object: {
    metadata: {
      name: 'standard',
      annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
    },
    provisioner: 'kubarium/local-path',
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'WaitForFirstConsumer',
  } as KubeObject,
};

/** Returns the ConfigMap `kubeadm-config`. Models: cmd/kubeadm/app/phases/uploadconfig */
export function kubeadmConfig(s: ClusterSettings, hasProxy = true): Manifest {
  const data = { ClusterConfiguration: clusterConfiguration(s, hasProxy) };
  return configMap('kube-system', 'kubeadm-config', data);
}

/** Returns the objects of CoreDNS, its Deployment last. Models: cmd/kubeadm/app/phases/addons/dns */
export function dnsAddon({ version }: ClusterSettings): readonly Manifest[] {
  const config = configMap('kube-system', 'coredns', { Corefile: COREFILE });
  return [serviceAccount('coredns'), config, DNS_SERVICE, coreDns(releaseImages(version).coredns)];
}

/** Returns the objects of kube-proxy, its DaemonSet last. Models: cmd/kubeadm/app/phases/addons/proxy */
export function proxyAddon(
  { version, podSubnet }: Pick<ClusterSettings, 'version' | 'podSubnet'>,
  server: string,
  edit = (file: string) => file,
): readonly Manifest[] {
  const data = {
    'config.conf': edit(proxyConfigText(podSubnet)),
    'kubeconfig.conf': proxyKubeconfigText(server),
  };
  const config = configMap('kube-system', 'kube-proxy', data, { app: 'kube-proxy' });
  return [serviceAccount('kube-proxy'), config, kubeProxy(releaseImages(version).proxy)];
}

/** Returns the objects of the agent that replaces kube-proxy, for the API server at an address. */
export function ebpfAgentAddon(host: string, port: string): readonly Manifest[] {
  const agent = nodeAgent(
    'ebpf-agent',
    EBPF_AGENT_IMAGE,
    {
      volumes: [{ name: 'bpf-maps', hostPath: { path: '/sys/fs/bpf', type: 'DirectoryOrCreate' } }],
    },
    {
      env: [
        { name: 'KUBERNETES_SERVICE_HOST', value: host },
        { name: 'KUBERNETES_SERVICE_PORT', value: port },
      ],
      securityContext: { privileged: true },
      volumeMounts: [{ name: 'bpf-maps', mountPath: '/sys/fs/bpf' }],
    },
  );
  return [serviceAccount('ebpf-agent'), agent];
}

/** The objects of the Pod network, without which no node is ready. */
export const POD_NETWORK: readonly Manifest[] = [
  serviceAccount('overlay-cni'),
  configMap('kube-system', 'overlay-cni', { '10-overlay.conflist': CNI_CONFIG }),
  CNI,
];

/**
 * Returns the initial objects of a cluster that boots with nodes, in this order: the uploads of
 * `kubeadm init`, its two add-ons, a CNI plugin and a StorageClass; CoreDNS' Pods come last.
 */
export function bootManifests(
  config: Pick<ClusterConfig, 'version' | 'prepared' | 'kubeProxy'>,
  podSubnet: string,
) {
  const { version = KUBERNETES_VERSION, kubeProxy: hasProxy = true } = config;
  const settings = { version, endpoint: `${ENDPOINT_IP}:${API_PORT}`, podSubnet };
  // Other clusters get the objects for joining from the first run of kubeadm.
  const forJoining = config.prepared || isOld(version) ? [kubeletConfig(), ...joinRights()] : [];
  const dns = dnsAddon(settings);
  return [
    CLUSTER_ADMINS,
    kubeadmConfig(settings, hasProxy),
    clusterInfo(CLUSTER_ENDPOINT, AUTHORITY_PEM),
    ...forJoining,
    ...dns.slice(0, -1),
    ...(hasProxy ? proxyAddon(settings, CLUSTER_ENDPOINT) : []),
    ...POD_NETWORK,
    STANDARD_CLASS,
    dns.at(-1)!,
  ];
}

/** Returns the images that are on every machine's disk before its kubelet starts, as `kubeadm config images pull` leaves them. */
export function systemImages(version = KUBERNETES_VERSION): readonly string[] {
  const { pause, proxy, coredns } = releaseImages(version);
  return [pause, proxy, coredns, CNI_IMAGE];
}
