import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { MANIFEST_FOLDER } from '../../../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import { ETCD_DIRECTORY } from '../../../engine/api/etcdFiles.ts';
import { Cluster } from '../../../engine/Cluster.ts';
import { AREA } from '../../../engine/runtime/files/Disk.ts';
import type { FileNode } from '../../../engine/shell/FileSystem.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { loaded } from './addDiskAndServers.ts';
import type { Machine, SavedProcess } from './SavedProcess.ts';

// The first releases had reduced manifests, with which no component of the control plane starts
// today. Those that a user has moved or edited are replaced by kubeadm's.

/** Returns the component of a reduced manifest, which has a `hostPort` and none of these flags. */
function reducedComponent(text: string): string | undefined {
  if (!text.includes(' hostPort: ') || /--(?:client-ca|authentication-kube|peer-cert)/.test(text))
    return undefined;
  return /^ +component: (etcd|kube-(?:apiserver|controller-manager|scheduler))$/m.exec(text)?.[1];
}

/** Moves the three places that name etcd's data to where the old manifest has them. */
function withDataOf(old: string, text: string): string {
  const places = {
    '--data-dir=': /--data-dir=(\S+)/.exec(old)?.[1],
    'mountPath: ': /mountPath: (\S+)\s+name: etcd-data/.exec(old)?.[1],
    ' path: ': / path: (\S+)(?:\s+type: \w+)?\s+name: etcd-data/.exec(old)?.[1],
  };
  return Object.entries(places).reduce(
    (all, [key, path = ETCD_DIRECTORY]) => all.replace(key + ETCD_DIRECTORY, () => key + path),
    text,
  );
}

function renewed<F extends Pick<FileNode, 'text'>>(
  file: F | null,
  machine: Machine,
): F | undefined {
  const component = typeof file?.text === 'string' && reducedComponent(file.text);
  if (!component) return undefined;
  const runtime = new Cluster(machine.config).runtimes.find((one) => one.machine === machine.name);
  const installed = runtime?.containerd.files.host.installed(
    `${MANIFEST_FOLDER}/${component}.yaml`,
  );
  return installed && { ...file!, text: withDataOf(file!.text, installed.text) };
}

/** Returns a command that writes kubeadm's manifest in place of a reduced one. */
export function withPresentManifest(
  command: ClusterCommand,
  config: ClusterConfig,
): ClusterCommand {
  if (command.do !== 'writeFile') return command;
  const file = renewed(command.file, { config, name: command.machine });
  return file ? { ...command, file } : command;
}

/** Replaces the reduced manifests on a machine's disk, in whichever folder they are. */
export function renewManifests(
  program: string,
  part: string,
  state: SavedState,
  { machine }: SavedProcess,
): SavedState {
  if (program !== 'containerd' || part !== 'containerd') return state;
  const disk = loaded<FileNode | null>(state['disk']);
  for (const key of disk.keys().filter((one) => one.startsWith(AREA.host))) {
    const file = renewed(disk.get(key)!, machine);
    if (file) disk.set(key, file);
  }
  return { ...state, disk: disk.snap() };
}
