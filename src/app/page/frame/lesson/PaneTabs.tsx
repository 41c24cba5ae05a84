import { ChevronDown, Maximize2, Minimize2 } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { IconButton } from '../../../base/kit/Button.tsx';
import { TabList } from '../../../base/kit/TabList.tsx';
import { useIsOpen } from '../../../base/item/itemStore.ts';
import { useHasOwnPage } from '../../../base/stores/lessonStore.ts';
import type { Pane } from '../../../base/stores/paneStore.ts';
import { foldTools, showPane, toggleChoice, usePanes } from '../../../base/stores/paneStore.ts';
import { openTab, useView } from '../../../base/stores/viewStore.ts';
import { panelName } from '../panels.ts';
import { UndoButton } from '../UndoButton.tsx';

function choose(pane: Pane): void {
  showPane(pane);
  // Opening the dock would close the control plane, which has its own pane here.
  if (useView.getState().inPlace) return;
  if (pane === 'terminal') openTab(pane);
  if (pane === 'history') openTab('timeline');
}

function Buttons({ isOpen }: { isOpen: boolean }) {
  const { t } = useTranslation('frame');
  const { isEnlarged, arrangement } = usePanes();
  return (
    <>
      <UndoButton labelled />
      {isOpen && (
        <IconButton
          icon={isEnlarged ? Minimize2 : Maximize2}
          label={t('pane.enlarge')}
          data-id="button/job"
          aria-pressed={isEnlarged}
          onClick={() => toggleChoice('isEnlarged')}
        />
      )}
      {isOpen && arrangement === 'picture' && (
        <IconButton icon={ChevronDown} label={t('foldDock')} onClick={foldTools} />
      )}
    </>
  );
}

interface Props {
  readonly shown: Pane | undefined;
  readonly isPhone: boolean;
  /** The editor has a pane of its own. */
  readonly isSplit: boolean;
}

/** The tabs of the tools, and on a phone those of the task and the picture too. */
export function PaneTabs({ shown, isPhone, isSplit }: Props) {
  const { t, i18n } = useTranslation('frame');
  const { hasAllControls, tool } = usePanes();
  const hasSelection = useView((s) => s.selected !== '');
  const inLesson = useIsOpen('lesson');
  const hasOwnPage = useHasOwnPage();
  const labels: Readonly<Record<Pane, string | false>> = {
    task: isPhone && t(inLesson ? 'pane.task' : 'pane.passage'),
    editor: !isSplit && t('job.build'),
    terminal: panelName('terminal', i18n.language),
    browser: (hasOwnPage || tool === 'browser') && t('pane.browser'),
    picture: isPhone && t('pane.picture'),
    history: (hasAllControls || tool === 'history') && t('history'),
    inspector: (hasSelection || tool === 'inspector') && t('inspector'),
  };
  return (
    <div className="tabs lesson-tabs">
      <TabList
        name={t('panels')}
        className="list grow"
        tabs={(Object.keys(labels) as Pane[]).filter((pane) => labels[pane])}
        current={shown ?? 'terminal'}
        open={shown !== undefined}
        onChoose={choose}
        label={(pane) => labels[pane]}
      />
      {isPhone ? <UndoButton /> : <Buttons isOpen={shown !== undefined} />}
    </div>
  );
}
