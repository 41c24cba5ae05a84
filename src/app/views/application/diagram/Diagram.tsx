import { memo, use, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAwaitedContent } from '../../../base/kit/drawn.ts';
import type { AppCall, Application } from '../../../../protocol/application.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { useTypeScale } from '../../../base/kit/typeScale.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { FocusFrame, withoutRow } from '../focus/FocusFrame.tsx';
import { neighborsOf } from '../focus/neighborsOf.ts';
import { useFocus, useRoomForRequests } from '../focus/useFocus.ts';
import { STAGE } from '../overview/layout/layOut.ts';
import { LiveOverview } from '../overview/LiveOverview.tsx';
import { Planner } from '../overview/Planner.ts';
import { awaitsCall, useRequest } from '../request/requestStore.ts';
import { useLiveRules, useRuleRoom } from '../rules/useLiveRules.ts';
import { useLiveChanges } from './changes/useLiveChanges.ts';
import { Details } from './Details.tsx';
import { useDiagram } from './diagramStore.ts';
import { LEGIBLE } from './layout/scales.ts';
import { ROOMS } from './layout/text.ts';
import { LiveActivity } from './LiveActivity.tsx';
import type { Panel, States } from './states.ts';
import { useForm } from './useForm.ts';
import { useShown } from './useShown.ts';
import { useTaskNamespace } from './useTaskNamespace.ts';
import { useWindowBox } from './useWindowBox.ts';
import { ZOOM_MAX } from '../../../base/graph/viewport.ts';
import { namespaceKey } from './layout/keys.ts';
import { useGlide } from '../focus/useGlide.ts';

const ROOM_PROPERTIES = pxProperties(ROOMS);

/** How much larger than the type around it a small application is drawn. */
const GROWTH = { page: 1.4, alone: 2 };
/** The least size of a name in the overview outside of Present, px. */
const NAME_LEAST = 12;

/** Returns the facts without the time of each call's last connection, which under load always changes. */
function useSteadyFacts(): Application | undefined {
  const namespaces = useApplication((s) => s.facts?.namespaces);
  const text = useApplication((s) =>
    JSON.stringify(s.facts?.calls.map((call) => ({ ...call, last: 0 })) ?? []),
  );
  const calls = useMemo(() => JSON.parse(text) as AppCall[], [text]);
  return useMemo(() => namespaces && { namespaces, calls }, [namespaces, calls]);
}

/** Returns the facts without the calls that a request has made and its dot has not shown yet. */
function useShownFacts(): Application | undefined {
  const facts = useSteadyFacts();
  const namespaces = facts?.namespaces;
  const calls = useHeld(facts?.calls, useRequest(awaitsCall)) ?? facts?.calls;
  return useMemo(() => namespaces && calls && { namespaces, calls }, [namespaces, calls]);
}

type Arrangement = Pick<Panel, 'stacked' | 'alone' | 'hasBar'>;

/** Returns all that the place and the measured size mean for the diagram. */
function usePanel({ width, height }: Size, { stacked, alone, hasBar }: Arrangement): Panel {
  const { scrolls, savesHeight = false, isCrowded } = use(PicturePlace);
  const box = useWindowBox({ width, height, stacked }, `${useDiagram((s) => s.refits)}`);
  const presenting = useView((s) => s.presenting);
  const showsSystem = useView((s) => s.details) && !presenting && !isCrowded;
  const usual = useTypeScale();
  const steady = useMemo(() => {
    const most = Math.min(ZOOM_MAX, usual * GROWTH[alone ? 'alone' : 'page']);
    return {
      scales: { least: LEGIBLE[presenting ? 'presented' : 'page'], usual, most },
      leastName: presenting ? STAGE.leastName : NAME_LEAST,
      hasOwnPlan: !scrolls || (alone && !presenting),
      isWhole: !scrolls,
      savesHeight,
      dropsNotes: presenting || savesHeight,
    };
  }, [usual, alone, presenting, scrolls, savesHeight]);
  return useMemo(
    () => ({ ...steady, width, height, stacked, box, alone, hasBar, showsSystem }),
    [steady, width, height, stacked, box, alone, hasBar, showsSystem],
  );
}

