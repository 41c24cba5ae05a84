import { PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import {
  clusterInfo,
  joinRights,
  kubeletConfig,
} from '../../../../engine/api/kubeadm/joinManifests.ts';
import type { Manifest } from '../../../../engine/api/kubeadm/Manifest.ts';
import { configMap } from '../../../../engine/api/kubeadm/Manifest.ts';
import { dnsAddon, proxyAddon } from '../../../../engine/bootstrap/manifests.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { isTrue, labelsAt, mapAt, numberAt } from '../../../kubectl/print/read.ts';
import type { Api } from './Api.ts';
import { endpointUrl, overlaid, settingsOf, yamlMap } from './configuration.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

const RULES = [
  'Node Bootstrap tokens to get nodes',
  'Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials',
  'the csrapprover controller automatically approve CSRs from a Node Bootstrap Token',
  'certificate rotation for all node client certificates in the cluster',
  'the API server kubelet client certificate to access the kubelet API',
];

const pathOf = ({ path, object }: Manifest): string => `${path}/${object.metadata!.name}`;

export async function uploadClusterConfig(run: KubeadmRun, api: Api, cluster: Json) {
  run.say(
    'upload-config',
    'Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
  );
  await api.put([
    configMap('kube-system', 'kubeadm-config', { ClusterConfiguration: goYaml(cluster) }),
  ]);
}

export async function uploadKubeletConfig(run: KubeadmRun, api: Api, kubelet: Json) {
  run.say(
    'kubelet',
    'Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
  );
  await api.put([kubeletConfig(kubelet)]);
}

/** Stores the configurations of kubeadm and of the kubelets in the cluster. */
export async function uploadConfig(run: KubeadmRun, api: Api, cluster: Json, kubelet: Json) {
  await uploadClusterConfig(run, api, cluster);
  await uploadKubeletConfig(run, api, kubelet);
}

/** Creates the roles and bindings with which machines join. */
export async function grantJoinRights(run: KubeadmRun, api: Api): Promise<void> {
  await api.put(joinRights());
  run.say('bootstrap-token', ...RULES.map((rule) => `Configured RBAC rules to allow ${rule}`));
}

export async function publishClusterInfo(run: KubeadmRun, api: Api): Promise<void> {
  run.say(
    'bootstrap-token',
    'Creating the "cluster-info" ConfigMap in the "kube-public" namespace',
  );
  await api.put([clusterInfo(api.config.server, run.disk.text(`${PKI_FOLDER}/ca.crt`)!)]);
}

/** Creates CoreDNS or replaces its Deployment. An existing Corefile and number of replicas stay. */
async function applyDns(api: Api, cluster: Json): Promise<void> {
  const objects = dnsAddon(settingsOf(cluster));
  const deployment = objects.at(-1)!;
  const replicas = numberAt(await api.find(pathOf(deployment)), 'spec.replicas') ?? 2;
  const spec = { ...mapAt(deployment.object, 'spec'), replicas };
  const object = { ...deployment.object, spec };
  await api.put(objects.slice(0, -1), true);
  await api.put([{ ...deployment, object }]);
}

/** Creates kube-proxy or replaces its DaemonSet. An existing configuration stays. */
async function applyProxy(
  api: Api,
  cluster: Json,
  ip: string,
  config: Json | undefined,
): Promise<void> {
  const objects = proxyAddon(settingsOf(cluster), endpointUrl(cluster, ip)).map((manifest) => {
    const data = labelsAt(manifest.object, 'data');
    if (!config || !data['config.conf']) return manifest;
    const text = goYaml(overlaid(yamlMap(data['config.conf']), config));
    return { ...manifest, object: { ...manifest.object, data: { ...data, 'config.conf': text } } };
  });
  await api.put(objects.slice(0, -1), true);
  await api.put(objects.slice(-1));
}

/**
 * Disables the add-ons whose phases are skipped, so that an upgrade does not install them.
 * Models: cmd/kubeadm/app/cmd/init.go manageSkippedAddons
 */
export function withSkippedAddons({ skipped }: KubeadmRun, cluster: Json): Json {
  const off = (name: string) =>
    skipped.includes('addon') || skipped.includes(`addon/${name}`) ? { disabled: true } : {};
  return overlaid(cluster, { dns: off('coredns'), proxy: off('kube-proxy') });
}

/** The phase `addon`. `proxyConfig` is the KubeProxyConfiguration of `init`. */
export async function applyAddons(run: KubeadmRun, api: Api, cluster: Json, proxyConfig?: Json) {
  const addons = [
    ['CoreDNS', 'dns', () => applyDns(api, cluster)],
    ['kube-proxy', 'proxy', () => applyProxy(api, cluster, run.machine.ip, proxyConfig)],
  ] as const;
  for (const [name, section, apply] of addons) {
    if (isTrue(cluster, `${section}.disabled`)) continue;
    await run.phase(`addon/${name.toLowerCase()}`, async () => {
      await apply();
      run.say('addons', `Applied essential addon: ${name}`);
    });
  }
}
