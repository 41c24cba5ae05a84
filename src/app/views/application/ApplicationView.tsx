import { type ComponentProps, type ComponentType, use, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { can, useCan } from '../../base/stores/permissions.ts';
import { SceneCover } from '../../panels/canvas/SceneCover.tsx';
import { DraftSwitch } from '../../panels/editor/draft/DraftSwitch.tsx';
import { PicturePlace } from '../../base/draw/Place.ts';
import { useSize } from '../../base/kit/useSize.ts';
import { TabList } from '../../base/kit/TabList.tsx';
import { isLarge, ownNamespaces } from './applicationStatus.ts';
import { showApplicationTab, useApplication } from '../../base/stores/applicationStore.ts';
import { useDraft } from '../../base/stores/draftStore.ts';
import { Diagram } from './diagram/Diagram.tsx';
import { Find } from './diagram/Find.tsx';
import { COLUMNS_MAX } from './diagram/layout/frames.ts';
import { useTaskNamespace } from './diagram/useTaskNamespace.ts';
import { followFacts } from './followFacts.ts';
import { followShown } from './followShown.ts';
import { InViewBar } from '../../base/picture/InViewBar.tsx';
import { followLoad } from './load/followLoad.ts';
import { LostCalls } from './load/LostCalls.tsx';
import { FirstSteps } from './FirstSteps.tsx';
import { ProblemCount } from './problems/ProblemCount.tsx';
import { SpareCallouts } from './problems/SpareCallouts.tsx';
import { Browser } from './request/Browser.tsx';
import { RequestPanel } from './request/RequestPanel.tsx';
import { followRollouts } from './rollout/followRollouts.ts';
import { RolloutList, RolloutPanel } from './rollout/RolloutPanel.tsx';
import { useOpenedRollout } from './rollout/rolloutStore.ts';
import { useFollowedRules } from '../../base/session/followRules.ts';
import { useRuleRoom } from './rules/useLiveRules.ts';
import { Strip, StripButton } from './strip/Strip.tsx';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import type { PictureEntry } from '../../base/picture/PictureEntry.ts';
import { SUBVIEW_NAMES, type SubviewName } from '../../../protocol/subviews.ts';
import { openTimeTab } from './time/openTimeTab.ts';
import { useDraftCode } from './draft/useDraftCode.ts';
import { useDrafting } from './draft/useDrafting.ts';
import { subviewTraits } from './subviewTraits.ts';
import { useWindowBox } from './diagram/useWindowBox.ts';
import { pxProperties } from '../../base/kit/pxProperties.ts';
import './application.css';
import './bar.css';

type Tab = 'diagram' | 'time' | 'matrix' | 'access';

/** Below this width the view is one scrolling page, as in its stylesheets, px. */
const SCROLLS_BELOW = 700;
/** Below this width three tiers do not fit beside the browser, px. */
const TIERS_FROM = 880;
/** Below this height the strip is one mark, px. */
const STRIP_FROM = 690;
/** Below this height the browser is shown only if it has something to open, px. */
const BROWSER_FROM = 250;

type Subview = ComponentType<{ readonly subject: string }>;

const DEFINITIONS = import.meta.glob<PictureEntry<unknown, object>>('./*/definition.ts', {
  import: 'entry',
});

async function loadSubview(name: SubviewName) {
  const entry = await DEFINITIONS[`./${name}/definition.ts`]!();
  return entry.live!();
}

const SUBVIEWS = Object.fromEntries(
  SUBVIEW_NAMES.map((name): [string, Subview] => [name, late(() => loadSubview(name), Loading)]),
) as Record<SubviewName, Subview>;

/** Returns what the view shows. */
function useShows(): 'diagram' | SubviewName {
  const showsCauses = useCan('seeCauses');
  return useApplication(({ shows }) =>
    showsCauses || subviewTraits(shows).revealsNoCauses ? shows : 'diagram',
  );
}

/** The region inside the tab's panel has the DOM name `access`. */
const domName = (id: Tab): string =>
  ({ diagram: 'diagram', time: 'over-time', matrix: 'reach', access: 'application-access' })[id];

function Tabs({ tabs }: { tabs: readonly Tab[] }) {
  const { t } = useTranslation('application');
  const current = useShows();
  if (tabs.length < 2) return null;
  return (
    <TabList
      name={t('tabs')}
      className="seg sub-tabs application-tabs"
      tabs={tabs}
      current={tabs.find((id) => id === current) ?? 'diagram'}
      domName={domName}
      onChoose={(id) => (id === 'time' ? openTimeTab() : showApplicationTab(id))}
      label={(id) => t(`tab.${id}`)}
    />
  );
}

function AccessRegion() {
  const { t } = useTranslation('application');
  return (
    <section
      className="application-access surface grow"
      id="panel-access"
      aria-label={t('tab.access')}
      data-id="region/access"
    >
      <SUBVIEWS.access subject="" />
    </section>
  );
}

function Body({
  hasRollouts,
  isLow,
  ...props
}: Omit<ComponentProps<typeof Diagram>, 'slot'> & { hasRollouts: boolean; isLow: boolean }) {
  const opened = useOpenedRollout();
  const rollout = hasRollouts ? opened : undefined;
  const shows = useShows();
  const subject = useApplication((s) => s.subject);
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  // While causes are hidden, a request has only a result, which needs a list.
  const hasStopsInBar = useCan('seeCauses') && props.hasBar;
  if (shows !== 'diagram') {
    const Shown = SUBVIEWS[shows];
    return <Shown subject={subject} />;
  }
  return (
    <>
      {props.hasBar && <div className="application-back" ref={setSlot} />}
      <div className="application-side flex-column">
        {can('request') && <Browser isLow={isLow} isBar={props.hasBar} drafting={props.drafting} />}
        {props.hasBar && (
          <div className="application-tools">
            {hasStopsInBar && <RequestPanel />}
            <RolloutList />
            {!rollout && <Find />}
          </div>
        )}
        <div className="application-stack flex-column">
          {(!props.scrolls || rollout) && <SpareCallouts all={rollout !== undefined} />}
          {!rollout && !props.hasBar && <Find />}
          {!hasStopsInBar && <RequestPanel />}
          {!props.hasBar && <RolloutList />}
          <LostCalls />
        </div>
      </div>
      {rollout ? <RolloutPanel rollout={rollout} /> : <Diagram {...props} slot={slot} />}
    </>
  );
}

/** The user's application: its diagram, an opened Pod, who may talk, or Access. `alone`: no row above it has the number of problems. */
export function ApplicationView({ alone = false }: { alone?: boolean }) {
  useEffect(() => {
    return followFacts();
  }, []);
  useEffect(() => {
    return can('request') ? followLoad() : undefined;
  }, []);
  useEffect(() => {
    return followRollouts();
  }, []);
  useEffect(() => {
    return can('seeInside') ? followShown() : undefined;
  }, []);
  useFollowedRules();
  const named = useTaskNamespace();
  const isFramed = useRuleRoom().framed.length > 0 || named !== '';
  const [element, setElement] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(element);
  const shows = useShows();
  const showsCauses = useCan('seeCauses');
  const place = use(PicturePlace);
  const content = useApplication(({ facts, subject, action }) => {
    if (!facts) return 'unknown';
    // What the last action has deleted keeps its outline.
    const before = action?.effects.deleted[0] ? (action.before ?? facts) : facts;
    const isEmpty = [facts, before].every((state) => ownNamespaces(state).length === 0);
    return subject === '' && !isFramed && isEmpty ? 'nothing' : 'some';
  });
  const drafting = useDrafting();
  const isDraft = drafting?.is === 'shown' && shows === 'diagram';
  const code = useDraftCode(isDraft);
  const isAwaited = useDraft((s) => s.wanted === 'button' || s.shows === 'draft');
  const hasDraft = shows === 'diagram' && (isDraft || drafting?.draft.isEmpty === false);
  const body = hasDraft ? 'some' : isAwaited && content === 'nothing' ? 'unknown' : content;
  const isTab = ['diagram', 'time', 'matrix', 'access'].includes(shows);
  const tabs: Tab[] = ['diagram'];
  if (showsCauses && (content === 'some' || shows === 'time')) tabs.push('time');
  if (showsCauses && content === 'some' && can('seeInside')) tabs.push('matrix');
  if ((!alone || shows === 'access') && can('seeInside')) tabs.push('access');
  const isAccess = shows === 'access';
  const hasTiers = useApplication(
    ({ facts }) => !!facts && ownNamespaces(facts).some((ns) => ns.workloads.length >= COLUMNS_MAX),
  );
  const isWhole = !place.scrolls;
  const box = useWindowBox({ width, height });
  const scrolls = box.width < SCROLLS_BELOW && !isWhole;
  const isMany = useApplication(({ facts }) => isLarge(facts)) || isLarge(drafting?.draft.facts);
  const hasBar = isMany && shows === 'diagram' && box.width >= SCROLLS_BELOW;
  const [head, setHead] = useState<HTMLElement | null>(null);
  const headWidth = useSize(head).width;
  const hasBrowser = shows === 'diagram' && can('request');
  const stacked =
    !hasBar && (width < SCROLLS_BELOW || (alone && hasBrowser && hasTiers && width < TIERS_FROM));
  const isShort = place.isCrowded || height < STRIP_FROM;
  const strip =
    !showsCauses || shows === 'time' || width === 0 || !can('seeInside')
      ? 'none'
      : scrolls
        ? 'button'
        : isShort
          ? 'mark'
          : 'row';
  return (
    <div
      className={stacked ? 'application in-rows' : 'application'}
      style={pxProperties({ 'head-width': headWidth })}
      data-bar={hasBar || undefined}
      data-alone={alone || undefined}
      data-whole={isWhole || undefined}
      data-writing={place.savesHeight || undefined}
      data-without-controls={!place.hasControls || undefined}
      data-draft={isDraft || undefined}
      ref={setElement}
    >
      <div className="application-page flex-column">
        <div className="application-head flex-row" ref={setHead}>
          <InViewBar slot="start">
            {isTab && <Tabs tabs={tabs} />}
            {isWhole && <DraftSwitch />}
          </InViewBar>
          <InViewBar slot="end">{strip === 'mark' && <StripButton />}</InViewBar>
          {!isWhole && <DraftSwitch />}
          {alone && showsCauses && content === 'some' && <ProblemCount />}
        </div>
        <div
          className="application-body fills"
          id={`panel-${domName(tabs.find((id) => id === shows) ?? 'diagram')}`}
        >
          {code && <code.DraftFrame />}
          {isAccess && <AccessRegion />}
          {!isAccess && body === 'nothing' && <FirstSteps />}
          {!isAccess && body === 'some' && (
            <Body
              {...{ stacked, scrolls, alone, hasBar, drafting }}
              hasRollouts={showsCauses && !isDraft}
              isLow={
                scrolls ? isDraft || drafting?.is === 'hidden' : isWhole || height < BROWSER_FROM
              }
            />
          )}
        </div>
        {strip === 'row' && <Strip width={width} />}
        {strip === 'button' && <StripButton worded />}
      </div>
      <SceneCover always />
    </div>
  );
}
