import { ExternalLink, RotateCcw } from 'lucide-react';
import { Tabs } from 'radix-ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { ExpectedMachines } from '../../../panels/canvas/machineInputs.ts';
import { LessonSlot } from '../../lessons/LessonSlot.tsx';
import type { BlockPanel } from '../../../base/link/blockPanels.ts';
import { blockPanels, embedNames } from '../../../base/link/blockPanels.ts';
import { choosePace } from '../../../base/session/choosePace.ts';
import { PANELS } from '../../../base/stores/panels.ts';
import { select, useView } from '../../../base/stores/viewStore.ts';
import { closeWhy } from '../../../base/stores/whyStore.ts';
import { Caption } from '../Caption.tsx';
import { Clock } from '../clock/Clock.tsx';
import { DetailsSwitch } from '../DetailsSwitch.tsx';
import { MAIN_PACES, OTHER_PACES, paceName } from '../paceName.ts';
import { panelName } from '../panels.ts';
import { Transport } from '../Transport.tsx';
import { CloseButton, IconButton } from '../../../base/kit/Button.tsx';
import { Select } from '../../../base/kit/choices.tsx';
import { useMedia } from '../../../base/kit/useMedia.ts';
import { BlockBody } from './BlockBody.tsx';
import { FITS_CONTENT, IS_BARE } from './blockForm.ts';
import { useApplied } from './useApplied.ts';
import { useRequestedPanel } from './useRequestedPanel.ts';
import { firstAddress, wholePage } from '../../../base/link/wholePage.ts';
import { replaceUrl } from '../../../base/link/writeUrl.ts';
import { useScreen } from '../../../base/screen/currentScreen.ts';

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

function restart(): void {
  replaceUrl(firstAddress());
  window.location.reload();
}

function PaceSelect() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);
  return (
    <Select
      label={t('pace')}
      values={[...MAIN_PACES, ...OTHER_PACES]}
      value={pace}
      textOf={(each) => paceName(each, t)}
      onChoose={choosePace}
    />
  );
}

function Toolbar({ panels, front }: { panels: readonly BlockPanel[]; front: string | undefined }) {
  const { t } = useTranslation('block');
  const screen = useScreen();
  return (
    <header className="block-bar flex-row">
      <Transport />
      <IconButton
        icon={RotateCcw}
        label={t('restart')}
        data-id="button/restart"
        onClick={restart}
      />
      <PaceSelect />
      <Clock unit="milliseconds" />
      {panels.includes('map') && <DetailsSwitch />}
      <a
        className="flex-row"
        href={wholePage(panels, screen, front)}
        target="_blank"
        rel="noopener"
        data-id="link/open"
      >
        <span>{t('open')}</span> <ExternalLink {...ICON} size={14} />
      </a>
    </header>
  );
}

/** Returns the panels that have an area of their own. The others share one, with tabs. */
function useOwnAreas(panels: readonly BlockPanel[], isLesson: boolean): readonly BlockPanel[] {
  const medium = useMedia('(min-width: 640px)');
  const wide = useMedia('(min-width: 1000px)');
  const isShort = (p: BlockPanel): boolean =>
    ['map', 'application', 'editor', 'inspector', 'terminal', 'timeline'].includes(p);
  // With a height of its own choice, a narrow block has its panels below each other.
  const sideBySide = medium || FITS_CONTENT;
  const fits: Partial<Record<BlockPanel, boolean>> = {
    map: sideBySide && panels.every(isShort) && !panels.includes('application'),
    application: sideBySide && panels.every(isShort) && !panels.includes('map'),
    editor: isLesson ? wide : sideBySide,
    inspector: wide,
  };
  return panels.filter((p) => fits[p]);
}

/** The page as a block in another page: the panels that `embed=` names, the clock and the caption. */
export function Block({ embed, machines }: { embed: string; machines: ExpectedMachines }) {
  const { t, i18n } = useTranslation('block');
  const isLesson = embedNames(embed).includes('lesson');
  const [panels, setPanels] = useState(() => blockPanels(embed));
  const own = useOwnAreas(panels, isLesson);
  const tabs = panels.filter((p) => !own.includes(p));
  const [chosen, choose] = useState<string>();
  // A panel that the block does not have opens over the others.
  const [extra, setExtra] = useState<BlockPanel>();
  useRequestedPanel((panel) => {
    // The tasks of a lesson refer to its panel, so that one becomes a tab.
    const added = isLesson && !panels.includes(panel) && PANELS.some((id) => id === panel);
    if (added) setPanels([...panels, panel]);
    setExtra(added || panels.includes(panel) ? undefined : panel);
    if (added || tabs.includes(panel)) choose(panel);
  });
  useApplied(() => choose((was) => tabs.find((p) => p === 'map' || p === 'application') ?? was));
  const hasSelection = useView((s) => s.selected !== '');
  const closeExtra = (): void => {
    setExtra(undefined);
    select('');
    if (!panels.includes('why')) closeWhy();
  };
  const nameOf = (panel: BlockPanel): string => {
    const docked = PANELS.find((id) => id === panel);
    return docked ? panelName(docked, i18n.language) : t(computedKey(`block:panel.${panel}`));
  };
  const body = (panel: BlockPanel) => <BlockBody panel={panel} machines={machines} />;
  const tab = tabs.find((p) => p === chosen) ?? tabs[0];
  return (
    <main className="block">
      {!IS_BARE && <Toolbar panels={panels} front={chosen} />}
      <LessonSlot />
      <div className="block-panels fills">
        {own.includes('editor') && <div className="block-side">{body('editor')}</div>}
        <div className="block-middle">
          {own.includes('map') && body('map')}
          {own.includes('application') && body('application')}
          {tab && tabs.length === 1 && body(tab)}
          {tab && tabs.length > 1 && (
            <Tabs.Root className="block-tabs" value={tab} onValueChange={choose}>
              <Tabs.List className="tabs" aria-label={t('panels')}>
                {tabs.map((p) => (
                  <Tabs.Trigger key={p} value={p} data-id={`tab/${p}`}>
                    {nameOf(p)}
                  </Tabs.Trigger>
                ))}
              </Tabs.List>
              <Tabs.Content value={tab}>{body(tab)}</Tabs.Content>
            </Tabs.Root>
          )}
        </div>
        {own.includes('inspector') && <div className="block-side">{body('inspector')}</div>}
        {extra && (extra !== 'inspector' || hasSelection) && (
          <div className="block-extra" data-panel={extra}>
            <header className="flex-spread">
              <b>{nameOf(extra)}</b>
              <CloseButton data-id="button/close-panel" onClick={closeExtra} />
            </header>
            {body(extra)}
          </div>
        )}
      </div>
      {!IS_BARE && <Caption hasMap={panels.includes('map') || panels.includes('application')} />}
    </main>
  );
}
