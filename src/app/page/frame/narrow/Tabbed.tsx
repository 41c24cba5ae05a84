import type { LucideIcon } from 'lucide-react';
import { Box, Ellipsis, FileCode2, ListOrdered, Network, Route, Workflow } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExpectedMachines } from '../../../panels/canvas/machineInputs.ts';
import { Editor } from '../../../panels/editor/Editor.tsx';
import { withTexts } from '../../../base/i18n/withTexts.ts';
import { Inspector } from '../../../views/inspector/Inspector.tsx';
import { WhyOverlay } from '../../../views/inspector/why/WhyOverlay.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { late } from '../../../base/kit/late.tsx';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { director } from '../../../base/stores/Director.ts';
import { editorShown, useEditor } from '../../../base/stores/editorStore.ts';
import { PANELS } from '../../../base/stores/panels.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import type { ViewId } from '../../../base/stores/views.ts';
import { domName, VIEWS } from '../../../base/stores/views.ts';
import { isInView, openPanel } from '../../../base/stores/panelPlaces.ts';
import { frontPanel, setDockOpen, showView, useView } from '../../../base/stores/viewStore.ts';
import { useWhy } from '../../../base/stores/whyStore.ts';
import { Caption } from '../Caption.tsx';
import { MapView } from '../MapView.tsx';
import { PanelBody } from '../PanelBody.tsx';
import { panelName } from '../panels.ts';
import { TabList } from '../../../base/kit/TabList.tsx';

const StoryList = late(
  withTexts(
    ['sequence'],
    async () => (await import('../../../panels/sequence/StoryList.tsx')).StoryList,
  ),
);

/** The tabs after the views of the map. The panels of the dock are in the menu beside them. */
const PAGES = ['story', 'pod', 'yaml'] as const;

type Page = (typeof PAGES)[number] | 'map';

const ICONS: Readonly<Record<ViewId | (typeof PAGES)[number], LucideIcon>> = {
  cluster: Network,
  application: Workflow,
  traffic: Route,
  story: ListOrdered,
  pod: Box,
  yaml: FileCode2,
};

function PageBody({ page, machines }: { page: Page; machines: ExpectedMachines }) {
  switch (page) {
    case 'map':
      return <MapView machines={machines} />;
    case 'story':
      return <StoryList />;
    case 'pod':
      return <Inspector />;
    case 'yaml':
      return <Editor />;
  }
}

/** Renders the menu of the panels, labelled with the open one. */
function MorePanels({ onPlace }: { onPlace: () => void }) {
  const { t, i18n } = useTranslation('frame');
  const open = useView(frontPanel);
  const shown = open ? panelName(open, i18n.language) : t('narrow.more');
  const entries = (): readonly MenuEntry[] =>
    PANELS.map((id) => ({
      id: `tab/${id}`,
      label: panelName(id, i18n.language),
      checked: id === open,
      act: () => {
        openPanel(id);
        if (isInView(id)) onPlace();
      },
    }));
  return (
    <LazyMenu
      name={`${t('panels')}: ${shown}`}
      dataId="button/panels"
      className={open ? 'on' : ''}
      entries={entries}
    >
      <Ellipsis size={22} strokeWidth={1.75} aria-hidden="true" />
      <span className="cut">{shown}</span>
    </LazyMenu>
  );
}

/**
 * Returns the shown page. A selection opens the inspector. An Apply opens the map, where its story
 * plays, and a refusal opens the editor again.
 */
function usePage(): readonly [Page, (page: Page) => void] {
  const [page, setPage] = useState<Page>('map');
  const [choose] = useState(() => (next: Page): void => {
    setPage(next);
    setDockOpen(false);
  });
  useEffect(() => {
    let leftEditor = false;
    const stops = [
      useView.subscribe((now, was) => {
        if (now.selected !== was.selected && now.selected !== '') choose('pod');
        else if (now.view !== was.view && now.view === 'traffic') setPage('map');
      }),
      editorShown.subscribe(() => choose('yaml')),
      useWhy.subscribe((now, was) => {
        if (now.subject && !was.subject) setPage('map');
      }),
      useScene.subscribe(({ scene }, was) => {
        const isAsked = scene?.Large !== undefined && director.scenes.hop === 0;
        if (isAsked && scene !== was.scene) setPage('map');
      }),
      usePlayback.subscribe((now, was) => {
        if (!now.story || now.story.root === was.story?.root) return;
        leftEditor = document.getElementById('panel-yaml') !== null && now.playing;
        if (leftEditor) setPage('map');
      }),
      useEditor.subscribe(({ verdicts, active }, was) => {
        if (!leftEditor || verdicts === was.verdicts) return;
        if (verdicts[active]?.some((v) => !v.ok)) setPage('yaml');
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, [choose]);
  return [page, choose];
}

/** A narrow page with Details: one panel at a time. The views of the map are its first tabs. */
export function Tabbed({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('frame');
  const [page, choose] = usePage();
  const view = useView((s) => s.view);
  const panel = useView(frontPanel);
  const tab = page === 'map' ? view : page;
  const onChoose = (id: typeof tab): void => {
    showView(VIEWS.find((v) => v === id) ?? view);
    choose(PAGES.find((p) => p === id) ?? 'map');
  };
  const label = (id: typeof tab) => {
    const Icon = ICONS[id];
    return (
      <>
        <Icon size={22} strokeWidth={1.75} aria-hidden="true" />
        {t(`tab.${id}`)}
      </>
    );
  };
  return (
    <>
      <div className="panel">
        {panel ? (
          <PanelBody tab={panel} />
        ) : (
          <div className="body" id={`panel-${domName(tab)}`}>
            <Guard what="panel" about={tab}>
              <PageBody page={page} machines={machines} />
            </Guard>
          </div>
        )}
        {!panel && page === 'map' && <WhyOverlay />}
      </div>
      <Caption />
      <div className="tabbar">
        <TabList
          name={t('panels')}
          className="list"
          tabs={[...VIEWS, ...PAGES]}
          domName={domName}
          current={tab}
          open={!panel}
          onChoose={onChoose}
          label={label}
        />
        <MorePanels onPlace={() => choose('map')} />
      </div>
    </>
  );
}
