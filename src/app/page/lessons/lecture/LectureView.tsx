import type { RefObject } from 'react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { slideNumber } from '../../../../lessons/lecture/outline.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { openWindow, SecondWindow } from '../../../base/kit/SecondWindow.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import { ChapterBar } from './ChapterBar.tsx';
import { ChapterList } from './ChapterList.tsx';
import { Handout } from './Handout.tsx';
import type { LectureToggles } from './lectureKeys.ts';
import { useLectureKeys } from './lectureKeys.ts';
import { LectureNotes, StepNotes } from './LectureNotes.tsx';
import type { OpenLecture } from './lecturePlayer.ts';
import {
  closeHandout,
  goLive,
  moveToChapter,
  openHandout,
  photoOf,
  rehearseAgain,
  setSlideSize,
  useOpenLecture,
} from './lecturePlayer.ts';
import { LectureTools, LiveBar } from './LectureTools.tsx';
import { isUpright, slideSize } from './slideSize.ts';
import { SlideView } from './SlideView.tsx';
import { SlowNote } from './SlowNote.tsx';
import '../../../base/kit/present.css';
import { useEscape } from '../../../base/kit/useEscape.ts';
import './lecture.css';
import './uprightSlide.css';

/** What the audience sees during live use. */
const PAGE = {
  get current() {
    return document.querySelector('main');
  },
};

/** How long the buttons stay after the pointer has moved, ms. */
const TOOLS_MS = 2500;

function toggleFullScreen(): void {
  if (document.fullscreenElement) void document.exitFullscreen();
  else void document.documentElement.requestFullscreen?.().catch(() => undefined);
}

/** What the lecturer has switched on, and the window of the notes while it is open. */
function useSwitches() {
  const { t } = useTranslation('notes');
  const [blank, setBlank] = useState(false);
  const [list, setList] = useState(false);
  const [here, setHere] = useState(false);
  const [notes, setNotes] = useState<Window>();
  const closed = useCallback(() => setNotes(undefined), []);
  const toggles = useMemo<LectureToggles>(
    () => ({
      blank: () => setBlank((on) => !on),
      chapters: () => setList((on) => !on),
      notesHere: () => setHere((on) => !on),
      notes() {
        const opened = notes ? undefined : openWindow('kubarium-notes', t('title'));
        setNotes(opened);
        // The browser may forbid the window.
        setHere(!notes && !opened);
      },
      live() {
        setBlank(false);
        void goLive();
      },
      fullScreen: toggleFullScreen,
      handout: openHandout,
    }),
    [t, notes],
  );
  useEffect(
    () =>
      useOpenLecture.subscribe((now, before) => {
        const [a, b] = [now?.shown, before?.shown];
        if (a?.step !== b?.step || a?.slide !== b?.slide) setBlank(false);
      }),
    [],
  );
  useLectureKeys(window, toggles);
  useLectureKeys(notes, toggles);
  return { blank, list, here, notes, closed, toggles };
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
  const [box, setBox] = useState<HTMLElement | null>(null);
  const stage = useSize(box);
  const size = slideSize(stage);
  const { width, height } = size;
  useEffect(() => setSlideSize({ width, height }), [width, height]);
  const scale = Math.min(stage.width / width, stage.height / height);
  const { shown, error, busy, slow } = open;
  return (
    <div className="lecture-stage grow" ref={setBox}>
      <div style={{ ...size, scale: String(scale) }}>
        <div className="lecture-slide" ref={view} data-upright={isUpright(size) || undefined}>
          <ChapterBar {...open} onChoose={moveToChapter} />
          {error !== '' && (
            <div className="slide-error" role="alert">
              <b>{t('noCluster')}</b>
              <pre>{error}</pre>
            </div>
          )}
          {error === '' && !shown && <output className="slide-preparing">{t('preparing')}</output>}
          {error === '' && shown && (
            <Guard what="panel" about={String(shown.step)}>
              <SlideView
                {...open}
                shown={shown}
                size={size}
                away={busy ? { photo: photoOf(shown) } : undefined}
              />
            </Guard>
          )}
          <SlowNote slow={slow} />
        </div>
      </div>
    </div>
  );
}

/** The open lecture: its slides in place of the page, or the way back to them above it. */
export function LectureView() {
  const open = useOpenLecture();
  const isLive = useLectureMode() === 'live';
  const view = useRef<HTMLDivElement>(null);
  const { blank, list, here, notes, closed, toggles } = useSwitches();
  useEscape(!isLive && toggles.live, 'presentation');
  useEscape(open?.handout && closeHandout);
  const pointing = usePointing();
  const { t, i18n } = useTranslation('lecture');
  useEffect(() => {
    i18n.on('languageChanged', rehearseAgain);
    // The browser's menu prints at once, and the handout takes a while.
    window.addEventListener('afterprint', openHandout);
    return () => {
      i18n.off('languageChanged', rehearseAgain);
      window.removeEventListener('afterprint', openHandout);
    };
  }, [i18n]);
  if (!open) return null;
  const { shown, lecture, outline, busy, handout } = open;
  return (
    <>
      {isLive && <LiveBar />}
      {handout && <Handout key={i18n.language} lecture={lecture} outline={outline} />}
      {!isLive && !handout && (
        // A clicked button must not keep the focus: Space and Enter of a clicker would press it again.
        <main
          className={blank ? 'lecture blank' : 'lecture'}
          aria-busy={busy}
          data-id="lecture"
          data-step={shown && `${outline[shown.step]!.step.id}.${shown.slide + 1}`}
          data-pointing={pointing || undefined}
          onMouseDownCapture={(e) => (e.target as Element).closest('button') && e.preventDefault()}
        >
          <Stage open={open} view={view} />
          {here && <StepNotes open={open} />}
          <LectureTools
            toggles={toggles}
            number={shown ? slideNumber(outline[shown.step]!, shown.slide) : ''}
          />
          <p className="print-hint">{t('handout.hint')}</p>
        </main>
      )}
      {list && !isLive && <ChapterList open={open} onClose={toggles.chapters} />}
      {notes && (
        <SecondWindow where={notes} onClosed={closed}>
          <LectureNotes
            open={open}
            view={isLive ? PAGE : view}
            blank={blank}
            onBlank={toggles.blank}
          />
        </SecondWindow>
      )}
    </>
  );
}
