import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import type { Answers } from '../../../protocol/questions.ts';
import { readCluster } from '../stores/clusterStore.ts';
import { reportFailure } from '../stores/failureStore.ts';
import { hideCauses } from '../stores/lessonStore.ts';
import { isSecret, setPuzzle, usePuzzle } from '../stores/puzzleStore.ts';
import { session } from './session.ts';

/** Shows the puzzle of the present moment, and records that it is solved once it is mended. */
export async function takePuzzle(puzzle: Answers['puzzle']): Promise<void> {
  if (!equalJson(puzzle, usePuzzle.getState())) setPuzzle(puzzle);
  hideCauses('puzzle', isSecret(puzzle));
  if (puzzle?.state !== 'mended' || readCluster().past?.inPast) return;
  const { fault, machine } = puzzle;
  await session.order({ ask: 'command', command: { do: 'break', step: 'solved', fault, machine } });
}

/** Reads the puzzle of the present moment, and shows it. */
export function followPuzzle(): Promise<void> {
  return session.order({ ask: 'puzzle' }).then(takePuzzle, reportFailure);
}
