import { memo, useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAwaitedContent } from '../../../base/kit/drawn.ts';
import type { AppCall, Application } from '../../../../protocol/application.ts';
import { type Rect, rectStyle } from '../../../base/kit/geometry.ts';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { reveal } from '../../../base/kit/reveal.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useLeftovers } from '../../../base/stores/leftoverStore.ts';
import { withTagsOn } from '../rules/anchors.ts';
import { RulesAndCallouts } from '../rules/RulesAndCallouts.tsx';
import { useLiveRules, useRuleRoom } from '../rules/useLiveRules.ts';
import { useOpenRule } from '../rules/useOpenRule.ts';
import { awaitsCall, useRequest } from '../request/requestStore.ts';
import { SelectionInView, useBesideInspector } from './besideInspector.ts';
import { endSeeking, shrinkCard, useDiagram } from './diagramStore.ts';
import { FittedView } from './FittedView.tsx';
import { LiveFrame } from './LiveFrame.tsx';
import { Layers } from './Layers.tsx';
import { namespaceInKey } from './layout/keys.ts';
import { type Placed, placesOf } from './layout/places.ts';
import { ROOMS } from './layout/text.ts';
import { matchesOf } from './matches.ts';
import { type Spot, thingAt } from './moves.ts';
import { click, elementAt, goBack, pressKey, spotOf } from './presses.ts';
import { type Panel, useFrames } from './useFrames.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { type Subject, subjectIn } from './subjectIn.ts';
import { useLiveChanges } from './changes/useLiveChanges.ts';
import { useMatches } from '../../../base/stores/matchStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useDraftCode } from '../draft/useDraftCode.ts';
import type { Drafting, NowState } from './states.ts';

const ROOM_PROPERTIES = pxProperties(ROOMS);

/** Gives the focus to the sought thing once it is drawn, or to what contains it. */
function useSought(root: HTMLElement | null, frames: readonly Placed[]): void {
  const sought = useDiagram((s) => s.sought);
  useEffect(() => {
    const sheet = frames.find((f) => f.sheet.ns.name === namespaceInKey(sought))?.sheet;
    if (!root || !sheet || sheet.form === 'folded') return;
    const box = sheet.boxes.get(sought);
    const thing = sheet.things.find((t) => t.key === sought || t.box === box) ?? sheet.things[0]!;
    elementAt(root, { frame: sheet.ns.name, id: thing.id })?.focus();
    endSeeking();
  }, [root, frames, sought]);
}

/** Gives the focus back to a thing after the drawing has moved into or out of its camera, which replaces every element. */
function useKeptFocus(root: HTMLElement | null, focused: Spot | undefined): void {
  useEffect(() => {
    if (root && focused && root.ownerDocument.activeElement === root.ownerDocument.body)
      elementAt(root, focused)?.focus();
  }, [root, focused]);
}

/** Leaves an opened card when a request begins that passes things outside of it. */
function useRoomForRequests(frames: readonly Placed[]): void {
  useEffect(() => {
    const isLeftOut = (key: string): boolean => {
      const sheet = frames.find((f) => f.sheet.ns.name === namespaceInKey(key))?.sheet;
      if (sheet?.things[0]?.action?.do !== 'close' || key.startsWith('NetworkPolicy/'))
        return false;
      return !sheet.boxes.has(key) && !sheet.things.some((thing) => thing.key === key);
    };
    return useApplication.subscribe(({ needed }, was) => {
      const added = needed.filter((key) => !was.needed.includes(key));
      if (added.some(isLeftOut)) shrinkCard();
    });
  }, [frames]);
}

/** Returns the lower edge of a drawing with what is docked below it, and the function that takes those boxes. */
function useBottom(height: number) {
  const [end, setEnd] = useState(0);
  const take = useCallback(
    (boxes: readonly Rect[]) => setEnd(Math.max(0, ...boxes.map(({ y, h }) => y + h))),
    [],
  );
  return [Math.max(height, end), take] as const;
}

const same = (next: Spot | undefined) => (old: Spot | undefined) =>
  old?.id === next?.id && old?.frame === next?.frame ? old : next;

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

/** The editor and the picture take turns in having the phone's height. */
function keepRevealed(mark: HTMLElement): () => void {
  const observer = new ResizeObserver(() => reveal(mark));
  observer.observe(mark.closest('.application-page') ?? mark);
  reveal(mark);
  return () => observer.disconnect();
}

type Subjects = Record<'rule' | 'written' | 'subject', Subject | undefined>;

/** Scrolls a phone to the open rule, or to what is being written. In a lesson it also follows each action. */
function ScrolledIntoView({ rule, written, subject }: Subjects) {
  const guides = useCan('guide');
  const shown = rule ?? written ?? (guides ? subject : undefined);
  if (!shown) return null;
  const { id, box } = shown;
  return (
    <span key={`${id} ${box.y}`} ref={keepRevealed} className="dg-subject" style={rectStyle(box)} />
  );
}

/** Returns what the camera keeps in view of a draft: the caret's object if it changes, or the place of its problem. */
function useWritten(draft: Drafting['draft'] | undefined): string {
  return useMatches(({ object }) => {
    const problem = draft?.findings.find((one) => one.object === object);
    return problem?.at ?? (draft?.subject.includes(object) ? object : '');
  });
}

type DrawingProps = Panel & { readonly drafting: Drafting | undefined };

