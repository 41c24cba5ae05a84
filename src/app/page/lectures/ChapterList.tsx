import { useTranslation } from 'react-i18next';
import { lectureSections } from '../../../course/lessons/lecture/outline.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { Button, CloseButton } from '../../base/kit/Button.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { clockOf } from './clockOf.ts';
import type { OpenLecture } from './lecturePlayer.ts';
import { moveLecture } from './lecturePlayer.ts';

/** The keys that move the focus from step to step, so that a clicker can choose one. */
const MOVES: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  PageDown: 1,
  ArrowUp: -1,
  PageUp: -1,
};

function moveFocus(e: React.KeyboardEvent): void {
  const by = MOVES[e.key];
  if (!by) return;
  e.preventDefault();
  const steps = [...e.currentTarget.querySelectorAll<HTMLElement>('li button')];
  steps[steps.indexOf(e.target as HTMLElement) + by]?.focus();
}

function focusCurrent(e: Event): void {
  e.preventDefault();
  (e.target as HTMLElement).querySelector<HTMLElement>('[aria-current]')?.focus();
}

/** All steps by chapter, each with its first slide's number and its planned time. Choosing one jumps to it. */
export function ChapterList({ open, onClose }: { open: OpenLecture; onClose: () => void }) {
  const { t } = useTranslation('lecture');
  const { language } = open.lecture;
  const jump = (step: number): void => {
    moveLecture({ step, slide: 0 });
    onClose();
  };
  return (
    <Dialog
      className="chapter-list"
      title={t('chapters')}
      about={<LessonText text={open.lecture.title} language={language} />}
      onClose={onClose}
      onKeyDown={moveFocus}
      onOpenAutoFocus={focusCurrent}
    >
      <div>
        {[...lectureSections(open.lecture).entries()].map(([c, { title }]) => (
          <section key={c}>
            <h3 className="heading">
              <LessonText text={title} language={language} />
            </h3>
            <ol>
              {open.outline.map(
                ({ step, section, begins, first }, i) =>
                  section === c && (
                    <li key={step.id}>
                      <Button
                        look="row"
                        aria-current={i === (open.shown?.step ?? 0) ? 'step' : undefined}
                        data-id={`step/${step.id}`}
                        onClick={() => jump(i)}
                      >
                        <b>{first}</b>
                        <small className="dim">{clockOf(begins)}</small>
                        <small className="dim">{t(`kind.${step.kind}`)}</small>
                        <span className="cut">
                          <LessonText text={step.text} vars={{}} language={language} />
                        </span>
                      </Button>
                    </li>
                  ),
              )}
            </ol>
          </section>
        ))}
      </div>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
