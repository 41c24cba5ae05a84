import type { ComponentProps, ReactNode, RefObject } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useBox } from '../../base/draw/useBox.ts';
import { Timer } from '../../base/kit/Timer.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { useWaiting } from '../../base/kit/drawn.ts';
import { useLiveOnSlide } from '../../base/stores/lectureStore.ts';
import { NotesWindow } from '../presenter/NotesWindow.tsx';
import { keepFocusOffButtons } from '../presenter/PresenterBar.tsx';
import { PresenterScreen } from '../presenter/PresenterScreen.tsx';
import { usePresenter, usePresenterKeys } from '../presenter/usePresenter.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { ChapterBar } from './ChapterBar.tsx';
import { ChapterList } from './ChapterList.tsx';
// Its rules for printing apply to a slide too.
import './handout.css';
import { LECTURE_MOVES, lectureAction } from './lectureKeys.ts';
import type { OpenLecture } from './lecturePlayer.ts';
import {
  closeHandout,
  moveToChapter,
  openHandout,
  photoOf,
  setStage,
  useOpenLecture,
} from './lecturePlayer.ts';
import { goLiveOnSlide, LateLiveSlide } from './live/goLiveOnSlide.ts';
import { useLiveSlide } from './live/liveSlideStore.ts';
import { LectureTools } from './LectureTools.tsx';
import { isUpright, slideSize } from './slideSize.ts';
import { OnVote } from './OnVote.ts';
import { SlideView } from './SlideView.tsx';
import { SlowNote } from './SlowNote.tsx';
import { StepNotes } from './StepNotes.tsx';
import { showAsArticle } from './switchReading.ts';
import { TypedNumberNote } from './TypedNumberNote.tsx';
import { useEscape } from '../../base/kit/useEscape.ts';
import { SlideError } from './pictures/StepPicture.tsx';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { Saveable } from '../../base/draw/Saveable.tsx';
import './lecture.css';
import './uprightSlide.css';

const Handout = late(async () => (await import('./Handout.tsx')).Handout, Loading);

/** What the audience sees during live use. */
const PAGE = {
  get current() {
    return document.querySelector('main');
  },
};

/** How long the buttons stay after the pointer has moved, ms. */
const TOOLS_MS = 2500;

/** The presenter with the actions that a lecture adds, and whether the chapters are listed. */
function useLecturer() {
  const presenter = usePresenter(LECTURE_MOVES);
  const { unblank } = presenter;
  const [list, setList] = useState(false);
  const actions = {
    ...presenter.actions,
    chapters: () => setList((on) => !on),
    live() {
      unblank();
      void goLiveOnSlide();
    },
    handout: openHandout,
  };
  useEffect(() => {
    return useOpenLecture.subscribe((now, before) => {
      const [a, b] = [now?.shown, before?.shown];
      if (a?.step !== b?.step || a?.slide !== b?.slide) unblank();
    });
  }, [unblank]);
  usePresenterKeys(presenter, (event) => lectureAction(event, actions));
  return { presenter, actions, list };
}

/** Returns whether the pointer has moved lately. */
function usePointing(): boolean {
  const [pointing, setPointing] = useState(false);
  useEffect(() => {
    const timer = new Timer(pageClock);
    const moved = (): void => {
      setPointing(true);
      timer.set(() => setPointing(false), TOOLS_MS);
    };
    const listening = new AbortController();
    for (const type of ['pointermove', 'pointerdown'])
      window.addEventListener(type, moved, { signal: listening.signal });
    return () => {
      listening.abort();
      timer.clear();
    };
  }, []);
  return pointing;
}

