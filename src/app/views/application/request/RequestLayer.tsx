import { use, useEffect, useId, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Disc, Line } from '../../../base/draw/shapes.tsx';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Journey, Stop } from '../../../../protocol/journey.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { lineThrough, type Point } from '../../../base/kit/geometry.ts';
import { DiagramActivity } from '../diagram/Activity.ts';
import type { Places } from '../Places.ts';
import { Reveal } from '../Reveal.ts';
import { LoserTags } from './LoserTags.tsx';
import { endingOf, isGood } from './results.ts';
import type { Leg } from './trail.ts';
import { crossPlace, legsOf, looseEnd, looseStop, stopOutline, symptomWay } from './trail.ts';
import { isGone, workloadOf } from './workloadOf.ts';
import type { AppNamespace } from '../../../../protocol/application.ts';
import './request.css';

interface Drawn {
  readonly journey: Journey;
  readonly places: Places;
}

const at = ([left, top]: Point) => ({ left, top });

const isAnswer = ({ code }: Stop): boolean => code.startsWith('answer.');

/** The diagram would put a deleted Pod at the head of its Namespace. */
function withoutGone(places: Places, namespaces: readonly AppNamespace[]): Places {
  return {
    ...places,
    box: (key) => (isGone(key, namespaces) ? undefined : places.box(key)),
    way: (from, to) =>
      isGone(from, namespaces) || isGone(to, namespaces) ? undefined : places.way(from, to),
  };
}

function Cross({ point, tone }: { point: Point; tone: string }) {
  return (
    <svg
      className={`request-cross ${tone}`}
      data-id="request/cross"
      style={at(point)}
      width={26}
      viewBox="0 0 24 24"
    >
      <Disc at={[12, 12]} radius={11} fill="panel" tone="tone" width={1.5} />
      <Line path="M7.5 7.5l9 9M16.5 7.5l-9 9" tone="tone" width={3} />
    </svg>
  );
}

/** The number of a stop that the dot has reached. */
function Reached({ leg: { number, points, dot }, n }: { leg: Leg; n: number }) {
  const point = number ?? (dot ?? points).at(-1);
  if (!point) return null;
  return (
    <i className="request-number centring" style={at(point)}>
      {n}
    </i>
  );
}

/** Keeps the end of the dot's way on the screen. */
function InView({ point }: { point: Point }) {
  const anchor = useRef<HTMLSpanElement>(null);
  const reveal = use(Reveal);
  useEffect(() => {
    reveal(anchor.current!);
  }, [reveal]);
  return <span ref={anchor} className="request-anchor" style={at(point)} />;
}

interface WireProps {
  readonly leg: Leg;
  readonly stop: Stop;
  readonly tone: string;
  readonly tipId: string;
}

/** The lit wire to a stop, and the outline of what it leads to. */
function Wire({ leg: { points, dot, box }, stop, tone, tipId }: WireProps) {
  const hasTip = dot && !stop.at.startsWith('Pod/');
  return (
    <>
      <path className="halo" d={lineThrough(points)} pathLength={1} />
      <path d={lineThrough(hasTip ? dot : points)} pathLength={1} />
      {hasTip && <path className="tip" d={lineThrough(points)} markerEnd={`url(#${tipId})`} />}
      {box && <path className={`outline ${tone}`} d={stopOutline(box, stop.at)} />}
    </>
  );
}

/** The dot on its way to stop `index`. An answer is hollow, and a failure vanishes in its cross. */
function Dot({ journey, places, index, leg }: Drawn & { index: number; leg: Leg }) {
  const { answer, client, stops } = journey;
  const points = leg.dot ?? leg.points;
  const end = points.at(-1);
  if (!end) return null;
  const isBack = isAnswer(stops[index]!);
  // The status must not extend past the right edge of the diagram.
  const translate = `min(0px, ${places.width - end[0]}px - 100%)`;
  const look = isBack ? `hollow ${isGood(journey) ? '' : 'failed'}` : '';
  return (
    <>
      <i
        className={`centring request-dot ${stops[index]!.last ? 'ends' : look}`}
        data-id="request/dot"
        style={{ offsetPath: `path('${lineThrough(points)}')` }}
      >
        {index + 1}
        {isBack && (
          <span className={client ? undefined : 'fades'} style={{ translate }}>
            {answer?.status} {answer?.reason}
          </span>
        )}
      </i>
      <InView point={end} />
    </>
  );
}

