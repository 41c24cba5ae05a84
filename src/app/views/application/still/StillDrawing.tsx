import { Globe } from 'lucide-react';
import { type PropsWithChildren, use, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAwaitedContent } from '../../../base/kit/drawn.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { OnCramped } from '../../../base/draw/useFit.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { useCrampedTries } from '../../../base/draw/useCrampedTries.ts';
import { boundsOf, type Rect, rectStyle } from '../../../base/kit/geometry.ts';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { FrameView } from '../diagram/FrameView.tsx';
import { Layers } from '../diagram/Layers.tsx';
import { placesOf } from '../diagram/layout/places.ts';
import { ROOMS } from '../diagram/layout/text.ts';
import { useWording } from '../diagram/useWording.ts';
import { NeighborCards } from '../focus/NeighborCards.tsx';
import { NotShown } from '../focus/NotShown.tsx';
import { hasGatewayApi } from '../gateway/usePicture.ts';
import { RulesAndCallouts } from '../rules/RulesAndCallouts.tsx';
import { browserOf } from './layout/extentOf.ts';
import { largestScale, NOTE_LINE, SMALLEST_TEXT } from './layout/Host.ts';
import { type DetailLayout, layOutDetails } from './layout/layOutDetails.ts';
import { layOutOverview } from './layout/layOutOverview.ts';
import { sharedStills, type ShownStill } from './layout/sharedStills.ts';
import { StillOverview } from './StillOverview.tsx';
import './still.css';

/** The room around a callout for its shadow. */
const CALLOUT_MARGIN = 10;
/** The drawing shrinks to gain this much room for a callout that finds none, px. */
const SPARE_WIDTH = 240;
/** The size of rules and callouts is known only once they are drawn. These margins are tried until they fit. */
const MARGINS = [1, 1.12, 1.25, 1.45];

interface Props {
  /** The diagram is `slides[index]`. The others are its neighbors in a lecture. */
  readonly slides: readonly ShownStill[];
  readonly index: number;
  /** The uid of the selected object, or ''. */
  readonly selected: string;
}

interface StateProps extends Pick<ShownStill, 'stills' | 'shown'> {
  readonly layout: DetailLayout;
}

/** Frees the room of a frame's hidden name. In a single column, a rule finds none but that beside the browser. */
function visiblyTaken({ stills, shown, layout }: StateProps, taken: readonly Rect[]): Rect[] {
  const frames = layout.states[shown]!;
  const [first] = layout.frameRight === undefined ? frames : [];
  const name = first?.sheet.things.find(({ shape }) => shape === 'namespace')?.box;
  const rest = taken.filter(({ x, y }) => x !== name?.x || y !== name.y + first!.top);
  const browser = browserOf(frames, stills);
  // Above the browser, a rule would push the drawing out of sight.
  const { height } = layout.box;
  return browser ? [...rest, { ...browser, y: browser.y - height, h: browser.h + height }] : rest;
}

/** The callouts of one state. */
function StateCallouts(props: StateProps & { onPlaced: (boxes: readonly Rect[]) => void }) {
  const { stills, shown, layout, onPlaced } = props;
  const { facts, findings, rules } = stills.states[shown]!;
  const { dropsUnlit } = use(PicturePlace);
  const places = useMemo(() => {
    const all = {
      ...(layout.neighbors?.[shown]!.own ?? placesOf(layout.states[shown]!)),
      width: layout.area.width,
    };
    return dropsUnlit ? { ...all, taken: visiblyTaken({ stills, shown, layout }, all.taken) } : all;
  }, [stills, layout, shown, dropsUnlit]);
  return (
    <RulesAndCallouts
      {...{ places, onPlaced }}
      frames={layout.states[shown]!}
      facts={rules}
      problems={findings}
      namespaces={facts.namespaces}
      height={layout.area.height}
      spareWidth={dropsUnlit ? 0 : SPARE_WIDTH}
    />
  );
}

/** Returns the boxes of each state's callouts once they are placed, and the functions that take them. */
function usePlacedCallouts(layout: DetailLayout) {
  type Boxes = readonly (readonly Rect[] | undefined)[];
  const [placed, setPlaced] = useState({ layout, boxes: [] as Boxes });
  const takers = useMemo(
    () =>
      layout.states.map((_, i) => (own: readonly Rect[]) => {
        setPlaced((old) => {
          const known = old.layout === layout ? old.boxes : [];
          return { layout, boxes: layout.states.map((__, n) => (n === i ? own : known[n])) };
        });
      }),
    [layout],
  );
  return { boxes: placed.layout === layout ? placed.boxes : [], takers };
}

/** In a low place, scrolls a drawing that is too high, at first just far enough to show its problem, or else what has changed. */
function Scroller({ stills, shown, layout, children }: PropsWithChildren<StateProps>) {
  const [element, setElement] = useState<HTMLElement | null>(null);
  useEffect(() => {
    const { findings, changes } = stills.states[shown]!;
    const key = findings[0]?.at ?? stills.lit.find((one) => changes.objects.has(one));
    const lit = element && key && placesOf(layout.states[shown]!).box(key);
    if (!lit) return;
    const top = Math.min(lit.y, lit.y + lit.h + CALLOUT_MARGIN - layout.box.height);
    element.scrollTo({ top: top - layout.bounds.y });
  }, [element, stills, shown, layout]);
  if (!use(PicturePlace).dropsUnlit) return children;
  return (
    <div ref={setElement} className="dg-scroller shades-more" style={layout.box}>
      <div inert>{children}</div>
    </div>
  );
}

