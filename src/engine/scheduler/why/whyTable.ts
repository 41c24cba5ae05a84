import { findNodes } from '../findNodes.ts';
import type { PluginScores } from '../framework/ScoreColumn.ts';
import { fitError } from '../framework/Diagnosis.ts';
import type { NodeInfo } from '../framework/NodeInfo.ts';
import { isStatus } from '../framework/Plugin.ts';
import type { PluginStatus } from '../framework/PluginStatus.ts';
import { SKIP } from '../framework/PluginStatus.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import { rateNodes } from '../rateNodes.ts';
import type { SchedulerFork } from './SchedulerFork.ts';

/** A filter's own verdict on some nodes, regardless of other filters. */
export interface Verdicts {
  readonly plugin: string;
  /** Indices into the table's nodes. */
  readonly refused: readonly { readonly status: PluginStatus; readonly nodes: readonly number[] }[];
}

/** All nodes × all plugins for one Pod: nothing is sampled, no plugin stops the others. */
export interface WhyTable {
  readonly nodes: readonly string[];
  /** A PreEnqueue plugin keeps the Pod out of the queue. */
  readonly gate?: PluginStatus;
  /** PreFilters that refused: then no node is evaluated. */
  readonly preFilter: readonly PluginStatus[];
  /** Plugins that skip this Pod. */
  readonly skipped: readonly string[];
  readonly filters: readonly Verdicts[];
  /** First refusal by node, as a real cycle ends there; undefined: it fits. */
  readonly first: readonly (PluginStatus | undefined)[];
  /** Indices of the nodes that fit; scores and total are in their order. */
  readonly feasible: readonly number[];
  readonly scores: readonly PluginScores[];
  readonly total: readonly number[];
  /** Indices of the nodes that may be drawn. */
  readonly best: readonly number[];
  /** The filters' half of FailedScheduling's message; '' when a node fits. */
  readonly message: string;
}

type Groups = Map<PluginStatus, number[]>;

function put(groups: Groups, s: PluginStatus, node: number): void {
  const nodes = groups.get(s);
  if (nodes) nodes.push(node);
  else groups.set(s, [node]);
}

/** Runs every filter independently on the nodes of these indices. */
function independent(fork: SchedulerFork, pod: PodInfo, indices: readonly number[]) {
  const { nodes } = fork.cache;
  const f = fork.framework(pod)!;
  const cycle = f.newCycle();
  const skipped: string[] = [];
  const preFilter: PluginStatus[] = [];
  for (const p of f.points.preFilter) {
    const answer = p.preFilter!(cycle, pod);
    if (answer === SKIP) skipped.push(p.name);
    else if (isStatus(answer)) preFilter.push(answer);
  }
  const dead = new Set([...skipped, ...preFilter.map((s) => s.plugin)]);
  const filters = f.points.filter
    .filter((p) => !dead.has(p.name))
    .map((p) => {
      const groups: Groups = new Map();
      for (const i of indices) {
        const s = p.filter!(cycle, pod, nodes[i]!);
        if (s) put(groups, s, i);
      }
      const refused = [...groups].map(([status, nodes]) => ({ status, nodes }));
      return { plugin: p.name, refused };
    });
  return { skipped, preFilter, filters };
}

function indicesIn(all: readonly NodeInfo[], some: readonly NodeInfo[]): number[] {
  const positions = new Int32Array(all.reduce((max, n) => Math.max(max, n.index), 0) + 1);
  all.forEach((n, i) => (positions[n.index] = i));
  return some.map((n) => positions[n.index]!);
}

/** Copies a list. V8 marks the results of `map` as sparse, and posts those six times slower. */
function dense<T>(list: readonly T[] = []): readonly T[] {
  return [...list];
}

function denseScores(s: PluginScores): PluginScores {
  const raw = dense(s.raw);
  return { ...s, raw, normalized: s.normalized === s.raw ? raw : dense(s.normalized) };
}

/** The whole table of a Pod on a fork; undefined when no profile schedules it. */
export function whyTable(fork: SchedulerFork, pod: PodInfo): WhyTable | undefined {
  const f = fork.framework(pod);
  if (!f) return undefined;
  const { nodes } = fork.cache;
  const gate = f.runPreEnqueue(pod);
  const cycle = f.newCycle();
  const found = findNodes(f, cycle, pod);
  const feasible = indicesIn(nodes, found.feasible);
  const fits = new Uint8Array(nodes.length);
  for (const i of feasible) fits[i] = 1;
  // A node that fits has passed every filter.
  const others = [...nodes.keys()].filter((i) => !fits[i]);
  const rating = found.feasible.length > 0 ? rateNodes(f, cycle, pod, found.feasible) : undefined;
  return {
    nodes: dense(nodes.map((n) => n.name)),
    ...(gate ? { gate } : {}),
    ...independent(fork, pod, others),
    first: dense(nodes.map((n, i) => (fits[i] ? undefined : found.diagnosis.statusOf(n.name)))),
    feasible: dense(feasible),
    scores: rating?.scores.map(denseScores) ?? [],
    total: dense(rating?.total),
    best: dense(rating?.best.map((i) => feasible[i]!)),
    message: rating ? '' : fitError(found.diagnosis, nodes.length),
  };
}