const Drawing = memo(function Drawing({
  now,
  drafting,
  ...panel
}: DrawingProps & { now: NowState }) {
  const draft = drafting?.is === 'shown' ? drafting.draft : undefined;
  const { facts, rules } = draft ?? now;
  const code = useDraftCode(draft !== undefined);
  const { t } = useTranslation('diagram');
  const [root, setRoot] = useState<HTMLElement | null>(null);
  const [hovered, setHovered] = useState<Spot>();
  const [current, setCurrent] = useState<Spot>();
  const [hasFocus, setHasFocus] = useState(false);
  const selected = useView((s) => s.selected);
  const query = useDiagram((s) => s.query.trim());
  const found = useMemo(() => matchesOf(facts, query), [facts, query]);
  const isNarrowed = useBesideInspector(panel);
  const [wasFull, setWasFull] = useState(false);
  // Small cards could hide the selected thing.
  const staysFull = isNarrowed && wasFull;
  const { frames, room, subject, makeWay, ...fitting } = useFrames(
    { now, drafting },
    { ...panel, staysFull },
    hovered?.id,
    found,
  );
  const leftovers = useLeftovers();
  const places = useMemo(() => withTagsOn(placesOf(frames), leftovers), [frames, leftovers]);
  const [rule, onOpened] = useOpenRule(makeWay);
  const [bottom, onPlaced] = useBottom(places.height);
  const isEnlarged = useDiagram((s) => s.opened !== '');
  const isFull = !isEnlarged && frames.every(({ sheet }) => sheet.form !== 'small');
  if (!isNarrowed && isFull !== wasFull) setWasFull(isFull);
  const scrolls = panel.height === Infinity;
  const isOnPhone = scrolls && !panel.alone;
  const written = subjectIn(frames, [useWritten(draft)]);
  const drawnSubject = written ?? subjectIn(frames, subject);
  const problem = subjectIn(frames, [draft?.findings[0]?.at ?? '']);
  useEscape(hasFocus && (selected !== '' || isEnlarged) && goBack, 'view');
  useSought(root, frames);
  useKeptFocus(root, hasFocus ? current : undefined);
  useRoomForRequests(frames);
  const attention = {
    hovered: thingAt(frames, hovered),
    focused: hasFocus ? thingAt(frames, current) : undefined,
    current: thingAt(frames, current) ?? frames[0]?.sheet.things[0],
    selected,
    found: query === '' ? undefined : found,
  };
  const content = (
    <div className="dg-content" style={{ width: places.width, height: bottom }}>
      <div
        ref={setRoot}
        role="tree"
        tabIndex={-1}
        aria-label={t('name')}
        onClick={(e) => click(e, frames)}
        onKeyDown={(e) => pressKey(e, frames)}
        onPointerOver={(e) =>
          setHovered(same(e.pointerType === 'touch' ? undefined : spotOf(e.target)))
        }
        onPointerLeave={() => setHovered(undefined)}
        onFocus={(e) => {
          setCurrent(same(spotOf(e.target)));
          setHasFocus(true);
        }}
        onBlur={(e) => setHasFocus(e.currentTarget.contains(e.relatedTarget))}
      >
        {frames.map((frame) => (
          <LiveFrame key={frame.sheet.ns.name} frame={frame} attention={attention} />
        ))}
      </div>
      <Layers frames={frames} places={places} />
      <RulesAndCallouts
        {...{ frames, places, onPlaced, onOpened }}
        facts={rules}
        height={scrolls ? 0 : room.height}
        isDraft={draft !== undefined}
      />
      {draft && code && <code.DraftNumbers {...{ draft, places }} />}
      {isOnPhone && (
        <ScrolledIntoView rule={rule} written={problem ?? written} subject={drawnSubject} />
      )}
      {(isNarrowed || (isOnPhone && !rule && selected !== '')) && root && (
        <SelectionInView root={root} />
      )}
    </div>
  );
  if (scrolls) return content;
  const height = Math.max(bottom, room.height);
  return (
    <FittedView
      {...{ width: places.width, height, panel, isNarrowed, rule }}
      {...fitting}
      subject={drawnSubject}
    >
      {content}
    </FittedView>
  );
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
  return <Drawing now={drafting?.is === 'shown' ? held.now : now} {...props} />;
}

type Props = Pick<DrawingProps, 'stacked' | 'alone' | 'drafting'> & { readonly scrolls: boolean };

/** The application as one would sketch it, fitted to its panel. On a phone it is part of a scrolling page. */
export function Diagram({ stacked, alone, scrolls, drafting }: Props) {
  const { t } = useTranslation('diagram');
  const [element, setElement] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(element);
  const facts = useShownFacts();
  const panel = { width, height: scrolls ? Infinity : height, stacked, alone };
  return (
    <div
      className="dg"
      style={ROOM_PROPERTIES}
      data-id="diagram"
      data-width={width}
      data-stacked={stacked || undefined}
      ref={useAwaitedContent(setElement)}
    >
      {drafting?.is === 'shown' && drafting.draft.isEmpty ? (
        <p className="draft-empty prose overlay" data-id="draft/empty">
          {t('draft.empty')}
        </p>
      ) : (
        facts && width > 0 && panel.height > 0 && <Followed {...{ facts, drafting }} {...panel} />
      )}
    </div>
  );
}
