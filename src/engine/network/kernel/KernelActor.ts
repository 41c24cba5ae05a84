import { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import { NetClients } from '../client/NetClients.ts';
import { PodFirewall } from '../cni/policy/PodFirewall.ts';
import { LoadRuns } from '../load/LoadRuns.ts';
import type { Fabric } from '../path/Fabric.ts';
import type { PodServers } from '../sockets/messages.ts';
import { Keepalives } from '../sockets/Keepalives.ts';
import { Sender } from '../sockets/Sender.ts';
import { Sockets } from '../sockets/Sockets.ts';
import { Kernel } from './Kernel.ts';

/** `<machine>/kernel`: the kernel of a machine, up while it has power. */
export class KernelActor extends Actor {
  readonly fabric: Fabric;
  readonly kernel: Kernel;
  readonly firewall: PodFirewall;
  readonly sockets: Sockets;
  readonly clients: NetClients;
  readonly loads: LoadRuns;
  /** Is false in a cluster without add-ons, whose programs reach the API server without a Service. */
  needsProxy = false;
  readonly keepalives: Keepalives;

  /** `servers` returns the listening processes of its containers, or undefined for none. */
  constructor(
    sim: Simulation,
    machine: string,
    fabric: Fabric,
    servers: () => PodServers | undefined,
  ) {
    super(sim, machine, 'kernel');
    this.fabric = fabric;
    this.kernel = new Kernel(this);
    this.firewall = new PodFirewall(this);
    const sender = new Sender(this, fabric);
    this.sockets = new Sockets(this, sender, this.kernel, servers);
    this.clients = new NetClients(this, sender, this.kernel);
    this.loads = new LoadRuns(this, this.kernel, this.clients, fabric);
    this.keepalives = new Keepalives(this, this.kernel, fabric);
  }
}
