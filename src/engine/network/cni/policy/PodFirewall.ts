import type { Actor, Part, StopKind } from '../../../sim/Actor.ts';
import type { Tuple } from '../../kernel/Conntrack.ts';
import type { PolicyVerdict } from './judgePolicies.ts';
import { judgePolicies } from './judgePolicies.ts';
import type { PolicyTable } from './PolicyTable.ts';

const NOTHING: readonly PolicyVerdict[] = [];

/**
 * The part of a node's kernel that holds the CNI agent's policy table. It outlives the agent and is
 * lost when the machine loses power.
 */
export class PodFirewall implements Part {
  readonly state = { table: null as PolicyTable | null };
  readonly handlers = {};
  readonly #actor: Actor;

  constructor(actor: Actor) {
    this.#actor = actor;
    actor.addPart('firewall', this);
  }

  onStop(how: StopKind): void {
    if (how === 'power') this.state.table = null;
  }

  /** Replaces the policy table; null when no policy applies. */
  replace(table: PolicyTable | null): void {
    this.#actor.sim.changes(this.#actor);
    this.state.table = table;
  }

  /** Evaluates policies for a new connection that is forwarded to or from a Pod of this node. */
  judge(p: Tuple): readonly PolicyVerdict[] {
    const { table } = this.state;
    return table ? judgePolicies(table, p) : NOTHING;
  }
}