/** Draws a state. The callouts of the other states are only measured, so that all get the same bounds. */
function State({ stills, shown, layout, selected }: StateProps & Pick<Props, 'selected'>) {
  const { t } = useTranslation('diagram');
  const { boxes, takers } = usePlacedCallouts(layout);
  const frames = layout.states[shown]!;
  const around = layout.neighbors?.[shown];
  const places = useMemo(() => around?.places ?? placesOf(frames), [around, frames]);
  const callouts = boxes.flatMap((own = []) => own.map((box) => boundsOf([box], CALLOUT_MARGIN)));
  const { x, y, w, h } = boundsOf([layout.bounds, ...callouts]);
  // A frame reaches as far as the rules on its edge.
  const right = stills.ruleRoom?.framed.length ? x + w : (layout.frameRight ?? places.width);
  // The marks of a request keep clear of the right edge.
  const visible = useMemo(() => ({ ...places, width: x + w }), [places, x, w]);
  const scaleMax = largestScale(use(PicturePlace));
  const browser = !around && browserOf(frames, stills);
  const { left = 0, setting } = frames[0]?.sheet ?? {};
  const names = new Set(stills.states[shown]!.facts.namespaces.map(({ name }) => name));
  const present = frames.filter(
    ({ sheet: { ns, things } }) =>
      names.has(ns.name) || things.length > 1 || stills.ruleRoom?.framed.includes(ns.name),
  );
  return (
    <PictureFrame
      box={layout.box}
      layouts={[{ width: w, height: h, smallestText: SMALLEST_TEXT, scaleMax }]}
    >
      <div
        className="dg-content"
        data-frameless={layout.frameRight === undefined || undefined}
        style={{
          width: places.width,
          height: places.height,
          translate: `${-x}px ${-y}px`,
          ...pxProperties({ 'frame-width': right - left }),
        }}
      >
        <div role="tree" aria-label={t('name')}>
          {present.map((frame) => (
            <FrameView key={frame.sheet.ns.name} frame={frame} attention={{ selected }} />
          ))}
          {around && (
            <NeighborCards around={around} hasGlobe={frames.some(({ sheet }) => sheet.door)} />
          )}
        </div>
        {browser && (
          <p className="dg-browser" data-id="diagram/browser" style={rectStyle(browser)}>
            <Globe size={setting?.stacked ? 16 : 24} strokeWidth={1.75} aria-hidden />
            {t('browser')}
          </p>
        )}
        <Layers frames={frames} places={visible} />
        {[...takers.entries()].map(
          ([i, onPlaced]) =>
            (i === shown || !boxes[i]) && (
              <StateCallouts key={i} {...{ stills, layout, onPlaced }} shown={i} />
            ),
        )}
      </div>
    </PictureFrame>
  );
}

/** One of the states that share a layout, as large as its room allows. It says what it leaves out. */
export function StillDrawing({ slides, index, selected }: Props) {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const { width, height } = useSize(element);
  const place = use(PicturePlace);
  const { hasRequest } = slides[index]!;
  const { lit } = slides[index]!.stills;
  const states = slides.flatMap(({ stills }) => stills.states);
  const wording = useWording(states.some(({ facts }) => hasGatewayApi(facts)));
  const makeRoom = use(OnCramped);
  const isFinal = !makeRoom;
  const host = useMemo(
    () => ({ box: { width, height }, place, wording, isFinal, hasRequest }),
    [width, height, place, wording, isFinal, hasRequest],
  );
  const hasRoom = width * height > 0;
  const { stills, shown } = useMemo(
    () => (hasRoom ? sharedStills(slides, index, host) : slides[index]!),
    [slides, index, host, hasRoom],
  );
  const [tries, retry] = useCrampedTries(
    [stills, host],
    hasRequest || (makeRoom && place.scrolls) ? 0 : MARGINS.length - 1,
  );
  const { details, overview } = useMemo(() => {
    if (!hasRoom) return {};
    const own = layOutDetails(stills, { ...host, margin: MARGINS[tries]! });
    return own ? { details: own } : { overview: layOutOverview(stills, host) };
  }, [stills, host, tries, hasRoom]);
  const omitted = (details ?? overview)?.omitted[shown] ?? [];
  return (
    <div
      className="dg dg-still"
      style={pxProperties(ROOMS)}
      data-id="diagram"
      data-stacked={details?.states[0]![0]?.sheet.setting.stacked || undefined}
      ref={useAwaitedContent(setElement)}
    >
      {details && (
        <OnCramped value={retry ?? makeRoom}>
          <Scroller {...{ stills, shown }} layout={details}>
            <State key={tries} {...{ stills, shown, selected }} layout={details} />
          </Scroller>
        </OnCramped>
      )}
      {overview && (
        <StillOverview layout={overview} state={stills.states[shown]!} {...{ shown, lit }} />
      )}
      {(omitted.length > 0 || details?.lacksDetails) && (
        <p className="dg-omitted" style={{ fontSize: place.leastText, lineHeight: NOTE_LINE }}>
          <NotShown names={omitted} lacksDetails={details?.lacksDetails} size={place.leastText} />
        </p>
      )}
    </div>
  );
}
