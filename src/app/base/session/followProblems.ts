import { reportFailure } from '../stores/failureStore.ts';
import { can, onPermission } from '../stores/permissions.ts';
import { endExamination, setProblems, useExamination } from '../stores/problemStore.ts';
import { isSecret } from '../stores/puzzleStore.ts';
import { isCausedByRejection, onFewerRejections } from '../stores/rejections.ts';
import { takePuzzle } from './followPuzzle.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';
import { skipped } from './transport.ts';

/** Time between two questions while the clock moves, ms. */
const APART_MS = 500;

/** Reads the puzzle, and the problems unless causes are hidden. */
async function examine() {
  const puzzle = can('change') ? await session.order({ ask: 'puzzle' }) : null;
  const before = useExamination.getState();
  if (isSecret(puzzle) || !can('seeCauses')) return { puzzle, before };
  const ask = before === 'requested' ? 'problems' : 'followedProblems';
  return { puzzle, before, found: await session.order({ ask, skipped: skipped.all }) };
}

function take({ puzzle, before, found }: Awaited<ReturnType<typeof examine>>): void {
  takePuzzle(puzzle).catch(reportFailure);
  if (!found || !can('seeCauses') || useExamination.getState() !== before) return;
  endExamination(found === 'unexamined' ? found : found.filter((one) => !isCausedByRejection(one)));
}

/** Keeps `useProblems` and the puzzle current. Called once. */
export function followProblems(): void {
  const { refresh, refreshSoon } = repeatAsking(examine, take, {
    restMs: APART_MS,
    followsClock: true,
    waitsForApply: true,
  });
  onPermission('seeCauses', () => can('seeCauses') || setProblems([]));
  onFewerRejections(refreshSoon);
  useExamination.subscribe((state) => state === 'requested' && refresh());
}
