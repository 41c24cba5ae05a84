import type { NodeJudgement } from './judgeAtNode.ts';
import { judgeAtNode } from './judgeAtNode.ts';
import type { HookEnv, HookPacket, Netfilter } from './Netfilter.ts';
import type { RecentList } from './RecentList.ts';

/** Number of packets and choices at which the cache starts again. */
const ENTRIES_MAX = 2000;

const remembered = new WeakSet<NodeJudgement>();

/** Returns whether equal packets will get this very object as their judgement. */
export function isRemembered(judgement: NodeJudgement): boolean {
  return remembered.has(judgement);
}

/** A random draw or a scheduler's choice, which each packet makes anew. */
type Choice = (env: HookEnv, sport: number) => unknown;

/** A decision tree: a judgement, or a choice with the outcomes that have occurred so far. */
class Decision {
  judgement: NodeJudgement | undefined;
  choice: Choice | undefined;
  #outcomes: Map<unknown, Decision> | undefined;

  after(outcome: unknown): Decision {
    let next = this.#outcomes?.get(outcome);
    if (!next) (this.#outcomes ??= new Map()).set(outcome, (next = new Decision()));
    return next;
  }
}

/** The packets between two addresses that the rules cannot tell apart, with their first decision. */
class Flow extends Decision {
  /** No rule looks at the destination port, which is a new one in the replies of each connection. */
  isForAnyPort = false;
  /** An older flow between the same addresses. */
  readonly next: Flow | undefined;
  readonly #state: HookPacket['state'];
  readonly #dport: number;
  readonly #protocol: HookPacket['protocol'];
  readonly #inInterface: string;

  constructor(sample: HookPacket, next: Flow | undefined) {
    super();
    this.next = next;
    this.#state = sample.state;
    this.#dport = sample.dport;
    this.#protocol = sample.protocol;
    this.#inInterface = sample.inInterface;
  }

  has(p: HookPacket): boolean {
    return (
      this.#state === p.state &&
      (this.isForAnyPort || this.#dport === p.dport) &&
      this.#protocol === p.protocol &&
      this.#inInterface === p.inInterface
    );
  }
}

/** Number of flows between two addresses at which their list starts again, which limits the search. */
const FLOWS_MAX = 32;

/**
 * Remembers how a node's rules judged packets. It gives the results of `judgeAtNode` and makes the
 * same draws and choices, while the rules and the node's addresses stay the same.
 */
export class JudgementCache {
  readonly #rules: Netfilter;
  /** By source and destination. */
  readonly #flows = new Map<string, Map<string, Flow>>();
  #entries = 0;

  constructor(rules: Netfilter) {
    this.#rules = rules;
  }

  /** Judges a packet that has just entered the node, so it is neither marked nor translated. */
  judge(packet: HookPacket, env: HookEnv): NodeJudgement {
    const flow = this.#flowOf(packet);
    if (flow.judgement) return flow.judgement;
    const outcomes: unknown[] = [];
    let decision: Decision = flow;
    while (decision.choice) {
      const outcome = decision.choice(env, packet.sport);
      outcomes.push(outcome);
      decision = decision.after(outcome);
    }
    return decision.judgement ?? this.#learn(flow, packet, env, outcomes);
  }

  #flowOf(p: HookPacket): Flow {
    if (this.#entries >= ENTRIES_MAX) {
      this.#flows.clear();
      this.#entries = 0;
    }
    let bySource = this.#flows.get(p.src);
    if (!bySource) this.#flows.set(p.src, (bySource = new Map()));
    const newest = bySource.get(p.dst);
    let count = 0;
    for (let known = newest; known; known = known.next, count++) if (known.has(p)) return known;
    const flow = new Flow(p, count < FLOWS_MAX ? newest : undefined);
    bySource.set(p.dst, flow);
    this.#entries++;
    return flow;
  }

  /** Evaluates the rules, starting with the choices that have been made, and extends the tree. */
  #learn(flow: Flow, packet: HookPacket, env: HookEnv, made: readonly unknown[]): NodeJudgement {
    // Session affinity depends on time, so nothing that follows it is remembered.
    let decision: Decision | undefined = flow;
    const recent: RecentList = {
      seen(list, ip, seconds) {
        decision = undefined;
        return env.recent.seen(list, ip, seconds);
      },
      note(list, ip) {
        decision = undefined;
        env.recent.note(list, ip);
      },
    };
    let choices = 0;
    const choose = <T>(choice: (env: HookEnv, sport: number) => T): T => {
      const outcome = choices < made.length ? (made[choices] as T) : choice(env, packet.sport);
      choices++;
      if (decision && !decision.choice) {
        decision.choice = choice;
        this.#entries++;
      }
      decision = decision?.after(outcome);
      return outcome;
    };
    const judgement = judgeAtNode(this.#rules, packet, {
      ...env,
      recent,
      chance: (of) => choose((own) => own.chance(of)),
      schedule: (pick) => choose((_, sport) => pick(sport)),
    });
    if (!decision) return judgement;
    const isByPort = packet.state === 'NEW' || judgement.steps.some((s) => s.result.hasReadPort);
    flow.isForAnyPort = choices === 0 && !isByPort;
    remembered.add(judgement);
    return (decision.judgement = judgement);
  }
}
