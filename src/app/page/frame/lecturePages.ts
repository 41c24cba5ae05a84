import { Blank, late } from '../../base/kit/late.tsx';

/** A lecture as slides. */
export const LectureView = late(
  async () => (await import('../recorder/RecordableLectureView.tsx')).RecordableLectureView,
  Blank,
);

/** A lecture as an article. */
export const ReaderPage = late(
  async () => (await import('./reader/ReaderPage.tsx')).ReaderPage,
  Blank,
);