interface DrawingProps extends Pick<States, 'drafting'> {
  readonly panel: Panel;
  /** The place beside the address bar for the way back from a focus. */
  readonly slot: HTMLElement | null;
}

/** Draws a focus, the overview, or all of a small application in detail. */
const Drawing = memo(function Drawing({ now, drafting, panel, slot }: DrawingProps & States) {
  const states = useMemo(() => ({ now, drafting }), [now, drafting]);
  const [planner] = useState(() => new Planner());
  const shown = useShown(states, panel.showsSystem);
  const named = useTaskNamespace();
  const form = useForm(
    shown,
    panel,
    now.ruleRoom.framed.length > 0 || (named !== '' && !shown.graph.homeOf(namespaceKey(named))),
  );
  const focus = useFocus(states, shown, form);
  const height = panel.box.height / panel.scales.least;
  const width = height === Infinity ? 0 : panel.box.width / panel.scales.least;
  const neighbors = useMemo(
    () => neighborsOf(shown, focus, width, height),
    [shown, focus, width, height],
  );
  useRoomForRequests(shown, focus, neighbors);
  if (focus)
    return (
      <FocusFrame {...{ shown, focus, neighbors, slot }} alone={panel.alone}>
        <Details
          key={focus.stack?.id ?? focus.key}
          {...{ states, shown, focus, neighbors }}
          panel={withoutRow(panel)}
        />
      </FocusFrame>
    );
  if (form === 'overview') return <LiveOverview {...{ states, shown, panel, planner }} />;
  return <Details {...{ states, shown, panel, focus, neighbors }} />;
});

/** Follows the running cluster. Behind a shown draft, the drawing keeps the moment at which that draft came. */
function Followed({ facts, ...props }: DrawingProps & { facts: Application }) {
  const { drafting } = props;
  const live = useLiveChanges(facts);
  const findings = useProblems();
  const rules = useLiveRules();
  const ruleRoom = useRuleRoom();
  const now = useMemo(
    () => ({ ...live, facts, findings, rules, ruleRoom }),
    [live, facts, findings, rules, ruleRoom],
  );
  const [held, hold] = useState({ drafting, now });
  if (held.drafting !== drafting) hold({ drafting, now });
  return (
    <LiveActivity namespaces={facts.namespaces}>
      <Drawing now={drafting?.is === 'shown' ? held.now : now} {...props} />
    </LiveActivity>
  );
}

type Props = Omit<DrawingProps, 'panel'> & Arrangement & { readonly scrolls: boolean };

/** The application as one would sketch it, fitted to its panel. On a phone it is part of a scrolling page. */
export function Diagram({ scrolls, drafting, slot, ...arrangement }: Props) {
  const { t } = useTranslation('diagram');
  const [element, setElement] = useState<HTMLElement | null>(null);
  const { width, height: measured } = useSize(element);
  const height = scrolls ? Infinity : measured;
  const panel = usePanel({ width, height }, arrangement);
  const facts = useShownFacts();
  useGlide(element);
  return (
    <div
      className="dg"
      style={ROOM_PROPERTIES}
      data-id="diagram"
      data-width={width}
      data-stacked={panel.stacked || undefined}
      data-camera={!scrolls || undefined}
      ref={useAwaitedContent(setElement)}
    >
      {drafting?.is === 'shown' && drafting.draft.isEmpty ? (
        <p className="draft-empty prose overlay" data-id="draft/empty">
          {t('draft.empty')}
        </p>
      ) : (
        facts && width > 0 && height > 0 && <Followed {...{ facts, drafting, panel, slot }} />
      )}
    </div>
  );
}
