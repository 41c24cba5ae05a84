import { useEffect, useLayoutEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { PathBackend } from '../../../../protocol/requestPath.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { ModeMark } from '../../../base/kit/ModeMark.tsx';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { openRules, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { PathPicture } from '../path/PathPicture.tsx';
import type { PathSize } from '../path/plans.ts';
import { PLANS } from '../path/plans.ts';
import { useServices } from '../services/useServices.ts';
import { player } from './actions.ts';
import { Comparison } from './Comparison.tsx';
import { LegBody } from './LegBody.tsx';
import { LegStrip } from './LegStrip.tsx';
import { menusOf } from './menus.ts';
import { Offer } from './Offer.tsx';
import { RulesDrawer } from './RulesDrawer.tsx';
import { TimeStatus } from './TimeStatus.tsx';
import { Toolbar } from './Toolbar.tsx';
import { missingOf, useTraffic } from './trafficStore.ts';
import { useStageInSight } from './useStageInSight.ts';
import { PathControls } from '../path/PathControls.tsx';
import './pathTab.css';

function selectBackend({ namespace, name }: PathBackend): void {
  if (namespace !== '') selectWhenThere(`Pod/${namespace}/${name}`);
}

function Picture({ size }: { size: PathSize }) {
  const { t } = useTranslation('trafficView');
  const { parties, setting, request, quick, later, tally } = useTraffic();
  const count = useServices();
  const beat = useScene((s) => (s.owner === 'path' ? s.beat : undefined));
  const openRule = useTrafficTab((s) => s.rules?.rule);
  const drawn = request?.setting ?? setting;
  const missing = request ? undefined : missingOf(parties);
  const { scheduler = '', service } = drawn ?? {};
  const { by, local } = service ?? {};
  const menus = useMemo(
    () => parties && menusOf(parties, { scheduler, by, local }, t),
    [parties, scheduler, by, local, t],
  );
  return (
    <>
      {drawn && (
        <PathPicture
          {...{ request, later, tally, menus, count, size }}
          setting={drawn}
          beat={quick ? 'quick' : beat}
          renderControls={(d) => (
            <PathControls
              {...{ d, menus, openRule }}
              onBackend={selectBackend}
              onRule={openRules}
            />
          )}
          dimmed={missing !== undefined}
        />
      )}
      {!parties && !drawn && <Loading />}
      {missing && <Offer missing={missing} />}
    </>
  );
}

/** The row above a small picture: its mode, the time and Send. */
function SmallHead({ isBlock }: { isBlock: boolean }) {
  const mode = useTraffic((s) => s.nextMode ?? s.setting?.mode);
  return (
    <div className="path-head-row flex-row">
      {isBlock && mode && (
        <h2 className="flex-row">
          <ModeMark mode={mode} size={22} /> {mode}
        </h2>
      )}
      <TimeStatus className="path-time" />
      <Toolbar hasCases={false} hasDozen={!isBlock} />
    </div>
  );
}

/** The tab Path: the modes with their times, and one request in the chosen mode. A small block has only the request. */
export function PathTab({ size, isBlock }: { size: PathSize; isBlock: boolean }) {
  const { services, own } = useServices();
  const { large, width, height } = PLANS[size];
  const hasLegs = large || !isBlock;
  const leg = useTrafficTab((s) => s.leg);
  const showsRules = useTraffic((s) => !s.whole || s.request !== undefined) && leg === 'service';
  const stage = useStageInSight(leg);
  const isUpright = size === 'upright';
  // As soon as the picture is on the screen, a key must reach its caption and not the story.
  useLayoutEffect(() => {
    player.setVisible(true, hasLegs);
    return () => player.setVisible(false);
  }, [hasLegs]);
  useEffect(() => {
    player.setCount({ services, own });
  }, [services, own]);
  return (
    <div
      className={`fills path-tab ${large ? 'large' : 'small'} ${isUpright && leg !== 'service' ? 'follows' : ''}`}
      data-leg={leg}
    >
      {hasLegs && !isUpright && <Comparison />}
      {large || (isUpright && !isBlock) ? (
        <TimeStatus className="sr" />
      ) : (
        <SmallHead isBlock={isBlock} />
      )}
      <div className="path-main flex-column grow">
        <LegStrip hasLegs={hasLegs} />
        {hasLegs && isUpright && leg === 'service' && <Comparison />}
        <div
          ref={large ? null : stage}
          className="traffic-stage fills"
          style={{ '--plan-width': width, '--plan-height': height }}
        >
          {showsRules ? <Picture size={size} /> : <LegBody {...{ leg, hasLegs }} />}
          <RulesDrawer />
        </div>
      </div>
    </div>
  );
}
