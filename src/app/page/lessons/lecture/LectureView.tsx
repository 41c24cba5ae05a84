import type { RefObject } from 'react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Timer } from '../../../base/kit/Timer.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { openWindow, SecondWindow } from '../../../base/kit/SecondWindow.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import { ChapterBar } from './ChapterBar.tsx';
import { ChapterList } from './ChapterList.tsx';
import type { LectureToggles } from './lectureKeys.ts';
import { useLectureKeys } from './lectureKeys.ts';
import { LectureNotes, StepNotes } from './LectureNotes.tsx';
import type { OpenLecture } from './lecturePlayer.ts';
import { goLive, useOpenLecture } from './lecturePlayer.ts';
import { LectureTools, LiveBar } from './LectureTools.tsx';
import { SlideView } from './SlideView.tsx';
import '../../../base/kit/present.css';
import './lecture.css';

/** A slide is laid out at this size, and scaled to the window. */
const SLIDE = { width: 1280, height: 720 };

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
      live: () => (here ? setHere(false) : void goLive()),
      fullScreen: toggleFullScreen,
    }),
    [t, notes, here],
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
  const { width, height } = useSize(box);
  const scale = Math.min(width / SLIDE.width, height / SLIDE.height);
  const { shown, error } = open;
  return (
    <div className="lecture-stage" ref={setBox}>
      <div style={{ ...SLIDE, scale: String(scale) }}>
        <div className="lecture-slide" ref={view}>
          <ChapterBar open={open} />
          {error !== '' && (
            <div className="slide-error" role="alert">
              <b>{t('noCluster')}</b>
              <pre>{error}</pre>
            </div>
          )}
          {error === '' && !shown && <output className="slide-preparing">{t('preparing')}</output>}
          {error === '' && shown && (
            <Guard what="panel" about={String(shown.step)}>
              <SlideView open={open} shown={shown} />
            </Guard>
          )}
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
  const pointing = usePointing();
  if (!open) return null;
  const { shown, outline, busy } = open;
  return (
    <>
      {isLive ? (
        <LiveBar />
      ) : (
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
          <LectureTools toggles={toggles} />
        </main>
      )}
      {list && !isLive && <ChapterList open={open} onClose={toggles.chapters} />}
      {notes && (
        <SecondWindow where={notes} onClosed={closed}>
          <LectureNotes open={open} view={view} blank={blank} onBlank={toggles.blank} />
        </SecondWindow>
      )}
    </>
  );
}
