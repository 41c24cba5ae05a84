import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { isApplyStarting, untilApplyShows } from '../../panels/editor/apply/awaitApply.ts';
import { useDiagram } from '../../views/application/diagram/diagramStore.ts';
import { LateApplicationView } from '../../views/application/LateApplicationView.ts';
import { BySize } from '../../panels/canvas/BySize.tsx';
import { PresentMap } from '../../panels/canvas/PresentMap.tsx';
import { SendRequests } from '../../panels/users/SendRequests.tsx';
import { leavePresent } from './presenting.tsx';
import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';
import { KEYS } from '../../base/kit/keys.ts';
import { late } from '../../base/kit/late.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { LessonSlot } from '../lessons/LessonSlot.tsx';
import { choosePace } from '../../base/session/choosePace.ts';
import { director } from '../../base/stores/Director.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { LateTrafficView } from '../../views/traffic/view/LateTrafficView.ts';
import { BeatDashes } from './BeatDashes.tsx';
import { CaptionText, useCaptionHop } from './CaptionText.tsx';
import { Clock } from './clock/Clock.tsx';
import { HopBar } from './HopBar.tsx';
import { useKeyName } from '../../base/kit/useKeyName.ts';
import './keys/keys.css';
import { ShareMenu } from './menus/ShareMenu.tsx';
import { PanelBody } from './PanelBody.tsx';
import { PRESENT_ACTIONS, pressApplies } from './presentActions.ts';
import { prepareStory, usePreparing, whilePreparing } from './rehearse.ts';
import { NotesWindow } from '../presenter/NotesWindow.tsx';
import { PresenterBar } from '../presenter/PresenterBar.tsx';
import { PresenterScreen } from '../presenter/PresenterScreen.tsx';
import { TOUCH } from '../presenter/screens.ts';
import type { Presenter } from '../presenter/usePresenter.ts';
import { actionOf, offered, usePresenter, usePresenterKeys } from '../presenter/usePresenter.ts';
import { useMedia } from '../../base/kit/useMedia.ts';
import { useEscape } from '../../base/kit/useEscape.ts';
import { SpeakerNotes } from './SpeakerNotes.tsx';
import { Transport } from './Transport.tsx';
import { PresentedRate, UsersStrip } from './UsersStrip.tsx';
import { Saveable } from '../../base/draw/Saveable.tsx';

const RecordingToast = late(
  async () => (await import('../recorder/RecordingToast.tsx')).RecordingToast,
);

/** The keys that the footer names; `?` lists all. */
const NAMED = ['step', 'stepBack', 'blank', 'spot'] as const;

/** The presenter's bar with Play. Its arrows are named as on the page. */
function PresentBar(props: { presenter: Presenter; status: ReactNode; children: ReactNode }) {
  const { t } = useTranslation('frame');
  return (
    <PresenterBar
      prefix="button"
      names={{
        step: { label: t('step') },
        stepBack: { id: 'button/step-back', label: t('stepBack') },
        notes: { label: t('presentNotes') },
      }}
      between={<Transport steps={false} />}
      hasMenu
      leave={{ label: t('presentLeave'), act: leavePresent }}
      {...props}
    />
  );
}

/** Names an action with the first of its keys that works where the focus is. */
function PresentKey({ id }: { id: (typeof NAMED)[number] | 'focus' }) {
  const { t } = useTranslation('presenter');
  const key = useKeyName(id === 'focus' ? KEYS.application.focus : KEYS.presenter[id]);
  return (
    key && (
      <span>
        <kbd>{key}</kbd> {t(id)}
      </span>
    )
  );
}

function PresentKeys({ presenter }: { presenter: Presenter }) {
  const canFocus = useDiagram((s) => s.form !== 'whole');
  return (
    <span className="keys flex-wrap">
      {offered(NAMED, presenter).map((id) => (
        <PresentKey key={id} id={id} />
      ))}
      {canFocus && <PresentKey id="focus" />}
    </span>
  );
}

