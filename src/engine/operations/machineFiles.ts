import type { ClusterCommand } from '../api/ClusterCommand.ts';
import { MANIFEST_FOLDER } from '../api/ClusterCommand.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import { ETCD_DATABASE, ETCD_MANIFEST } from '../api/etcdFiles.ts';
import type { ReplaceData } from './restoreEtcd.ts';
import { followDataDirectory } from './restoreEtcd.ts';

type FileCommand = Extract<ClusterCommand, { do: 'writeFile' }>;

/** Returns why a `writeFile` command is invalid, or undefined. */
export function fileError(
  sim: Simulation,
  { machine, path, file }: FileCommand,
): string | undefined {
  if (!sim.find(`${machine}/containerd`)) return `no machine ${machine}`;
  const isValid = typeof path === 'string' && (file === null || typeof file?.text === 'string');
  return isValid && path.startsWith('/') ? undefined : 'invalid file';
}

/** Writes or removes a file of a machine. */
export function writeFile(
  sim: Simulation,
  { machine, path, file }: FileCommand,
  replace: ReplaceData,
): void {
  const { containerd } = sim.find(`${machine}/containerd`) as ContainerdActor;
  const isManifest = path.startsWith(`${MANIFEST_FOLDER}/`);
  if (file) containerd.files.host.put(path, file);
  else containerd.files.host.remove(path);
  const etcd = sim.find(`${machine}/etcd`);
  if (etcd && (path === ETCD_MANIFEST || path.endsWith(ETCD_DATABASE)))
    followDataDirectory(containerd.files, replace);
  const kubelet = sim.find(`${machine}/kubelet`);
  if (isManifest && kubelet?.up) sim.schedule(kubelet, sim.now, 'static.folderChanged', undefined);
}
