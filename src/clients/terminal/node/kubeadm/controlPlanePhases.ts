import { MANIFEST_FOLDER } from '../../../../engine/api/ClusterCommand.ts';
import { API_PORT, apiServerNames } from '../../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { KUBERNETES_FOLDER, PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import {
  authorityFiles,
  certificateFiles,
} from '../../../../engine/bootstrap/files/certificateFiles.ts';
import type { FileSet, NodeSetup } from '../../../../engine/bootstrap/files/FileSet.ts';
import { kubeconfigFiles } from '../../../../engine/bootstrap/files/kubeconfigFiles.ts';
import { MINUTE, MS } from '../../../../engine/sim/time.ts';
import { durationText } from '../../../../engine/go/duration.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { listAt, textAt, textsAt, valueAt } from '../../../kubectl/print/read.ts';
import type { Api } from './Api.ts';
import { API_CALL } from './Api.ts';
import { endpointUrl, validityOf } from './configuration.ts';
import { fail, KubeadmError } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { COMPONENTS, manifestPath } from './preflight.ts';

/** The label and the key of the taint of a control-plane node. */
export const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';

/** The pairs in the order of the phase `certs`; the authorities end in `ca`. */
const PAIRS = `ca apiserver apiserver-kubelet-client front-proxy-ca front-proxy-client etcd/ca
etcd/server etcd/peer etcd/healthcheck-client apiserver-etcd-client`.split(/\s/);

const HEALTH = { timeoutUs: 4 * MINUTE, intervalUs: 500 * MS };

const CRASHED = `
A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
\t- 'crictl --runtime-endpoint unix:///var/run/containerd/containerd.sock ps -a | grep kube | grep -v pause'
\tOnce you have found the failing container, you can inspect its logs with:
\t- 'crictl --runtime-endpoint unix:///var/run/containerd/containerd.sock logs CONTAINERID'

`;

/** Returns the values that the machine's certificates and kubeconfigs are made from now. */
export function setupOf({ machine: { name, ip }, now }: KubeadmRun, cluster: Json): NodeSetup {
  const extraNames = textsAt(cluster, 'apiServer.certSANs');
  return {
    name,
    ip,
    endpoint: endpointUrl(cluster, ip),
    at: now,
    until: now + validityOf(cluster),
    extraNames,
  };
}

/** Returns the files of a set whose paths begin with one of some texts. */
export function selected(files: FileSet, ...beginnings: readonly string[]): FileSet {
  const isWanted = ([path]: readonly [string, unknown]) =>
    beginnings.some((b) => path.startsWith(b));
  return Object.fromEntries(Object.entries(files).filter(isWanted));
}

function servedNames(machine: NodeSetup, pair: string): string | undefined {
  const { name, ip } = machine;
  if (pair === 'etcd/server' || pair === 'etcd/peer')
    return `DNS names [${[name, 'localhost'].sort().join(' ')}] and IPs [${ip} 127.0.0.1 ::1]`;
  if (pair !== 'apiserver') return undefined;
  const { names, addresses } = apiServerNames(machine, machine.endpoint);
  return `DNS names [${names.toSorted().join(' ')}] and IPs [${addresses.join(' ')}]`;
}

/** Writes the certificates and keys that the machine lacks. */
export async function writeCertificates(run: KubeadmRun, cluster: Json): Promise<void> {
  run.say('certs', `Using certificateDir folder "${PKI_FOLDER}"`);
  for (const pair of PAIRS) {
    if (run.disk.has(`${PKI_FOLDER}/${pair}.crt`)) {
      const what = pair.endsWith('ca') ? 'certificate authority' : 'certificate and key on disk';
      run.say('certs', `Using existing ${pair} ${what}`);
      continue;
    }
    run.say('certs', `Generating "${pair}" certificate and key`);
    const names = servedNames(setupOf(run, cluster), pair);
    if (names) run.say('certs', `${pair} serving cert is signed for ${names}`);
  }
  const hasKey = run.disk.has(`${PKI_FOLDER}/sa.key`);
  run.say('certs', hasKey ? 'Using the existing "sa" key' : 'Generating "sa" key and public key');
  await run.writeMissing({
    ...authorityFiles(run.now),
    ...certificateFiles(setupOf(run, cluster)),
  });
}

/** Returns the kubeconfigs of the machine's control plane, with the authority on its disk. */
export function kubeconfigsOf(run: KubeadmRun, cluster: Json, isFirst: boolean): FileSet {
  return kubeconfigFiles(setupOf(run, cluster), isFirst, run.disk.text(`${PKI_FOLDER}/ca.crt`));
}

