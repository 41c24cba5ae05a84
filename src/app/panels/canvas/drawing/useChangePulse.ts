import type { RefObject } from 'react';
import { use, useEffect, useRef } from 'react';
import { prefersLessMotion } from '../../../base/kit/prefersLessMotion.ts';
import { MapClock } from './MapClock.ts';

const PULSE = [
  { boxShadow: '0 0 0 0 currentcolor', opacity: 1 },
  { boxShadow: '0 0 0 4px transparent', opacity: 1 },
];
const PULSE_MS = 300;

/** Pulses a card's border once when its state changes. */
export function useChangePulse(card: RefObject<HTMLElement | null>, state: string): void {
  const { isHurried } = use(MapClock);
  const before = useRef(state);
  useEffect(() => {
    if (before.current === state) return;
    before.current = state;
    if (isHurried?.() || prefersLessMotion()) return;
    card.current?.animate(PULSE, PULSE_MS);
  }, [card, state, isHurried]);
}
