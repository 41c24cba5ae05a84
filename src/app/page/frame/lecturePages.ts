import { withTexts } from '../../base/i18n/withTexts.ts';
import { Blank, late } from '../../base/kit/late.tsx';
import { DESTINATIONS } from '../../base/link/destinations.ts';

/** A lecture as slides. */
export const LectureView = late(
  withTexts(
    DESTINATIONS.slides.texts,
    async () => (await import('../recorder/RecordableLectureView.tsx')).RecordableLectureView,
  ),
  Blank,
);

/** A lecture as an article. */
export const ReaderPage = late(
  withTexts(
    DESTINATIONS.article.texts,
    async () => (await import('./reader/ReaderPage.tsx')).ReaderPage,
  ),
  Blank,
);
