import type { ProxyConfig } from '../network/rules/model/ProxyConfig.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import type { ChangedServices } from '../network/rules/userspace/UserspaceProxier.ts';
import { UserspaceProxier } from '../network/rules/userspace/UserspaceProxier.ts';
import { userspaceState } from '../network/rules/userspace/userspaceState.ts';
import type { Actor } from '../sim/Actor.ts';
import { EMPTY_KERNEL } from '../network/rules/iptables/IptablesKernel.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import type { Transport } from '../network/netfilter/Netfilter.ts';
import type { Leftover, NodeRules } from '../network/kernel/NodeRules.ts';
import type { OwnAnswer } from './ProxySockets.ts';
import { ProxySockets } from './ProxySockets.ts';

/** Rules after a sync, and how often `iptables` was run for them. */
interface Synced {
  readonly rules: NodeRules;
  readonly runs: number;
}

/** A node's kube-proxy in the userspace mode: its rules, and the process behind them. */
export class UserspaceMode {
  readonly #state = userspaceState();
  readonly #config: ProxyConfig;
  #made: UserspaceProxier | undefined;
  readonly #sockets: ProxySockets;
  readonly #actor: Actor;
  readonly #node: () => KernelActor;

  /** `own` serves the ports that kube-proxy has in every mode. */
  constructor(actor: Actor, node: () => KernelActor, config: ProxyConfig, own: OwnAnswer) {
    this.#actor = actor;
    this.#node = node;
    this.#config = config;
    actor.addPart('portals', { state: this.#state, handlers: {} });
    this.#sockets = new ProxySockets(actor, node, () => this.#proxier, own);
  }

  get #proxier(): UserspaceProxier {
    return (this.#made ??= new UserspaceProxier(this.#config, undefined, this.#state));
  }

  /** Starts the mode, or restarts the process, on top of another mode's leftovers. */
  begin(left: Leftover | null): void {
    this.#proxier.restart(left?.tables ?? EMPTY_KERNEL);
  }

  /** Takes another mode's leftovers out of the rules that the next sync writes. */
  dropLeftovers(): void {
    this.#proxier.keepOwnChains();
  }

  /** Leaves the mode and closes the connections through the process. */
  end(): void {
    this.#sockets.endAll();
    const { kernel } = this.#node();
    for (const key of this.#proxier.state.listeners.keys()) {
      const [protocol, port] = key.split(' ') as [Transport, string];
      kernel.listen(protocol, Number(port), 'kube-proxy', false);
    }
  }

  /** Returns the endpoints of a Service port in the order of their turns. */
  turnsOf(name: string): readonly string[] {
    return this.#state.balanced.get(name)?.endpoints ?? [];
  }

  setEndpoints(ports: readonly ProxiedPort[]): void {
    this.#proxier.setEndpoints(ports, this.#draw);
  }

  sync(changes: ChangedServices, left: Leftover | null): Synced {
    const { calls, sockets, checks } = this.#proxier.sync(changes, this.#actor.now, this.#draw);
    const { kernel } = this.#node();
    for (const { protocol, port, open } of sockets) {
      kernel.listen(protocol, port, 'kube-proxy', open);
    }
    const { tables } = this.#proxier.state;
    const rules: NodeRules = {
      mode: 'userspace',
      tables,
      ...(left?.ipvs ? { left: left.ipvs } : {}),
    };
    return { rules, runs: checks + calls.length };
  }

  readonly #draw = (n: number): number => this.#actor.prng.int(n);
}
