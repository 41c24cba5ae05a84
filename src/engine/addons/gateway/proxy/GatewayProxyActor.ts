import { Actor } from '../../../sim/Actor.ts';
import type { Simulation } from '../../../sim/Simulation.ts';
import { MS } from '../../../sim/time.ts';
import type { ContainedProgram } from '../../../startup/OwnContainer.ts';
import type { ProxyContainers } from './GatewayProxy.ts';
import { GatewayProxy } from './GatewayProxy.ts';

/** The process `<machine>/gateway-proxy`: does the work of all Pods of Gateways on its machine. */
export class GatewayProxyActor extends Actor implements ContainedProgram {
  readonly proxy: GatewayProxy;

  constructor(sim: Simulation, machine: string, containers: ProxyContainers) {
    super(sim, machine, 'gateway-proxy');
    this.proxy = new GatewayProxy(this, containers);
  }

  /** A further container opens its ports when the controller has answered. */
  configure(): void {
    if (this.up) this.after(MS, 'configClient.subscribe', undefined);
  }
}