/** Returns what is presented: a lab that is open, or else the view. */
function subjectOf({ inPlace, view }: ReturnType<typeof useView.getState>) {
  return inPlace === 'controlplane' ? ({ lab: inPlace } as const) : ({ view } as const);
}

async function begin(): Promise<void> {
  if (isApplyStarting()) await untilApplyShows();
  if (!useView.getState().presenting) return;
  choosePace('story');
  const { view } = subjectOf(useView.getState());
  // A load is measured while the clock runs.
  if (useCluster.getState().load) return;
  // An application is presented as it runs now, not from the start of its last story.
  if (view === 'application' && usePlayback.getState().story) return;
  // A scene that the user has opened is what is to be presented.
  if (view === 'traffic' || director.scenes.chosen) director.pause();
  else await prepareStory();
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
  const { t } = useTranslation(['notes', 'presenter']);
  const gesture = useMedia(TOUCH) ? 'presenter:tap' : 'press';
  const file = useEditor((s) => activeFile(s).name);
  const key = useKeyName(KEYS.presenter.step);
  const applies = useCluster(pressApplies);
  if (preparing) return t('preparing');
  return <RichText text={t(`${gesture}${applies ? 'ToApply' : 'ToStep'}`, { file, key })} />;
}

/** Renders presentation mode: a large caption, a close-up of the current hop, clicker keys. */
export function Present({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('notes');
  const isPast = useEarlierStory();
  const lit = useCaptionHop();
  const hop = isPast ? 'now' : lit;
  const view = useRef<HTMLDivElement>(null);
  const subject = useView(useShallow(subjectOf));
  const presenter = usePresenter(PRESENT_ACTIONS, subject.view === 'cluster');
  useEscape(leavePresent, 'presentation');
  usePresenterKeys(presenter, (event) =>
    // Escape goes to the stack of open things, which closes whatever is in front first.
    actionOf(event, 'present', { ...PRESENT_ACTIONS, ...presenter.actions, leave: undefined }),
  );
  const [began] = useState(() => pageClock.now());
  const [isRecording, setRecording] = useState(false);
  const preparing = usePreparing();
  useEffect(() => {
    void whilePreparing(begin);
  }, []);
  // The steps of a packet or a scene are less than a millisecond apart.
  const isFine = useScene((s) => s.scene !== undefined) || subject.view === 'traffic';
  const hasScene = useScene((s) => s.scene?.Large !== undefined);
  return (
    <>
      <PresenterScreen
        presenter={presenter}
        notes={<SpeakerNotes />}
        className="present"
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
          <Saveable>
            {subject.lab && <PanelBody tab={subject.lab} />}
            {subject.view === 'application' && <LateApplicationView alone />}
            {subject.view === 'traffic' && <LateTrafficView />}
            {subject.view === 'cluster' && (
              <BySize>
                <PresentMap machines={machines} spot={presenter.spot} />
              </BySize>
            )}
            {subject.view && <UsersStrip isPresented />}
          </Saveable>
        </div>
        <PresentBar
          presenter={presenter}
          status={
            <>
              {subject.view !== 'traffic' && !isPast && <HopBar />}
              <BeatDashes />
              <Clock unit={isFine ? 'microseconds' : 'seconds'} />
              <PresentKeys presenter={presenter} />
            </>
          }
        >
          <SendRequests />
          <PresentedRate />
          <ShareMenu waits={preparing} onSlideAdded={() => setRecording(true)} />
        </PresentBar>
        {isRecording && <RecordingToast />}
      </PresenterScreen>
      <NotesWindow
        {...{ presenter, began, view }}
        heading={
          <>
            <b translate="no">Kubarium</b>
            <HopBar />
          </>
        }
        caption={<CaptionText hop={hop} idle={<RichText text={t('nothingYet')} />} />}
      >
        <SpeakerNotes />
      </NotesWindow>
    </>
  );
}
