import { SERVICE_CIDR } from '../../../../engine/api/core/service/serviceRange.ts';
import { API_PORT } from '../../../../engine/api/kubeconfig/clusterEndpoint.ts';
import type { ClusterSettings } from '../../../../engine/bootstrap/manifests.ts';
import { kubeadmConfig } from '../../../../engine/bootstrap/manifests.ts';
import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { parseGoYaml } from '../../../../engine/go/yaml/parseGoYaml.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { mapAt, textAt } from '../../../kubectl/print/read.ts';
import { releasesOf, minorOf } from '../releases.ts';
import type { Api } from './Api.ts';
import { SYSTEM } from './Api.ts';
import { checkFields } from './configFile.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { YEAR_US } from '../../../../engine/api/certificates/placeholders.ts';
import { goDuration } from '../../../../engine/go/duration.ts';
import { containsCIDR, isIPv4, hasHostBits } from '../../../../engine/go/ip.ts';

/** The range of the machines' own addresses. */
const MACHINES = '10.0.0.0/24';

/** Reads YAML that must be a mapping. */
export function yamlMap(text: string): Json {
  const file = parseGoYaml(text);
  if ('error' in file) fail(`error converting YAML to JSON: ${file.error}`);
  return isMap(file.value) ? file.value : {};
}

/** Returns a mapping with the fields of another one written over it, at every depth. */
export function overlaid(base: Json, top: Json): Json {
  const entries = Object.entries(top).map(([key, value]) => [
    key,
    isMap(value) ? overlaid(mapAt({ own: base[key] }, 'own'), value) : (value ?? base[key]),
  ]);
  return { ...base, ...Object.fromEntries(entries) };
}

/** Returns the ClusterConfiguration with kubeadm's defaults. */
export function clusterConfiguration(settings: ClusterSettings): Json {
  return yamlMap(textAt(kubeadmConfig(settings).object, 'data.ClusterConfiguration'));
}

/** Returns what the objects of a cluster depend on. */
export function settingsOf(cluster: Json): ClusterSettings {
  return {
    version: textAt(cluster, 'kubernetesVersion'),
    endpoint: textAt(cluster, 'controlPlaneEndpoint'),
    podSubnet: textAt(cluster, 'networking.podSubnet'),
  };
}

/** Returns the URL of the API for a machine's kubeconfigs. */
export function endpointUrl(cluster: Json, ip: string): string {
  const host = settingsOf(cluster).endpoint || ip;
  return `https://${host}${host.includes(':') ? '' : `:${API_PORT}`}`;
}

/** Returns the time for which new certificates are valid, µs. */
export function validityOf(cluster: Json): number {
  const text = textAt(cluster, 'certificateValidityPeriod');
  if (text === '') return YEAR_US;
  return goDuration(text) ?? fail(`error unmarshaling JSON: time: invalid duration "${text}"`);
}

/** Returns the version for a label or a number. Models: cmd/kubeadm/app/util KubernetesReleaseVersion */
export function resolveVersion(run: KubeadmRun, given: string): string {
  const label = /^stable(?:-1(?:\.(\d+))?)?$/.exec(given);
  const newest = label && releasesOf(Number(label[1] ?? minorOf(run.version)))[0];
  if (newest) return newest;
  if (/^v?1\.\d+\.\d+$/.test(given)) return given.replace(/^v?/, 'v');
  if (/^(?:stable|latest|ci\/|v?\d+\.\d+\.\d+)/.test(given))
    throw new NotModelled(`the version ${given}`);
  return fail(
    `version "${given}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
  );
}

/** Throws when Pods cannot have their addresses from a range. */
export function checkPodSubnet(subnet: string): void {
  const invalid = (why: string) => fail(`networking.podSubnet: Invalid value: "${subnet}": ${why}`);
  if (subnet.includes(':')) throw new NotModelled('IPv6 addresses of Pods');
  const [, ip = '', bits] = /^(.*)\/(\d\d?)$/.exec(subnet) ?? [];
  const mask = Number(bits);
  if (!isIPv4(ip) || mask > 32) invalid("couldn't parse subnet");
  if (mask > 24)
    invalid(
      `the size of pod subnet with mask ${mask} is smaller than the size of node subnet with mask 24`,
    );
  if (mask < 8)
    invalid(`pod subnet mask (${mask}) and node-mask (24) difference is greater than 16`);
  const used = [MACHINES, SERVICE_CIDR].find(
    (r) => containsCIDR(r, subnet) || containsCIDR(subnet, r),
  );
  if (used) throw new NotModelled(`a Pod subnet that overlaps ${used}, which is in use`);
  if (hasHostBits(ip, mask))
    throw new NotModelled('a Pod subnet that does not begin at its first address');
}

/** Reads the ClusterConfiguration of the cluster. `tag` begins the lines about it. */
export async function fetchConfiguration(run: KubeadmRun, api: Api, tag: string): Promise<Json> {
  run.say(
    tag,
    'Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...',
    "Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
  );
  const map = await wrapped('failed to get config map', () =>
    api.get(`${SYSTEM}/configmaps/kubeadm-config`),
  );
  const cluster = await wrapped('failed to decode cluster configuration data', () =>
    yamlMap(textAt(map, 'data.ClusterConfiguration')),
  );
  checkFields(run, 'ClusterConfiguration', cluster);
  return cluster;
}

/** Reads the KubeletConfiguration of the cluster. */
export function fetchKubeletConfig(api: Api): Promise<Json> {
  return wrapped('failed to get component configs', async () =>
    yamlMap(textAt(await api.get(`${SYSTEM}/configmaps/kubelet-config`), 'data.kubelet')),
  );
}
