import type { Lecture } from '../../../../course/lessons/lecture/Lecture.ts';
import { itemKeyOf } from '../../curriculum/bar/itemKey.ts';
import { StaticReader } from '../../reader/StaticReader.tsx';
import { ReaderBar } from './ReaderBar.tsx';

/** `ReaderPage` for the build, which does not know the window's width. The styles show one of the bars. */
export function StaticReaderPage({ lecture }: { lecture: Lecture }) {
  const itemKey = itemKeyOf('lecture', lecture.id);
  return (
    <div className="reader-page reader-static flex-column">
      <ReaderBar itemKey={itemKey} isNarrow={false} />
      <ReaderBar itemKey={itemKey} isNarrow />
      <StaticReader {...{ lecture, itemKey }} />
    </div>
  );
}
