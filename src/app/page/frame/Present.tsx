import { NotebookText, Presentation } from 'lucide-react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { LateApplicationView } from '../../views/application/LateApplicationView.ts';
import { BySize } from '../../panels/canvas/BySize.tsx';
import { PresentMap } from '../../panels/canvas/PresentMap.tsx';
import { Button, CloseButton } from '../../base/kit/Button.tsx';
import { leavePresent } from './presenting.tsx';
import { SavePictureButton } from '../../base/kit/picture/SavePictureButton.tsx';
import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';
import { KEYS } from '../../base/kit/keys.ts';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { late } from '../../base/kit/late.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { LessonSlot } from '../lessons/LessonSlot.tsx';
import { choosePace } from '../../base/session/choosePace.ts';
import { ShareButton } from '../../panels/share/ShareButton.tsx';
import { director } from '../../base/stores/Director.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { useLectureMode } from '../../base/stores/lectureMode.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { useTrafficTab } from '../../base/stores/trafficTab.ts';
import { LateTrafficView } from '../../views/traffic/view/LateTrafficView.ts';
import { BeatDashes } from './BeatDashes.tsx';
import { CaptionText, useCaptionHop } from './CaptionText.tsx';
import { Clock } from './clock/Clock.tsx';
import { HopBar } from './HopBar.tsx';
import { keyName } from '../../base/kit/keyName.ts';
import './keys/keys.css';
import { PanelBody } from './PanelBody.tsx';
import '../../base/kit/present.css';
import type { Toggles } from './presenterKeys.ts';
import { pressApplies, usePresenterKeys } from './presenterKeys.ts';
import { prepareStory, usePreparing } from './rehearse.ts';
import { openWindow, SecondWindow } from '../../base/kit/SecondWindow.tsx';
import { useEscape } from '../../base/kit/useEscape.ts';
import { SpeakerNotes } from './SpeakerNotes.tsx';
import { Transport } from './Transport.tsx';

const LectureOffer = late(
  withTexts(
    ['lecture'],
    async () => (await import('../lessons/lecture/LectureOffer.tsx')).LectureOffer,
  ),
);

/** The keys that the footer names; `?` lists all. */
const NAMED = ['step', 'stepBack', 'blank', 'spot'] as const;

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
    }),
    [t, notes],
  );
  useEscape(leavePresent, 'presentation');
  usePresenterKeys(window, toggles);
  usePresenterKeys(notes, toggles);
  return { blank, spot, notes, closed, toggles };
}

async function showLectures(): Promise<void> {
  const catalogue = await fetchClicked(() => import('../lessons/catalogue.ts'));
  if (!catalogue) return;
  leavePresent();
  catalogue.showIndex('lectures');
}

/** Leads to the prepared lectures. */
function LecturesButton() {
  const { t } = useTranslation('frame');
  return (
    <Button
      look="bare"
      icon={Presentation}
      data-id="button/lectures"
      onClick={() => void showLectures()}
    >
      {t('lectures')}
    </Button>
  );
}

/** The keys of a clicker, each with its first name. */
function PresentKeys() {
  const { t } = useTranslation('keys');
  return (
    <span className="keys flex-wrap">
      {NAMED.map((id) => (
        <span key={id}>
          <kbd>{keyName(KEYS.present[id][0])}</kbd> {t(`present.${id}`)}
        </span>
      ))}
    </span>
  );
}

/** Returns what is presented: a lab that is open, or else the view. */
function subjectOf({ inPlace, view }: ReturnType<typeof useView.getState>) {
  return inPlace === 'controlplane' ? ({ lab: inPlace } as const) : ({ view } as const);
}

function begin(): void {
  choosePace('story');
  const { view } = subjectOf(useView.getState());
  // A load is measured while the clock runs.
  if (view === 'traffic' && useTrafficTab.getState().tab === 'load') return;
  // An application is presented as it runs now, not from the start of its last story.
  if (view === 'application' && usePlayback.getState().story) return;
  // A scene that the user has opened is what is to be presented.
  if (view === 'traffic' || director.scenes.chosen) director.pause();
  else void prepareStory();
}

/** Is true in Application while the story is still where it was when the presentation began. */
function useEarlierStory(): boolean {
  const [{ story, lit }] = useState(() => usePlayback.getState());
  const isApplication = useView((s) => s.view === 'application');
  const isSame = usePlayback((p) => p.story?.root === story?.root && (p.playing || p.lit === lit));
  return isApplication && story !== undefined && isSame;
}

/** Says what the first press does. */
function Invitation({ preparing }: { preparing: boolean }) {
  const { t } = useTranslation('notes');
  const file = useEditor((s) => activeFile(s).name);
  if (preparing) return t('preparing');
  return <RichText text={t(pressApplies() ? 'pressToApply' : 'pressToStep', { file })} />;
}

/** Renders presentation mode: a large caption, a close-up of the current hop, clicker keys. */
export function Present({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('frame');
  const isPast = useEarlierStory();
  const lit = useCaptionHop();
  const hop = isPast ? 'now' : lit;
  const view = useRef<HTMLDivElement>(null);
  const { blank, spot, notes, closed, toggles } = usePresenting();
  const [began] = useState(() => pageClock.now());
  const preparing = usePreparing();
  const subject = useView(useShallow(subjectOf));
  useEffect(begin, []);
  const hasBeat = useScene((s) => s.scene !== undefined);
  const isAlone = useLectureMode() === 'off' && window.top === window;
  const isUnbegun = hop === undefined && !hasBeat && isAlone;
  const hasScene = useScene((s) => s.scene?.Large !== undefined);
  return (
    <main
      className={`present ${blank ? 'blank' : ''}`}
      aria-busy={preparing}
      data-has-scene={hasScene || undefined}
    >
      <LessonSlot />
      <h1>
        <CaptionText
          hop={preparing ? undefined : hop}
          idle={<Invitation preparing={preparing} />}
        />
      </h1>
      <div className="view" ref={view}>
        {subject.lab && <PanelBody tab={subject.lab} />}
        {subject.view === 'application' && <LateApplicationView alone />}
        {subject.view === 'traffic' && <LateTrafficView />}
        {subject.view === 'cluster' && (
          <BySize>
            <PresentMap machines={machines} spot={spot} />
          </BySize>
        )}
      </div>
      {/* A clicked button must not keep the focus: Space and Enter of a clicker would press it again. */}
      <footer
        className="flex-wrap"
        onMouseDownCapture={(e) => e.currentTarget.contains(e.target as Node) && e.preventDefault()}
      >
        {isUnbegun && <LectureOffer />}
        <Transport />
        {subject.view !== 'traffic' && !isPast && <HopBar />}
        <BeatDashes />
        <Clock />
        <PresentKeys />
        <ShareButton />
        <SavePictureButton
          of={() => view.current}
          name={subject.lab ?? subject.view ?? 'view'}
          size={18}
        />
        <LecturesButton />
        <Button
          look="bare"
          icon={NotebookText}
          data-id="button/notes"
          aria-pressed={notes !== undefined}
          onClick={toggles.notes}
        >
          {t('presentNotes')}
        </Button>
        <CloseButton label={t('presentLeave')} data-id="button/leave" onClick={leavePresent} />
      </footer>
      {notes && (
        <SecondWindow where={notes} onClosed={closed}>
          <SpeakerNotes toggles={toggles} view={view} blank={blank} began={began} />
        </SecondWindow>
      )}
    </main>
  );
}
