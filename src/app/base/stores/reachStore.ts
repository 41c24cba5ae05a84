import type { ReachPair } from '../../../protocol/reach.ts';
import { create } from 'zustand';

export type CellKeys = Pick<ReachPair, 'from' | 'to'>;

interface ReachState {
  readonly namespace: string;
  readonly cell: CellKeys | undefined;
}

/** The user's choices. They outlast a visit to the diagram, where a tried request is drawn. */
export const useReach = create<ReachState>(() => ({ namespace: '', cell: undefined }));

/** Shows the matrix of a Namespace, with a cell opened or none. */
export function showMatrix(namespace: string, cell?: CellKeys): void {
  useReach.setState({ namespace, cell });
}

/** Closes the opened cell. */
export function closeMatrixCell(): void {
  useReach.setState({ cell: undefined });
}
