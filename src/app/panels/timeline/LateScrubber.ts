import { late } from '../../base/kit/late.tsx';

/** The time slider, loaded with its first use. */
export const LateScrubber = late(async () => (await import('./Scrubber.tsx')).Scrubber);
