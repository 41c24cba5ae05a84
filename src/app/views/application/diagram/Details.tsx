import { useCallback, useMemo, useState } from 'react';
import type { Finding } from '../../../../protocol/problems.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { showHow } from '../../../base/session/showHow.ts';
import { useLeftovers } from '../../../base/stores/leftoverStore.ts';
import { useMatches } from '../../../base/stores/matchStore.ts';
import { can, useCan } from '../../../base/stores/permissions.ts';
import { keyOfSelection } from '../../../base/stores/selectedKey.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useDraftCode } from '../draft/useDraftCode.ts';
import { endsOf, type Focus } from '../focus/Focus.ts';
import { NeighborCards } from '../focus/NeighborCards.tsx';
import { type Neighbors, sidesWidth } from '../focus/neighborsOf.ts';
import { surround } from '../focus/surround.ts';
import { affectedBy } from '../problems/affectedBy.ts';
import { useProblemControls } from '../problems/useProblemControls.ts';
import { withTagsOn } from '../rules/anchors.ts';
import { RulesAndCallouts } from '../rules/RulesAndCallouts.tsx';
import { useOpenRule } from '../rules/useOpenRule.ts';
import { FittedView } from './FittedView.tsx';
import { Layers } from './Layers.tsx';
import { namespaceInKey } from './layout/keys.ts';
import type { Placed } from './layout/places.ts';
import { LiveFrame } from './LiveFrame.tsx';
import { CARDS, type Spot, thingAt, type Walked } from './moves.ts';
import { ScrolledIntoView } from './ScrolledIntoView.tsx';
import type { DraftState, Panel, States } from './states.ts';
import { asManyAsFit, subjectIn } from './subjectIn.ts';
import { useFrames } from './useFrames.ts';
import { useNarrowed } from './useNarrowed.ts';
import type { Shown } from './useShown.ts';
import { useAttention, useTree } from './useTree.ts';

/** Returns the boxes of the open rules and callouts, and the function that takes them. They keep their identity while they stay. */
function usePlaced() {
  const [text, setText] = useState('[]');
  const take = useCallback((boxes: readonly Rect[]) => setText(JSON.stringify(boxes)), []);
  return [useMemo(() => JSON.parse(text) as Rect[], [text]), take] as const;
}

const NO_PROBLEMS: readonly Finding[] = [];

/** The height of a card's − and +, with the gap below them. */
const REPLICAS_H = 38;

/** Returns where the cards have their − and +, which a focus shows from the start. */
function aboveCards(frames: readonly Placed[]): Rect[] {
  return frames.flatMap(({ sheet, top }) =>
    sheet.things.flatMap(({ shape, box }) =>
      shape === 'card' ? { ...box, y: top + box.y - REPLICAS_H, h: REPLICAS_H } : [],
    ),
  );
}

/** Returns what the camera keeps in view of a focus, the most important first. */
function partsInView(frames: readonly Placed[], { key, stack }: Focus, placed: readonly Rect[]) {
  return [
    subjectIn(frames, stack?.cards.map((card) => card.key) ?? [key]),
    ...placed.map((box) => ({ id: `${box.x},${box.y}`, box })),
    subjectIn(frames, stack?.services ?? []),
  ];
}

/** Returns what the camera keeps in view of a draft: the caret's object if it changes, or the place of its problem. */
function useWritten(draft: DraftState | undefined): string {
  return useMatches(({ object }) => {
    const problem = draft?.findings.find((one) => one.object === object);
    return problem?.at ?? (draft?.subject.includes(object) ? object : '');
  });
}

/** Returns where an object is drawn, or else the first thing of its frame. */
function spotIn(frames: readonly Placed[], key: string): Spot | undefined {
  const sheet = frames.find((frame) => frame.sheet.ns.name === namespaceInKey(key))?.sheet;
  const things = sheet?.things.filter(({ label }) => label) ?? [];
  const thing = things.find((one) => one.key === key) ?? things[1] ?? things[0];
  return thing && { frame: sheet!.ns.name, id: thing.id };
}

/** Returns where the keyboard goes for an object: its card, its own thing, or else the first frame. */
function nearestSpot({ frames, cards }: Walked, key: string): Spot | undefined {
  if (cards.some((card) => card.key === key)) return { frame: CARDS, id: key };
  return spotIn(frames, key) ?? spotIn(frames, frames[0]?.sheet.things[0]?.id ?? '');
}

interface Props {
  readonly states: States;
  readonly shown: Shown;
  readonly panel: Panel;
  /** Without one, all open Namespaces are drawn. */
  readonly focus: Focus | undefined;
  readonly neighbors: Neighbors;
}

