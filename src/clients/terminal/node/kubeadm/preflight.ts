import { MANIFEST_FOLDER } from '../../../../engine/api/ClusterCommand.ts';
import { ETCD_DIRECTORY } from '../../../../engine/api/etcdFiles.ts';
import { ENABLED_FOLDER, RUNTIME_ENDPOINT } from '../../../../engine/api/nodePaths.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { listAt } from '../../../kubectl/print/read.ts';
import { minorOf } from '../releases.ts';
import { fail } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

/** The result of a check that has not passed. */
export interface Finding {
  readonly name: string;
  readonly text: string;
  readonly isWarning?: true;
}

/** The static Pods that kubeadm writes, in the order in which it checks and upgrades the first three. */
export const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

/** Returns the path of a component's manifest. */
export function manifestPath(component: string): string {
  return `${MANIFEST_FOLDER}/${component}.yaml`;
}

/** Returns why containerd cannot be reached, or undefined. */
export function runtimeError({ machine }: KubeadmRun): string | undefined {
  if (machine.running.includes('containerd')) return undefined;
  const dial = `dial unix ${RUNTIME_ENDPOINT.slice('unix://'.length)}: connect: no such file or directory`;
  return `failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API for endpoint "${RUNTIME_ENDPOINT}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: ${dial}"`;
}

function portsInUse(run: KubeadmRun, program: string, ...ports: readonly number[]): Finding[] {
  if (!run.machine.running.includes(program)) return [];
  return ports.map((port) => ({ name: `Port-${port}`, text: `Port ${port} is in use` }));
}

/** Checks that files do not exist yet. */
export function filesInTheWay(run: KubeadmRun, paths: readonly string[]): Finding[] {
  return paths
    .filter((path) => run.disk.has(path))
    .map((path) => ({
      name: `FileAvailable-${path.replaceAll('/', '-')}`,
      text: `${path} already exists`,
    }));
}

/** Checks the runtime and the kubelet. `version` is that of the control plane, when it is known. */
export function nodeFindings(run: KubeadmRun, version?: string): Finding[] {
  const found: Finding[] = [];
  const runtime = runtimeError(run);
  if (runtime)
    found.push({ name: 'CRI', text: `could not connect to the container runtime: ${runtime}` });
  const kubelet = run.versionOf('kubelet');
  if (kubelet === undefined) {
    const text = `couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH`;
    found.push({ name: 'KubeletVersion', text });
  } else if (version && minorOf(kubelet) > minorOf(version)) {
    const text = `the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster. Kubelet version: "${kubelet.slice(1)}" Control plane version: "${version.slice(1)}"`;
    found.push({ name: 'KubeletVersion', text });
  }
  if (!run.disk.has(`${ENABLED_FOLDER}/kubelet.service`)) {
    const text = "kubelet service is not enabled, please run 'systemctl enable kubelet.service'";
    found.push({ name: 'Service-kubelet', text, isWarning: true });
  }
  return [...found, ...portsInUse(run, 'kubelet', 10_250)];
}

/** Checks that a machine has no control plane yet. `between` are the findings about its node. */
export function controlPlaneFindings(run: KubeadmRun, between: readonly Finding[]): Finding[] {
  const data = {
    name: `DirAvailable-${ETCD_DIRECTORY.replaceAll('/', '-')}`,
    text: `${ETCD_DIRECTORY} is not empty`,
  };
  return [
    ...portsInUse(run, 'kube-apiserver', 6443),
    ...portsInUse(run, 'kube-scheduler', 10_259),
    ...portsInUse(run, 'kube-controller-manager', 10_257),
    ...filesInTheWay(run, COMPONENTS.map(manifestPath)),
    ...between,
    ...portsInUse(run, 'etcd', 2379, 2380),
    ...(run.disk.below(ETCD_DIRECTORY).length > 0 ? [data] : []),
  ];
}

/** Prints findings, and throws if one of them is fatal. Models: cmd/kubeadm/app/preflight RunChecks */
export function judge(run: KubeadmRun, findings: readonly Finding[], ignored: readonly string[]) {
  const names = ignored.map((name) => name.toLowerCase());
  const isFatal = (f: Finding): boolean =>
    !f.isWarning && !names.includes('all') && !names.includes(f.name.toLowerCase());
  const lines = (level: string, list: readonly Finding[]): string =>
    list.map(({ name, text }) => `\t[${level} ${name}]: ${text}\n`).join('');
  run.node.err(
    lines(
      'WARNING',
      findings.filter((f) => !isFatal(f)),
    ),
  );
  if (!findings.some(isFatal)) return;
  run.node.err(`[preflight] Some fatal errors occurred:
${lines('ERROR', findings.filter(isFatal))}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\`
`);
  fail('preflight checks failed');
}

/** Returns whether a Node or a Pod is ready. */
export function isReady(object: Json): boolean {
  return listAt(object, 'status.conditions').some(
    (c) => c['type'] === 'Ready' && c['status'] === 'True',
  );
}
