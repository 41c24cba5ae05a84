import { ChevronDown, ChevronUp, FileCode2, Maximize2 } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { showEditor } from '../../base/stores/editorStore.ts';
import { PANELS } from '../../base/stores/panels.ts';
import { DOCKED, openPanel, useShownPlace } from '../../base/stores/panelPlaces.ts';
import { setDockOpen, setJob, useView } from '../../base/stores/viewStore.ts';
import { LateScrubber } from '../../panels/timeline/LateScrubber.ts';
import { PanelBody } from './PanelBody.tsx';
import { panelName } from './panels.ts';
import { StorySoFar } from './StorySoFar.tsx';
import { TabList } from '../../base/kit/TabList.tsx';
import { UndoButton } from './UndoButton.tsx';
import { useBegun } from './useBegun.ts';

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** Changes between the jobs Build and Type. */
function JobButton() {
  const { t } = useTranslation('frame');
  const isTyping = useView((s) => s.job === 'type');
  const hasTerminal = useView((s) => s.dockOpen && s.tab === 'terminal');
  if (!isTyping && !hasTerminal) return null;
  const name = t(isTyping ? 'job.build' : 'job.type');
  return (
    <button
      type="button"
      className="btn bare"
      data-id="button/job"
      aria-label={name}
      title={name}
      onClick={isTyping ? showEditor : () => setJob('type')}
    >
      {isTyping ? <FileCode2 {...ICON} /> : <Maximize2 {...ICON} />}
      {isTyping && name}
    </button>
  );
}

/** The panels below the map; folded it has only its tabs. Details adds shortcuts to the panels in views. */
export function Dock() {
  const { t, i18n } = useTranslation('frame');
  const tab = useView((s) => s.tab);
  const open = useView((s) => s.dockOpen);
  const details = useView((s) => s.details);
  const place = useShownPlace();
  const shortcut = details && !open ? place : undefined;
  const begun = useBegun();
  const showsTime = details || (open && tab === 'timeline');
  const Fold = open ? ChevronDown : ChevronUp;
  return (
    <div className={`dock ${open ? 'open' : ''}`}>
      <div className="tabs">
        <TabList
          name={t('panels')}
          className="list"
          tabs={details ? PANELS : DOCKED}
          current={shortcut ?? tab}
          open={open || shortcut !== undefined}
          onChoose={openPanel}
          label={(id) => panelName(id, i18n.language)}
        />
        <span className="so-far">{showsTime && <StorySoFar />}</span>
        {begun && <UndoButton labelled={!showsTime} />}
        {showsTime && <LateScrubber />}
        <JobButton />
        {(open || details) && (
          <button
            type="button"
            className="btn bare"
            aria-label={open ? t('foldDock') : t('openDock')}
            aria-expanded={open}
            onClick={() => setDockOpen(!open)}
          >
            <Fold {...ICON} />
          </button>
        )}
      </div>
      {open && <PanelBody tab={tab} />}
    </div>
  );
}
