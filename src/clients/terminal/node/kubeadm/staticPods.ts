import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { controlPlanePods } from '../../../../engine/bootstrap/controlPlanePods.ts';
import type { FileSet } from '../../../../engine/bootstrap/files/FileSet.ts';
import { manifestFiles } from '../../../../engine/bootstrap/files/manifestFiles.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { isTrue, listAt, textAt } from '../../../kubectl/print/read.ts';
import { settingsOf } from './configuration.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

/** A member of etcd. */
export interface Peer {
  readonly name: string;
  readonly ip: string;
}

/** The section of each component in a ClusterConfiguration. */
const SECTIONS: Readonly<Record<string, string>> = {
  etcd: 'etcd.local',
  'kube-apiserver': 'apiServer',
  'kube-controller-manager': 'controllerManager',
  'kube-scheduler': 'scheduler',
};

/** Returns flags with `extraArgs`, which replace those of the same name, in the order of the names. */
export function withExtraArgs(flags: readonly string[], extraArgs: readonly Json[]): string[] {
  const nameOf = (flag: string): string => flag.split('=')[0]!;
  const extra = extraArgs.map((arg) => `--${textAt(arg, 'name')}=${textAt(arg, 'value')}`);
  const kept = flags.filter((flag) => !extra.some((e) => nameOf(e) === nameOf(flag)));
  const order = (a: string, b: string) =>
    Number(nameOf(a) > nameOf(b)) - Number(nameOf(a) < nameOf(b));
  return [...kept, ...extra].sort(order);
}

function customized(pod: Pod, cluster: Json): Pod {
  const container = pod.spec!.containers![0]!;
  const extra = (field: string) => listAt(cluster, `${SECTIONS[container.name!]}.extra${field}`);
  const [program = '', ...flags] = container.command!;
  const merged = <T extends { readonly name?: string }>(
    own: readonly T[],
    of: (v: Json) => object,
  ) => {
    const added = extra('Volumes').map((v) => ({ name: textAt(v, 'name'), ...of(v) }));
    const all = [...own.filter((o) => !added.some((a) => a.name === o.name)), ...added];
    return added.length > 0 ? all.sort((a, b) => (a.name! < b.name! ? -1 : 1)) : all;
  };
  const volumeMounts = merged(container.volumeMounts!, (v) => ({
    mountPath: textAt(v, 'mountPath'),
    ...(isTrue(v, 'readOnly') && { readOnly: true }),
  }));
  const volumes = merged(pod.spec!.volumes!, (v) => ({
    hostPath: { path: textAt(v, 'hostPath'), type: textAt(v, 'pathType') },
  }));
  const command = [program, ...withExtraArgs(flags, extra('Args'))];
  const env = extra('Envs').length > 0 && { env: extra('Envs') };
  const containers = [{ ...container, command, volumeMounts, ...env }];
  return { ...pod, spec: { ...pod.spec, containers, volumes } } as Pod;
}

/** Returns the manifests of the machine's control plane. `peers` are the members of a running etcd that it joins. */
export function manifestsOf(run: KubeadmRun, cluster: Json, peers?: readonly Peer[]): FileSet {
  const { version, podSubnet } = settingsOf(cluster);
  const options = { version, podSubnet, joins: peers !== undefined };
  const pods = controlPlanePods(run.machine, peers ?? [run.machine], options);
  return manifestFiles(
    pods.map((pod) => customized(pod, cluster)),
    run.now,
  );
}
