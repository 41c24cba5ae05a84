import { SERVICE_CIDR } from '../../../../engine/api/core/service/serviceRange.ts';
import { API_PORT } from '../../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { PKI_FOLDER, RUNTIME_ENDPOINT } from '../../../../engine/api/nodePaths.ts';
import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import { goDuration } from '../../../../engine/go/duration.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { textAt } from '../../../kubectl/print/read.ts';
import type { CommandLine } from './CommandLine.ts';
import { fail } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

/** The version of kubeadm's own kinds. */
export const CONFIG_VERSION = 'kubeadm.k8s.io/v1beta4';

const NODE = `skipPhases[] patches! dryRun=false nodeRegistration.name nodeRegistration.criSocket
nodeRegistration.taints[] nodeRegistration.kubeletExtraArgs[] nodeRegistration.ignorePreflightErrors[]
nodeRegistration.imagePullPolicy=IfNotPresent nodeRegistration.imagePullSerial=true
timeouts.controlPlaneComponentHealthCheck=4m timeouts.discovery=5m timeouts.etcdAPICall=2m
timeouts.kubeletHealthCheck=4m timeouts.kubernetesAPICall=1m timeouts.tlsBootstrap=5m
timeouts.upgradeManifests=5m`;

const ofComponent = (name: string): string =>
  `${name}.extraArgs[] ${name}.extraVolumes[] ${name}.extraEnvs[]`;

/**
 * The fields of each kind. A plain name is a modelled scalar and `name[]` a modelled list;
 * `name=VALUE` is modelled with that value only, and `name!` not at all.
 */
const FIELDS: Readonly<Record<string, string>> = {
  ClusterConfiguration: `kubernetesVersion controlPlaneEndpoint networking.podSubnet
networking.serviceSubnet=${SERVICE_CIDR} networking.dnsDomain=cluster.local clusterName=kubernetes
certificatesDir=${PKI_FOLDER} imageRepository=registry.k8s.io encryptionAlgorithm=RSA-2048
certificateValidityPeriod caCertificateValidityPeriod=87600h featureGates! apiServer.certSANs[]
${['apiServer', 'controllerManager', 'scheduler'].map(ofComponent).join(' ')}
etcd.local.dataDir=/var/lib/etcd etcd.local.extraArgs[] etcd.local.extraEnvs[] etcd.external!
etcd.local.serverCertSANs! etcd.local.peerCertSANs! etcd.local.imageRepository! etcd.local.imageTag!
dns.imageRepository! dns.imageTag! dns.disabled proxy.disabled`,
  InitConfiguration: `${NODE} bootstrapTokens[] certificateKey localAPIEndpoint.advertiseAddress
localAPIEndpoint.bindPort=${API_PORT}`,
  JoinConfiguration: `${NODE} caCertPath=${PKI_FOLDER}/ca.crt discovery.file! discovery.tlsBootstrapToken
discovery.bootstrapToken.token discovery.bootstrapToken.apiServerEndpoint
discovery.bootstrapToken.caCertHashes[] discovery.bootstrapToken.unsafeSkipCAVerification
controlPlane.certificateKey controlPlane.localAPIEndpoint.advertiseAddress
controlPlane.localAPIEndpoint.bindPort=${API_PORT}`,
};

const COMPONENT_VERSIONS: Readonly<Record<string, string>> = {
  KubeletConfiguration: 'kubelet.config.k8s.io/v1beta1',
  KubeProxyConfiguration: 'kubeproxy.config.k8s.io/v1alpha1',
};

/** The flags that may stand beside `--config`. */
const MIXABLE =
  /^(?:config|kubeconfig|ignore-preflight-errors|node-name|cri-socket|upload-certs|v|skip-.*|client-name|org|validity-period)$/;

