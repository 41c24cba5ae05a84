import type { ChangedBehavior } from '../../protocol/earlierWork.ts';
import { Refusal } from './Refusal.ts';
import { Run } from './Run.ts';
import { decodeSnapshot } from './snapshot.ts';

/** Returns the run that continues from a snapshot, with what may behave differently now, or refuses the bytes. */
export function restoredRun(bytes: Uint8Array): { run: Run; changed: ChangedBehavior | undefined } {
  try {
    const snapshot = decodeSnapshot(bytes);
    return { run: new Run(snapshot.config, snapshot), changed: snapshot.changed };
  } catch (error) {
    throw new Refusal('BadSnapshot', error instanceof Error ? error.message : String(error));
  }
}
