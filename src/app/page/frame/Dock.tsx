import { ChevronDown, ChevronUp, FileCode2, Maximize2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { showEditor } from '../../base/stores/editorStore.ts';
import type { PanelId } from '../../base/stores/panels.ts';
import { PANELS } from '../../base/stores/panels.ts';
import { openPanel, useShownPlace } from '../../base/stores/panelPlaces.ts';
import { setDockOpen, setJob, useView } from '../../base/stores/viewStore.ts';
import { LateScrubber } from '../../panels/timeline/LateScrubber.ts';
import { DetailsBar } from './DetailsBar.tsx';
import { PanelBody } from './PanelBody.tsx';
import { panelName } from './panels.ts';
import { StorySoFar } from './StorySoFar.tsx';
import { Button, IconButton } from '../../base/kit/Button.tsx';
import { Segmented } from '../../base/kit/choices.tsx';
import { TabList } from '../../base/kit/TabList.tsx';
import { UndoButton } from './UndoButton.tsx';
import { useBegun } from './useBegun.ts';

/** Changes between the jobs Build and Type. */
function JobButton() {
  const { t } = useTranslation('frame');
  const isTyping = useView((s) => s.job === 'type');
  const hasTerminal = useView((s) => s.dockOpen && s.tab === 'terminal');
  const isChoosing = useView((s) => s.inPlace === 'lessons');
  if (isChoosing || (!isTyping && !hasTerminal)) return null;
  const name = t(isTyping ? 'job.build' : 'job.type');
  return (
    <Button
      look="bare"
      label={name}
      icon={isTyping ? FileCode2 : Maximize2}
      data-id="button/job"
      onClick={isTyping ? showEditor : () => setJob('type')}
    >
      {isTyping && name}
    </Button>
  );
}

const FORMS = ['timeline', 'sequence'] as const;

type Form = (typeof FORMS)[number];
type Tab = PanelId | 'history';

const TABS: readonly Tab[] = ['terminal', 'history'];
const WITH_SHORTCUTS = [...TABS, ...PANELS.filter((id) => id !== 'terminal')];

const formOf = (tab: PanelId): Form | undefined => FORMS.find((id) => id === tab);

function HistoryForms({ form }: { form: Form }) {
  const { t, i18n } = useTranslation('frame');
  return (
    <Segmented
      className="history-forms"
      label={t('history.forms')}
      idPrefix="history"
      values={FORMS}
      value={form}
      textOf={(id) => panelName(id, i18n.language)}
      onChoose={openPanel}
    />
  );
}

/** Returns the selected tab and how to choose one. History opens in its last form. */
function useTabs(tab: PanelId, hasShortcuts: boolean): readonly [Tab, (id: Tab) => void] {
  const [byHistory, setByHistory] = useState(false);
  const [lastForm, setLastForm] = useState<Form>('timeline');
  const form = formOf(tab);
  if (form && form !== lastForm) setLastForm(form);
  const choose = (id: Tab): void => {
    setByHistory(id === 'history');
    openPanel(id === 'history' ? lastForm : id);
  };
  return [form && (byHistory || !hasShortcuts) ? 'history' : tab, choose];
}

/** Terminal and History; folded it has only its tabs. Details adds a shortcut to every other panel. */
export function Dock() {
  const { t, i18n } = useTranslation('frame');
  const tab = useView((s) => s.tab);
  const open = useView((s) => s.dockOpen && s.inPlace !== 'lessons');
  const details = useView((s) => s.details);
  const isTyping = useView((s) => s.job === 'type');
  const place = useShownPlace();
  const shortcut = details && !open ? place : undefined;
  const [current, choose] = useTabs(tab, details);
  const begun = useBegun();
  const form = open ? formOf(tab) : undefined;
  const showsTime = (details && !isTyping) || form !== undefined;
  const Fold = open ? ChevronDown : ChevronUp;
  return (
    <div className={`flex-column dock ${open || shortcut ? 'open' : ''}`}>
      <div className="tabs">
        <TabList
          name={t('panels')}
          className={details ? 'list shortcuts' : 'list'}
          tabs={details ? WITH_SHORTCUTS : TABS}
          current={shortcut ?? current}
          open={open || shortcut !== undefined}
          onChoose={choose}
          label={(id) => (id === 'history' ? t('history') : panelName(id, i18n.language))}
        />
        {form && !details && <HistoryForms form={form} />}
        <span className="so-far">{showsTime && <StorySoFar />}</span>
        {showsTime && <LateScrubber hasChanges={form !== undefined} />}
        {begun && <UndoButton labelled />}
        <JobButton />
        {(open || begun) && (
          <IconButton
            icon={Fold}
            label={open ? t('foldDock') : t('openDock')}
            aria-expanded={open}
            onClick={() => setDockOpen(!open)}
          />
        )}
      </div>
      {open && (
        <div className="dock-body flex-column fills" id={form && 'panel-history'}>
          <PanelBody tab={tab} />
        </div>
      )}
      {open && isTyping && <DetailsBar />}
    </div>
  );
}