/** Writes those of some kubeconfigs that the machine lacks. */
export async function writeKubeconfigs(run: KubeadmRun, files: FileSet): Promise<void> {
  run.say('kubeconfig', `Using kubeconfig folder "${KUBERNETES_FOLDER}"`);
  for (const name of ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler']) {
    const path = `${KUBERNETES_FOLDER}/${name}.conf`;
    const line = run.disk.has(path)
      ? `Using existing kubeconfig file: "${path}"`
      : `Writing "${name}.conf" kubeconfig file`;
    if (files[path]) run.say('kubeconfig', line);
  }
  await run.writeMissing(files);
}

/** Writes the manifests of some components; by default of all but etcd. */
export async function writeManifests(
  run: KubeadmRun,
  manifests: FileSet,
  names: readonly string[] = COMPONENTS.slice(0, 3),
): Promise<void> {
  if (names.length > 1) run.say('control-plane', `Using manifest folder "${MANIFEST_FOLDER}"`);
  run.say('control-plane', ...names.map((name) => `Creating static Pod manifest for "${name}"`));
  await run.write(selected(manifests, ...names.map(manifestPath)));
}

export function writeEtcdManifest(run: KubeadmRun, manifests: FileSet): Promise<void> {
  run.say('etcd', `Creating static Pod manifest for local etcd in "${MANIFEST_FOLDER}"`);
  return run.write(selected(manifests, manifestPath('etcd')));
}

/** Waits until the three programs answer on the machine. */
export async function waitForControlPlane(run: KubeadmRun, api: Api): Promise<void> {
  const tag = 'control-plane-check';
  const start = run.now;
  const waiting = new Map([
    ['kube-apiserver', `https://${run.machine.ip}:${API_PORT}/livez`],
    ['kube-controller-manager', 'https://127.0.0.1:10257/healthz'],
    ['kube-scheduler', 'https://127.0.0.1:10259/livez'],
  ]);
  run.say(tag, 'Waiting for healthy control plane components. This can take up to 4m0s');
  for (const [name, url] of waiting) run.say(tag, `Checking ${name} at ${url}`);
  const isHealthy = async (name: string): Promise<boolean> => {
    if (!run.machine.running.includes(name) || name !== 'kube-apiserver')
      return run.machine.running.includes(name);
    const asked = api.local().send({ method: 'GET', path: '/livez' });
    return (await asked.catch(() => undefined))?.code === 200;
  };
  const report = (name: string, state: string): void =>
    run.say(tag, `${name} is ${state} after ${durationText(run.now - start)}`);
  const check = async (): Promise<void> => {
    for (const name of waiting.keys())
      if ((await isHealthy(name)) && waiting.delete(name)) report(name, 'healthy');
    const errors = [...waiting].map(([name, url]) => `${name} check failed at ${url}`);
    if (errors.length > 0) fail(errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]!);
  };
  await run.poll(HEALTH, check).catch((error: unknown) => {
    if (!(error instanceof KubeadmError)) throw error;
    for (const name of waiting.keys()) report(name, 'not healthy');
    run.node.out(CRASHED);
    fail(`failed while waiting for the control plane to start: ${error.message}`);
  });
}

/** Labels and taints the machine's Node. `node` is an InitConfiguration or a JoinConfiguration. */
export async function markControlPlane(run: KubeadmRun, api: Api, node: Json): Promise<void> {
  const { name } = run.machine;
  const field = 'nodeRegistration.taints';
  const wanted = valueAt(node, field)
    ? listAt(node, field)
    : [{ key: CONTROL_PLANE, effect: 'NoSchedule' }];
  const textOf = (t: Json): string =>
    `${textAt(t, 'key')}${textAt(t, 'value') && `=${textAt(t, 'value')}`}:${textAt(t, 'effect')}`;
  const marking = `Marking the node ${name} as control-plane by adding the`;
  run.say('mark-control-plane', `${marking} labels: [${CONTROL_PLANE} ${EXCLUDED}]`);
  if (wanted.length > 0)
    run.say('mark-control-plane', `${marking} taints [${wanted.map(textOf).join(' ')}]`);
  const path = `/api/v1/nodes/${name}`;
  await run.poll(API_CALL, async () => {
    const now = await api.once({ method: 'GET', path });
    const others = listAt(now, 'spec.taints').filter(
      (t) => !wanted.map(textOf).includes(textOf(t)),
    );
    const resourceVersion = textAt(now, 'metadata.resourceVersion');
    const metadata = { resourceVersion, labels: { [CONTROL_PLANE]: '', [EXCLUDED]: '' } };
    await api.once({
      method: 'PATCH',
      path,
      body: { metadata, spec: { taints: [...wanted, ...others] } },
    });
  });
}
