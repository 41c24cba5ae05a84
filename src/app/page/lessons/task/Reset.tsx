import { RotateCcw } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { solveTask } from '../player.ts';
import { usePlayer } from '../playerStore.ts';
import { resetTask } from '../resetTask.ts';
import { keepInView } from './keepInView.ts';

/** These buttons disappear when they are pressed, so the task's main button takes the focus. */
async function keepingFocus(action: () => Promise<unknown>): Promise<void> {
  await action();
  requestAnimationFrame(() => {
    if (document.activeElement === document.body)
      document.querySelector<HTMLElement>('.task-actions > :last-child')?.focus();
  });
}

async function resetAndSolve(): Promise<void> {
  if (await resetTask()) await solveTask();
}

/** Returns to the beginning of the task. */
export function ResetButton() {
  const { t } = useTranslation('lessons');
  return (
    <Button
      look="bare"
      icon={RotateCcw}
      data-id="lesson/reset"
      title={t('reset.about')}
      onClick={() => void keepingFocus(resetTask)}
    >
      {t('reset')}
    </Button>
  );
}

/** Says where a shown solution starts, and offers to go there. */
export function ResetOffer() {
  const { t } = useTranslation('lessons');
  return (
    <p className="task-offer flex-wrap" data-id="lesson/offer">
      {t('reset.offer')}
      <Button
        size="small"
        data-id="lesson/reset-first"
        onClick={() => void keepingFocus(resetTask)}
      >
        {t('do.reset')}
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
  const choose = (action: () => Promise<void>) => (): void => {
    onChosen();
    void keepingFocus(action);
  };
  return (
    <p ref={focusFirst} className="task-offer flex-wrap" role="alert" data-id="lesson/offer">
      {t('reset.offer')}
      <span className="flex-row">
        <Button
          look="primary"
          size="small"
          data-id="lesson/reset-solve"
          onClick={choose(resetAndSolve)}
        >
          {t('reset.solve')}
        </Button>
        <Button size="small" data-id="lesson/solve-here" onClick={choose(solveTask)}>
          {t('reset.skip')}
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
