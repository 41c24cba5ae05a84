import { Cni } from '../network/cni/Cni.ts';
import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import { Containerd } from './Containerd.ts';
import type { ContainerKeeper, OwnContainer } from '../startup/OwnContainer.ts';
import { DaemonContainer } from './DaemonContainer.ts';
import type { Listeners } from './Listeners.ts';
import { workerMachine } from '../api/machines.ts';
import type { MachineSize } from './usage/Cgroups.ts';

/** The process `<machine>/containerd`. */
export class ContainerdActor extends Actor implements ContainerKeeper {
  readonly cni: Cni;
  readonly containerd: Containerd;
  /** Its listening containers, for the kernel. */
  readonly servers: Listeners;

  /** `cniTemplate`: its network needs no agent that configures it. */
  constructor(
    sim: Simulation,
    machine: string,
    cniTemplate = true,
    size: MachineSize = workerMachine(0),
  ) {
    super(sim, machine, 'containerd');
    this.cni = new Cni(this, cniTemplate);
    const machines = () =>
      sim.actors.filter((a) => a instanceof ContainerdActor).map((a) => a.containerd.files);
    this.containerd = this.addPart('containerd', new Containerd(this, this.cni, machines, size));
    this.addPart('processes', this.containerd.processes);
    this.servers = this.containerd.listeners;
  }

  /** Returns the container that runs an add-on's process, whichever that is when it is used. */
  daemonContainer(program: string): DaemonContainer {
    const { daemons } = this.containerd.processes.state;
    const id = () => daemons.keys().find((c) => daemons.get(c) === `${this.machine}/${program}`);
    return new DaemonContainer(this, this.containerd, id);
  }

  containerOf(program: string): OwnContainer | undefined {
    const container = this.daemonContainer(program);
    return container.image === '' ? undefined : container;
  }
}
