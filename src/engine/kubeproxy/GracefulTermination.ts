import type { Kernel } from '../network/kernel/Kernel.ts';
import type { NodeRules } from '../network/kernel/NodeRules.ts';
import { ipvsOf } from '../network/kernel/NodeRules.ts';
import { isDraining, withDraining, withoutDrained } from '../network/rules/ipvs/draining.ts';
import type { Actor } from '../sim/Actor.ts';
import { SECOND } from '../sim/time.ts';

const CHECK_US = 60 * SECOND;

/**
 * Keeps a removed endpoint in IPVS at weight 0, and checks once a minute whether it can be deleted.
 * Models: pkg/proxy/ipvs/graceful_termination.go
 */
export class GracefulTermination {
  readonly #state: { awaitsDrain: boolean };
  readonly #actor: Actor;
  readonly #kernel: () => Kernel;

  constructor(actor: Actor, state: { awaitsDrain: boolean }, kernel: () => Kernel) {
    this.#state = state;
    this.#actor = actor;
    this.#kernel = kernel;
  }

  /** Returns the rules that a sync leaves in the kernel. */
  keepDraining(wanted: NodeRules): NodeRules {
    const { state, loadOf } = this.#kernel();
    const old = ipvsOf(state.rules);
    if (wanted.mode !== 'ipvs' || !old) return wanted;
    const ipvs = withDraining(wanted.ipvs, old, loadOf);
    if (ipvs === wanted.ipvs) return wanted;
    this.#schedule();
    return { ...wanted, ipvs };
  }

  #schedule(): void {
    if (this.#state.awaitsDrain) return;
    this.#state.awaitsDrain = true;
    this.#actor.after(CHECK_US - (this.#actor.now % CHECK_US), 'proxier.drain', undefined);
  }

  check(): void {
    this.#state.awaitsDrain = false;
    const kernel = this.#kernel();
    const { rules } = kernel.state;
    if (rules?.mode !== 'ipvs') return;
    const ipvs = withoutDrained(rules.ipvs, kernel.loadOf);
    if (ipvs !== rules.ipvs) kernel.write({ ...rules, ipvs });
    if (Object.values(ipvs.servers).some((s) => s.realServers.some(isDraining))) this.#schedule();
  }
}
