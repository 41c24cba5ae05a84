import type { UsersAnswer, UsersMark } from '../../../protocol/users.ts';
import type { Place } from '../../base/draw/Place.ts';

/** The form and the measures of a strip, px. */
export interface StripSize {
  /** The headline is `beside` the chart, `above` it, or `alone`. */
  readonly form: 'beside' | 'above' | 'alone';
  readonly width: number;
  readonly height: number;
  /** The size of the smallest text, and the largest that the headline may have. */
  readonly text: number;
  readonly headlineText: number;
  readonly headline: { readonly width: number; readonly height: number };
  readonly chart: { readonly width: number; readonly height: number };
}

/** Measures in units of the smallest text. */
const PADDING = { x: 1, y: 1 / 3 };
const CHART = { leastWidth: 26, height: 6 + 1 / 3, lowHeight: 5 };
const HEADLINE = { width: 20, lowWidth: 17, oneLine: 2, twoLines: 4 };

/** A picture keeps at least this height above a strip with a chart. It gives up more for a chart with news. */
const PICTURE_MIN = { usual: 18, news: 13 };

/** The marks of a load that only accompanies a picture. */
const ROUTINE = new Set<UsersMark['kind']>(['start', 'stop', 'rate', 'create', 'edit']);

interface Room {
  readonly width: number;
  readonly text: number;
  /** The width of the controls, which lie beside the chart or the headline. */
  readonly controls?: number;
  /** The strip takes less height. */
  readonly isLow?: boolean;
}

function sized(
  form: StripSize['form'],
  { width, text, controls = 0, isLow }: Room,
  chartHeight: number,
): StripSize {
  const inner = width - 2 * PADDING.x * text;
  const isBeside = form === 'beside';
  const headline = isBeside
    ? { width: (isLow ? HEADLINE.lowWidth : HEADLINE.width) * text, height: chartHeight }
    : {
        width: inner - controls,
        height: (controls > 0 || inner < 36 * text ? HEADLINE.twoLines : HEADLINE.oneLine) * text,
      };
  const chart = {
    width: isBeside ? inner - headline.width - controls : inner,
    height: chartHeight,
  };
  const height = Math.round(chartHeight + (isBeside ? 0 : headline.height) + 2 * PADDING.y * text);
  return {
    form,
    width,
    height,
    text,
    headline,
    chart,
    headlineText: text * (isLow ? 1.45 : isBeside ? 2 : 1.6),
  };
}

/** Returns the size of a strip with a chart. */
export function stripSize(room: Room): StripSize {
  const { text, isLow } = room;
  const beside = sized('beside', room, (isLow ? CHART.lowHeight : CHART.height) * text);
  return beside.chart.width >= CHART.leastWidth * text
    ? beside
    : sized('above', room, CHART.lowHeight * text);
}

/** Returns the size of the strip under a still picture. In a low box, the picture needs the room of the chart. */
export function stripUnder(
  { box, leastText: text }: Place,
  { headline, marks }: UsersAnswer,
): StripSize {
  const isCalm = headline.is === 'good' || headline.is === 'waiting';
  const hasNews = !isCalm || marks.some(({ isOwn, kind }) => isOwn && !ROUTINE.has(kind));
  const room = { width: box.width, text, isLow: true };
  const whole = stripSize(room);
  return box.height - whole.height >= PICTURE_MIN[hasNews ? 'news' : 'usual'] * text
    ? whole
    : sized('alone', room, 0);
}

/** Returns the size of a strip that has a height to itself. */
export function enlargedStrip(width: number, height: number, text: number): StripSize {
  const least = sized('above', { width, text }, 0).height;
  return sized('above', { width, text }, Math.max(CHART.lowHeight * text, height - least));
}
