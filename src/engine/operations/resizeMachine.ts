import type { ClusterCommand } from '../api/ClusterCommand.ts';
import { ZONE_LABEL } from '../api/machines.ts';
import { KUBELET_FLAGS } from '../api/nodePaths.ts';
import { NodeError, orNodeError } from '../api/nodes/NodeError.ts';
import { readNode } from '../api/nodes/readNodes.ts';
import type { Machine } from '../machine/Machine.ts';
import { systemdOf } from '../machine/systemd/startProcesses.ts';

type Resize = Extract<ClusterCommand, { do: 'resizeMachine' }>;

/** Returns why a size is invalid, or undefined. */
export function sizeError({ cpu, memory }: Resize): string | undefined {
  const size = orNodeError(() => readNode({ cpu, memory }));
  return size instanceof NodeError ? size.message : undefined;
}

/** A kubelet that starts resets the zone label to that of its flags, so a changed zone goes there first. */
function keepZone({ runtime, kubelet }: Machine): void {
  const zone = kubelet.kubelet.ownNode().labels[ZONE_LABEL];
  const flagged = kubelet.facts.settings.labels[ZONE_LABEL];
  if (zone === undefined || flagged === undefined || zone === flagged) return;
  const { host } = runtime.containerd.files;
  const file = host.get(KUBELET_FLAGS);
  if (!file) return;
  const text = file.text.replace(`${ZONE_LABEL}=${flagged}`, `${ZONE_LABEL}=${zone}`);
  host.put(KUBELET_FLAGS, { ...file, text, modifiedAt: runtime.now });
}

/** Resizes a machine while its containers run. The kubelet reads the size only when it starts. */
export function resizeMachine(machine: Machine, resize: Resize): void {
  const { runtime, kubelet } = machine;
  const { sim, containerd } = runtime;
  const { cgroups } = containerd;
  const asked = readNode({ cpu: resize.cpu, memory: resize.memory });
  const cpu = String(asked.cpu ?? cgroups.hardware.cpu);
  const memory = asked.memory ?? cgroups.hardware.memory;
  const body = `${cpu} CPU, ${memory}`;
  sim.note(kubelet, { kind: 'work', verb: 'MachineResized', object: resize.machine, body });
  sim.changes(runtime);
  cgroups.setHardware({ cpu, memory });
  if (!kubelet.up) return;
  keepZone(machine);
  const systemd = systemdOf(sim, resize.machine)!;
  systemd.stop('kubelet', 'term');
  systemd.start('kubelet');
}
