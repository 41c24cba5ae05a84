import type { ClusterConfig, MachineConfig } from '../api/ClusterConfig.ts';
import { ApiServerActor } from '../apiserver/ApiServerActor.ts';
import { ControllerManager } from '../controllers/ControllerManager.ts';
import { EtcdActor } from '../etcd/EtcdActor.ts';
import type { HostDisk } from '../etcd/startup/DataDirectory.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import { AREA } from '../runtime/files/Disk.ts';
import { fileNode } from '../shell/fileNodes.ts';
import { SchedulerActor } from '../scheduler/SchedulerActor.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import { listenerAt } from '../etcd/addresses.ts';
import { describedImage } from '../runtime/described/describedImages.ts';
import { webhookProgramIn } from './webhookProgramIn.ts';

type ManagerFlags = ConstructorParameters<typeof ControllerManager>[3];

/**
 * The four processes of each machine that is or was a control-plane node, in the order of their
 * construction. The lists keep their identity.
 */
export class ControlPlanes {
  readonly etcds: EtcdActor[] = [];
  readonly apiServers: ApiServerActor[] = [];
  readonly managers: ControllerManager[] = [];
  readonly schedulers: SchedulerActor[] = [];
  #prepare: (server: ApiServerActor, index: number) => void = () => undefined;
  readonly #sim: Simulation;
  readonly #config: ClusterConfig;
  readonly #flags: ManagerFlags;

  constructor(sim: Simulation, config: ClusterConfig, flags: ManagerFlags) {
    this.#sim = sim;
    this.#config = config;
    this.#flags = flags;
  }

  /** Constructs the processes of a machine, stopped. Keyframes depend on their order. */
  add({ name, ip }: MachineConfig): void {
    const sim = this.#sim;
    const { etcds } = this;
    const files = () => (sim.find(`${name}/containerd`) as ContainerdActor).containerd.files;
    const disk: HostDisk = {
      text: (path) => files().nodeAt(AREA.host + path)?.text,
      write: (path, text) =>
        files().write(AREA.host + path, { ...fileNode(text), modifiedAt: sim.now }),
    };
    const { controlPlanes: founders, version } = this.#config;
    const place = { ip, founders, peers: () => etcds, disk };
    const etcd = new EtcdActor(sim, name, place);
    const memberAt = (url: string) => listenerAt(etcds, name, url);
    const server = new ApiServerActor(sim, name, { member: () => etcd, memberAt, ip });
    server.apiServer.describedImage = (image) => describedImage(sim, image);
    server.apiServer.webhookProgram = (pod, secrets) => webhookProgramIn(sim, pod, secrets);
    const { state } = server.apiServer;
    state.settings = { ...state.settings, version };
    etcds.push(etcd);
    this.#prepare(server, this.apiServers.push(server) - 1);
    this.managers.push(new ControllerManager(sim, name, () => [server], this.#flags));
    this.schedulers.push(new SchedulerActor(sim, name, () => [server]));
  }

  /** Calls a function for each API server, also for those that are constructed later. */
  eachServer(prepare: (server: ApiServerActor, index: number) => void): void {
    this.#prepare = prepare;
    this.apiServers.forEach(prepare);
  }

  /** Returns the processes of a machine; none when it never had a control plane. */
  on(machine: string): readonly Actor[] {
    const i = this.etcds.findIndex((e) => e.machine === machine);
    return i < 0 ? [] : this.#lists().map((list) => list[i]!);
  }

  /** Drops the control planes after the first `count`. */
  truncate(count: number): void {
    for (const list of this.#lists()) list.length = count;
  }

  #lists(): readonly Actor[][] {
    return [this.etcds, this.apiServers, this.managers, this.schedulers];
  }
}
