import type { Actor } from './Actor.ts';
import type { SavedState } from './state.ts';
import { loadState, saveState } from './state.ts';

/** An immutable snapshot of one process. */
export interface SavedActor {
  readonly up: boolean;
  readonly incarnation: number;
  readonly blame: number;
  /** Names of its parts. Absent in snapshots of format kubarium-1. */
  readonly names?: readonly string[];
  /** States of its parts, in the order of `names`. */
  readonly parts: readonly SavedState[];
}

/**
 * A process in a keyframe. The slot is open (unsaved) until the process changes or it is needed.
 */
export interface ActorSlot {
  readonly name: string;
  saved: SavedActor | undefined;
}

/**
 * States of processes for keyframes, copied on write: a process is saved just before it takes its
 * first step after a keyframe, and what has not changed since it was saved last is shared.
 */
export class ActorSaves {
  /** Open slots of the newest keyframes, by the actor's id. */
  #open: (ActorSlot | undefined)[] = [];
  /** The slots of the next keyframe, made ahead so that `take` only copies a list. */
  readonly #next: ActorSlot[] = [];
  readonly #last: (SavedActor | undefined)[] = [];
  #isAnyOpen = false;

  /** Returns the slots of all processes as they are now. */
  take(actors: readonly Actor[]): ActorSlot[] {
    this.#isAnyOpen = true;
    for (const a of actors.slice(this.#next.length)) this.#next.push(openSlot(a));
    this.#open = this.#next.slice();
    return this.#next.slice();
  }

  /** Whether a process has to be saved before it changes. */
  isOpen(id: number): boolean {
    return this.#open[id] !== undefined;
  }

  /** Saves a process that is about to change into its open slot. */
  touch(a: Actor): void {
    const slot = this.#open[a.id];
    if (slot) this.#close(a, slot);
  }

  /** Saves all processes that have open slots. */
  close(actors: readonly Actor[]): void {
    if (this.#isAnyOpen) for (const a of actors) this.touch(a);
    this.#isAnyOpen = false;
  }

  /** Drops the processes from index `n` on. */
  truncate(n: number): void {
    this.#open.length = Math.min(this.#open.length, n);
    this.#next.length = Math.min(this.#next.length, n);
    this.#last.length = Math.min(this.#last.length, n);
  }

  #close(a: Actor, slot: ActorSlot): void {
    slot.saved = this.#last[a.id] = savedActor(a, this.#last[a.id]);
    this.#open[a.id] = undefined;
    this.#next[a.id] = openSlot(a);
  }
}

function openSlot({ name }: Actor): ActorSlot {
  return { name, saved: undefined };
}

function savedActor(a: Actor, last: SavedActor | undefined): SavedActor {
  const { up, incarnation, blame } = a;
  const before = last?.parts ?? [];
  let parts = before;
  let i = 0;
  for (const p of a.parts.values()) {
    const saved = saveState(p.state, before[i]);
    if (saved !== before[i]) {
      if (parts === before) parts = before.slice();
      (parts as SavedState[])[i] = saved;
    }
    i++;
  }
  const same = last?.up === up && last.incarnation === incarnation && last.blame === blame;
  if (same && parts === before) return last;
  return { up, incarnation, blame, names: a.partNames, parts };
}

/** Restores a process. Returns false when the snapshot lacks a part that has state or must be started. */
export function loadActor(a: Actor, saved: SavedActor): boolean {
  a.mailbox.up = saved.up;
  a.mailbox.incarnation = saved.incarnation;
  a.blame = saved.blame;
  const { names = a.partNames, parts } = saved;
  let whole = true;
  a.partNames.forEach((name, i) => {
    const state = parts[names[i] === name ? i : names.indexOf(name)];
    const part = a.parts.get(name)!;
    if (state) loadState(part.state, state);
    else if (!part.mayBeAbsent && (part.onStart || Object.keys(part.state).length > 0))
      whole = false;
  });
  for (const p of a.parts.values()) p.rebuild?.();
  return whole;
}
