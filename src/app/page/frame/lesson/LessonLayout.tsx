import { Ellipsis } from 'lucide-react';
import { memo, use, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { PicturePlace, PLACES } from '../../../base/draw/Place.ts';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { NARROW, useMedia } from '../../../base/kit/useMedia.ts';
import { setExamplePlace, setResultPlace } from '../../../base/stores/lessonStore.ts';
import { useIsOpen } from '../../../base/item/itemStore.ts';
import {
  setVisiblePanes,
  showPane,
  toggleChoice,
  usePanes,
} from '../../../base/stores/paneStore.ts';
import { domName } from '../../../base/stores/views.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { Editor } from '../../../panels/editor/Editor.tsx';
import { mayTakeFocus } from '../../../panels/terminal/mayTakeFocus.ts';
import { LateScrubber } from '../../../panels/timeline/LateScrubber.ts';
import { Inspector } from '../../../views/inspector/Inspector.tsx';
import { LessonSlot } from '../../lessons/LessonSlot.tsx';
import { Caption } from '../Caption.tsx';
import { ClusterNotes } from '../ClusterNotes.tsx';
import { historyFormOf, HistoryForms } from '../HistoryForms.tsx';
import { Shown } from '../MapArea.tsx';
import { PanelBody } from '../PanelBody.tsx';
import type { LayoutProps } from '../LayoutProps.ts';
import { ViewBar } from '../ViewBar.tsx';
import { followRequests } from './followRequests.ts';
import { PaneTabs } from './PaneTabs.tsx';
import './lessonLayout.css';

const TriedPassage = late(
  async () => (await import('../../reader/TriedPassage.tsx')).TriedPassage,
  Loading,
);

const LargeBrowser = late(
  async () => (await import('../../../views/application/request/LargeBrowser.tsx')).LargeBrowser,
  Loading,
);

/** Windows with room for twenty lines of a file above the terminal. */
const TALL = '(min-height: 860px)';

type Props = Pick<LayoutProps, 'machines'>;

const Picture = memo(function Picture({ machines }: Props) {
  const { t } = useTranslation('frame');
  const view = useView((s) => s.view);
  const isInside = useView((s) => s.inPlace === 'controlplane');
  const hasAllControls = usePanes((panes) => panes.hasAllControls);
  useEscape(hasAllControls && (() => toggleChoice('hasAllControls')), 'view');
  return (
    <>
      <div className="map-area">
        <div>
          <ViewBar hasManualLink={hasAllControls} hasSlots isFolded={isInside}>
            <IconButton
              icon={Ellipsis}
              label={t('moreControls')}
              data-id="button/more-controls"
              aria-expanded={hasAllControls}
              onClick={() => toggleChoice('hasAllControls')}
            />
          </ViewBar>
          <ClusterNotes />
        </div>
        <div id={`panel-${domName(view)}`} className="panel">
          <Shown machines={machines} />
        </div>
        <div className="movable" ref={setResultPlace} />
      </div>
      <Guard what="strip">
        <Caption />
      </Guard>
    </>
  );
});

/** A tool loads when it is first needed, and then keeps its state behind the other tabs. */
function useWasShown(isShown: boolean): boolean {
  const [wasShown, setWasShown] = useState(isShown);
  if (isShown && !wasShown) setWasShown(true);
  return wasShown;
}

const TerminalPane = memo(function TerminalPane({ isShown }: { isShown: boolean }) {
  const wasShown = useWasShown(isShown);
  const isSecondary = usePanes(({ tool }) => tool === 'editor');
  const pane = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isShown && !isSecondary && !pane.current!.matches(':focus-within') && mayTakeFocus())
      pane.current!.querySelector('textarea')?.focus({ preventScroll: true });
  }, [isShown, isSecondary]);
  return (
    <div
      className="panel lesson-tool"
      ref={pane}
      inert={!isShown}
      data-secondary={isSecondary || undefined}
      onFocus={() => isSecondary && showPane('terminal')}
    >
      {wasShown && <PanelBody tab="terminal" />}
    </div>
  );
});

const EditorPane = memo(function EditorPane({ isShown }: { isShown: boolean }) {
  const wasShown = useWasShown(isShown);
  const isPhone = useMedia(NARROW);
  return (
    <div id="panel-editor" className="panel lesson-editor" inert={!isShown}>
      {isPhone && <div className="example-place" ref={setExamplePlace} />}
      <Guard what="panel">{wasShown && <Editor />}</Guard>
    </div>
  );
});

function BrowserPane() {
  return (
    <div id="panel-browser" className="panel lesson-tool">
      <Guard what="panel">
        <LargeBrowser />
      </Guard>
    </div>
  );
}

function HistoryPane() {
  const form = useView((s) => historyFormOf(s.tab)) ?? 'timeline';
  return (
    <div id="panel-history" className="panel lesson-tool dock dock-body flex-column">
      <header className="flex-spread">
        <HistoryForms form={form} />
        <LateScrubber />
      </header>
      <PanelBody tab={form} />
    </div>
  );
}

function InspectorPane() {
  const selected = useView((s) => s.selected);
  return (
    <div id="panel-inspector" className="panel lesson-tool inspector-panel">
      <Guard what="panel" about={selected}>
        <Inspector />
      </Guard>
    </div>
  );
}

/** The task, the tools and the picture. Every arrangement has the same elements, and the stylesheet places them. */
export function LessonLayout({ machines }: Props) {
  const { t } = useTranslation('frame');
  const { arrangement, tool, front, isEnlarged, hasAllControls } = usePanes();
  const inLesson = useIsOpen('lesson');
  const outer = use(PicturePlace);
  const place = useMemo(() => ({ ...outer, ...PLACES.lesson }), [outer]);
  const isPhone = useMedia(NARROW);
  const isSplit = (useMedia(TALL) || !inLesson) && arrangement === 'both' && !isPhone;
  const shown = isPhone ? front : isSplit && tool === 'editor' ? 'terminal' : tool;
  useEffect(() => {
    return followRequests();
  }, []);
  useEffect(() => {
    setVisiblePanes(isSplit ? ['editor', shown] : [shown]);
    if (document.activeElement?.closest('.lesson-room > [inert]'))
      document.getElementById(`tab-${shown}`)?.focus();
    return () => setVisiblePanes([]);
  }, [shown, isSplit]);
  return (
    <div
      className="lesson-room"
      data-arrangement={arrangement}
      data-shown={shown}
      data-split={isSplit || undefined}
      data-enlarged={isEnlarged || undefined}
      data-all-controls={hasAllControls || undefined}
    >
      <PicturePlace value={place}>
        <div id="panel-task" className="panel lesson-task">
          {inLesson ? <LessonSlot /> : <TriedPassage />}
          {isPhone && shown !== 'task' && (
            <Button
              look="plain"
              className="overlay"
              label={t(inLesson ? 'pane.task' : 'pane.passage')}
              tabIndex={-1}
              onClick={() => showPane('task')}
            />
          )}
        </div>
        <PaneTabs {...{ shown, isPhone, isSplit }} />
        <EditorPane isShown={isSplit || shown === 'editor'} />
        <TerminalPane isShown={shown === 'terminal'} />
        {shown === 'browser' && <BrowserPane />}
        {shown === 'history' && <HistoryPane />}
        {shown === 'inspector' && <InspectorPane />}
        <div id="panel-picture" className="lesson-picture" inert={isPhone && shown !== 'picture'}>
          {!isPhone && <div className="example-place" ref={setExamplePlace} />}
          <Picture machines={machines} />
        </div>
      </PicturePlace>
    </div>
  );
}
