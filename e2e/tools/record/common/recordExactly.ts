import { difference } from '../../../../src/tooling/testing/golden/difference.ts';
import { readGolden } from '../../../../src/tooling/testing/golden/goldenFiles.ts';
import type { Change, Recording } from '../Recorder.ts';

/** A kind in whose answers nothing varies between runs. */
export interface ExactKind {
  /** Returns the stored file, for a kind whose cases may have none yet. */
  read?(name: string): unknown;
  /** Returns the whole file for a stored one, which may have only its input. */
  ask(name: string, stored: unknown): unknown;
  hasAnswer(stored: unknown): boolean;
}

function changeOf(stored: unknown, recorded: unknown): Change {
  const found = difference(stored, recorded, '');
  return found?.equal === false ? { differsAt: found.path.slice(1) } : 'same';
}

/** Records the cases one after the other; one that fails is reported and left out. */
export async function recordExactly(kind: ExactKind, recording: Recording): Promise<void> {
  for (const name of recording.names) {
    try {
      const stored = kind.read ? kind.read(name) : readGolden(recording.folder, name);
      const recorded = kind.ask(name, stored);
      recording.save(name, recorded, kind.hasAnswer(stored) ? changeOf(stored, recorded) : 'new');
    } catch (error) {
      console.error(`${name}: ${String(error)}`);
    }
  }
}
