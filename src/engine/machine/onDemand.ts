import { GatewayControllerActor } from '../addons/gateway/controller/GatewayControllerActor.ts';
import { GatewayProxyActor } from '../addons/gateway/proxy/GatewayProxyActor.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';

/** The programs whose process a machine gets only when a container first runs them there. */
export const ON_DEMAND = ['gateway-controller', 'gateway-proxy'];

/** Constructs the process of one of these programs. */
export function constructOnDemand(
  program: string,
  runtime: ContainerdActor,
  servers: () => readonly Actor[],
): Actor | undefined {
  const { sim, machine } = runtime;
  if (program === 'gateway-controller')
    return new GatewayControllerActor(sim, machine, servers, runtime.daemonContainer(program));
  if (program !== 'gateway-proxy') return undefined;
  return new GatewayProxyActor(sim, machine, runtime.daemonContainers(program));
}

/** Returns those of these processes that a machine has. */
export function onDemandOn(sim: Simulation, machine: string): readonly Actor[] {
  return ON_DEMAND.flatMap((program) => sim.find(`${machine}/${program}`) ?? []);
}
