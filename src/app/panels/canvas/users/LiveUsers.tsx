import { use, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import { useWaiting } from '../../../base/kit/drawn.ts';
import { reveal } from '../../../base/kit/reveal.ts';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { chooseWorkload, useUsers } from '../../../base/stores/usersStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { MovingRibbons } from '../drops/MovingRibbons.tsx';
import { Explainer } from '../explain/Explainer.tsx';
import { LIVE_ACTIONS } from '../liveActions.ts';
import { useHeightRequest } from '../useHeightRequest.ts';
import { useSpatialKeys } from '../useSpatialKeys.ts';
import { useThingMenu } from '../useThingMenu.tsx';
import { followUsers } from './followUsers.ts';
import { leastHeightOf } from './layoutGrid.ts';
import { layoutUsers } from './layoutUsers.ts';
import { pressPower } from './pressPower.ts';
import type { UsersFacts } from './readUsers.ts';
import { type UsersActions, UsersControls } from './UsersActions.ts';
import { UsersDrawing } from './UsersDrawing.tsx';

/** A phone gives the map at most this height, so that the strip stays in view, px. */
const PHONE_MAX = 340;

const { select, openControlPlane } = LIVE_ACTIONS;
const choose = (key: string): void =>
  chooseWorkload(useUsers.getState().workload === key ? '' : key);
const LOOKING: UsersActions = { choose, select, openControlPlane };
const CHANGING: UsersActions = { ...LOOKING, switchPower: pressPower };

/** Returns the width that the map had before the inspector opened, so that no column moves. */
function useKeptWidth(width: number): number {
  const isInspecting = useView((s) => s.selected !== '');
  const [kept, setKept] = useState(width);
  if (kept !== width && (!isInspecting || width > kept)) setKept(width);
  return kept;
}

/** The live map while users send requests. */
export function LiveUsers() {
  const { t, i18n } = useTranslation('canvas');
  const [facts, setFacts] = useState<UsersFacts>();
  useEffect(() => {
    return followUsers(setFacts);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the caption has a time in words
  }, [i18n.language]);
  useWaiting(!facts);
  useEscape(useUsers((s) => s.workload !== '') && (() => chooseWorkload('')), 'view');
  const [{ width: free, height }, setSection, section] = useBox();
  const width = useKeptWidth(free);
  const outer = use(PicturePlace);
  const isPresented = useView((s) => s.presenting);
  const layout = useMemo(() => {
    const place = { ...outer, box: { width, height } };
    const presented = isPresented && { hasLargeText: true, scrolls: false };
    return facts && width > 0 && layoutUsers(facts, { ...place, ...presented });
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the layout has texts
  }, [facts, outer, width, height, isPresented, i18n.language]);
  const actions = useCan('change') ? CHANGING : LOOKING;
  const { hasControls } = outer;
  const moving = useMemo(
    () => (layout ? layout.ribbons.filter(({ isPale }) => !isPale) : []),
    [layout],
  );
  const around =
    (section?.closest('.stacked-map')?.clientHeight ?? 0) - (section?.clientHeight ?? 0);
  useHeightRequest(section, facts ? around + Math.min(leastHeightOf(facts, true), PHONE_MAX) : 0);
  useEffect(() => {
    if (free < width) reveal(section?.querySelector('.users-tank.sel') ?? null);
  }, [section, free, width, facts?.selected]);
  const keys = useSpatialKeys();
  const menu = useThingMenu(section);
  const dots = layout && hasControls && moving.length > 0 && (
    <MovingRibbons drops={moving} places={layout.grid} />
  );
  return (
    <section
      className="canvas"
      aria-label={t('cluster')}
      data-id="region/cluster"
      ref={setSection}
      {...keys}
    >
      {facts && layout && (
        <div className="users-scroll" tabIndex={-1}>
          <UsersControls value={hasControls ? actions : undefined}>
            <UsersDrawing {...{ facts, layout, dots }} />
          </UsersControls>
        </div>
      )}
      {section && <Explainer map={section} layout={`${width} ${height}`} />}
      {menu}
    </section>
  );
}