/** Workloads in detail, with cards for their neighbors or for the folded Namespaces. */
export function Details({ shown, panel, focus, neighbors, ...props }: Props) {
  const { graph, found } = shown;
  const states = useNarrowed(props.states, shown, focus);
  const draft = states.drafting?.is === 'shown' ? states.drafting.draft : undefined;
  const { rules, findings, ruleRoom } = draft ?? states.now;
  const code = useDraftCode(draft !== undefined);
  const attention = useAttention();
  const selected = useView((s) => s.selected);
  const part = focus && { beside: sidesWidth(neighbors), endsAt: endsOf(focus, graph) };
  const { frames, box, scale, subject, makeWay, canGrow } = useFrames(
    states,
    shown,
    { panel, part },
    attention.hovered?.id,
  );
  const hasFrames = !focus || frames.length > 1 || ruleRoom.framed.length > 0 || !focus.stack;
  const hasCallouts = findings.flatMap(affectedBy).some((key) => focus?.kept.has(key));
  const around = useMemo(
    () =>
      surround(frames, neighbors, {
        graph,
        focus,
        hasFrames,
        width: hasCallouts ? panel.box.width / scale : 0,
      }),
    [frames, neighbors, graph, focus, hasFrames, hasCallouts, panel.box.width, scale],
  );
  const leftovers = useLeftovers();
  const places = useMemo(() => withTagsOn(around.own, leftovers), [around, leftovers]);
  const [rule, onOpened] = useOpenRule(makeWay);
  const keptFree = useMemo(() => focus && aboveCards(frames), [focus, frames]);
  const controls = useProblemControls();
  const [placed, onPlaced] = usePlaced();
  const bottom = Math.max(around.places.height, ...placed.map(({ y, h }) => y + h));
  const walked = { frames, cards: around.cards, links: [], graph };
  const tree = useTree(walked, attention, (key) => nearestSpot(walked, key));
  const scrolls = panel.height === Infinity;
  const end = around.top + box.height;
  const written = subjectIn(frames, [useWritten(draft)]);
  const acted = subjectIn(frames, subject);
  const chosen = subjectIn(frames, [keyOfSelection(selected)]);
  const guides = useCan('guide');
  const scrolled =
    rule ??
    chosen ??
    subjectIn(frames, [draft?.findings[0]?.at ?? '']) ??
    written ??
    (guides || focus ? acted : undefined);
  const card = around.cards.find(
    ({ key }) => attention.current?.frame === CARDS && key === attention.current.id,
  )?.key;
  const first = focus ? thingAt(frames, spotIn(frames, focus.key)) : frames[0]?.sheet.things[0];
  const looks = {
    hovered: thingAt(frames, attention.hovered),
    focused: thingAt(frames, attention.focused),
    current: card ? undefined : (thingAt(frames, attention.current) ?? first),
    selected,
    found: focus ? undefined : found,
  };
  const hasLead = !panel.hasBar && (!part || (panel.box.stacked && part.beside === 0));
  const content = (
    <div
      className="dg-content"
      style={{
        width: places.width,
        height: bottom,
        left: -around.left,
        top: scrolls ? 0 : -around.top,
      }}
      data-frameless={!hasFrames || undefined}
    >
      <div {...tree}>
        {frames.map((frame) => (
          <LiveFrame key={frame.sheet.ns.name} frame={frame} attention={looks} />
        ))}
        <NeighborCards
          around={around}
          current={card}
          hasGlobe={!hasLead && frames.some(({ sheet }) => sheet.door)}
        />
      </div>
      <Layers {...{ frames, hasLead }} places={around.places} hasBrowser={can('request')} />
      <RulesAndCallouts
        {...{ frames, places, keptFree, controls, onPlaced, onOpened }}
        facts={rules}
        problems={draft ? NO_PROBLEMS : findings}
        namespaces={props.states.now.facts.namespaces}
        showHow={draft ? undefined : showHow}
        height={scrolls ? 0 : end}
        isDraft={draft !== undefined}
      />
      {draft && code && <code.DraftNumbers {...{ draft, places }} />}
      {scrolls && !panel.alone && scrolled && <ScrolledIntoView subject={scrolled} />}
    </div>
  );
  if (scrolls) return content;
  const inView = focus
    ? asManyAsFit(
        [chosen ?? written, ...partsInView(frames, focus, placed), acted],
        panel.height / panel.scales.least,
      )
    : (chosen ?? written ?? acted);
  return (
    <FittedView
      {...{ panel, rule, canGrow }}
      origin={[around.left, around.top]}
      width={places.width - around.left}
      height={(focus && !hasCallouts ? bottom : Math.max(bottom, end)) - around.top}
      least={panel.scales.least}
      most={focus ? scale : panel.scales.most}
      subject={inView}
    >
      {content}
    </FittedView>
  );
}
