import { useEffect, useMemo, useRef } from 'react';
import { rectAt } from '../../../base/kit/geometry.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useMatches } from '../../../base/stores/matchStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { keyOfSelection } from '../../../base/stores/selectedKey.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useDiagram } from '../diagram/diagramStore.ts';
import { FittedView } from '../diagram/FittedView.tsx';
import { namespaceKey } from '../diagram/layout/keys.ts';
import { CARDS, type WalkedCard } from '../diagram/moves.ts';
import { elementAt } from '../diagram/presses.ts';
import { keepRevealed } from '../diagram/ScrolledIntoView.tsx';
import type { Panel, States } from '../diagram/states.ts';
import type { Shown } from '../diagram/useShown.ts';
import { useAttention, useTree } from '../diagram/useTree.ts';
import { homeFor } from '../focus/Focus.ts';
import { LoadLayer } from '../load/LoadLayer.tsx';
import { RequestLayer } from '../request/RequestLayer.tsx';
import { useRequest } from '../request/requestStore.ts';
import type { CardAttention } from './CardView.tsx';
import { Faces } from './faces.ts';
import { folded } from './folded.ts';
import { NAME_MAX, nameSizeIn, STAGE } from './layout/layOut.ts';
import { shapeOf } from './layout/Shape.ts';
import { OverviewDrawing, OverviewList } from './OverviewDrawing.tsx';
import { overviewPlaces } from './overviewPlaces.ts';
import type { Planner } from './Planner.ts';
import { facesInOrder, LIST_BELOW, type Overview } from './Overview.ts';
import { passedCards } from './passedCards.ts';
import { useRuleNumber } from './useRuleNumber.ts';

interface Props {
  readonly states: States;
  readonly shown: Shown;
  readonly panel: Panel;
  readonly planner: Planner;
}

/** Returns the overview with its plan. */
function useOverview({ states, shown, panel, planner }: Props): Overview {
  const { all, state, wanted } = shown;
  const needed = useApplication((s) => s.needed);
  const graph = useMemo(
    () => folded(shown.graph, all.namespaces, [...needed, ...wanted]),
    [shown.graph, all, needed, wanted],
  );
  const faces = useMemo(
    () => (graph === shown.graph ? shown.faces : new Faces(graph, state)),
    [graph, shown, state],
  );
  const { t } = state;
  const {
    box: { width, height },
    leastName,
  } = panel;
  const hasOwnPlan = panel.hasOwnPlan && height < Infinity && width >= LIST_BELOW;
  const fresh = `${useDiagram((s) => s.refits)}`;
  const { at } = states.now;
  const plan = useMemo(() => {
    const box = hasOwnPlan ? { width, height, leastName } : STAGE;
    const objects = sumOf(
      graph.stacks.map(({ cards, services }) => cards.length + services.length),
    );
    return planner.planFor(shapeOf(graph, t), box, { at, objects, fresh });
  }, [planner, graph, t, hasOwnPlan, width, height, leastName, at, fresh]);
  return useMemo(() => ({ graph, plan, faces, t }), [graph, plan, faces, t]);
}

/** Returns what the arrow keys walk: the names of the regions and the cards, in a list one below the other. */
function walkedCards(overview: Overview, isList: boolean): WalkedCard[] {
  const { regions, cards } = overview.plan;
  return facesInOrder(overview, !isList)
    .flatMap(({ name, own }, i) => [
      ...(name ? [{ key: namespaceKey(name), box: regions[i]?.label }] : []),
      ...own.map(({ card: { key } }) => ({ key, box: cards.get(key) })),
    ])
    .map(({ key, box }, i) => ({ key, box: isList ? rectAt(0, i, 1, 1) : box! }));
}

/** The overview of the running cluster or its draft, with the request and the load on it. */
export function LiveOverview(props: Props) {
  const { states, shown, panel } = props;
  const overview = useOverview(props);
  const { graph, plan, faces } = overview;
  const isList = panel.height === Infinity || panel.box.width < LIST_BELOW;
  const isDraft = states.drafting?.is === 'shown';
  const pointing = useAttention();
  const cardOf = (key = ''): string | undefined => graph.homeOf(key)?.card.key;
  const cards = useMemo(() => walkedCards(overview, isList), [overview, isList]);
  const tree = useTree({ frames: [], cards, links: faces.links, graph }, pointing, (key) => {
    const own = [key, homeFor({ all: shown.all, graph }, key)?.card.key].find((id) =>
      cards.some((card) => card.key === id),
    );
    return { frame: CARDS, id: own ?? cards[0]?.key ?? '' };
  });
  const caret = cardOf(useMatches((s) => s.object));
  const selected = cardOf(keyOfSelection(useView((s) => s.selected)));
  const journey = useRequest((s) => (isDraft ? undefined : s.journey));
  const stop = useRequest((s) => s.stop);
  const path = passedCards(graph, {
    journey,
    stop,
    hidesCauses: shown.state.reached !== undefined,
  });
  const attention: CardAttention = {
    current: (cards.find(({ key }) => key === pointing.current?.id) ?? cards[0])?.key,
    chosen: [pointing.hovered?.id ?? pointing.focused?.id ?? (path ? undefined : caret)].filter(
      (key) => key && plan.cards.has(key),
    ),
    found: shown.found && new Set(shown.found.flatMap((key) => cardOf(key) ?? [])),
    selected,
    path,
    rule: useRuleNumber(graph, isDraft ? states.drafting.draft : states.now),
  };
  const troubled = cardOf(shown.state.findings[0]?.at);
  const subject =
    cardOf(shown.found?.[0]) ?? (isDraft ? (troubled ?? caret) : (selected ?? troubled));
  const size = nameSizeIn(plan, panel, NAME_MAX * panel.scales.usual);
  const places = useMemo(() => overviewPlaces(plan, graph, size), [plan, graph, size]);
  const list = useRef<HTMLDivElement>(null);
  const scrolled = path?.keys[path.reached - 1] ?? (isDraft || shown.found ? subject : undefined);
  useEffect(() => {
    const card =
      list.current && scrolled && elementAt(list.current, { frame: CARDS, id: scrolled });
    return card ? keepRevealed(card) : undefined;
  }, [scrolled]);
  if (isList)
    return (
      <div className="dg-content ov-list" ref={list}>
        <div {...tree} data-frame={CARDS}>
          <OverviewList {...{ overview, attention }} />
        </div>
      </div>
    );
  const { width, height } = places;
  return (
    <FittedView
      {...{ width, height, panel }}
      least={1}
      most={1}
      subject={subject ? { id: subject, box: places.box(subject)! } : undefined}
    >
      <div className="dg-content ov-drawing" style={{ width, height }}>
        <div {...tree} data-frame={CARDS}>
          <OverviewDrawing
            {...{ overview, attention, size }}
            isBelowBrowser={(panel.hasBar || panel.stacked) && can('request')}
          />
        </div>
        {!isDraft && <LoadLayer places={places} />}
        {!isDraft && <RequestLayer places={places} />}
      </div>
    </FittedView>
  );
}
