import type { LatencyModel } from '../engine/network/latency/LatencyModel.ts';
import { along, quantile } from '../engine/network/latency/LatencyModel.ts';
import type { HookStep } from '../engine/network/netfilter/judgeAtNode.ts';
import type { RuleHit } from '../engine/network/netfilter/Netfilter.ts';
import type { LabLine, LabRules, LabSaid } from './LabRules.ts';
import type { LabClient, LabWay } from './labWay.ts';

/** One hop of a request, with its cost. */
export interface LabHop {
  /** A chain, a virtual server, `kube-proxy`; '' for the client, the endpoint and the remainder. */
  readonly name: string;
  readonly said:
    | LabSaid
    | {
        readonly id: 'client' | 'process' | 'dialled' | 'rest' | 'endpoint' | 'nobody';
        readonly params: LabSaid['params'];
      };
  readonly us: number;
  /** Number of rules evaluated. */
  readonly walked: number;
  /** The rule that decided, between its neighbours; empty where no rule did. */
  readonly lines: readonly LabLine[];
}

interface ShownHit {
  readonly hit: RuleHit;
  readonly said: LabSaid;
}

/** Returns the last effective rule of each chain; earlier ones did not decide. */
function decidingHits(
  rules: LabRules,
  steps: readonly HookStep[],
  to: string,
): readonly ShownHit[] {
  const byChain = new Map<string, ShownHit>();
  for (const hit of steps.flatMap((s) => s.result.hits)) {
    const said = rules.said(hit, to);
    if (said) byChain.set(`${hit.table} ${hit.chain}`, { hit, said });
  }
  return [...byChain.values()];
}

/** Accumulates rule costs along one walk; a rule's cost depends on how many preceded it. */
class Walk {
  #at = 0;
  readonly #us: (rules: number) => number;

  constructor(us: (rules: number) => number) {
    this.#us = us;
  }

  next(rules: number): number {
    const from = this.#us(this.#at);
    this.#at += rules;
    return this.#us(this.#at) - from;
  }
}

function ruleHops(rules: LabRules, way: LabWay, asked: string, walk: Walk): readonly LabHop[] {
  const all = way.met.rules;
  let left = all;
  const hops = decidingHits(rules, way.judged.steps, way.endpoint).map(({ hit, said }): LabHop => {
    const walked = hit.table === 'ipvs' ? 0 : Math.min(left, hit.index + 1);
    left -= walked;
    const lines = rules.around(hit, asked, way.endpoint);
    return { name: hit.chain, said, us: walk.next(walked), walked, lines };
  });
  const rest: LabHop = {
    name: '',
    said: { id: 'rest', params: { count: left } },
    us: walk.next(left),
    walked: left,
    lines: [],
  };
  return left === 0 ? hops : [...hops, rest];
}

/** Returns the proxy's hops: it accepts, then dials the endpoint, which passes the rules too. */
function proxyHops(m: LatencyModel, way: LabWay, services: number, u: number): readonly LabHop[] {
  const { dialRules } = way.met;
  const other = along(m.proxy.otherServiceUs.value, services);
  const own = quantile(m.proxy.reachUs.value, u) - quantile(m.base.value, u) + other;
  const process = { id: 'process', params: {} } as const;
  const dialled = { id: 'dialled', params: { count: dialRules } } as const;
  const us = along(m.walkUs.value, dialRules);
  return [
    { name: 'kube-proxy', said: process, us: own, walked: 0, lines: [] },
    { name: 'KUBE-PORTALS-HOST', said: dialled, us, walked: dialRules, lines: [] },
  ];
}

interface LabHopsInput {
  readonly c: LabClient;
  readonly to: { readonly ip: string; readonly port: number; readonly services: number };
  readonly u: number;
}

/** Returns a request's hops with their costs; `u` is its quantile, 0 … 1. */
export function labHops(
  m: LatencyModel,
  rules: LabRules,
  way: LabWay,
  { c, to, u }: LabHopsInput,
): readonly LabHop[] {
  const { mode } = rules;
  const from = `${c.ip}:${c.port}`;
  const points = mode === 'userspace' ? m.proxy.walkUs.value : m.walkUs.value;
  const decided = ruleHops(rules, way, to.ip, new Walk((n) => along(points, n)));
  const end: LabHop = {
    name: '',
    said:
      way.endpoint === ''
        ? { id: 'nobody', params: {} }
        : { id: 'endpoint', params: { at: way.endpoint } },
    us: quantile(m.base.value, u) + (mode === 'userspace' ? 0 : m.setupUs[mode].value),
    walked: 0,
    lines: [],
  };
  return [
    {
      name: '',
      said: { id: 'client', params: { from, to: `${to.ip}:${to.port}` } },
      us: 0,
      walked: 0,
      lines: [],
    },
    ...decided,
    ...(way.dialled ? proxyHops(m, way, to.services, u) : []),
    end,
  ];
}
