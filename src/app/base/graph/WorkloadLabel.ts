import type { PodRow } from '../../../protocol/rows.ts';

/** What says which workload a Pod belongs to. */
export type Member = Pick<PodRow, 'namespace' | 'workload'>;

/** The ways to write a workload on the map that tell it from the others. */
export interface WorkloadLabel {
  readonly name: string;
  /** Its name without the start and the end that most names in its namespace share. */
  readonly short: string;
  /** Its usual letter, or more if another workload has the same one. */
  readonly letters: string;
  /** The whole and short names of all workloads, including its own. */
  readonly names: readonly string[];
}

/** Labels by `workloadKey`. */
export type WorkloadLabels = ReadonlyMap<string, WorkloadLabel>;

export const workloadKey = ({ namespace, workload }: Member): string => `${namespace}/${workload}`;
