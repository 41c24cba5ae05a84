import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { Membership } from './Etcd.ts';
import { Etcd } from './Etcd.ts';

/** The process `<machine>/etcd`. */
export class EtcdActor extends Actor {
  readonly etcd: Etcd;

  constructor(sim: Simulation, machine: string, membership: Membership) {
    super(sim, machine, 'etcd');
    this.etcd = this.addPart('etcd', new Etcd(this, membership));
  }
}
