import type { ComponentRow, KubeEventRow, NodeRow, ObjectRow, PodClass, PodRow } from './rows.ts';

/** The number of Pods with one STATUS. Running Pods on a lost node have the class `unknown`. */
export interface StatusCount {
  readonly status: string;
  readonly class: PodClass;
  readonly count: number;
}

/** Counts over a whole large cluster. */
export interface Totals {
  /** Changes when an object other than a Lease or an Event changes, or a process starts or stops. */
  readonly version: string;
  readonly nodes: number;
  readonly ready: number;
  readonly poweredOff: number;
  readonly services: number;
  /** Largest count first. */
  readonly pods: readonly StatusCount[];
}

/** The totals of a large cluster, and all rows that the page keeps of it. */
export interface Overview {
  readonly totals: Totals;
  readonly components: readonly ComponentRow[];
  readonly nodes: readonly NodeRow[];
  readonly pods: readonly PodRow[];
  readonly objects: readonly ObjectRow[];
  readonly events: readonly KubeEventRow[];
}

/** States of a node in a `NodeField`. `off` is a machine without power whose Node is still Ready. */
export const NODE_STATES = ['ready', 'cordoned', 'off', 'notReady'] as const;

export type NodeState = (typeof NODE_STATES)[number];

/**
 * Offsets of a node's bytes in `NodeField.cells`: the index of its state, its Pods by class, and its
 * share of the highlight.
 */
export const CELL = {
  state: 0,
  failed: 1,
  waiting: 2,
  progress: 3,
  leaving: 4,
  unknown: 5,
  good: 6,
  finished: 7,
  primary: 8,
  secondary: 9,
} as const;

export const CELL_BYTES = 10;

/** The workers of one zone. */
export interface ZoneSummary {
  readonly name: string;
  readonly nodes: number;
  readonly notReady: number;
  readonly poweredOff: number;
}

/**
 * What the selection marks on the map. `pods`: ready Pods, of the newest revision (primary) and of
 * older ones. `placement`: a Pod's node (primary) and the nodes that the scheduler examined for it.
 */
export interface Highlight {
  readonly of: 'pods' | 'placement';
  readonly primary: number;
  readonly secondary: number;
}

/** All workers of a large cluster, zone by zone. */
export interface NodeField {
  readonly zones: readonly ZoneSummary[];
  /** Separated by spaces: one string is cheaper to copy and to compare than 5,000. */
  readonly names: string;
  readonly cells: Uint8Array;
  readonly highlight: Highlight | undefined;
}

/** Selects a part of a long list. */
export interface ListQuestion {
  readonly of: 'workloads' | 'pods' | 'nodes' | 'services' | 'all';
  /** Words that must all occur in an object's kind, namespace, name, status, node or zone. */
  readonly search: string;
  readonly from: number;
  readonly count: number;
}

/** A row of such a list. */
export interface ListRow {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly pod?: PodRow;
  readonly node?: NodeRow;
  readonly object?: ObjectRow;
  /** A workload's ready Pods in each zone. */
  readonly byZone?: readonly number[];
}

/** A part of a list; objects with problems come first. */
export interface ListPage {
  readonly total: number;
  readonly from: number;
  readonly rows: readonly ListRow[];
  readonly zones: readonly string[];
}
