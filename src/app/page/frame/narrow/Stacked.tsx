import { ChevronDown, Maximize2, Minimize2, X } from 'lucide-react';
import type { SyntheticEvent } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { create } from 'zustand';
import { IconButton } from '../../../base/kit/Button.tsx';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import type { ExpectedMachines } from '../../../panels/canvas/machineInputs.ts';
import { Editor } from '../../../panels/editor/Editor.tsx';
import { LateScrubber } from '../../../panels/timeline/LateScrubber.ts';
import { pictureWanted, wantPicture } from '../../../panels/editor/apply/besideApply.ts';
import { Inspector } from '../../../views/inspector/Inspector.tsx';
import { WhyOverlay } from '../../../views/inspector/why/WhyOverlay.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { editorShown, lastEdit } from '../../../base/stores/editorStore.ts';
import type { PanelId } from '../../../base/stores/panels.ts';
import { hasDraftCaption, useDraft } from '../../../base/stores/draftStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { domName } from '../../../base/stores/views.ts';
import { frontPanel, select, setDockOpen, useView } from '../../../base/stores/viewStore.ts';
import { Caption } from '../Caption.tsx';
import { historyFormOf, HistoryForms } from '../HistoryForms.tsx';
import { MapView } from '../MapView.tsx';
import { PanelBody } from '../PanelBody.tsx';
import { panelName } from '../panels.ts';
import { useBegun } from '../useBegun.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { useEditorFolded } from '../../../base/stores/useEditorFolded.ts';

/** Panels that fit below the map, which shows their effects. The others take its place too. */
const SHORT: ReadonlySet<PanelId> = new Set(['terminal', 'timeline']);

/** The user has given the terminal the map's place too. */
const useTerminalEnlarged = create(() => false);

/** Closes or shrinks a panel that hides the map. */
export function uncoverMap(): void {
  useTerminalEnlarged.setState(false);
  const panel = frontPanel(useView.getState());
  if (panel && !SHORT.has(panel)) setDockOpen(false);
}

