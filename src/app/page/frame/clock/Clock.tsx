import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { clockParts } from '../../../base/kit/clock.ts';
import { writeText } from '../../../base/kit/writeText.ts';
import { useEveryFrame } from '../../../base/stores/everyFrame.ts';
import { litHop, usePlayback } from '../../../base/stores/playback.ts';
import { readTime, useTime } from '../../../base/stores/timeStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { Reached } from './Reached.tsx';
import './clock.css';
import { ClockFace } from './ClockFace.ts';
import { useLookingBack } from '../../../panels/share/useReplaying.ts';

/** Characters shown of the fractional second, by the smallest unit. */
const DIGITS = { seconds: 0, milliseconds: 4, microseconds: 8 };

interface Props {
  readonly unit?: keyof typeof DIGITS;
  readonly hasSpeed?: boolean;
}

/** Virtual time that is shown: the lit hop's at Story pace, else the cluster's. */
function shownTime(): number {
  const p = usePlayback.getState();
  const hop = litHop(p);
  if (hop && (p.travels || p.lit < p.shown) && useView.getState().pace === 'story') return hop.at;
  return readTime().now;
}

/**
 * Renders the virtual clock. It changes every frame, so a worker draws it. The screen reader text
 * is exact while paused and has whole seconds while running.
 */
export function Clock({ unit = 'microseconds', hasSpeed = true }: Props) {
  const { t } = useTranslation('frame');
  const past = useLookingBack();
  const canvas = useRef<HTMLCanvasElement>(null);
  const text = useRef<HTMLSpanElement>(null);
  const face = useRef<ClockFace>(undefined);
  useEveryFrame();
  const digits = DIGITS[unit];
  useEffect(() => {
    const shown = new ClockFace(canvas.current!);
    face.current = shown;
    return () => shown.end();
  }, []);
  useEffect(() => {
    let shownAt = 0;
    const write = (): void => {
      const us = shownTime();
      face.current!.show(us);
      if (readTime().running && Math.floor(us / 1e6) === Math.floor(shownAt / 1e6)) return;
      if (us === shownAt) return;
      shownAt = us;
      const [seconds, fraction] = clockParts(us);
      writeText(text.current!, seconds + fraction.slice(0, digits));
    };
    write();
    const stops = [useTime.subscribe(write), usePlayback.subscribe(write)];
    return () => stops.forEach((f) => f());
  }, [digits]);
  useEffect(() => {
    face.current?.look(past, digits);
  }, [past, digits]);
  return (
    <time className="clock" aria-label={t('clock')}>
      <canvas className="overlay" ref={canvas} aria-hidden="true" />
      <span translate="no" className="sr" ref={text}>
        --:--:--
      </span>
      {hasSpeed && <Reached />}
    </time>
  );
}
