import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { switchAt } from '../network/kernel/kernelSwitches.ts';
import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { KubeletActor } from '../kubelet/KubeletActor.ts';
import { isWithin } from '../shell/paths.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import { asContained, ownContainer } from '../startup/OwnContainer.ts';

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

/** Returns whether a command writes etcd's static Pod on a machine that has no process for it. */
export function bringsEtcd(sim: Simulation, { machine, file }: FileCommand): boolean {
  return /image: \S*\/etcd:/.test(file?.text ?? '') && !sim.find(`${machine}/etcd`);
}

/** Writes or removes a file of a machine. */
export function writeFile(sim: Simulation, { machine, path, file }: FileCommand): void {
  const parameter = switchAt(path);
  if (parameter) {
    const { kernel } = sim.find(`${machine}/kernel`) as KernelActor;
    kernel.touched();
    if (file) kernel.state[parameter.field] = Number(file.text) !== 0;
    return;
  }
  const { containerd } = sim.find(`${machine}/containerd`) as ContainerdActor;
  if (file) containerd.files.host.put(path, file);
  else containerd.files.host.remove(path);
  for (const program of ['etcd', 'kube-apiserver']) {
    const process = sim.find(`${machine}/${program}`);
    const container = process?.up ? ownContainer(process) : undefined;
    if (container) asContained(process)!.reload!(container, path);
  }
  const kubelet = sim.find(`${machine}/kubelet`) as KubeletActor;
  const folder = kubelet.facts.settings.staticPodPath;
  if (!kubelet.up || folder === '' || !isWithin(path, folder)) return;
  sim.schedule(kubelet, sim.now, 'static.folderChanged', undefined);
  sim.schedule(kubelet, sim.now, 'filePods.changed', undefined);
}
