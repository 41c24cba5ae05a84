import type { Dataplane } from '../../api/Dataplane.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { SyncDone } from '../rules/written/writtenBySync.ts';
import { sharedResult } from '../../sim/sharedResult.ts';
import { sharing } from '../../sim/sharing.ts';

/** Number of syncs kept in the history. */
const SYNCS_MAX = 10;

/** A completed sync and its inputs. */
export interface SyncNote extends SyncDone {
  /** Time at which it took effect, and its duration, in µs. */
  readonly at: number;
  readonly us: number;
  readonly full: boolean;
  /** The number of Services of a sync that wrote a `RuleSource`; its ports are then empty. */
  readonly services?: number;
}

let last: SyncNote | undefined;

function isSame(x: SyncNote, y: SyncNote): boolean {
  const isSameRun = x.at === y.at && x.us === y.us && x.mode === y.mode && x.full === y.full;
  return (
    isSameRun &&
    x.before === y.before &&
    x.ports === y.ports &&
    x.changed === y.changed &&
    x.services === y.services
  );
}

const listOf = sharedResult((...notes: SyncNote[]) => notes);

/** Appends a sync to a history. Nodes that sync in step share their notes and the list. */
export function withSync(history: readonly SyncNote[], note: SyncNote): readonly SyncNote[] {
  if (!last || !sharing.on || !isSame(last, note)) last = note;
  return listOf(...history.slice(1 - SYNCS_MAX), last);
}

/** Adds a sync to the story of the command that has caused it. `count` is the number of its rules. */
export function traceSync(writer: Actor, mode: Dataplane, count: number): void {
  const { sim } = writer;
  if (sim.root === 0) return;
  const verb = mode === 'ebpf' ? 'SyncMaps' : 'SyncProxyRules';
  sim.note(writer, { kind: 'work', verb, object: mode, num: count });
}
