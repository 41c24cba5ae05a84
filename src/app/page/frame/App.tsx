import { useMemo } from 'react';
import { useExampleNote } from '../../base/stores/trafficExample.ts';
import { useStripOpen } from '../recorder/stripOpen.ts';
import { scenarioOf } from '../../../course/scenarios/scenarios.ts';
import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { Blank, late } from '../../base/kit/late.tsx';
import { LateNotice } from '../../base/kit/LateNotice.tsx';
import { Sprite } from '../../base/kit/Sprite.tsx';
import { StorageNotice } from '../../base/kit/StorageNotice.tsx';
import type { Settings } from '../../base/link/readSettings.ts';
import { setLinkFormOpen, useLink } from '../../base/link/linkStore.ts';
import { LateShareDialog } from '../../panels/share/LateShareDialog.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { useChangedBehavior } from '../../base/stores/changedBehavior.ts';
import { useShare } from '../../panels/share/shareStore.ts';
import { CopyNotice } from '../../panels/keep/copies/CopyNotice.tsx';
import { DownloadConsent } from '../../base/download/DownloadConsent.tsx';
import { useIsOpen, useOpenItem } from '../../base/item/itemStore.ts';
import { hidesFrame } from '../../base/item/OpenItem.ts';
import { useLiveOnSlide } from '../../base/stores/lectureStore.ts';
import { setPresenting, useView } from '../../base/stores/viewStore.ts';
import { setWorkListOpen, useVisit } from '../../base/stores/visitStore.ts';
import { Desktop } from './Desktop.tsx';
import { EngineNotes } from './EngineNotes.tsx';
import { FramePlace } from './FramePlace.tsx';
import { Narrow } from './narrow/Narrow.tsx';
import { SearchOverlay } from './search/SearchButton.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { NARROW, useMedia } from '../../base/kit/useMedia.ts';
import { setKeysOpen, useKeysOpen, useShortcuts } from './useShortcuts.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { closeNodeEditor, useNodeEditor } from '../../base/stores/nodeEditorStore.ts';
import { usePage } from './moves/pageStore.ts';
import { LectureView, ReaderPage } from './lecturePages.ts';

const Present = late<{ machines: ExpectedMachines; onClose: () => void }>(
  async () => (await import('./Present.tsx')).Present,
);

function stopPresenting(): void {
  setPresenting(false);
}

const KeysDialog = late(async () => (await import('./keys/KeysDialog.tsx')).KeysDialog);

const LiveNote = late(async () => (await import('../../panels/live/LiveNote.tsx')).LiveNote);
const OpeningNote = late(async () => (await import('./opening/OpeningNote.tsx')).OpeningNote);
const ChangedBehaviorNote = late(
  async () => (await import('../../panels/share/ChangedBehaviorNote.tsx')).ChangedBehaviorNote,
);
const ShareNote = late(async () => (await import('../../panels/share/ShareNote.tsx')).ShareNote);
const KeepNote = late(async () => (await import('../../panels/keep/KeepNote.tsx')).KeepNote);
const ExampleNote = late(async () => (await import('./ExampleNote.tsx')).ExampleNote);
const SavedWorkDialog = late(
  async () => (await import('../../panels/keep/SavedWorkDialog.tsx')).SavedWorkDialog,
);
const Block = late(async () => (await import('./block/BlockOrFigure.tsx')).BlockOrFigure, Blank);
const LinkNote = late(async () => (await import('../../base/link/LinkNote.tsx')).LinkNote);

const NodeEditor = late(
  async () => (await import('../../panels/nodeEditor/NodeEditor.tsx')).NodeEditor,
);

const SlideStrip = late(async () => (await import('../recorder/SlideStrip.tsx')).SlideStrip);

function EditedNode() {
  const { open } = useNodeEditor();
  return open && <NodeEditor {...open} onClose={closeNodeEditor} />;
}

function LinkOverlays() {
  const { running, problems, form } = useLink();
  if (form) return <LateShareDialog tab="link" onClose={() => setLinkFormOpen(false)} />;
  return (running || problems.length > 0) && <LinkNote />;
}

function Keys() {
  const open = useKeysOpen();
  return open && <KeysDialog onClose={() => setKeysOpen(false)} />;
}

function SavedWork() {
  const open = useVisit((v) => v.isListOpen);
  return (
    <>
      {open ? <SavedWorkDialog onClose={() => setWorkListOpen(false)} /> : <CopyNotice />}
      <StorageNotice onOpenSavedWork={() => setWorkListOpen(true)} />
    </>
  );
}

/** Renders the layout: all panels, one panel at a time, or the presentation. */
function Frame({ machines, embed }: { machines: ExpectedMachines; embed: string }) {
  const narrow = useMedia(NARROW);
  const presenting = useView((s) => s.presenting);
  // A block must be there when its lesson or course asks for a panel.
  if (useOpenItem(hidesFrame) && embed === '') return <Loading />;
  if (presenting) {
    return <Present machines={machines} onClose={stopPresenting} />;
  }
  if (embed !== '') return <Block embed={embed} machines={machines} />;
  return narrow ? <Narrow machines={machines} /> : <Desktop machines={machines} />;
}

/** Renders the frame or a lecture, and the overlays. */
function WithCluster({ settings }: { settings: Settings }) {
  const machines = useMemo(() => {
    const { controlPlanes, workers, prepared = [] } = scenarioOf(settings.scenario);
    return { controlPlanes, workers: [...workers, ...prepared] };
  }, [settings]);
  const { embed } = settings;
  const opening = usePlayback((p) => p.opening !== undefined || p.noRoom === true);
  const shared = useShare((s) => s.state.is !== 'none');
  const profile = useContextOf((s) => s.profile);
  const isConverted = useChangedBehavior((changed) => changed?.profile === profile);
  const hasNewExample = useExampleNote();
  const kept = useVisit((v) => v.restored > 0 || v.other !== undefined);
  const inLecture = useIsOpen('lecture');
  const isLiveOnSlide = useLiveOnSlide();
  const isCovered = useIsOpen('lectureOnScreen') || isLiveOnSlide;
  const isArticle = useIsOpen('articleOnScreen');
  const isWorking = useView((s) => !s.presenting && s.inPlace !== 'lessons');
  const hasAudience = useView((s) => s.presenting) || inLecture;
  const hasStrip = useStripOpen() && !embed && isWorking && !inLecture;
  useShortcuts(embed === '');
  return (
    <>
      <Sprite />
      <Guard what="page">
        {!isCovered && (
          <FramePlace>
            <Frame machines={machines} embed={embed} />
          </FramePlace>
        )}
        {isArticle ? <ReaderPage /> : inLecture && <LectureView />}
        {hasStrip && <SlideStrip />}
      </Guard>
      {settings.live === '' ? kept && !hasAudience && isWorking && <KeepNote /> : <LiveNote />}
      {opening && <OpeningNote />}
      <EngineNotes settings={settings} />
      {shared && <ShareNote />}
      {isConverted && (isWorking || inLecture) && <ChangedBehaviorNote />}
      {hasNewExample && <ExampleNote />}
      <LinkOverlays />
      <EditedNode />
      <Keys />
      <SearchOverlay />
      <DownloadConsent />
      <LateNotice />
    </>
  );
}

/** Renders the open item. */
export function App() {
  const { own, settings } = usePage();
  return (
    <Guard what="page" about={own ? 'own' : 'frame'}>
      {own ?? (settings && <WithCluster settings={settings} />)}
      {settings ? settings.embed === '' && <SavedWork /> : own && <CopyNotice />}
    </Guard>
  );
}
