import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { Membership } from './Etcd.ts';
import { Etcd } from './Etcd.ts';
import { hashHex, hashString } from '../sim/hash.ts';
import { rfc3339Micro } from '../sim/rfc3339.ts';

/** The process `<machine>/etcd`. */
export class EtcdActor extends Actor {
  readonly etcd: Etcd;

  constructor(sim: Simulation, machine: string, membership: Membership) {
    super(sim, machine, 'etcd');
    this.etcd = this.addPart('etcd', new Etcd(this, membership));
  }

  /** Returns Raft's log lines about the member's roles since its last start. */
  log(): readonly { readonly at: number; readonly text: string }[] {
    const id = hashHex(hashString(this.machine));
    const roles = this.etcd.state.roles.slice(0, this.up ? undefined : -1);
    const first = roles.findLastIndex(({ role }) => role === 'stopped') + 1;
    return roles.slice(first).map(({ at, role, term }) => {
      const msg = `${id} became ${role.replace('preC', 'pre-c')} at term ${term}`;
      return {
        at,
        text: JSON.stringify({ level: 'info', ts: rfc3339Micro(at), logger: 'raft', msg }),
      };
    });
  }
}
