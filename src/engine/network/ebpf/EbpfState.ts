import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { SECOND } from '../../sim/time.ts';
import type { ConnectionPage } from '../kernel/ConnectionRows.ts';
import { ROW_BYTES } from '../kernel/ConnectionRows.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { ConntrackTable } from '../kernel/ConntrackTable.ts';
import type { Backend, Frontend, ServiceMaps } from '../rules/ebpf/ServiceMaps.ts';
import { ANY_ADDRESS, frontendKey } from '../rules/ebpf/ServiceMaps.ts';
import type { Lookup } from './Lookup.ts';
import { lookupOf } from './Lookup.ts';

/** The backend of a client with session affinity, and when it was last used. */
interface Affinity {
  readonly backend: Backend;
  readonly at: number;
}

/** What the service map is asked for. */
type Destination = Pick<Tuple, 'protocol' | 'dst' | 'dport'>;

/** Returns the slot of a backend; 0 if it has none. */
export function slotOf({ backends }: Frontend, { ip, port }: Backend): number {
  return backends.findIndex((b) => b.ip === ip && b.port === port) + 1;
}

/**
 * The eBPF maps of a node's kernel: those that an agent writes, and those that its programs fill.
 * They outlive the agent, and are lost with the node's power.
 */
export class EbpfState implements Part {
  readonly mayBeAbsent = true;
  readonly state = {
    /** The programs are attached for as long as it is set. */
    maps: undefined as ServiceMaps | undefined,
    /** By frontend and client. */
    affinities: new PMap<string, Affinity>(),
    /** The backends of connected UDP sockets, by their own address and the one that they asked for. */
    udpSockets: new PMap<string, Backend>(),
    connectionPages: new PMap<number, ConnectionPage>(),
    connectionCount: 0,
    nextConnection: 0,
    purgeAt: 0,
    conntrackMax: 0,
    conntrackFull: 0,
  };
  readonly handlers = {};
  /** The connections that the tc program has translated. netfilter's table does not have them. */
  readonly connections: ConntrackTable;
  readonly #actor: Actor;

  constructor(actor: Actor) {
    this.#actor = actor;
    this.connections = new ConntrackTable(this.state, {
      loads: () => undefined,
      onAdded: () => actor.sim.trace.countStored(ROW_BYTES),
    });
    this.connections.clear();
    actor.addPart('ebpf', this);
  }

  rebuild(): void {
    this.connections.rebuild();
  }

  onStop(how: StopKind): void {
    if (how !== 'power') return;
    this.detach();
    this.connections.clear();
  }

  /** Removes the programs and their maps. Connections that are open go on. */
  detach(): void {
    this.state.maps = undefined;
    this.state.affinities.clear();
    this.state.udpSockets.clear();
  }

  /**
   * Returns the entry of the service map for a destination. `isNode` tells whether node ports are
   * served at an address. Models: cilium bpf/lib/lb.h lb4_lookup_service
   */
  frontend(
    { protocol, dst, dport: port }: Destination,
    scope: Frontend['scope'],
    isNode: (ip: string) => boolean,
  ): Frontend | undefined {
    const frontends = this.state.maps?.frontends;
    if (!frontends || protocol === 'icmp' || protocol === 'sctp') return undefined;
    const at = (ip: string) => frontends[frontendKey({ ip, port, protocol, scope: 'external' })];
    const found = at(dst) ?? (isNode(dst) ? at(ANY_ADDRESS) : undefined);
    return (found?.hasTwoScopes && frontends[frontendKey({ ...found, scope })]) || found;
  }

  /** Chooses a backend for a client. `draw` picks a number below the count, at random by default. */
  choose(
    frontend: Frontend,
    client: string,
    draw = (count: number) => this.#actor.prng.int(count),
  ): Lookup {
    const { count, affinitySeconds } = frontend;
    const { maps, affinities } = this.state;
    if (count === 0) return lookupOf(maps!, frontend, 0);
    if (affinitySeconds === 0) return lookupOf(maps!, frontend, draw(count) + 1);
    const { now } = this.#actor;
    const key = `${frontendKey(frontend)} ${client}`;
    const last = affinities.get(key);
    const holds = last !== undefined && now - last.at < affinitySeconds * SECOND;
    const kept = holds ? slotOf(frontend, last.backend) : 0;
    const slot = frontend.backends[kept - 1]?.state === 'active' ? kept : draw(count) + 1;
    affinities.set(key, { backend: frontend.backends[slot - 1]!, at: now });
    return lookupOf(maps!, frontend, slot);
  }
}
