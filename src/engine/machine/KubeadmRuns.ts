import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { ClusterConfig, MachineConfig } from '../api/ClusterConfig.ts';
import type { KubeadmRequest, MachineRole } from '../api/KubeadmCall.ts';
import { KubeadmActor } from './KubeadmActor.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { ControlPlanes } from './ControlPlanes.ts';
import type { TerminalClient } from './KubeadmActor.ts';

type KubeadmCommand = Extract<ClusterCommand, { do: 'kubeadm' }>;

/** The parts of a cluster that runs of kubeadm use. */
interface Host {
  readonly sim: Simulation;
  readonly config: ClusterConfig;
  readonly kubectl: TerminalClient;
  present(): readonly MachineConfig[];
  readyServers(): readonly Actor[];
}

/** The processes of kubeadm, and the roles that they have given their machines. */
export class KubeadmRuns {
  readonly #actors = new Map<string, KubeadmActor>();
  readonly #cluster: Host;
  readonly #planes: ControlPlanes;

  constructor(cluster: Host, planes: ControlPlanes) {
    this.#cluster = cluster;
    this.#planes = planes;
  }

  /** Returns the process of a machine on which kubeadm has run. */
  on(machine: string): KubeadmActor | undefined {
    return this.#actors.get(machine);
  }

  /** Returns the role that kubeadm has given a machine, or else that of the boot. */
  roleOf(machine: string): MachineRole {
    const role = this.#actors.get(machine)?.state.role;
    if (role) return role;
    const { controlPlanes, prepared } = this.#cluster.config;
    if (controlPlanes.some((m) => m.name === machine)) return 'control-plane';
    return prepared?.some((m) => m.name === machine) ? 'prepared' : 'worker';
  }

  /** The range of all Pod addresses that `init` was given, '' for none; undefined without an `init`. */
  get podCIDR(): string | undefined {
    for (const { state } of this.#actors.values()) if (state.podCIDR !== null) return state.podCIDR;
    return undefined;
  }

  /** Changes whenever a run begins a phase: for observers. */
  get progress(): string {
    return [...this.#actors.values()].map((a) => a.state.phases.length).join();
  }

  /** Returns why a step is invalid, or undefined. */
  refusal(c: KubeadmCommand): string | undefined {
    if (!this.#cluster.present().some((m) => m.name === c.machine))
      return `no machine ${c.machine}`;
    if (this.#cluster.config.preset) return 'not modelled: kubeadm in a large cluster';
    const actor = this.on(c.machine);
    if (c.step === 'begin' || (c.step === 'end' ? actor?.up : actor?.running)) return undefined;
    return `kubeadm no longer runs on ${c.machine}`;
  }

  /** Runs a command that `refusal` accepts. */
  take(c: KubeadmCommand): void {
    const actor = this.on(c.machine) ?? this.add(c.machine);
    const effects = c.step === 'phase' ? c : undefined;
    // The range of an earlier cluster ends with it.
    if (effects?.podCIDR !== undefined)
      for (const a of this.#actors.values()) a.state.podCIDR = null;
    actor.take(c);
    if (effects?.role === 'prepared') actor.removePods();
    if (this.roleOf(c.machine) === 'control-plane' && this.#planes.on(c.machine).length === 0)
      this.#planes.add(this.#cluster.present().find((m) => m.name === c.machine)!);
  }

  /** Sends a request of a run; without a run it fails. */
  submit(r: KubeadmRequest, ticket: number): void {
    const actor = this.on(r?.machine);
    if (actor?.running) return actor.submit(r, ticket);
    const response = { code: 0, body: 'kubeadm no longer runs' };
    this.#cluster.kubectl.after(0, 'kubectl.answered', { response, data: ticket });
  }

  /** Constructs the process of a machine. */
  add(machine: string): KubeadmActor {
    const actor = new KubeadmActor(this.#cluster.sim, machine, this.#cluster);
    this.#actors.set(machine, actor);
    return actor;
  }

  /** Forgets all processes, before a keyframe is loaded. */
  clear(): void {
    this.#actors.clear();
  }
}
