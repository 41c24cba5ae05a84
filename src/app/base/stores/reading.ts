import { create } from 'zustand';
import { storage } from '../kit/storage.ts';

const KEY = 'kubarium.reading';

/** Factors of the time that a caption stays at Story pace; `none` only waits for the animation. */
export const READING_SPEEDS = { slow: 1.6, normal: 1, fast: 0.6, none: 0 } as const;

/** How the visitor reads the story. */
export interface Reading {
  readonly speed: keyof typeof READING_SPEEDS;
  /** Minor hops share a caption. */
  readonly grouped: boolean;
}

function stored(): Reading {
  const { speed = 'normal', grouped } = (storage.readJson(KEY) ?? {}) as Partial<Reading>;
  return {
    speed: Object.hasOwn(READING_SPEEDS, speed) ? speed : 'normal',
    grouped: grouped !== false,
  };
}

/** The visitor's choice; the browser keeps it. */
export const useReading = create<Reading>(stored);

function keep(reading: Reading): void {
  useReading.setState(reading);
  storage.write(KEY, JSON.stringify(reading));
}

/** Chooses how long a caption stays. */
export function chooseReadingSpeed(speed: Reading['speed']): void {
  keep({ ...useReading.getState(), speed });
}

/** Chooses whether minor hops share a caption. */
export function groupHops(grouped: boolean): void {
  keep({ ...useReading.getState(), grouped });
}
