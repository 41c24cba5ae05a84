import { create } from 'zustand';
import type { ReachPair } from '../../../../protocol/reach.ts';

export type CellKeys = Pick<ReachPair, 'from' | 'to'>;

interface ReachState {
  readonly namespace: string;
  readonly cell: CellKeys | undefined;
}

/** The user's choices. They outlast a visit to the diagram, where a tried request is drawn. */
export const useReach = create<ReachState>(() => ({ namespace: '', cell: undefined }));
