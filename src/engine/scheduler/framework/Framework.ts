import { CycleState } from './CycleState.ts';
import type { Nominator } from './Nominator.ts';
import type { NodeInfo } from './NodeInfo.ts';
import type { NodeMemo } from './NodeMemo.ts';
import { NodeMemos } from './NodeMemo.ts';
import type { Handle, Plugin } from './Plugin.ts';
import { isStatus } from './Plugin.ts';
import type { PluginStatus } from './PluginStatus.ts';
import { errorStatus, SKIP, statusMessage, unresolvable } from './PluginStatus.ts';
import type { PodInfo } from './PodInfo.ts';
import type { PluginScores } from './ScoreColumn.ts';
import { ScoreColumn } from './ScoreColumn.ts';

/** A plugin that scores, with the factor of its normalised score. */
interface Scorer {
  readonly plugin: Plugin;
  readonly weight: number;
}

/** The filters of one cycle, in order. */
interface ActiveFilters {
  /** The leading filters that declare their inputs, and their first rejection of each node. */
  readonly local: readonly Plugin[];
  readonly memo: NodeMemo<PluginStatus | undefined>;
  readonly others: readonly Plugin[];
}

/** The plugins of a profile by extension point, in order. */
export interface ExtensionPoints {
  readonly preEnqueue: readonly Plugin[];
  readonly queueSort: Plugin;
  readonly preFilter: readonly Plugin[];
  readonly filter: readonly Plugin[];
  readonly postFilter: readonly string[];
  readonly preScore: readonly Plugin[];
  readonly score: readonly Scorer[];
  readonly reserve: readonly Plugin[];
  readonly preBind: readonly string[];
  readonly bind: readonly string[];
}

/** The combined result of all PreFilters. */
export interface PreFilterOutcome {
  readonly status: PluginStatus | undefined;
  /** Nodes the Pod is restricted to; undefined: all. */
  readonly nodes: ReadonlySet<string> | undefined;
  /** Plugins that restricted the nodes. */
  readonly by: ReadonlySet<string>;
}

function intersect(a: ReadonlySet<string> | undefined, b: ReadonlySet<string>) {
  return a ? new Set([...a].filter((x) => b.has(x))) : b;
}

interface FrameworkParts {
  readonly nominator: Nominator;
  readonly percentageOfNodesToScore?: number | undefined;
}

/**
 * Runs the plugins of one profile. Models: pkg/scheduler/framework/runtime/framework.go
 */
export class Framework {
  readonly profileName: string;
  readonly points: ExtensionPoints;
  readonly handle: Handle;
  readonly nominator: Nominator;
  /** `percentageOfNodesToScore` of the profile; undefined: the configuration's. */
  readonly percentageOfNodesToScore: number | undefined;
  readonly #filterMemos = new NodeMemos<PluginStatus | undefined>();
  readonly #columns: readonly ScoreColumn[];

  constructor(
    profileName: string,
    points: ExtensionPoints,
    handle: Handle,
    { nominator, percentageOfNodesToScore }: FrameworkParts,
  ) {
    this.profileName = profileName;
    this.points = points;
    this.handle = handle;
    this.nominator = nominator;
    this.percentageOfNodesToScore = percentageOfNodesToScore;
    this.#columns = points.score.map((s) => new ScoreColumn(s.plugin, s.weight));
  }

  /** Runs the PreEnqueue plugins; returns the first rejection. */
  runPreEnqueue(pod: PodInfo): PluginStatus | undefined {
    for (const p of this.points.preEnqueue) {
      const s = p.preEnqueue?.(pod);
      if (s) return s;
    }
    return undefined;
  }

  runPreFilter(cycle: CycleState, pod: PodInfo): PreFilterOutcome {
    const skipped = new Set<string>();
    const by = new Set<string>();
    cycle.skipFilter = skipped;
    let nodes: ReadonlySet<string> | undefined;
    let status: PluginStatus | undefined;
    for (const p of this.points.preFilter) {
      const answer = p.preFilter!(cycle, pod);
      if (answer === SKIP) skipped.add(p.name);
      else if (isStatus(answer)) {
        if (answer.code === 'Unschedulable') status = answer;
        else if (answer.code !== 'Error') return { status: answer, nodes: undefined, by: NO_ONE };
        else
          return {
            status: failed(`PreFilter plugin "${p.name}"`, answer),
            nodes: undefined,
            by: NO_ONE,
          };
      } else if (answer) {
        by.add(p.name);
        nodes = intersect(nodes, answer.nodes);
        if (nodes.size === 0) return { status: emptied(by), nodes, by };
      }
    }
    return { status, nodes, by };
  }

  addPod(cycle: CycleState, pod: PodInfo, added: PodInfo, node: NodeInfo): void {
    for (const p of this.points.preFilter) {
      if (p.addPod && !cycle.skipFilter.has(p.name)) p.addPod(cycle, pod, added, node);
    }
  }

  removePod(cycle: CycleState, pod: PodInfo, removed: PodInfo, node: NodeInfo): void {
    for (const p of this.points.preFilter) {
      if (p.removePod && !cycle.skipFilter.has(p.name)) p.removePod(cycle, pod, removed, node);
    }
  }

