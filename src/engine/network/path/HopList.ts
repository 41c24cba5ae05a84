import type { PolicyVerdict } from '../cni/policy/judgePolicies.ts';
import type { Hooked } from '../ebpf/connectHook.ts';
import type { Lookup } from '../ebpf/Lookup.ts';
import { CONNECT_HOOK_US } from '../latency/connectionCosts.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { isSameTuple } from '../kernel/Conntrack.ts';
import type { NodeJudgement } from '../netfilter/judgeAtNode.ts';
import { isRemembered } from '../netfilter/JudgementCache.ts';
import type { HookResult, RuleHit } from '../netfilter/Netfilter.ts';
import type { End, Flight, HopRule, RoutingFailure } from './Flight.ts';
import { CompactFlight } from './CompactFlight.ts';
import { Route } from './Route.ts';
import type { HopCosts, HopWork, RouteHop, Stage } from './Route.ts';
import type { Draft } from '../../sim/Draft.ts';

const FREE: HopWork = [0, 0, 0, 0];
const VETH: HopWork = [1, 0, 0, 0];

/** The stage that is being added. It is reused, because its route nearly always knows an equal one. */
const stage: Draft<Stage> = { machine: '', name: '', detail: '', ttl: 0, before: 0, after: 0 };

/** Returns a hop of the current stage. */
function hopOf(place: string, what: string, more?: Partial<RouteHop>): RouteHop {
  const { machine, ttl, after: packet } = stage;
  return { machine, place, what, ttl, packet, work: FREE, walked: 0, rules: [], ...more };
}

function ruleOf({ table, chain, index, text }: RuleHit): HopRule {
  return { table, chain, index, text: text() };
}

function decision(r: HookResult): string {
  if (r.verdict !== 'ACCEPT') return r.verdict;
  return r.to ? 'DNAT' : r.masquerade ? 'MASQUERADE' : 'ACCEPT';
}

/** Returns a hop for each hook in which a rule was evaluated. */
function hookHops({ steps }: NodeJudgement): readonly RouteHop[] {
  const hops: RouteHop[] = [];
  let addresses: Pick<RouteHop, 'packet' | 'to'> = { packet: stage.before };
  for (const { hook, result } of steps) {
    const { to, masquerade, walked, hits } = result;
    if (to) addresses = { ...addresses, to };
    if (masquerade) addresses = { packet: stage.after };
    if (hits.length === 0 && walked === 0) continue;
    const work: HopWork = [0, walked, to || masquerade ? 0.5 : 0, 0];
    hops.push(
      hopOf(hook, decision(result), { ...addresses, work, walked, rules: hits.map(ruleOf) }),
    );
  }
  return hops;
}

function policyHop({ direction, allowedBy, policies, walked }: PolicyVerdict): RouteHop {
  const names = allowedBy === undefined ? policies : [allowedBy];
  const says = allowedBy === undefined ? 'allows nothing like it' : 'allows it';
  const rules = names.map((name, index): HopRule => ({
    table: 'NetworkPolicy',
    chain: name,
    index,
    text: `NetworkPolicy ${name}: ${direction} ${says}`,
  }));
  const what = allowedBy === undefined ? 'DROP' : 'ACCEPT';
  return hopOf('NetworkPolicy', what, { work: [0, walked, 0, 0], walked, rules });
}

/** Collects the hops of a packet. They are built only for the first packet that takes a path. */
export class HopList {
  /** The packet's time to live now. */
  ttl: number;
  atBridge: Flight['atBridge'];
  readonly #costs: HopCosts;
  readonly #tuples: Tuple[];
  #route: Route;

  constructor(sender: string, sent: Tuple, costs: HopCosts, ttl: number) {
    this.#route = Route.from(sender);
    this.#tuples = [sent];
    this.ttl = ttl;
    this.#costs = costs;
  }

