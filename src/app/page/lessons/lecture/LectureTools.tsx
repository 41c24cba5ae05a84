import {
  AppWindow,
  ChevronLeft,
  ChevronRight,
  List,
  Maximize,
  NotebookText,
  Printer,
  SquareTerminal,
  X,
} from 'lucide-react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { keyName } from '../../../base/kit/keyName.ts';
import { LanguageMenu } from '../../../base/i18n/LanguageMenu.tsx';
import { KEYS } from '../../../base/kit/keys.ts';
import { useLiveSlot } from '../../../base/stores/lectureMode.ts';
import { SavePictureButton } from '../../../base/kit/picture/SavePictureButton.tsx';
import type { LectureToggles } from './lectureKeys.ts';
import { leaveLecture, moveLecture, returnToScript } from './lecturePlayer.ts';

const TOOLS = [
  ['stepBack', ChevronLeft],
  ['step', ChevronRight],
  ['chapters', List],
  ['notesHere', NotebookText],
  ['notes', AppWindow],
  ['live', SquareTerminal],
  ['fullScreen', Maximize],
  ['handout', Printer],
] as const;

const shownSlide = (): HTMLElement | null =>
  document.querySelector('.lecture-stage .lecture-slide');

function LeaveButton() {
  const { t } = useTranslation('lecture');
  return (
    <Button look="bare" icon={X} data-id="lecture/leave" onClick={() => void leaveLecture()}>
      {t('leave')}
    </Button>
  );
}

/** The keys as buttons, for a mouse or a finger. `number` is that of the slide. */
export function LectureTools({ toggles, number }: { toggles: LectureToggles; number: string }) {
  const { t } = useTranslation('keys');
  const acts = { ...toggles, step: () => moveLecture(1), stepBack: () => moveLecture(-1) };
  return (
    <footer className="lecture-tools flex-row surface">
      {TOOLS.map(([id, Icon]) => (
        <IconButton
          key={id}
          icon={Icon}
          label={t(`lecture.${id}`)}
          title={`${t(`lecture.${id}`)} (${keyName(KEYS.lecture[id][0])})`}
          data-id={`lecture/${id}`}
          onClick={acts[id]}
        />
      ))}
      <SavePictureButton of={shownSlide} name={`slide-${number}`} size={18} />
      <LanguageMenu short />
      <LeaveButton />
    </footer>
  );
}

/** The way back to the script, during live use: in the page's bar, or above a layout that has none. */
export function LiveBar() {
  const { t } = useTranslation('lecture');
  const slot = useLiveSlot();
  const bar = (
    <aside className="lecture-live flex-row surface" aria-label={t('live')}>
      <Button look="primary" data-id="lecture/return" onClick={returnToScript}>
        {t('return')} <kbd>{keyName(KEYS.live.back[0])}</kbd>
      </Button>
      <LeaveButton />
    </aside>
  );
  return slot ? createPortal(bar, slot) : bar;
}