  /** Returns the filters that this cycle does not skip. */
  activeFilters(cycle: CycleState, pod: PodInfo): ActiveFilters {
    const local: Plugin[] = [];
    const others: Plugin[] = [];
    const inputs: unknown[] = [];
    for (const p of this.points.filter) {
      if (cycle.skipFilter.has(p.name)) continue;
      if (p.inputs && others.length === 0) {
        local.push(p);
        inputs.push(p.name, p.inputs(pod));
      } else others.push(p);
    }
    return { local, memo: this.#filterMemos.for(inputs), others };
  }

  /** Returns a node's first rejection, ignoring nominated Pods. */
  runFilters(
    cycle: CycleState,
    pod: PodInfo,
    node: NodeInfo,
    { local, memo, others }: ActiveFilters,
  ): PluginStatus | undefined {
    const own = memo.has(node)
      ? memo.get(node)
      : memo.set(node, firstRejection(local, cycle, pod, node));
    return own ?? firstRejection(others, cycle, pod, node);
  }

  /**
   * Returns the first rejection of a node, with Pods of equal or higher priority that are nominated
   * to it and without them: both must pass.
   * Models: RunFilterPluginsWithNominatedPods
   */
  runFiltersWithNominated(
    cycle: CycleState,
    pod: PodInfo,
    node: NodeInfo,
    filters = this.activeFilters(cycle, pod),
  ): PluginStatus | undefined {
    const nominated = this.nominator.podsFor(node.name);
    const above = nominated.length === 0 ? nominated : nominated.filter(hasPrecedenceOver(pod));
    if (above.length > 0) {
      const withThem = node.clone();
      const cycleWith = cycle.clone();
      for (const p of above) {
        withThem.addPod(p);
        this.addPod(cycleWith, pod, p, withThem);
      }
      const s = this.runFilters(cycleWith, pod, withThem, filters);
      if (s) return s;
    }
    return this.runFilters(cycle, pod, node, filters);
  }

  runPreScore(
    cycle: CycleState,
    pod: PodInfo,
    nodes: readonly NodeInfo[],
  ): PluginStatus | undefined {
    const skipped = new Set<string>();
    cycle.skipScore = skipped;
    for (const p of this.points.preScore) {
      const answer = p.preScore!(cycle, pod, nodes);
      if (answer === SKIP) skipped.add(p.name);
      else if (answer) return answer;
    }
    return undefined;
  }

  /** Runs all Score plugins that are not skipped, and sums their weighted scores by node. */
  runScore(cycle: CycleState, pod: PodInfo, nodes: readonly NodeInfo[]) {
    const scores: PluginScores[] = [];
    const varying: PluginScores[] = [];
    let common = 0;
    for (const column of this.#columns) {
      if (cycle.skipScore.has(column.plugin.name)) continue;
      const s = column.scores(cycle, pod, nodes);
      scores.push(s);
      if (column.isUniform(s)) common += s.normalized[0]! * s.weight;
      else varying.push(s);
    }
    return { scores, total: weightedSums(nodes, varying, common) };
  }

  /** Runs the Reserve plugins; releases all reservations after a rejection. */
  runReserve(cycle: CycleState, pod: PodInfo, node: string): PluginStatus | undefined {
    for (const p of this.points.reserve) {
      const s = p.reserve?.(cycle, pod, node);
      if (!s) continue;
      this.runUnreserve(cycle, pod, node);
      return s;
    }
    return undefined;
  }

  runUnreserve(cycle: CycleState, pod: PodInfo, node: string): void {
    for (const p of this.points.reserve.toReversed()) p.unreserve?.(cycle, pod, node);
  }

  /** Returns an empty state for one attempt. */
  newCycle(): CycleState {
    return new CycleState();
  }
}

const NO_ONE: ReadonlySet<string> = new Set();

/** Is a function of its own, because a closure in the caller would be allocated for every node. */
function hasPrecedenceOver(pod: PodInfo): (nominated: PodInfo) => boolean {
  return (p) => p.priority >= pod.priority && p.uid !== pod.uid;
}

function weightedSums(
  nodes: readonly NodeInfo[],
  columns: readonly PluginScores[],
  base: number,
): number[] {
  const total = nodes.map(() => base);
  for (const { normalized, weight } of columns) {
    for (let i = 0; i < total.length; i++) total[i]! += normalized[i]! * weight;
  }
  return total;
}

function firstRejection(
  filters: readonly Plugin[],
  cycle: CycleState,
  pod: PodInfo,
  node: NodeInfo,
): PluginStatus | undefined {
  for (let i = 0; i < filters.length; i++) {
    const s = filters[i]!.filter!(cycle, pod, node);
    if (s) return s.code === 'Error' ? failed(`"${s.plugin}" filter plugin`, s) : s;
  }
  return undefined;
}

function failed(what: string, s: PluginStatus): PluginStatus {
  return errorStatus(s.plugin, `running ${what}: ${statusMessage(s)}`);
}

function emptied(by: ReadonlySet<string>): PluginStatus {
  const names = [...by].sort();
  return unresolvable(
    '',
    names.length === 1
      ? `node(s) didn't satisfy plugin ${names[0]}`
      : `node(s) didn't satisfy plugin(s) [${names.join(' ')}] simultaneously`,
  );
}
