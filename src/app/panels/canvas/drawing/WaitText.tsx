import { useCallback, useRef } from 'react';
import type { PodWait } from '../../../../protocol/rows.ts';
import { wholeSeconds } from '../../../base/kit/clock.ts';
import { writeText } from '../../../base/kit/writeText.ts';
import { useMoment } from './MapClock.ts';
import { elapsedShare } from './WaitMark.tsx';

/** ` · 34 s`, ` · 4 m 12 s`, ` · 38%`; '' when the wait is over. */
function textOf(wait: PodWait, now: number): string {
  if (wait.until <= now) return '';
  if (wait.what === 'pull') return ` · ${Math.floor(elapsedShare(wait, now) * 100)}%`;
  return ` · ${wholeSeconds(Math.ceil((wait.until - now) / 1e6))}`;
}

/** Renders the remainder of a wait, updated with the clock. */
export function WaitText({ wait }: { wait: PodWait }) {
  const span = useRef<HTMLSpanElement>(null);
  const write = useCallback(
    (now: number): void => {
      const text = textOf(wait, now);
      if (span.current) writeText(span.current, text);
    },
    [wait],
  );
  useMoment(write);
  return <span ref={span} />;
}

/** Renders a Pod's status with the remainder of its wait. A narrow card has that only in the tooltip. */
export function WaitingStatus({ word, wait }: { word: string; wait: PodWait }) {
  const line = useRef<HTMLSpanElement>(null);
  const write = useCallback(
    (now: number): void => {
      const text = textOf(wait, now);
      if (!line.current || line.current.title === word + text) return;
      line.current.title = word + text;
      writeText(line.current.lastElementChild!, text);
    },
    [word, wait],
  );
  useMoment(write);
  return (
    <span className="fitting w" ref={line}>
      <span className="cut">{word}</span>
      <span />
    </span>
  );
}
