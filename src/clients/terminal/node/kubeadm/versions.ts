import type { Json } from '../../../kubectl/print/read.ts';
import { listAt, textAt } from '../../../kubectl/print/read.ts';
import { compareVersions, minorOf } from '../releases.ts';
import type { Api } from './Api.ts';
import { SYSTEM } from './Api.ts';
import { CONTROL_PLANE } from './controlPlanePhases.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import type { Finding } from './preflight.ts';
import { COMPONENTS, isReady, judge, manifestPath } from './preflight.ts';

/** The version of one instance of a component. */
export interface Instance {
  readonly node: string;
  readonly version: string;
}

/** Returns the tag of the image of a Pod's first container. */
export function tagOf(spec: unknown): string {
  return textAt(listAt(spec, 'containers')[0], 'image').replace(/.*:/, '');
}

const sorted = (all: readonly Instance[]): readonly Instance[] =>
  all.toSorted((a, b) => a.version.localeCompare(b.version));

/** Returns the versions of a component's static Pods. */
export async function instancesOf(api: Api, component: string): Promise<readonly Instance[]> {
  const labelSelector = `component=${component},tier=control-plane`;
  const pods = await api.list(`${SYSTEM}/pods`, { labelSelector });
  return sorted(pods.map((p) => ({ node: textAt(p, 'spec.nodeName'), version: tagOf(p['spec']) })));
}

export async function kubeletsOf(api: Api): Promise<readonly Instance[]> {
  const of = (node: Json): Instance => ({
    node: textAt(node, 'metadata.name'),
    version: textAt(node, 'status.nodeInfo.kubeletVersion'),
  });
  return sorted((await api.list('/api/v1/nodes')).map(of));
}

/** Throws unless all control-plane nodes are ready and the machine has its manifests. */
export async function checkClusterHealth(run: KubeadmRun, api: Api, ignored: readonly string[]) {
  run.say('upgrade', 'Running cluster health checks');
  const nodes = await api.list('/api/v1/nodes', { labelSelector: `${CONTROL_PLANE}=` });
  const unready = nodes.filter((n) => !isReady(n)).map((n) => textAt(n, 'metadata.name'));
  const missing = COMPONENTS.slice(0, 3)
    .map(manifestPath)
    .filter((path) => !run.disk.has(path));
  const finding = (name: string, text: string, list: readonly string[]): Finding[] =>
    list.length > 0 ? [{ name, text: `${text}: [${list.join(' ')}]` }] : [];
  const findings = [
    ...finding(
      'ControlPlaneNodesReady',
      'there are NotReady control-planes in the cluster',
      unready,
    ),
    ...finding('StaticPodManifest', 'manifest files not found', missing),
  ];
  judge(run, findings, ignored);
}

/** The versions that the rules of skew compare. */
interface Skew {
  readonly target: string;
  readonly cluster: string;
  readonly kubeadm: string;
}

/**
 * Returns the violations of the rules of version skew: the fatal ones, and those that `--force`
 * overrides. Models: cmd/kubeadm/app/phases/upgrade/policy.go
 */
export function skewErrors({ target, cluster, kubeadm }: Skew) {
  const [to, from, own] = [minorOf(target), minorOf(cluster), minorOf(kubeadm)];
  const up = `Specified version to upgrade to "${target}" is`;
  const rules: readonly (readonly [isBroken: boolean, isFatal: boolean, text: string])[] = [
    [
      to < own - 1,
      true,
      `${up} equal to or lower than the minimum supported version "${cluster}". Please specify a higher version to upgrade to`,
    ],
    [to > from + 1, true, `${up} too high; kubeadm can upgrade only 1 minor version at a time`],
    [
      to < from - 1,
      true,
      `Specified version to downgrade to "${target}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    ],
    [
      to > own,
      true,
      `${up} at least one minor release higher than the kubeadm minor release (${to} > ${own}). Such an upgrade is not supported`,
    ],
    [
      to === own && compareVersions(target, kubeadm) > 0,
      false,
      `${up} higher than the kubeadm version "${kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    ],
    [
      to < own,
      false,
      `Kubeadm version ${kubeadm} can only be used to upgrade to Kubernetes version 1.${own}`,
    ],
  ];
  const listed = (fatal: boolean): readonly string[] =>
    rules.flatMap(([isBroken, isFatal, text]) =>
      isBroken && isFatal === fatal ? `\t- ${text}\n` : [],
    );
  return { fatal: listed(true), skippable: listed(false) };
}
