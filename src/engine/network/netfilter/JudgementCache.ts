import type { NodeJudgement } from './judgeAtNode.ts';
import { judgeAtNode } from './judgeAtNode.ts';
import type { HookEnv, HookPacket, Netfilter } from './Netfilter.ts';
import type { RecentList } from './RecentList.ts';

/** Number of packets and choices at which the cache starts again. */
const ENTRIES_MAX = 2000;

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

/** The packets between two addresses that the rules cannot tell from `sample`. */
interface Flow {
  readonly sample: HookPacket;
  readonly decision: Decision;
  /** No rule looks at the destination port, which is a new one in the replies of each connection. */
  isForAnyPort: boolean;
}

function belongsTo({ sample, isForAnyPort }: Flow, p: HookPacket): boolean {
  return (
    sample.state === p.state &&
    (isForAnyPort || sample.dport === p.dport) &&
    sample.protocol === p.protocol &&
    sample.inInterface === p.inInterface
  );
}

/** Number of flows that are kept between two addresses, which limits the search. */
const FLOWS_MAX = 8;

/**
 * Remembers how a node's rules judged packets. It gives the results of `judgeAtNode` and makes the
 * same draws and choices, while the rules and the node's addresses stay the same.
 */
export class JudgementCache {
  readonly #rules: Netfilter;
  /** By source and destination. */
  readonly #flows = new Map<string, Map<string, Flow[]>>();
  #entries = 0;

  constructor(rules: Netfilter) {
    this.#rules = rules;
  }

  /** Judges a packet that has just entered the node, so it is neither marked nor translated. */
  judge(packet: HookPacket, env: HookEnv): NodeJudgement {
    const flow = this.#flowOf(packet);
    if (flow.decision.judgement) return flow.decision.judgement;
    const outcomes: unknown[] = [];
    let { decision } = flow;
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
    let flows = bySource.get(p.dst);
    if (!flows) bySource.set(p.dst, (flows = []));
    for (const flow of flows) if (belongsTo(flow, p)) return flow;
    const flow = { sample: p, decision: new Decision(), isForAnyPort: false };
    if (flows.push(flow) > FLOWS_MAX) flows.shift();
    this.#entries++;
    return flow;
  }

  /** Evaluates the rules, starting with the choices that have been made, and extends the tree. */
  #learn(flow: Flow, packet: HookPacket, env: HookEnv, made: readonly unknown[]): NodeJudgement {
    // Session affinity depends on time, so nothing that follows it is remembered.
    let decision: Decision | undefined = flow.decision;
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
    return (decision.judgement = judgement);
  }
}
