import { late } from '../../../base/kit/late.tsx';

/** Both load together, so that the caption is there with the first draft. */
const load = () => Promise.all([import('./Drafting.tsx'), import('./DraftCaption.tsx')]);

export const LateDrafting = late(async () => (await load())[0].Drafting);
export const LateDraftCaption = late(async () => (await load())[1].DraftCaption);
export const LateDraftText = late(async () => (await load())[1].DraftText);
