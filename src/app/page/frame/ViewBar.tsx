import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { HiddenNote } from '../../base/kit/HiddenNote.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { can, useCan } from '../../base/stores/permissions.ts';
import { setEndSlot, setStartSlot } from '../../base/stores/viewBarSlots.ts';
import { LateProblemCount } from '../../views/application/problems/lateProblems.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { domName, VIEWS } from '../../base/stores/views.ts';
import { chooseView, useView } from '../../base/stores/viewStore.ts';
import { LateUsersModes } from '../../views/traffic/view/LateUsersModes.ts';
import { DetailsSwitch } from './DetailsSwitch.tsx';
import { OldNote } from './OldNote.tsx';
import { TabList } from '../../base/kit/TabList.tsx';
import { ViewManualLink } from './ViewManualLink.tsx';
import './viewBar.css';

interface Props {
  readonly hasSlots?: boolean;
  /** No view is shown below the row. */
  readonly isFolded?: boolean;
  readonly hasManualLink?: boolean;
  readonly children?: ReactNode;
  readonly onChosen?: () => void;
}

/** The row above the map: the views, the tabs of the chosen one, and the switch Details. */
export function ViewBar({ hasSlots, isFolded, hasManualLink, onChosen, children }: Props) {
  const { t } = useTranslation('frame');
  const view = useView((s) => s.view);
  const showsCauses = useCan('seeCauses');
  const troubled = useProblems((all) => all.length > 0);
  const isLoaded = useCluster((s) => s.load);
  const hasModes =
    useCan('seeTraffic') && showsCauses && isLoaded && view === 'cluster' && !isFolded;
  return (
    <div className={hasModes ? 'view-bar with-modes' : 'view-bar'}>
      <TabList
        name={t('view')}
        className="seg"
        tabs={VIEWS.filter((id) => id !== 'traffic' || can('request'))}
        domName={domName}
        current={view}
        open={!isFolded}
        onChoose={(id) => {
          chooseView(id);
          onChosen?.();
        }}
        label={(id) => t(`tab.${id}`)}
      />
      {hasSlots && <div className="view-bar-slot flex-row" ref={setStartSlot} />}
      {hasModes && <LateUsersModes />}
      <div className="view-bar-end" data-words={showsCauses ? view : undefined}>
        {hasSlots && <div className="view-bar-slot flex-row" ref={setEndSlot} />}
        <OldNote />
        {!showsCauses && <HiddenNote about="bar" />}
        {showsCauses && (troubled || view === 'application') && <LateProblemCount />}
        {hasManualLink && view !== 'cluster' && <ViewManualLink />}
        <DetailsSwitch />
      </div>
      {children}
    </div>
  );
}
