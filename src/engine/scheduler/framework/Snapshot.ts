import type { PodTerms } from './AffinityTerm.ts';
import type { ImageState, NodeInfo } from './NodeInfo.ts';
import type { PodInfo } from './PodInfo.ts';
import type { Selector } from '../../api/helpers/Selector.ts';
import type { SelectorTally, TopologyTally } from './TopologyTally.ts';

/** Scheduled Pods with equal affinity terms. */
export interface AffinityGroup {
  readonly terms: PodTerms;
  /** Returns their counts by the value of a term's topology key. */
  by(key: string): TopologyTally;
}

/** A callback for a Pod with its node. */
export type PodVisitor = (pod: PodInfo, node: NodeInfo) => void;

/** The nodes that a cycle evaluates. Models: kube-scheduler framework SharedLister */
export interface Snapshot {
  /** All nodes, round-robin by zone. */
  readonly nodes: readonly NodeInfo[];
  node(name: string): NodeInfo | undefined;
  /** The number of nodes with a `PreferNoSchedule` taint. */
  readonly softlyTainted: number;
  /** Pods with affinity or anti-affinity of any sort. */
  readonly affinityGroups: Iterable<AffinityGroup>;
  /** Calls `visit` for the Pods that match a selector, in no defined order. */
  eachPod(selector: Selector, visit: PodVisitor): void;
  /** Counts the Pods that match a selector, in some namespaces or in all. */
  tally(namespaces: readonly string[] | undefined, selector: Selector): SelectorTally;
  /** Returns how many nodes have each value of a key. */
  domains(key: string): TopologyTally;
  /** Is undefined when no node has the image. */
  image(name: string): ImageState | undefined;
  /** Whether any Pod on a node uses a claim. */
  claimInUse(key: string): boolean;
}
