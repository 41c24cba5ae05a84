import type { Hash } from './hash.ts';
import { chain, hashOnce, hashString } from './hash.ts';
import { PLog } from './PLog.ts';
import { PMap } from './PMap.ts';

/**
 * State of a component: one flat record. Its fields are primitives, immutable plain values
 * (replaced, never changed in place), or the containers `PMap` and `PLog`.
 */
export type StateRecord = Record<string, unknown>;

/** An immutable snapshot of a `StateRecord`. */
export type SavedState = Readonly<Record<string, unknown>>;

/** Returns a field's current value; for a container, its root. */
function presentOf(v: unknown): unknown {
  return v instanceof PMap || v instanceof PLog ? v.snap() : v;
}

function isAsIn(state: StateRecord, saved: SavedState): boolean {
  for (const k in state) if (presentOf(state[k]) !== saved[k]) return false;
  return true;
}

/**
 * Returns a snapshot of a record, with containers as their roots. Returns `last`, an earlier
 * snapshot of the same record, when nothing differs.
 */
export function saveState(state: StateRecord, last?: SavedState): SavedState {
  if (last && isAsIn(state, last)) return last;
  // A copy has a compact layout; an object that grows by computed keys becomes a hash table.
  const out = { ...state };
  for (const k in state) out[k] = presentOf(state[k]);
  return out;
}

/**
 * Restores a record from a snapshot; containers keep their identity. A field that the snapshot
 * lacks keeps its value: another version of the engine saved it, and the process is a fresh one.
 */
export function loadState(state: StateRecord, saved: SavedState): void {
  for (const k in state) {
    if (!(k in saved)) continue;
    const v = state[k];
    if (v instanceof PMap || v instanceof PLog) v.load(saved[k] as never);
    else state[k] = saved[k];
  }
}

/** Returns the hash of a record. */
export function hashState(state: StateRecord): Hash {
  let a = 0;
  let b = 0;
  for (const k in state) {
    const v = state[k];
    if (v === undefined) continue;
    const own = v instanceof PMap || v instanceof PLog ? v.sum() : hashOnce(v);
    const h = chain(hashString(k), own);
    a = (a + h.a) | 0;
    b = (b + h.b) | 0;
  }
  return { a, b };
}
