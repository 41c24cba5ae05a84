import { Refusal } from './Refusal.ts';
import { Run } from './Run.ts';
import { decodeSnapshot } from './snapshot.ts';

/** Returns the run that continues from a snapshot, or refuses the bytes. */
export function restoredRun(bytes: Uint8Array): Run {
  try {
    const snapshot = decodeSnapshot(bytes);
    return new Run(snapshot.config, snapshot);
  } catch (error) {
    throw new Refusal('BadSnapshot', error instanceof Error ? error.message : String(error));
  }
}
