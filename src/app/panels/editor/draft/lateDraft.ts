import { withTexts } from '../../../base/i18n/withTexts.ts';
import { late } from '../../../base/kit/late.tsx';

const load = withTexts(['draft'], () => import('./Drafting.tsx'));

export const LateDrafting = late(async () => (await load()).Drafting);
export const LateDraftCaption = late(async () => (await load()).DraftCaption);
