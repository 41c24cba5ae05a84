import { ApiClient } from '../../client/ApiClient.ts';
import type { KernelActor } from '../../network/kernel/KernelActor.ts';
import type { ProxyModels } from '../../network/rules/model/ProxyModel.ts';
import { HealthPorts } from '../../network/writers/HealthPorts.ts';
import { WatchedServices } from '../../network/writers/WatchedServices.ts';
import { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import { containerFlags } from '../../startup/Flags.ts';
import type { AddonProgram, OwnContainer } from '../../startup/OwnContainer.ts';
import { AgentSockets } from './AgentSockets.ts';
import type { WaysToServers } from './AgentStart.ts';
import { AgentStart } from './AgentStart.ts';
import { MapWriter } from './MapWriter.ts';

const FLAGS = { modelled: 'enable-service-topology=false', others: '' };

/** Dependencies of a machine's agent. */
export interface EbpfAgentFacts {
  readonly ways: WaysToServers;
  readonly kernel: () => KernelActor;
  readonly models: ProxyModels;
}

/** The process `<machine>/ebpf-agent`, which replaces kube-proxy. It runs while its container does. */
export class EbpfAgentActor extends Actor implements AddonProgram {
  readonly watched: WatchedServices;
  readonly writer: MapWriter;
  readonly #start: AgentStart;

  constructor(sim: Simulation, machine: string, container: OwnContainer, facts: EbpfAgentFacts) {
    super(sim, machine, 'ebpf-agent');
    const groups = ['system:serviceaccounts', 'system:authenticated'];
    const user = { username: 'system:serviceaccount:kube-system:ebpf-agent', groups };
    this.#start = new AgentStart(this, container, facts.ways, () => this.watched.isSynced);
    const api = new ApiClient(this, {
      user,
      userAgent: 'ebpf-agent',
      host: () => this.#start.state.host,
      servers: () => this.#start.servers(),
      onAnswer: (_, response) => this.#start.onAnswer(response),
    });
    this.watched = new WatchedServices(this, api, facts.models);
    const kernel = () => facts.kernel().kernel;
    const health = new HealthPorts(this, kernel);
    void new AgentSockets(this, facts.kernel, health);
    this.writer = new MapWriter(this, { watched: this.watched, kernel, health });
  }

  configure(container: OwnContainer): void {
    const flags = containerFlags(FLAGS, container);
    this.writer.state.usesTopology = flags.text('enable-service-topology') === 'true';
    this.#start.configure(container);
  }

  /** Returns the lines of its log that follow from its state: one for each of the last batches. */
  log(): readonly { readonly at: number; readonly text: string }[] {
    return this.writer.state.syncs.map(({ at, changed, ports }) => ({
      at,
      text: changed
        ? `level=info msg="updated the maps" changed=${changed.join()}`
        : `level=info msg="wrote the maps" servicePorts=${ports.length}`,
    }));
  }
}

/** Returns the agent of a machine, if one has ever run there. */
export function agentOn(sim: Simulation, machine: string): EbpfAgentActor | undefined {
  return sim.find(`${machine}/ebpf-agent`) as EbpfAgentActor | undefined;
}
