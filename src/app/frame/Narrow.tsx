import { Box, Ellipsis, FileCode2, ListOrdered, Network, SlidersHorizontal } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { BySize } from '../canvas/BySize.tsx';
import { PhoneMap } from '../canvas/PhoneMap.tsx';
import type { ExpectedMachines } from '../canvas/useLayout.ts';
import { Editor } from '../editor/Editor.tsx';
import { Inspector } from '../inspector/Inspector.tsx';
import { WhyOverlay } from '../inspector/why/WhyOverlay.tsx';
import { Guard } from '../kit/Guard.tsx';
import { keyIn } from '../kit/keys.ts';
import type { MenuEntry } from '../kit/LazyMenu.tsx';
import { LazyMenu } from '../kit/LazyMenu.tsx';
import { LessonSlot } from '../lessons/LessonSlot.tsx';
import { ProfilesButton } from '../profiles/ProfilesButton.tsx';
import { StoryList } from '../sequence/StoryList.tsx';
import { PANELS } from '../stores/panels.ts';
import { editorShown } from '../stores/editorStore.ts';
import { useView } from '../stores/viewStore.ts';
import { useWhy } from '../stores/whyStore.ts';
import { Scrubber } from '../timeline/Scrubber.tsx';
import { Brand } from './Brand.tsx';
import { Caption } from './Caption.tsx';
import { Clock } from './clock/Clock.tsx';
import './narrow.css';
import { PaceChoice } from './PaceChoice.tsx';
import { PageButtons } from './PageButtons.tsx';
import { PanelBody } from './PanelBody.tsx';
import { panelName } from './panels.ts';
import { PastNote } from './PastNote.tsx';
import { ProxyMenu } from './ProxyMenu.tsx';
import { ScenarioMenu } from './ScenarioMenu.tsx';
import { Transport } from './Transport.tsx';
import { UndoButton } from './UndoButton.tsx';

/** What has a tab of its own; the panels of the dock are in the menu beside the tabs. */
const TABS = [
  ['cluster', Network],
  ['story', ListOrdered],
  ['pod', Box],
  ['yaml', FileCode2],
] as const;

type Tab = (typeof TABS)[number][0];

function TabBody({ tab, machines }: { tab: Tab; machines: ExpectedMachines }) {
  switch (tab) {
    case 'cluster':
      return (
        <BySize>
          <PhoneMap machines={machines} />
        </BySize>
      );
    case 'story':
      return <StoryList />;
    case 'pod':
      return <Inspector />;
    case 'yaml':
      return <Editor />;
  }
}

/** Renders the settings that a wide window shows in the bar beside the clock. */
function Settings() {
  const { t } = useTranslation('frame');
  return (
    <section className="settings" id="settings" aria-label={t('settings')}>
      <PaceChoice />
      <span className="moment">
        <UndoButton />
        <Scrubber />
      </span>
      <ProfilesButton />
      <ScenarioMenu />
      <ProxyMenu />
      <PageButtons />
    </section>
  );
}

function Head() {
  const { t } = useTranslation('frame');
  const [open, setOpen] = useState(false);
  return (
    <>
      <header className="bar">
        <Brand name={false} />
        <Clock short />
        <PastNote />
        <Transport />
        <button
          type="button"
          className="btn bare"
          data-id="button/settings"
          aria-label={t('settings')}
          title={t('settings')}
          aria-expanded={open}
          aria-controls={open ? 'settings' : undefined}
          onClick={() => setOpen(!open)}
        >
          <SlidersHorizontal size={20} strokeWidth={1.75} aria-hidden="true" />
        </button>
      </header>
      {open && <Settings />}
    </>
  );
}

/** Renders the menu of the dock's panels, labelled with the open one. */
function MorePanels() {
  const { t, i18n } = useTranslation('frame');
  const open = useView((s) => (s.dockOpen ? s.tab : undefined));
  const openTab = useView((s) => s.openTab);
  const shown = open ? panelName(open, i18n.language) : t('narrow.more');
  const entries = (): readonly MenuEntry[] =>
    PANELS.map((id) => ({
      id: `tab/${id}`,
      label: panelName(id, i18n.language),
      checked: id === open,
      act: () => openTab(id),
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

/** Returns the active tab. A selection opens the inspector; a scheduling table, the cluster. */
function useTab(): readonly [Tab, (tab: Tab) => void] {
  const [tab, setTab] = useState<Tab>('cluster');
  const setDockOpen = useView((s) => s.setDockOpen);
  const choose = (next: Tab): void => {
    setTab(next);
    setDockOpen(false);
  };
  useEffect(() => {
    setDockOpen(false);
    const stops = [
      useView.subscribe((now, was) => {
        if (now.selected === was.selected || now.selected === '') return;
        setTab('pod');
        setDockOpen(false);
      }),
      editorShown.subscribe(() => {
        setTab('yaml');
        setDockOpen(false);
      }),
      useWhy.subscribe((now, was) => {
        if (now.subject && !was.subject) setTab('cluster');
      }),
    ];
    return () => stops.forEach((f) => f());
  }, [setDockOpen]);
  return [tab, choose];
}

/** The frame of a phone, and of any window that is enlarged: one panel at a time, in one column. */
export function Narrow({ machines }: { machines: ExpectedMachines }) {
  const { t } = useTranslation('frame');
  const [tab, choose] = useTab();
  const panel = useView((s) => (s.dockOpen ? s.tab : undefined));
  const onKeyDown = (e: KeyboardEvent<HTMLElement>): void => {
    const meant = keyIn('tabs', e);
    if (!meant) return;
    e.preventDefault();
    const at = TABS.findIndex(([id]) => id === tab) + (meant === 'after' ? 1 : TABS.length - 1);
    const [next] = TABS[at % TABS.length]!;
    choose(next);
    document.getElementById(`tab-${next}`)?.focus();
  };
  return (
    <main className="narrow">
      <Head />
      <LessonSlot />
      <div className="panel">
        {panel ? (
          <PanelBody tab={panel} />
        ) : (
          <div className="body" id={`panel-${tab}`}>
            <Guard what="panel" about={tab}>
              <TabBody tab={tab} machines={machines} />
            </Guard>
          </div>
        )}
        {!panel && tab === 'cluster' && <WhyOverlay />}
      </div>
      <Caption />
      <div className="tabbar">
        <div role="tablist" aria-label={t('panels')} tabIndex={-1} onKeyDown={onKeyDown}>
          {TABS.map(([id, Icon]) => (
            <button
              key={id}
              type="button"
              role="tab"
              id={`tab-${id}`}
              data-id={`tab/${id}`}
              aria-selected={!panel && id === tab}
              aria-controls={!panel && id === tab ? `panel-${id}` : undefined}
              tabIndex={id === tab ? 0 : -1}
              onClick={() => choose(id)}
            >
              <Icon size={22} strokeWidth={1.75} aria-hidden="true" />
              {t(`narrow.${id}`)}
            </button>
          ))}
        </div>
        <MorePanels />
      </div>
    </main>
  );
}
