import { equalJson } from '../../../go/json/jsonValue.ts';
import { readCluster } from '../stores/clusterStore.ts';
import { hideCauses } from '../stores/lessonStore.ts';
import { isSecret, setPuzzle, usePuzzle } from '../stores/puzzleStore.ts';
import { session } from './session.ts';

/** Reads the puzzle of the present moment, and records that it is solved once it is mended. */
export async function followPuzzle(): Promise<void> {
  const puzzle = await session.order({ ask: 'puzzle' }).catch(() => null);
  if (!equalJson(puzzle, usePuzzle.getState())) setPuzzle(puzzle);
  hideCauses('puzzle', isSecret(puzzle));
  if (puzzle?.state !== 'mended' || readCluster().past?.inPast) return;
  const { fault, machine } = puzzle;
  await session.order({ ask: 'command', command: { do: 'break', step: 'solved', fault, machine } });
}
