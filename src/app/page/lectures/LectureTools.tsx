import { BookOpen, Link, List, Printer, SquareTerminal, Unlink, X } from 'lucide-react';
import type { ComponentType } from 'react';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { slideNumber } from '../../../course/lessons/lecture/outline.ts';
import { Button } from '../../base/kit/Button.tsx';
import { useKeyName } from '../../base/kit/useKeyName.ts';
import { LanguageMenu } from '../../base/link/LanguageMenu.tsx';
import { KEYS } from '../../base/kit/keys.ts';
import { useLiveSlot } from '../../base/stores/lectureStore.ts';
import { useIsOpen, useOpenItem } from '../../base/item/itemStore.ts';
import { SavePictureButton } from '../../base/kit/picture/SavePictureButton.tsx';
import { useMedia } from '../../base/kit/useMedia.ts';
import type { Tool } from '../presenter/PresenterBar.tsx';
import { PresenterBar, ToolButton } from '../presenter/PresenterBar.tsx';
import { COMPACT } from '../presenter/screens.ts';
import type { Presenter } from '../presenter/usePresenter.ts';
import type { LectureActions } from './lectureKeys.ts';
import { keyToLive } from './liveKeys.ts';
import type { OpenLecture } from './lecturePlayer.ts';
import { leaveLecture } from './lecturePlayer.ts';
import { showAsArticle, leaveLive } from './switchReading.ts';
import '../../base/kit/noteBar.css';

const ICONS = { chapters: List, live: SquareTerminal, handout: Printer };

const shownSlide = (): HTMLElement | null =>
  document.querySelector('.lecture-stage .lecture-slide');

interface Props {
  readonly open: OpenLecture;
  readonly presenter: Presenter;
  readonly actions: LectureActions;
  readonly ShareDialog: ComponentType<{ onClose: () => void }>;
}

/** The presenter's bar with the buttons that only a lecture has. */
export function LectureTools({ open, presenter, actions, ShareDialog }: Props) {
  const { t } = useTranslation(['lecture', 'keys']);
  const [isSharing, setSharing] = useState(false);
  const isFromArticle = useIsOpen('slidesOfArticle');
  const isLive = useIsOpen('liveUse');
  const { shown, outline, isTooLarge } = open;
  const number = shown ? slideNumber(outline[shown.step]!, shown.slide) : '';
  const isFirst = shown?.step === 0 && shown.slide === 0;
  const isLast = shown?.step === outline.length - 1 && shown.slide === shown.slides.length - 1;
  const tool = (name: keyof typeof ICONS): Tool => ({
    id: `lecture/${name}`,
    label: t(`keys:lecture.${name}`),
    icon: ICONS[name],
    keys: name === 'live' ? [keyToLive(isFromArticle)] : KEYS.lecture[name],
    act: actions[name],
  });
  const read = { id: 'lecture/read', label: t('read'), icon: BookOpen, act: showAsArticle };
  const leave = isFromArticle
    ? { label: t('returnToArticle'), act: showAsArticle }
    : { label: t('leave'), act: () => void leaveLecture() };
  const share = {
    id: 'lecture/share',
    label: t(isTooLarge ? 'share.asFile' : 'share.title'),
    icon: isTooLarge ? Unlink : Link,
    act: () => setSharing(true),
  };
  return (
    <>
      <PresenterBar
        presenter={presenter}
        prefix="lecture"
        names={{ stepBack: { disabled: isFirst }, step: { disabled: isLast && !open.error } }}
        tools={isLive ? [share] : [read, share, tool('handout'), tool('live')]}
        leave={leave}
      >
        {!isLive && <ToolButton {...tool('chapters')} />}
        <LanguageMenu short />
        <SavePictureButton of={shownSlide} name={`slide-${number}`} />
      </PresenterBar>
      {isSharing && <ShareDialog onClose={() => setSharing(false)} />}
    </>
  );
}

/** The button that returns from live use, with its key. */
export function ReturnButton() {
  const { t } = useTranslation('lecture');
  const isCompact = useMedia(COMPACT);
  const isReading = useOpenItem(({ item }) => item === 'article');
  const key = useKeyName(KEYS.live.back);
  return (
    <Button look="primary" data-id="lecture/return" onClick={leaveLive}>
      {t(isReading ? 'returnToArticle' : 'return')} {!isCompact && <kbd>{key}</kbd>}
    </Button>
  );
}

/** The way back to the script while the page has the window: in its bar, or below a layout that has none. */
export function LiveBar() {
  const { t } = useTranslation('lecture');
  const isReading = useOpenItem(({ item }) => item === 'article');
  const slot = useLiveSlot();
  const bar = (
    <aside className="lecture-live below-frame flex-row" aria-label={t('live')}>
      <ReturnButton />
      {!isReading && (
        <Button look="bare" icon={X} data-id="lecture/leave" onClick={() => void leaveLecture()}>
          {t('leave')}
        </Button>
      )}
    </aside>
  );
  return slot ? createPortal(bar, slot) : bar;
}
