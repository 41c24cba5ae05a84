import { ETCD_DIRECTORY } from '../../api/etcdFiles.ts';
import { PLog } from '../../sim/PLog.ts';
import { PMap } from '../../sim/PMap.ts';
import type { SavedState, StateRecord } from '../../sim/state.ts';

/** The content of a data directory that the process has left. */
export interface Former {
  readonly token: string;
  readonly state: SavedState;
  /** It was left by a restore, which has changed the data of all members. */
  readonly isShared: boolean;
}

/** The part of a process's state that ties its data to directories. */
export interface DataState extends Record<string, unknown> {
  /** The token of the present data, and the machine's directory in which it was found last. */
  token: string;
  path: string | undefined;
  former: readonly Former[];
}

/** Returns the state of a process that kubeadm has set up. */
export function newDataState(): DataState {
  return { token: '', path: ETCD_DIRECTORY, former: [] };
}

/** Returns a state with its containers as lists. Their roots would make the state hash depend on keyframes. */
export function listedState(state: StateRecord): SavedState {
  const listed = (v: unknown): unknown => {
    if (v instanceof PMap) return v.keys().map((key) => [key, v.get(key)] as unknown);
    return v instanceof PLog ? [v.first, v.slice(v.first, v.end)] : v;
  };
  return Object.fromEntries(Object.entries(state).map(([name, v]) => [name, listed(v)]));
}

/** Restores a state from `listedState`. */
export function loadListed(state: StateRecord, saved: SavedState): void {
  for (const [name, value] of Object.entries(saved)) {
    const own = state[name];
    if (own instanceof PMap) {
      own.clear();
      for (const [key, item] of value as [string, unknown][]) own.set(key, item);
    } else if (own instanceof PLog) {
      const [first, items] = value as [number, unknown[]];
      own.reset(first);
      for (const item of items) own.push(item);
    } else state[name] = value;
  }
}
