import type { Continuation, DataOf } from '../../sim/Steps.ts';

/** The name of a step that takes the fields of a `Finished`. */
type FinishedStep = Continuation<Record<'task' | 'data' | 'finding', never>>;

/** A step that takes a `Finished`, with the data that it expects. */
export type ThenCall = {
  [K in FinishedStep]: { readonly what: K; readonly data: DataOf<K> };
}[FinishedStep];

/** The actor's handler to call when a client program ends, with its data. */
export type Then = ThenCall & { readonly actor: number };
