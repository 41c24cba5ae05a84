import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { solveTask } from '../player.ts';
import { usePlayer } from '../playerStore.ts';
import { resetTask, resetToReference } from '../resetTask.ts';
import { keepingFocus } from './keepingFocus.ts';
import { keepInView } from './keepInView.ts';

async function resetAndSolve(): Promise<void> {
  const reset = usePlayer.getState().status?.writesFiles ? resetToReference : resetTask;
  if (await reset()) await solveTask();
}

/** Says where a shown solution starts, and offers to go there. */
export function ResetOffer() {
  const writes = usePlayer((p) => p.status?.writesFiles);
  const { t } = useTranslation('lessons');
  return (
    <p className="task-offer flex-wrap" data-id="lesson/offer">
      {t(writes ? 'project.offer' : 'reset.offer')}
      <Button
        size="small"
        data-id="lesson/reset-first"
        onClick={() => void keepingFocus(writes ? resetAndSolve : resetTask)}
      >
        {t(writes ? 'project.solve' : 'do.reset')}
      </Button>
    </p>
  );
}

function focusFirst(offer: HTMLParagraphElement): (() => void) | undefined {
  offer.querySelector('button')?.focus();
  return keepInView(offer);
}

/** Asks where Do it for me should start. */
export function SolveOffer({ onChosen }: { onChosen: () => void }) {
  const { t } = useTranslation('lessons');
  const writes = usePlayer((p) => p.status?.writesFiles);
  const choose = (action: () => unknown) => (): void => {
    onChosen();
    void keepingFocus(action);
  };
  return (
    <p ref={focusFirst} className="task-offer flex-wrap" role="alert" data-id="lesson/offer">
      {t(writes ? 'project.offer' : 'reset.offer')}
      <span className="flex-row">
        <Button
          look="primary"
          size="small"
          data-id="lesson/reset-solve"
          onClick={choose(resetAndSolve)}
        >
          {t(writes ? 'project.solve' : 'reset.solve')}
        </Button>
        <Button
          size="small"
          data-id="lesson/solve-here"
          onClick={choose(writes ? () => undefined : solveTask)}
        >
          {t(writes ? 'project.cancel' : 'reset.skip')}
        </Button>
      </span>
    </p>
  );
}

/** The way back from a reset. */
export function UndoReset() {
  const { t } = useTranslation('lessons');
  const undo = usePlayer((p) => p.undoReset);
  if (!undo) return null;
  return (
    <p className="dim">
      {t('reset.done')}{' '}
      <Button look="link" data-id="lesson/undo-reset" onClick={() => void keepingFocus(undo)}>
        {t('reset.undo')}
      </Button>
    </p>
  );
}
