import { useDeferredValue, useEffect, useMemo, useRef, useState } from 'react';
import type { Axis } from '../../base/graph/timeline.ts';
import { placeOn, spread } from '../../base/graph/timeline.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { BOTTOM, LABELS, LANES, laneOfHop, TOP } from './lanes.ts';

const LANE_MIN = 17;
/** Space to the right of the newest moment, for the future, px. */
const FUTURE = 56;
/** The recent time span that the track shows without a story, µs. */
const WINDOW_US = 30e6;
const NONE: readonly Hop[] = [];

/** A hop at its place. */
export interface Spot {
  readonly hop: Hop;
  readonly x: number;
  readonly y: number;
}

/** The track as it is drawn. */
export interface Track {
  readonly width: number;
  readonly height: number;
  readonly lane: number;
  readonly spots: readonly Spot[];
  readonly breaks: Axis['breaks'];
  /** Scroll speed of the track when there is no story. */
  readonly pxPerUs: number;
  /** Pixels of any time, or undefined when it is not on the track: without a story at the moment `since`. */
  readonly place: (time: number, since: number) => number | undefined;
  /** Height of a lane. */
  readonly laneY: (lane: (typeof LANES)[number]) => number;
}

/** Size of an element, live. */
export function useBox() {
  const ref = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ width: 1000, height: 130 });
  useEffect(() => {
    const el = ref.current;
    if (!el) return;
    const observer = new ResizeObserver(() => {
      setSize({ width: el.clientWidth, height: el.clientHeight });
    });
    observer.observe(el);
    return () => observer.disconnect();
  }, []);
  return { ref, ...size };
}

/** Returns non-decreasing hop times, since a later hop may have begun before its neighbour. */
function rising(hops: readonly Hop[]): readonly number[] {
  let last = 0;
  return hops.map((h) => (last = Math.max(last, h.at)));
}

/** Returns the positions of hops and times: on the story's axis, or in the last half minute. */
export function useTrack(width: number, height: number, zoom: number): Track {
  const hops = useDeferredValue(usePlayback((p) => p.story?.hops ?? NONE));
  const lane = Math.max(LANE_MIN, (height - TOP - BOTTOM) / (LANES.length - 1));
  const moments = useMemo(() => rising(hops), [hops]);
  const axis = useMemo(
    () => spread(moments, LABELS + 30, width - FUTURE, zoom),
    [moments, width, zoom],
  );
  return useMemo(() => {
    const laneY = (l: (typeof LANES)[number]): number => TOP + lane * LANES.indexOf(l);
    const spots = hops.map((hop, i) => ({ hop, x: axis.at[i]!, y: laneY(laneOfHop(hop)) }));
    const right = width - FUTURE;
    const pxPerUs = (right - LABELS) / WINDOW_US;
    const live = (time: number, since: number): number | undefined => {
      const x = right - (since - time) * pxPerUs;
      return x < LABELS ? undefined : x;
    };
    const onStory = (time: number): number | undefined => placeOn(axis, moments, time);
    return {
      width: Math.max(width, axis.width + FUTURE),
      height: TOP + lane * (LANES.length - 1) + BOTTOM,
      lane,
      spots,
      breaks: axis.breaks,
      pxPerUs,
      place: hops.length === 0 ? live : onStory,
      laneY,
    };
  }, [hops, axis, moments, lane, width]);
}
