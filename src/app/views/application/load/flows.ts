import type { Application } from '../../../../protocol/application.ts';
import type { FailureCause, Leg, LoadAnswer } from '../../../../protocol/load.ts';
import { GONE } from '../../../../protocol/load.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';

/** Fewer calls in ten seconds are single requests, and a load ends after this silence, µs. */
const CALLS_MIN = 5;
const SILENCE_US = 2_500_000;
/** A Pod that is no ready endpoint keeps its ribbon this long after its last call, µs. */
const GRACE_US = 500_000;

/** The calls between a Service or an Ingress and one caller or one Pod. */
export interface Branch {
  readonly key: string;
  readonly calls: number;
  /** The failing part of the calls that have a result, 0 to 1. */
  readonly failing: number;
  readonly gate: Leg['gate'];
}

/** The calls of a flow that fail for one cause, and not because a later call has failed. */
export interface Failure {
  readonly cause: FailureCause;
  readonly calls: number;
  /** The nodes of `off` and `lost`. */
  readonly nodes: readonly string[];
  /** `via` itself, Pods, or callers with a closed egress gate. */
  readonly endsAt: readonly string[];
  /** No call has failed in this way for a while. */
  readonly isOver: boolean;
}

/** The load through a Service, an entrance or a route. */
export interface Flow {
  readonly via: string;
  /** The rule that sends all of its calls, if it also sends to others, and this Service's part of them. */
  readonly split?: { readonly rule: string; readonly part: number };
  readonly calls: number;
  /** The calls that have a result, and those of them that failed here or further on. */
  readonly finished: number;
  readonly failed: number;
  /** Calls per second. */
  readonly rate: number;
  readonly callers: readonly Branch[];
  /** The Pods that still get calls. */
  readonly pods: readonly Branch[];
  readonly failures: readonly Failure[];
}

function grouped(legs: readonly Leg[], field: 'from' | 'via' | 'to'): [string, Leg[]][] {
  return [...groupedBy(legs, (leg) => leg[field])].sort(([a], [b]) => (a < b ? -1 : 1));
}

function sum(legs: readonly Leg[], field: 'calls' | 'failed' | 'waiting'): number {
  return legs.reduce((n, leg) => n + leg[field], 0);
}

const lastOf = (legs: readonly Leg[]): number => Math.max(...legs.map((l) => l.last));

function branchOf([key, legs]: [string, Leg[]]): Branch {
  const calls = sum(legs, 'calls');
  const failing = sum(legs, 'failed') / Math.max(1, calls - sum(legs, 'waiting'));
  const gate = legs.every((l) => l.gate === legs[0]!.gate) ? legs[0]!.gate : '';
  return { key, calls, failing, gate };
}

function endOf({ from, via, to, gate }: Leg): string {
  return gate === 'egress' ? from : to || via;
}

/** `passesOn` has the Pods whose own calls fail. */
function failuresOf(legs: readonly Leg[], passesOn: ReadonlySet<string>, now: number): Failure[] {
  const all = legs
    .flatMap((leg) => leg.failures.map((failed) => ({ ...failed, end: endOf(leg) })))
    .filter(({ cause, end }) => cause !== 'pod' || !passesOn.has(end));
  return [...groupedBy(all, ({ cause }) => cause)].map(([cause, own]) => ({
    cause,
    calls: own.reduce((n, { calls }) => n + calls, 0),
    nodes: [...new Set(own.map(({ node }) => node))].sort(),
    endsAt: [...new Set(own.map(({ end }) => end))].sort(),
    isOver: own.every(({ last }) => now - last > SILENCE_US),
  }));
}

function splitOf(own: readonly Leg[], all: readonly Leg[]): Pick<Flow, 'split'> {
  const rule = own[0]!.from;
  if (!rule.startsWith('HTTPRoute/') || own.some((l) => l.from !== rule)) return {};
  const sent = all.filter((l) => l.from === rule);
  const part = sum(own, 'calls') / sum(sent, 'calls');
  return part < 1 ? { split: { rule, part } } : {};
}

/** Returns the loads of a moment. `facts` says which Pods are ready endpoints. */
export function flowsOf({ legs, now }: LoadAnswer, facts: Application): readonly Flow[] {
  const services = new Map(facts.namespaces.flatMap((n) => n.services).map((s) => [s.key, s]));
  const passesOn = new Set(legs.flatMap((l) => (l.failed > 0 ? l.from : [])));
  return grouped(legs, 'via').flatMap(([via, own]): Flow[] => {
    const [calls, last] = [sum(own, 'calls'), lastOf(own)];
    if (calls < CALLS_MIN || now - last > SILENCE_US) return [];
    const ready = new Set(services.get(via)?.endpoints.flatMap((e) => (e.ready ? e.pod : [])));
    const arriving = own.filter((l) => l.to !== '' && l.gate !== 'egress');
    const pods = grouped(arriving, 'to').filter(
      ([pod, its]) => ready.has(pod) || now - lastOf(its) < GRACE_US,
    );
    const callers = grouped(own, 'from').filter(
      ([key, its]) => key !== GONE && now - lastOf(its) <= SILENCE_US,
    );
    const spanUs = Math.max(1, last - Math.min(...own.map((l) => l.first)));
    return [
      {
        via,
        ...splitOf(own, legs),
        calls,
        finished: calls - sum(own, 'waiting'),
        failed: sum(own, 'failed'),
        rate: ((calls - 1) * 1e6) / spanUs,
        callers: callers.map(branchOf),
        pods: pods.map(branchOf),
        failures: failuresOf(own, passesOn, now),
      },
    ];
  });
}

/** Returns whole per cents that add up to 100: the largest remainders are rounded up. */
function percents(pods: readonly Branch[]): (readonly [string, number])[] {
  const all = pods.reduce((n, p) => n + p.calls, 0);
  const whole = (p: Branch): number => Math.floor((100 * p.calls) / all);
  const spare = pods.reduce((n, p) => n - whole(p), 100);
  return pods
    .toSorted((a, b) => ((100 * b.calls) % all) - ((100 * a.calls) % all))
    .map((p, i) => [p.key, whole(p) + Number(i < spare)]);
}

/** Returns each Pod's part of its Service's calls in per cent, or of a rule's that has weights; of several, the busiest. */
export function sharesOf(flows: readonly Flow[]): Readonly<Record<string, number>> {
  return Object.fromEntries(
    flows
      .toSorted((a, b) => a.calls - b.calls)
      .flatMap((flow) => {
        const rule = flow.split?.rule;
        const all = rule ? flows.filter((f) => f.split?.rule === rule) : [flow];
        return percents(all.flatMap((f) => f.pods).filter((p) => p.gate === ''));
      }),
  );
}

/** Rounds a rate to two digits, so that a steady load shows a steady number. */
export function roundRate(rate: number): number {
  return rate < 1 ? Number(rate.toPrecision(1)) : Number(Math.round(rate).toPrecision(2));
}