/** A name or an address that leads nowhere. It follows its loose wire, or else hangs on the caller's card. */
function LooseEnd({ caller, name, places }: { caller: string; name: string; places: Places }) {
  const { namespaces } = use(DiagramActivity);
  const box = isGone(caller, namespaces) ? undefined : places.box(workloadOf(caller, namespaces));
  if (!box) return null;
  const drawn = `Service/${parseKey(caller).namespace}/${name}`;
  const wire = places.row(drawn) && places.way(caller, drawn);
  const { points, label } = wire ? { points: wire, label: undefined } : looseEnd(box, name, places);
  return (
    <>
      <svg className="request-trail failed" width={places.width} height={places.height}>
        <path className="outline" d={lineThrough(points)} />
      </svg>
      {label && (
        <p
          className="request-unknown flex-row"
          data-id="request/unknown"
          style={{ left: label.x, top: label.y, width: label.w }}
        >
          <b>?</b>
          <code className="cut">{name}</code>
        </p>
      )}
      <InView point={points.at(-1)!} />
    </>
  );
}

function Trail({ journey, places }: Drawn) {
  const tipId = useId();
  const { namespaces, problems, stop: current, isPlayed } = use(DiagramActivity);
  const ending = endingOf(journey, problems, namespaces);
  const legs = useMemo(
    () => legsOf(journey, withoutGone(places, namespaces), (key) => workloadOf(key, namespaces)),
    [journey, places, namespaces],
  );
  const passed = journey.stops.flatMap((stop, i) =>
    i > current || isAnswer(stop) ? [] : { stop, i, leg: legs[i]!, tone: stop.last ? ending : '' },
  );
  const dead = passed.find((p) => p.stop.last);
  const loose = looseStop(passed.map(({ stop }) => stop));
  const answer = legs[journey.stops.findLastIndex(isAnswer)];
  const cross = dead && !loose ? crossPlace(dead.leg, isPlayed ? answer : undefined) : undefined;
  // Without the animation, the response's number would look like that of the first hop.
  const dotted = !isPlayed && legs[current] === answer ? undefined : legs[current];
  const numbered = passed.filter(({ stop, i, leg }) =>
    stop.last ? leg.box && (loose ?? leg.points.length > 0) : i !== current,
  );
  return (
    <>
      <LoserTags losers={passed.flatMap(({ stop }) => stop.losers ?? [])} places={places} />
      <svg className="request-trail" width={places.width} height={places.height}>
        <marker id={tipId} orient="auto" markerUnits="userSpaceOnUse" overflow="visible">
          <polygon points="1,0 -14,-7 -14,7" />
        </marker>
        {passed.map(({ i, ...wire }) => (
          <g key={i} className={i === current ? 'now' : undefined}>
            <Wire {...wire} tipId={tipId} />
          </g>
        ))}
      </svg>
      {numbered.map(({ i, leg }) => (
        <Reached key={i} leg={leg} n={i + 1} />
      ))}
      {cross && <Cross point={cross} tone={ending} />}
      {loose && <LooseEnd caller={loose.at} name={`${loose.params['target']}`} places={places} />}
      {dotted && <Dot key={current} {...{ journey, places }} index={current} leg={dotted} />}
    </>
  );
}

/** A failure without its cause: what the client saw, on the whole way and at no place of it. */
function Symptom({ journey, places }: Drawn) {
  const { t } = useTranslation('request');
  const { namespaces } = use(DiagramActivity);
  const { client, from, host, outcome, answer } = journey;
  if (outcome === 'unresolved' && from)
    return <LooseEnd caller={from} name={host} places={places} />;
  const way = symptomWay(journey, withoutGone(places, namespaces));
  if (!way || isGood(journey) || outcome === 'pending') return null;
  const [x] = way.middle;
  const translate = `clamp(${-x}px, -50%, ${places.width - x}px - 100%) -50%`;
  return (
    <>
      <svg className="request-trail" width={places.width} height={places.height}>
        <path className="cut-off" d={lineThrough(way.points)} />
      </svg>
      {client === '' ? (
        <Cross point={way.middle} tone="failed" />
      ) : (
        <b className="request-symptom" style={{ ...at(way.middle), translate }}>
          {answer?.status ??
            t('somewhere', { result: t(computedKey(`request:result.${outcome}`)) })}
        </b>
      )}
    </>
  );
}

/** Draws a request over the diagram. The caption and the list of stops say the same in words. */
export function RequestLayer({ places }: { readonly places: Places }) {
  const { journey, hidesCauses } = use(DiagramActivity);
  const Drawing = hidesCauses ? Symptom : Trail;
  if (!journey) return null;
  return (
    <div className="request-layer overlay" aria-hidden="true">
      <Drawing key={journey.root} journey={journey} places={places} />
    </div>
  );
}
