import { late } from '../../base/kit/late.tsx';

/** The line on the cluster's present state, loaded with its first use. */
export const NowText = late(async () => (await import('./NowText.tsx')).NowText);
