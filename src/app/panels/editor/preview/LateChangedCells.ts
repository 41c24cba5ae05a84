import { withTexts } from '../../../base/i18n/withTexts.ts';
import { late } from '../../../base/kit/late.tsx';

export const LateChangedCells = late(
  withTexts(
    ['reach'],
    async () => (await import('../../../views/application/reach/ChangedCells.tsx')).ChangedCells,
  ),
);
