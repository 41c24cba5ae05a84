import { ETCD_DIRECTORY } from '../../api/etcdFiles.ts';
import type { SavedState } from '../../sim/state.ts';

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
