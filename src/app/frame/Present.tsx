import { NotebookText, X } from 'lucide-react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BySize } from '../canvas/BySize.tsx';
import { PresentMap } from '../canvas/PresentMap.tsx';
import type { ExpectedMachines } from '../canvas/useLayout.ts';
import { KEYS } from '../kit/keys.ts';
import { LessonSlot } from '../lessons/LessonSlot.tsx';
import { choosePace } from '../session/choosePace.ts';
import { ShareButton } from '../share/ShareButton.tsx';
import { useView } from '../stores/viewStore.ts';
import { CaptionText, useCaptionHop } from './CaptionText.tsx';
import { Clock } from './clock/Clock.tsx';
import { HopBar } from './HopBar.tsx';
import { keyName } from './keys/keyName.ts';
import './keys/keys.css';
import './present.css';
import type { Toggles } from './presenterKeys.ts';
import { usePresenterKeys } from './presenterKeys.ts';
import { rehearse } from './rehearse.ts';
import { openWindow, SecondWindow } from './SecondWindow.tsx';
import { SpeakerNotes } from './SpeakerNotes.tsx';
import { Transport } from './Transport.tsx';

/** The keys that the footer names; `?` lists all. */
const NAMED = ['step', 'stepBack', 'blank', 'spot'] as const;

function leave(): void {
  useView.getState().setPresenting(false);
  if (document.fullscreenElement) void document.exitFullscreen();
}

/** What the presenter switches, and the window of the notes while it is open. */
function usePresenting() {
  const { t } = useTranslation('notes');
  const [blank, setBlank] = useState(false);
  const [spot, setSpot] = useState(true);
  const [notes, setNotes] = useState<Window>();
  const closed = useCallback(() => setNotes(undefined), []);
  const toggles = useMemo<Toggles>(
    () => ({
      blank: () => setBlank((b) => !b),
      spot: () => setSpot((s) => !s),
      notes: () => setNotes(notes ? undefined : openWindow('kubarium-notes', t('title'))),
      leave,
    }),
    [t, notes],
  );
  usePresenterKeys(window, toggles);
  usePresenterKeys(notes, toggles);
  return { blank, spot, notes, closed, toggles };
}

/** The keys of a clicker, each with its first name. */
function PresentKeys() {
  const { t } = useTranslation('keys');
  return (
    <span className="keys">
      {NAMED.map((id) => (
        <span key={id}>
          <kbd>{keyName(KEYS.present[id][0])}</kbd> {t(`present.${id}`)}
        </span>
      ))}
    </span>
  );
}

/** Renders presentation mode: a large caption, a close-up of the current hop, clicker keys. */
export function Present({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('frame');
  const hop = useCaptionHop();
  const view = useRef<HTMLDivElement>(null);
  const { blank, spot, notes, closed, toggles } = usePresenting();
  useEffect(() => {
    choosePace('story');
    void rehearse(1);
  }, []);
  return (
    <main className={`present ${blank ? 'blank' : ''}`}>
      <LessonSlot />
      <h1>
        <CaptionText hop={hop} idle={t('presentIdle')} />
      </h1>
      <div className="view" ref={view}>
        <BySize>
          <PresentMap machines={machines} spot={spot} />
        </BySize>
      </div>
      {/* A clicked button must not keep the focus: Space and Enter of a clicker would press it again. */}
      <footer
        onMouseDownCapture={(e) => e.currentTarget.contains(e.target as Node) && e.preventDefault()}
      >
        <Transport />
        <HopBar />
        <Clock />
        <PresentKeys />
        <ShareButton />
        <button
          type="button"
          className="btn bare"
          data-id="button/notes"
          aria-pressed={notes !== undefined}
          onClick={toggles.notes}
        >
          <NotebookText size={18} strokeWidth={1.75} aria-hidden="true" /> {t('presentNotes')}
        </button>
        <button
          type="button"
          className="btn bare"
          aria-label={t('presentLeave')}
          data-id="button/leave"
          onClick={leave}
        >
          <X size={18} aria-hidden="true" />
        </button>
      </footer>
      {notes && (
        <SecondWindow where={notes} onClosed={closed}>
          <SpeakerNotes toggles={toggles} view={view} blank={blank} />
        </SecondWindow>
      )}
    </main>
  );
}
