import type { CycleState } from './CycleState.ts';
import type { NodeInfo } from './NodeInfo.ts';
import { NodeMemos } from './NodeMemo.ts';
import type { Plugin } from './Plugin.ts';
import type { PodInfo } from './PodInfo.ts';

/** Scores of a plugin over the feasible nodes, in their order. */
export interface PluginScores {
  readonly plugin: string;
  readonly weight: number;
  readonly raw: readonly number[];
  /** 0 … 100; multiplied by the weight for the total. */
  readonly normalized: readonly number[];
}

/** Computes the scores of one plugin, and reuses those of earlier cycles where it may. */
export class ScoreColumn {
  readonly plugin: Plugin;
  readonly #weight: number;
  readonly #memos = new NodeMemos<number>();
  #zeros: PluginScores | undefined;

  constructor(plugin: Plugin, weight: number) {
    this.plugin = plugin;
    this.#weight = weight;
  }

  /** Whether a result of `scores` is known to be the same for all nodes. */
  isUniform(scores: PluginScores): boolean {
    return scores === this.#zeros;
  }

  scores(cycle: CycleState, pod: PodInfo, nodes: readonly NodeInfo[]): PluginScores {
    const { plugin } = this;
    const isZero = plugin.scoresZero?.(pod);
    if (isZero && this.#zeros?.raw.length === nodes.length) return this.#zeros;
    const raw = isZero ? nodes.map(() => 0) : this.#raw(cycle, pod, nodes);
    const normalized = plugin.normalize ? raw.slice() : raw;
    plugin.normalize?.(cycle, pod, normalized, nodes);
    const scores = { plugin: plugin.name, weight: this.#weight, raw, normalized };
    if (isZero) this.#zeros = scores;
    return scores;
  }

  #raw(cycle: CycleState, pod: PodInfo, nodes: readonly NodeInfo[]): number[] {
    const { plugin } = this;
    const memo = plugin.inputs && this.#memos.for(plugin.inputs(pod));
    return nodes.map((node) => {
      if (memo?.has(node)) return memo.get(node);
      const score = plugin.score!(cycle, pod, node);
      return memo ? memo.set(node, score) : score;
    });
  }
}
