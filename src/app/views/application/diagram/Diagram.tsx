import { memo, type MouseEvent, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppCall, Application } from '../../../../protocol/application.ts';
import type { Rect } from '../../../base/kit/geometry.ts';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { can } from '../../../base/stores/realStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { LoadLayer } from '../load/LoadLayer.tsx';
import type { Places } from '../Places.ts';
import { Callouts } from '../problems/Callouts.tsx';
import { RequestLayer } from '../request/RequestLayer.tsx';
import { awaitsCall, useRequest } from '../request/requestStore.ts';
import { SelectionInView, useBesideInspector } from './besideInspector.ts';
import { endSeeking, shrinkCard, useDiagram } from './diagramStore.ts';
import { FittedView } from './FittedView.tsx';
import { FrameView } from './FrameView.tsx';
import { SignView, WireView } from './figures.tsx';
import { namespaceInKey } from './layout/keys.ts';
import { bridgesOf, leadOf, type Placed, placesOf } from './layout/places.ts';
import { ROOMS } from './layout/text.ts';
import { matchesOf } from './matches.ts';
import { type Spot, thingAt } from './moves.ts';
import { elementAt, goBack, press, pressKey, spotOf } from './presses.ts';
import { type Panel, useFrames } from './useFrames.ts';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { StillView } from './StillView.tsx';
import './diagram.css';
import './ink.css';

/** A wide slide stays legible if it shrinks its drawing to gain this much room for a callout, px. */
const SLIDE_SPARE_WIDTH = 200;
/** The same below the drawing of an upright slide. */
const SLIDE_SPARE_HEIGHT = 240;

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

/** The browser's wire begins this far left of the drawing, so that it reaches a centred one, px. */
const LEAD_IN = 600;

/** The browser's wire up to each frame that it enters, and the wires between frames. */
function Leads({ frames, places }: { frames: readonly Placed[]; places: Places }) {
  const isPinned = useIsPinned();
  const bridges = useMemo(() => bridgesOf(frames, places), [frames, places]);
  return (
    <svg className="dg-ink" data-form={frames[0]?.sheet.form} aria-hidden="true">
      {frames.map((frame) => {
        const { door, wires, ns, setting } = frame.sheet;
        const works = wires.some((w) => w.id.startsWith('browser>') && w.look === 'solid');
        const lead = leadOf(frames, frame);
        const start =
          setting.stacked || isPinned
            ? []
            : lead.slice(0, 1).map(([, y]) => [-LEAD_IN, y] as const);
        const wire = {
          id: ns.name,
          points: [...start, ...lead],
          look: works ? 'solid' : 'off',
        } as const;
        return door && can('request') && <WireView key={ns.name} wire={wire} />;
      })}
      {bridges.wires.map((wire) => (
        <WireView key={wire.id} wire={wire} />
      ))}
      {bridges.signs.map((sign) => (
        <SignView key={sign.id} sign={sign} />
      ))}
    </svg>
  );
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

const Drawing = memo(function Drawing({ facts, ...panel }: { facts: Application } & Panel) {
  const { t } = useTranslation('diagram');
  const [root, setRoot] = useState<HTMLElement | null>(null);
  const [hovered, setHovered] = useState<Spot>();
  const [current, setCurrent] = useState<Spot>();
  const [hasFocus, setHasFocus] = useState(false);
  const [callouts, setCallouts] = useState<readonly Rect[]>([]);
  const selected = useView((s) => s.selected);
  const query = useDiagram((s) => s.query.trim());
  const found = useMemo(() => matchesOf(facts, query), [facts, query]);
  const isNarrowed = useBesideInspector(panel);
  const [wasFull, setWasFull] = useState(false);
  // Small cards could hide the selected thing.
  const staysFull = isNarrowed && wasFull;
  const { frames, room } = useFrames(facts, { ...panel, staysFull }, hovered?.id, found);
  const places = useMemo(() => placesOf(frames), [frames]);
  const isEnlarged = useDiagram((s) => s.opened !== '');
  const isFull = !isEnlarged && frames.every(({ sheet }) => sheet.form !== 'small');
  if (!isNarrowed && isFull !== wasFull) setWasFull(isFull);
  const isPinned = useIsPinned();
  const scrolls = panel.height === Infinity;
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
  const click = (e: MouseEvent): void => {
    const thing = thingAt(frames, spotOf(e.target));
    if (thing && !(e.target as Element).closest('button, fieldset')) press(thing);
  };
  const spareBottom = panel.fills && panel.stacked ? places.height + SLIDE_SPARE_HEIGHT : 0;
  const content = (
    <div className="dg-content" style={{ width: places.width, height: places.height }}>
      <div
        ref={setRoot}
        role="tree"
        tabIndex={-1}
        aria-label={t('name')}
        onClick={click}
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
          <FrameView key={frame.sheet.ns.name} frame={frame} attention={attention} />
        ))}
      </div>
      <Leads frames={frames} places={places} />
      <LoadLayer places={places} />
      {can('request') && <RequestLayer places={places} />}
      <Callouts
        places={places}
        height={scrolls ? 0 : Math.max(room.height, spareBottom)}
        spareWidth={isPinned && !panel.stacked ? SLIDE_SPARE_WIDTH : 0}
        onPlaced={isPinned ? setCallouts : undefined}
      />
      {isNarrowed && root && <SelectionInView root={root} />}
    </div>
  );
  if (scrolls) return content;
  const height = Math.max(places.height, room.height);
  if (isPinned) return <StillView {...{ frames, places, callouts, panel }}>{content}</StillView>;
  return (
    <FittedView width={places.width} height={height} panel={panel} isNarrowed={isNarrowed}>
      {content}
    </FittedView>
  );
});

type Props = Pick<Panel, 'stacked' | 'alone' | 'fills'> & { readonly scrolls: boolean };

/** The application as one would sketch it, fitted to its panel. On a phone it is part of a scrolling page. */
export function Diagram({ stacked, alone, fills, scrolls }: Props) {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(element);
  const facts = useShownFacts();
  const panel = { width, height: scrolls ? Infinity : height, stacked, alone, fills };
  return (
    <div
      className="dg"
      style={ROOM_PROPERTIES}
      data-id="diagram"
      data-width={width}
      data-stacked={stacked || undefined}
      ref={setElement}
    >
      {facts && width > 0 && panel.height > 0 && <Drawing facts={facts} {...panel} />}
    </div>
  );
}
