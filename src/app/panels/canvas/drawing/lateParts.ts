import { late } from '../../../base/kit/late.tsx';

// The first screen needs none of these.
export const Counters = late(async () => (await import('./Counters.tsx')).Counters);
export const Countdown = late(async () => (await import('./NodeCountdown.tsx')).NodeCountdown);
export const Fittings = late(async () => (await import('./NodeFittings.tsx')).NodeFittings);
export const Tags = late(async () => (await import('./Tags.tsx')).Tags);

/** Loads them all, for a picture that is copied as soon as it is drawn. */
export async function loadMapParts(): Promise<void> {
  await Promise.all([Counters, Countdown, Fittings, Tags].map((part) => part.prepare()));
}