function checkValue(kind: string, path: string, rule: string, value: unknown): void {
  const isList = Array.isArray(value);
  const isEmpty = isMap(value) ? Object.keys(value).length === 0 : isList && value.length === 0;
  if (rule === '!' && !isEmpty) throw new NotModelled(`${path} in a ${kind}`);
  if (rule !== '!' && (isMap(value) || isList !== (rule === '[]')))
    fail(
      `error unmarshaling JSON: cannot unmarshal the value of ${kind}.${path}: it must be ${rule === '[]' ? 'a list' : 'a scalar'}`,
    );
  if (!rule.startsWith('=')) return;
  const [given, fixed] = [String(value), rule.slice(1)];
  if (given !== fixed && (goDuration(given) ?? NaN) !== goDuration(fixed))
    throw new NotModelled(`${path} in a ${kind} with another value than ${fixed}`);
}

/** Refuses the fields of a document that are not modelled, and warns of unknown ones. */
export function checkFields(run: KubeadmRun, kind: string, document: Json, parent = ''): void {
  const words = FIELDS[kind]!.split(/\s+/).map((word) => /^([\w.]+)(.*)$/.exec(word)!);
  for (const [key, value] of Object.entries(document)) {
    const path = parent + key;
    if (value === null || value === '' || path === 'apiVersion' || path === 'kind') continue;
    const rule = words.find(([, name]) => name === path)?.[2];
    if (rule !== undefined) checkValue(kind, path, rule, value);
    else if (isMap(value) && words.some(([, name]) => name!.startsWith(`${path}.`)))
      checkFields(run, kind, value, `${path}.`);
    else {
      const which = `schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta4", Kind:"${kind}"}`;
      const message = `error unmarshaling configuration ${which}: strict decoding error: unknown field "${path}"`;
      run.warn('initconfiguration.go:333', message);
    }
  }
}

/** Returns the documents of `--config` by kind; none without the flag. */
export function readConfigFile(run: KubeadmRun, line: CommandLine): Readonly<Record<string, Json>> {
  const path = line.text('config');
  if (path === undefined) return {};
  const mixed = line.given.filter((name) => !MIXABLE.test(name));
  if (mixed.length > 0) fail(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  const { files } = run.node;
  if (files.find(path)?.kind !== 'file')
    fail(`unable to read config from "${path}" : open ${path}: no such file or directory`);
  const documents: Record<string, Json> = {};
  for (const { value, mistake } of readManifest(files.read(path))) {
    if (mistake) fail(`could not interpret GroupVersionKind; unmarshal error: ${mistake.message}`);
    const [kind, version] = [textAt(value, 'kind'), textAt(value, 'apiVersion')];
    if (!isMap(value) || !kind || !version)
      fail(
        `invalid configuration for GroupVersionKind ${version}, Kind=${kind}: kind and apiVersion is mandatory information that must be specified`,
      );
    if (Object.hasOwn(documents, kind))
      fail(`invalid configuration: kind "${kind}" is specified twice`);
    const expected = Object.hasOwn(FIELDS, kind) ? CONFIG_VERSION : COMPONENT_VERSIONS[kind];
    if (version !== expected) throw new NotModelled(`the kind ${kind} of ${version} in --config`);
    if (expected === CONFIG_VERSION) checkFields(run, kind, value);
    documents[kind] = value;
  }
  return documents;
}

/** Refuses the name, address, port or runtime of a node when it is not that of the machine. */
export function checkOwnValues(run: KubeadmRun, line: CommandLine, node: Json, address: string) {
  const { name, ip } = run.machine;
  const given = (flag: string, field: string) => line.text(flag) ?? textAt(node, field);
  if ((given('node-name', 'nodeRegistration.name') || name) !== name)
    throw new NotModelled(`another name of the node than that of its machine, ${name}`);
  if (![ip, '', '0.0.0.0'].includes(given('apiserver-advertise-address', address)))
    throw new NotModelled(`another advertise address than that of the machine, ${ip}`);
  const socket = given('cri-socket', 'nodeRegistration.criSocket');
  if (socket && !/^(?:unix:\/\/)?(?:\/var)?\/run\/containerd\/containerd\.sock$/.test(socket))
    throw new NotModelled(`another container runtime than ${RUNTIME_ENDPOINT}`);
  line.expect('apiserver-bind-port', String(API_PORT));
}
