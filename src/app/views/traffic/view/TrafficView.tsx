import type { MouseEvent } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useBox } from '../../../base/draw/useBox.ts';
import { HiddenNote } from '../../../base/kit/HiddenNote.tsx';
import { TabList } from '../../../base/kit/TabList.tsx';
import { useSize } from '../../../base/kit/useSize.ts';
import { linkOpened } from '../../../base/link/linkStore.ts';
import { InViewBar } from '../../../base/picture/InViewBar.tsx';
import { useCan } from '../../../base/stores/permissions.ts';
import {
  closeRules,
  openRules,
  setTrafficTab,
  TRAFFIC_TABS,
  useTrafficTab,
} from '../../../base/stores/trafficTab.ts';
import { useViewBarSlots } from '../../../base/stores/viewBarSlots.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import type { PathSize } from '../path/plans.ts';
import { RaceTab } from '../race/RaceTab.tsx';
import { showStart } from './actions.ts';
import { followCluster } from './following.ts';
import { PathTab } from './PathTab.tsx';
import { Toolbar } from './Toolbar.tsx';
import { useTraffic } from './trafficStore.ts';
import './trafficView.css';

/** The large path needs a window of the first width, and the second beside open panels, px. */
const WINDOW_MIN = 900;
const BESIDE_PANELS_MIN = 640;
/** Below this width the path is upright. */
const UPRIGHT_BELOW = 560;
/** From this width the row above the map has room for the path's controls. */
const BAR_MIN = 470;

function sizeFor(width: number): PathSize {
  if (window.innerWidth >= WINDOW_MIN && width >= BESIDE_PANELS_MIN) return 'large';
  return width < UPRIGHT_BELOW ? 'upright' : 'wide';
}

/** A clicked button must not take the focus in a presentation: the clicker would press it again. */
function keepFocus(e: MouseEvent): void {
  const isKept = (e.target as Element).closest(
    '.traffic-head button, .path-side button, .leg-picture button',
  );
  if (useView.getState().presenting && isKept) e.preventDefault();
}

/** Rules is a drawer over the path, which also opens from a rule in the picture. */
const TABS = [...TRAFFIC_TABS, 'rules'] as const;

function chooseTab(tab: (typeof TABS)[number]): void {
  if (tab === 'rules') return openRules();
  closeRules();
  setTrafficTab(tab);
}

/** The tabs and the path's controls, in the row above the map as far as that has room. */
function Head({ size }: { size: PathSize }) {
  const { t } = useTranslation('trafficView');
  const tab = useTrafficTab((s) => s.tab);
  const hasRules = useTrafficTab((s) => s.tab === 'path' && s.rules !== undefined);
  const slot = useViewBarSlots((s) => s.start);
  const isInBar = useSize(slot).width >= BAR_MIN;
  const tools = tab === 'path' && size !== 'wide' && (
    <Toolbar hasCases={size === 'large'} hasDozen />
  );
  return (
    <div className="traffic-head flex-spread">
      <InViewBar slot="start">
        <TabList
          name={t('name')}
          className={slot ? 'seg sub-tabs' : 'tabs traffic-tabs'}
          tabs={TABS}
          current={hasRules ? 'rules' : tab}
          onChoose={chooseTab}
          label={(id) => t(id === 'rules' ? 'frame:panel.rules' : `tab.${id}`)}
          domName={(id) => (id === 'rules' ? id : `traffic-${id}`)}
        />
        {isInBar && tools}
      </InViewBar>
      {!isInBar && tools}
    </div>
  );
}

interface Props {
  readonly only?: 'path' | 'race';
}

function Tabs({ only }: Props) {
  const { t } = useTranslation('trafficView');
  const [{ width }, setBox] = useBox();
  const size = sizeFor(width);
  const alone = only === 'race' || size !== 'large' ? only : undefined;
  const tab = useTrafficTab((s) => alone ?? s.tab);
  const busy = useTraffic((s) => s.busy > 0);
  useEffect(() => {
    return followCluster();
  }, []);
  useEffect(() => {
    if (only === 'path') void linkOpened.then(showStart);
  }, [only]);
  const panel = { role: 'tabpanel', 'aria-labelledby': `tab-traffic-${tab}` };
  return (
    <section
      ref={setBox}
      className="traffic-view flex-column"
      aria-label={t('name')}
      data-id="region/traffic-view"
      data-busy={busy || undefined}
      onMouseDownCapture={keepFocus}
    >
      {width > 0 && (
        <>
          {!alone && <Head size={size} />}
          <div
            className="traffic-body flex-column fills"
            id={`panel-traffic-${tab}`}
            {...(!alone && panel)}
          >
            {tab === 'path' && <PathTab size={size} isBlock={only !== undefined} />}
            {tab === 'race' && <RaceTab />}
          </div>
        </>
      )}
    </section>
  );
}

/** The view Traffic: a request's path through kube-proxy's rules, or the race of the modes. */
export function TrafficView(props: Props) {
  return useCan('seeTraffic') ? <Tabs {...props} /> : <HiddenNote about="panel" />;
}
