import { NOTHING_WRITTEN } from '../../../engine/etcd/mvcc/SizeLimit.ts';
import type { SavedState } from '../../../engine/sim/state.ts';

/** Starts etcd's count of written bytes. Without the field, a seek to such a state would keep a later count. */
export function startSizeLimit(program: string, part: string, state: SavedState): SavedState {
  return program === 'etcd' && part === 'etcd' ? { ...state, sizeLimit: NOTHING_WRITTEN } : state;
}
