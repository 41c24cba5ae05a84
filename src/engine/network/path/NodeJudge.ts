import { gatewayOf } from '../cni/hostLocal.ts';
import type { MappedPort } from '../cni/portmap.ts';
import { withHostPorts } from '../cni/portmap.ts';
import type { NodeJudgement } from '../netfilter/judgeAtNode.ts';
import { judgeAtNode } from '../netfilter/judgeAtNode.ts';
import { JudgementCache } from '../netfilter/JudgementCache.ts';
import type { HookEnv, HookPacket, Netfilter } from '../netfilter/Netfilter.ts';
import { NO_RECENT } from '../netfilter/RecentList.ts';
import type { Fabric, NetMachine } from './Fabric.ts';
import { isOwn } from './ownAddresses.ts';

/** Applies a node's rules to packets. It is derived, and replaced when the node's addresses change. */
export class NodeJudge {
  static readonly #known = new WeakMap<NetMachine['kernel'], NodeJudge>();
  readonly #machine: NetMachine;
  readonly #podCIDR: string;
  readonly #backend: Fabric['backend'];
  readonly #atBridge: HookEnv;
  readonly #elsewhere: HookEnv;
  #rules: Netfilter | undefined;
  #hostPorts: readonly MappedPort[] | undefined;
  #cache: JudgementCache | undefined;

  /** Returns the judge for a node's current addresses. */
  static of(fabric: Fabric, m: NetMachine): NodeJudge {
    const known = this.#known.get(m.kernel);
    if (known && known.#podCIDR === m.cni.state.podCIDR && known.#backend === fabric.backend)
      return known;
    const judge = new NodeJudge(fabric, m);
    this.#known.set(m.kernel, judge);
    return judge;
  }

  private constructor(fabric: Fabric, m: NetMachine) {
    const isLocal = (ip: string): boolean => isOwn(fabric, m, ip);
    this.#machine = m;
    this.#podCIDR = m.cni.state.podCIDR;
    this.#backend = fabric.backend;
    this.#atBridge = m.kernel.env(isLocal, gatewayOf(this.#podCIDR));
    this.#elsewhere = m.kernel.env(isLocal, m.ip);
  }

  judge(packet: HookPacket): NodeJudgement {
    const { kernel, cni } = this.#machine;
    const env = packet.inInterface === 'cni0' ? this.#atBridge : this.#elsewhere;
    const rules = kernel.netfilterFor(packet);
    const { hostPorts } = cni.state;
    const isSame = rules === this.#rules && hostPorts === this.#hostPorts;
    if (isSame && this.#cache) return this.#cache.judge(packet, env);
    const all = hostPorts.length > 0 ? withHostPorts(rules, hostPorts) : rules;
    // A preset generates new rules for each packet, so it never gets a cache.
    this.#rules = rules;
    this.#hostPorts = hostPorts;
    this.#cache = isSame ? new JudgementCache(all) : undefined;
    return judgeAtNode(all, packet, env);
  }

  /** Returns the judgement if a rule rejects a packet as it is addressed. No endpoint is chosen or remembered. */
  rejection(packet: HookPacket): NodeJudgement | undefined {
    const rules = this.#machine.kernel.netfilterFor(packet);
    // IPVS owns its addresses, and its schedulers would count the packet as a new connection.
    if (rules.owns) return undefined;
    const env = { ...this.#elsewhere, chance: () => false, recent: NO_RECENT };
    const judged = judgeAtNode(rules, packet, env);
    return judged.end === 'REJECT' && !judged.to ? judged : undefined;
  }
}