function CloseSheet({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('frame');
  return (
    <button
      type="button"
      className="btn bare"
      data-id="button/close-panel"
      aria-label={t('close')}
      onClick={onClose}
    >
      <X size={20} strokeWidth={1.75} aria-hidden />
    </button>
  );
}

/** The editor. Details covers it with the overview of a large cluster, until that is closed. */
function EditorOrOverview({ isClosed, onClose }: { isClosed: boolean; onClose: () => void }) {
  const { t } = useTranslation('frame');
  const isLarge = useCluster((s) => s.large);
  const isWanted = useView((s) => s.details && s.view === 'cluster');
  if (!isLarge || !isWanted || isClosed) return <Editor />;
  return (
    <div className="sheet">
      <header>
        <h2>{t('inspector')}</h2>
        <CloseSheet onClose={onClose} />
      </header>
      <Inspector />
    </div>
  );
}

/** Returns whether the overview has made way for the editor, which lasts until Details is switched. */
function useOverviewClosed() {
  const [isClosed, setClosed] = useState(false);
  useEffect(() => {
    const stops = [
      editorShown.subscribe(() => setClosed(true)),
      useView.subscribe((now, was) => now.details !== was.details && setClosed(false)),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
  return { isClosed, onClose: () => setClosed(true) };
}

function EnlargeTerminal() {
  const { t } = useTranslation('frame');
  const isEnlarged = useTerminalEnlarged();
  useEffect(() => {
    return () => useTerminalEnlarged.setState(false);
  }, []);
  return (
    <IconButton
      icon={isEnlarged ? Minimize2 : Maximize2}
      label={t(isEnlarged ? 'showMap' : 'job.type')}
      className="enlarge-terminal"
      onClick={() => useTerminalEnlarged.setState(!isEnlarged)}
    />
  );
}

function OpenPanel({ panel }: { panel: PanelId }) {
  const { t, i18n } = useTranslation('frame');
  const form = historyFormOf(panel);
  return (
    <div className="sheet">
      <header>
        <h2>{form ? t('history') : panelName(panel, i18n.language)}</h2>
        {form && <HistoryForms form={form} />}
        {panel === 'terminal' && <EnlargeTerminal />}
        <CloseSheet onClose={() => setDockOpen(false)} />
      </header>
      <PanelBody tab={panel} />
      {form && <LateScrubber />}
    </div>
  );
}

/** Gives the place below the map to what was asked for last: the inspector or the editor. */
function followRequests(): () => void {
  const stops = [
    useView.subscribe((now, was) => {
      if (now.selected !== was.selected && now.selected !== '') setDockOpen(false);
    }),
    editorShown.subscribe(() => {
      select('');
      setDockOpen(false);
    }),
  ];
  return () => stops.forEach((stop) => stop());
}

/** Returns whether the user edits the text. That ends with the next story, which needs the map. */
function useEditing(): readonly [boolean, (editing: boolean) => void] {
  const [editing, setEditing] = useState(false);
  useEffect(() => {
    return usePlayback.subscribe((now, was) => {
      if (now.story?.root !== was.story?.root) setEditing(false);
    });
  }, []);
  useEffect(() => {
    return pictureWanted.subscribe(() => setEditing(false));
  }, []);
  return [editing, setEditing];
}

/**
 * Folds the editor below the Application diagram, and below the map with users. The stylesheet decides where it is shown.
 * It stays mounted behind the inspector and the panels, because they can ask for the editor.
 */
function EditorFold({ editing, isCovered }: { editing: boolean; isCovered: boolean }) {
  const { t } = useTranslation('frame');
  const [isOpen, setOpen] = useState(false);
  if (editing && !isOpen) setOpen(true);
  useEffect(() => {
    return editorShown.subscribe((shown) => {
      // These pictures show the effect of a change themselves, and need the room.
      const keepsRoom = ['service', 'image'].includes(useApplication.getState().shows);
      if (!(keepsRoom && shown?.isOptional)) setOpen(true);
    });
  }, []);
  useEffect(() => {
    return pictureWanted.subscribe(() => setOpen(false));
  }, []);
  useEffect(() => {
    // A first draft brings the diagram, which must not fold away the text that is being typed.
    return lastEdit.subscribe(
      () => document.activeElement?.closest('.editor-text') && setOpen(true),
    );
  }, []);
  if (isCovered) return null;
  return (
    <button
      type="button"
      className="editor-fold"
      data-id="button/editor"
      aria-expanded={isOpen}
      onClick={() => setOpen(!isOpen)}
    >
      <ChevronDown size={16} aria-hidden /> {t('tab.yaml')}
    </button>
  );
}

/** A narrow page: the map, its caption, and below them the editor or what was opened. */
export function Stacked({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('frame');
  const view = useView((s) => s.view);
  const panel = useView(frontPanel);
  const selected = useView((s) => s.selected);
  const isLoaded = useCluster((s) => s.load);
  const begun = useBegun();
  const isDraft = useDraft(hasDraftCaption);
  const overview = useOverviewClosed();
  useEffect(() => {
    return followRequests();
  }, []);
  const [touched, setTouched] = useEditing();
  const editing = touched && !panel && selected === '';
  const onTouch = ({ target }: SyntheticEvent): void => {
    if ((target as Element).closest('.editor-text')) setTouched(true);
  };
  // Monaco handles a tap itself, so no click follows.
  const onTap = ({ target }: SyntheticEvent): void => {
    if ((target as Element).closest('.monaco-editor')) setTouched(true);
  };
  const isEnlarged = useTerminalEnlarged();
  const covered = panel !== undefined && (isEnlarged || !SHORT.has(panel));
  // A scene that covers the map needs the editor's room too.
  const hasCover = useScene(({ scene }) => !!scene?.Large && scene.kind !== 'schedule') && !touched;
  const folded = (useEditorFolded() || hasCover) && !panel && selected === '';
  const state = covered ? 'covered' : folded ? 'folded' : editing ? 'editing' : '';
  return (
    <div className={`stacked ${state} ${isDraft ? 'drafting' : ''}`}>
      {editing && (
        <button
          type="button"
          className="show-map"
          data-id="button/show-map"
          onClick={() => (isDraft ? wantPicture() : setTouched(false))}
        >
          <ChevronDown size={16} aria-hidden />{' '}
          {t(view === 'application' ? 'showDiagram' : 'showMap')}
        </button>
      )}
      <div className="panel stacked-map" id={`panel-${domName(view)}`} inert={covered}>
        <div className="body">
          <MapView machines={machines} />
        </div>
      </div>
      {(begun || isDraft || view === 'traffic') && <Caption />}
      {(view === 'application' || (view === 'cluster' && isLoaded)) && (
        <EditorFold editing={editing} isCovered={!!panel || selected !== ''} />
      )}
      <div className="panel stacked-work" onClickCapture={onTouch} onTouchEndCapture={onTap}>
        <Guard what="panel" about={panel ?? selected}>
          {panel ? (
            <OpenPanel panel={panel} />
          ) : selected === '' ? (
            <EditorOrOverview {...overview} />
          ) : (
            <Inspector />
          )}
        </Guard>
      </div>
      <Guard what="panel" about={view}>
        <WhyOverlay />
      </Guard>
    </div>
  );
}
