import { Cni } from '../network/cni/Cni.ts';
import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import { Containerd } from './Containerd.ts';
import type { ContainerKeeper, OwnContainer } from '../startup/OwnContainer.ts';
import { DaemonContainer } from './DaemonContainer.ts';
import type { Listeners } from './Listeners.ts';
import { CNI_CONFIG } from '../api/cniConfig.ts';
import { CNI_FILE } from '../api/nodePaths.ts';
import { fileNode } from '../shell/fileNodes.ts';
import type { FileNode } from '../shell/FileSystem.ts';
import { nodeHostsFile } from './netFiles.ts';
import { FileTree } from './files/FileTree.ts';
import type { MachineSize } from './usage/Cgroups.ts';
import type { Launch, UnitProgram } from '../startup/Unit.ts';

interface RuntimeOptions {
  /** Its network needs no agent that configures it. */
  readonly cniTemplate: boolean;
  readonly size: MachineSize;
  /** Returns the files that the machine has from the start. They are generated when they are first read. */
  readonly installed: () => Readonly<Record<string, FileNode>>;
  /** Constructs the process of a program that the machine does not have from the start. */
  readonly construct: (program: string) => Actor | undefined;
}

/** The process `<machine>/containerd`. */
export class ContainerdActor extends Actor implements ContainerKeeper, UnitProgram {
  readonly cni: Cni;
  readonly containerd: Containerd;
  /** Its listening containers, for the kernel. */
  readonly servers: Listeners;
  readonly #construct: RuntimeOptions['construct'];
  /** Derived. */
  #installation: { readonly hasNetwork: boolean; readonly tree: FileTree } | undefined;

  constructor(sim: Simulation, machine: string, options: RuntimeOptions) {
    super(sim, machine, 'containerd');
    const { cniTemplate, size } = options;
    this.#construct = options.construct;
    this.cni = new Cni(this, cniTemplate, () => this.#rewriteCniFile());
    const machines = () =>
      sim.actors.filter((a) => a instanceof ContainerdActor).map((a) => a.containerd.files);
    const sources = { machines, installation: () => this.#tree(options) };
    this.containerd = this.addPart('containerd', new Containerd(this, this.cni, size, sources));
    this.addPart('processes', this.containerd.processes);
    this.addPart('socket', this.containerd.socket);
    this.servers = this.containerd.listeners;
  }

  launch(launch: Launch | undefined): void {
    const args = launch?.argv.slice(1).join(' ');
    if (args) launch!.notModelled(`containerd ${args}`);
  }

  beforeStop(): void {
    this.containerd.socket.close();
  }

  #rewriteCniFile(): void {
    const { host } = this.containerd.files;
    if (!host.isAsInstalled(CNI_FILE))
      host.put(CNI_FILE, { ...fileNode(CNI_CONFIG), modifiedAt: this.now });
  }

  /** Returns the container that runs an add-on's process, whichever that is when it is used. */
  daemonContainer(program: string): DaemonContainer {
    return new DaemonContainer(this, this.containerd, () => this.#containersOf(program)[0]);
  }

  /** Returns the containers of a program whose process works for each of them. */
  daemonContainers(program: string) {
    // CoreDNS asks for each query.
    let known: { readonly version: number; readonly ids: readonly string[] } | undefined;
    return {
      ids: () => {
        const { version } = this.containerd.processes.state.daemons;
        if (known?.version !== version) known = { version, ids: this.#containersOf(program) };
        return known.ids;
      },
      get: (id: string) => new DaemonContainer(this, this.containerd, () => id),
    };
  }

  processOf(program: string): Actor | undefined {
    return this.sim.find(`${this.machine}/${program}`) ?? this.#construct(program);
  }

  #containersOf(program: string): readonly string[] {
    const { daemons } = this.containerd.processes.state;
    return daemons.keys().filter((c) => daemons.get(c) === `${this.machine}/${program}`);
  }

  containerOf(program: string): OwnContainer | undefined {
    const container = this.daemonContainer(program);
    return container.image === '' ? this.containerd.statics.containerOf(program) : container;
  }

  #tree({ installed, size }: RuntimeOptions): FileTree {
    const hasNetwork = this.cni.state.podCIDR !== '';
    if (this.#installation?.hasNetwork !== hasNetwork) {
      const tree = new FileTree({
        ...installed(),
        '/etc/hostname': fileNode(`${this.machine}\n`),
        '/etc/hosts': fileNode(nodeHostsFile(this.machine, size.ip)),
        ...(hasNetwork && { [CNI_FILE]: fileNode(CNI_CONFIG) }),
      });
      this.#installation = { hasNetwork, tree };
    }
    return this.#installation.tree;
  }
}