  veth(machine: string, packet: Tuple, way: 'in' | 'out'): void {
    this.#begin(machine, packet);
    if (!this.#follow('veth', way)) this.#add([hopOf('veth', way, { work: VETH })]);
  }

  /** `outer` is the packet that carries it through a tunnel. */
  wire(
    from: string,
    to: string,
    packet: Tuple,
    { us, outer }: { readonly us: number; readonly outer?: Tuple | undefined },
  ): void {
    this.#begin(from, packet, outer);
    if (this.#follow(to, us)) return;
    const work: HopWork = [0, 0, 0, Math.max(0, us)];
    this.#add([hopOf('wire', to, { work, packet: stage.before, outer: outer && stage.after })]);
  }

  tunnel(machine: string, packet: Tuple, what: 'wrap' | 'unwrap' | 'DROP'): void {
    this.#plain(machine, packet, 'tunnel', what);
  }

  socket(machine: string, packet: Tuple): void {
    this.#plain(machine, packet, 'socket', 'in');
  }

  full(machine: string, packet: Tuple): void {
    this.#plain(machine, packet, 'conntrack', 'table full');
  }

  notRouted(machine: string, packet: Tuple, what: RoutingFailure): void {
    this.#plain(machine, packet, 'route', what);
  }

  /** Records what the connect hook did, before the packet existed. */
  connected(machine: string, packet: Tuple, { asked, lookup }: Hooked): void {
    this.#begin(machine, packet);
    if (this.#follow('connect', asked.ip, lookup)) return;
    const { backend, rules } = lookup;
    const work: HopWork = [0, 0, 0, CONNECT_HOOK_US];
    const what = backend ? 'backend' : 'EHOSTUNREACH';
    this.#add([hopOf('connect', what, { work, rules, asked })], lookup);
  }

  /** Records what the tc program made of a new connection. Without `after`, it found no backend. */
  balanced(machine: string, lookup: Lookup, before: Tuple, after: Tuple | undefined): void {
    this.#begin(machine, before, after);
    const isMasqueraded = after !== undefined && after.src !== before.src;
    if (this.#follow('tc', Number(isMasqueraded), lookup)) return;
    const { backend: to, rules } = lookup;
    const work: HopWork = [0, 0, 0.5, 0];
    const chosen = hopOf('tc', to ? 'DNAT' : 'REJECT', { packet: stage.before, to, work, rules });
    this.#add(isMasqueraded ? [chosen, hopOf('tc', 'MASQUERADE', { work })] : [chosen], lookup);
  }

  /** Records that the tc program translated a packet of a known connection, or dropped one. */
  atTc(machine: string, packet: Tuple, what: 'NAT' | 'DROP'): void {
    this.#plain(machine, packet, 'tc', what);
  }

  /** Records each hook's result for a new connection. */
  judged(machine: string, j: NodeJudgement, before: Tuple, after: Tuple): void {
    this.#begin(machine, before, after);
    if (this.#follow('hooks', '', j)) return;
    const hops = hookHops(j);
    // With session affinity, and in a preset, each packet has a judgement of its own.
    if (isRemembered(j)) this.#add(hops, j);
    else if (!this.#follow('hooks', JSON.stringify(hops))) this.#add(hops);
  }

  /** Records the Pod network's masquerade rule for packets that leave the Pods' range. */
  leftPodNetwork(machine: string, from: string, network: string, packet: Tuple): void {
    const text = `-A POSTROUTING -s ${from} ! -d ${network} -j MASQUERADE --random-fully`;
    this.#begin(machine, packet);
    if (this.#follow('CNI', text)) return;
    const rules = [{ table: 'nat', chain: 'POSTROUTING', index: 0, text }];
    this.#add([hopOf('CNI', 'MASQUERADE', { work: [0, 0, 0.5, 0], walked: 1, rules })]);
  }

  /** Records the NetworkPolicy that allows a packet, or all that deny it. */
  policies(machine: string, verdicts: readonly PolicyVerdict[], packet: Tuple): void {
    for (const verdict of verdicts) {
      const { direction, allowedBy, policies, walked } = verdict;
      const detail = `${walked} ${allowedBy ?? `not by ${policies.join()}`}`;
      this.#begin(machine, packet);
      if (!this.#follow(direction, detail)) this.#add([policyHop(verdict)]);
    }
  }

  /**
   * Records a packet of a tracked connection: its entry translates it, without NAT rules. The
   * judgement gives each pair of addresses its own route, whose flights differ only in their ports.
   */
  tracked(machine: string, j: NodeJudgement, before: Tuple, after: Tuple): void {
    const same = before.src === after.src && before.dst === after.dst;
    const verdict = j.end === 'DROP' || j.end === 'REJECT' ? j.end : same ? 'ESTABLISHED' : 'NAT';
    this.#begin(machine, after);
    if (this.#follow('conntrack', verdict, j)) return;
    if (isRemembered(j)) this.#add([hopOf('conntrack', verdict)], j);
    else this.#plain(machine, after, 'conntrack', verdict);
  }

  end(end: End, packet: Tuple): CompactFlight {
    this.#positionOf(packet);
    return new CompactFlight(this.#route, {
      us: this.#route.us(this.#costs),
      end,
      atBridge: this.atBridge,
      costs: this.#costs,
      tuples: this.#tuples,
    });
  }

  /** Makes a tuple the last of the list, and returns its position. */
  #positionOf(tuple: Tuple): number {
    const last = this.#tuples[this.#tuples.length - 1]!;
    if (last !== tuple && !isSameTuple(last, tuple)) this.#tuples.push(tuple);
    return this.#tuples.length - 1;
  }

  #plain(machine: string, packet: Tuple, place: string, what: string): void {
    this.#begin(machine, packet);
    if (!this.#follow(place, what)) this.#add([hopOf(place, what)]);
  }

  #begin(machine: string, before: Tuple, after?: Tuple): void {
    stage.machine = machine;
    stage.ttl = this.ttl;
    stage.before = this.#positionOf(before);
    stage.after = after ? this.#positionOf(after) : stage.before;
  }

  /** Completes the stage, and continues on its route. Returns false if there is none yet. */
  #follow(name: string, detail: Stage['detail'], cause?: object): boolean {
    stage.name = name;
    stage.detail = detail;
    const known = this.#route.find(stage, cause);
    if (known) this.#route = known;
    return known !== undefined;
  }

  #add(hops: readonly RouteHop[], cause?: object): void {
    this.#route = this.#route.extend(stage, hops, cause);
  }
}
