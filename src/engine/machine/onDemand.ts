import type { EbpfAgentFacts } from '../addons/ebpfagent/EbpfAgentActor.ts';
import { EbpfAgentActor } from '../addons/ebpfagent/EbpfAgentActor.ts';
import { GatewayControllerActor } from '../addons/gateway/controller/GatewayControllerActor.ts';
import { GatewayProxyActor } from '../addons/gateway/proxy/GatewayProxyActor.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';

/** The programs whose process a machine gets only when a container first runs them there. */
export const ON_DEMAND = ['gateway-controller', 'gateway-proxy', 'ebpf-agent'];

/** Constructs the process of one of these programs. */
export function constructOnDemand(
  program: string,
  runtime: ContainerdActor,
  facts: EbpfAgentFacts,
): Actor | undefined {
  const { sim, machine } = runtime;
  if (program === 'gateway-controller')
    return new GatewayControllerActor(
      sim,
      machine,
      facts.ways.byService,
      runtime.daemonContainer(program),
    );
  if (program === 'ebpf-agent')
    return new EbpfAgentActor(sim, machine, runtime.daemonContainer(program), facts);
  if (program !== 'gateway-proxy') return undefined;
  return new GatewayProxyActor(sim, machine, runtime.daemonContainers(program));
}

/** Returns those of these processes that a machine has. */
export function onDemandOn(sim: Simulation, machine: string): readonly Actor[] {
  return ON_DEMAND.flatMap((program) => sim.find(`${machine}/${program}`) ?? []);
}