function Stage({ open, view }: { open: OpenLecture; view: RefObject<HTMLDivElement | null> }) {
  const { t } = useTranslation('lecture');
  const [stage, setBox] = useBox();
  const size = slideSize(stage);
  const { width, height } = size;
  useEffect(() => {
    setStage(view.current, { width, height });
  }, [view, width, height]);
  const scale = Math.min(stage.width / width, stage.height / height);
  const { shown, error, busy, slow, cover } = open;
  const isLive = useLiveOnSlide();
  const live = useLiveSlide();
  const away = busy ? shown && { photo: photoOf(shown) } : cover && { photo: cover };
  return (
    <div className="lecture-stage grow" data-live={isLive || undefined} ref={setBox}>
      <div style={{ ...size, scale: String(scale) }}>
        <div className="lecture-slide" ref={view} data-upright={isUpright(size) || undefined}>
          <Saveable>
            <ChapterBar {...open} onChoose={isLive ? undefined : moveToChapter} />
          </Saveable>
          {error !== '' && <SlideError error={error} title={t('noCluster')} />}
          {error === '' && !shown && <output className="slide-preparing">{t('preparing')}</output>}
          {error === '' && shown && (
            <Guard what="panel" about={String(shown.step)}>
              <OnVote value={LECTURE_MOVES.step}>
                <SlideView
                  {...open}
                  shown={shown}
                  size={size}
                  away={isLive ? undefined : away}
                  live={isLive ? live : undefined}
                />
              </OnVote>
            </Guard>
          )}
          {busy && shown && !slow && open.awaitedSince !== undefined && (
            <p className="slow-note slide-awaited surface">{t('preparing')}</p>
          )}
          <SlowNote slow={busy ? slow : undefined} />
        </div>
      </div>
      {isLive && <LateLiveSlide {...{ stage, size, scale }} />}
    </div>
  );
}

interface Props extends Pick<ComponentProps<typeof LectureTools>, 'ShareDialog'> {
  readonly liveBar: ReactNode;
}

/** The open lecture: its slides in place of the page, or the way back to them while the page has the window. */
export function LectureView({ liveBar, ShareDialog }: Props) {
  const open = useOpenLecture();
  const isLive = useIsOpen('liveUse');
  const isInPage = !useLiveOnSlide() && isLive;
  const view = useRef<HTMLDivElement>(null);
  const { presenter, actions, list } = useLecturer();
  const isFromArticle = useIsOpen('slidesOfArticle');
  useEscape(!isLive && (isFromArticle ? showAsArticle : actions.live), 'presentation');
  useEscape(open?.handout && closeHandout);
  const pointing = usePointing();
  const { t, i18n } = useTranslation('lecture');
  useEffect(() => {
    // The browser's menu prints at once, and the handout takes a while.
    window.addEventListener('afterprint', openHandout);
    return () => window.removeEventListener('afterprint', openHandout);
  }, []);
  useWaiting(!isLive && open?.busy === true && !open.handout);
  if (!open) return null;
  const { shown, lecture, outline, busy, handout } = open;
  return (
    <>
      {isInPage && liveBar}
      {handout && <Handout key={i18n.language} lecture={lecture} outline={outline} />}
      {!isInPage && !handout && (
        <PresenterScreen
          presenter={presenter}
          notes={<StepNotes open={open} />}
          className="lecture flex-column"
          aria-busy={busy}
          data-id="lecture"
          data-step={shown && `${outline[shown.step]!.step.id}.${shown.slide + 1}`}
          data-pointing={pointing || undefined}
          onMouseDownCapture={keepFocusOffButtons}
        >
          <Stage open={open} view={view} />
          <LectureTools {...{ open, presenter, actions, ShareDialog }} />
          <TypedNumberNote last={outline.at(-1)!.last} />
          <p className="print-hint">{t('handout.hint')}</p>
        </PresenterScreen>
      )}
      {list && !isLive && <ChapterList open={open} onClose={actions.chapters} />}
      <NotesWindow
        presenter={presenter}
        began={open.began}
        view={isLive ? PAGE : view}
        heading={
          <b className="grow cut">
            <LessonText text={lecture.title} language={lecture.language} />
          </b>
        }
      >
        <StepNotes open={open} />
        <TypedNumberNote last={outline.at(-1)!.last} where={presenter.notes} />
      </NotesWindow>
    </>
  );
}
