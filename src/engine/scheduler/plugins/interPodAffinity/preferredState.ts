import type { Labels } from '../../../api/helpers/Requirement.ts';
import type { WeightedAffinityTerm } from '../../framework/AffinityTerm.ts';
import { termMeans } from '../../framework/AffinityTerm.ts';
import type { PodInfo } from '../../framework/PodInfo.ts';
import type { Snapshot } from '../../framework/Snapshot.ts';
import type { TopologyTally } from '../../framework/TopologyTally.ts';
import { tallyOf } from './requiredState.ts';

/** Preferred terms of the Pod, with namespace selectors resolved to names. */
export interface PreferredTerms {
  readonly affinity: readonly WeightedAffinityTerm[];
  readonly antiAffinity: readonly WeightedAffinityTerm[];
  readonly namespaceLabels: Labels | undefined;
  /** Weight of an existing Pod's required affinity term that matches this Pod. */
  readonly hardWeight: number;
}

interface Weighted {
  readonly tally: TopologyTally;
  readonly weight: number;
}

/** Returns the existing Pods' preferences that match this Pod. */
function existingPodTerms(pod: PodInfo, terms: PreferredTerms, snapshot: Snapshot): Weighted[] {
  const out: Weighted[] = [];
  const near = terms.namespaceLabels;
  for (const g of snapshot.affinityGroups) {
    const { requiredAffinity, preferredAffinity, preferredAntiAffinity } = g.terms;
    for (const t of terms.hardWeight > 0 ? requiredAffinity : []) {
      if (termMeans(t, pod, near))
        out.push({ tally: g.by(t.topologyKey), weight: terms.hardWeight });
    }
    for (const t of preferredAffinity) {
      if (termMeans(t, pod, near)) out.push({ tally: g.by(t.topologyKey), weight: t.weight });
    }
    for (const t of preferredAntiAffinity) {
      if (termMeans(t, pod, near)) out.push({ tally: g.by(t.topologyKey), weight: -t.weight });
    }
  }
  return out;
}

/** Sums of weights by topology pair. Models: interpodaffinity/scoring.go scoreMap */
export class PreferredState {
  readonly #weighted: readonly Weighted[];

  constructor(pod: PodInfo, terms: PreferredTerms, snapshot: Snapshot) {
    const own = [
      ...terms.affinity.map((t) => ({ tally: tallyOf(snapshot, t), weight: t.weight })),
      ...terms.antiAffinity.map((t) => ({ tally: tallyOf(snapshot, t), weight: -t.weight })),
    ];
    const all = [...own, ...existingPodTerms(pod, terms, snapshot)];
    this.#weighted = all.filter((w) => w.tally.total > 0);
  }

  /** Whether no term matched any Pod. */
  get empty(): boolean {
    return this.#weighted.length === 0;
  }

  score(labels: Labels): number {
    let sum = 0;
    for (const { tally, weight } of this.#weighted) sum += tally.at(labels) * weight;
    return sum;
  }
}
