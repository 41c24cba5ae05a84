import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { articleFile } from '../../base/link/articleFile.ts';
import { noteStep } from '../curriculum/bar/place.ts';
import { NextButton } from '../curriculum/bar/NextButton.tsx';
import { addProgress } from '../curriculum/progress.ts';
import type { Article } from '../lectures/articleStore.ts';
import { useRehearsed } from '../lectures/articleStore.ts';
import { writeSlideUrl } from '../lectures/lectureLink.ts';
import { passagesOf } from './passages.ts';
import { PassageList } from './PassageList.tsx';
import { PassageView } from './PassageView.tsx';
import { PicturePane } from './PicturePane.tsx';
import { ReadingProgress } from './ReadingProgress.tsx';
import { setCanonicalUrl } from './staticPage.ts';
import { useIsUnanswered } from './useIsUnanswered.ts';
import { useReadingLine } from './useReadingLine.ts';
import './reader.css';

/** Browsers limit how often a URL may change, so a passage that only scrolls by is not recorded, ms. */
const REST_MS = 150;

interface Props {
  readonly article: Article;
  /** The lecture's key in the progress. */
  readonly itemKey: string;
}

/** A lecture as an article, beside the picture of its selected passage. */
export function Reader({ article: { entry, place }, itemKey }: Props) {
  const { lecture } = entry;
  const outline = useMemo(() => lectureOutline(lecture), [lecture]);
  const rehearsed = useRehearsed();
  const all = useMemo(() => passagesOf(outline, rehearsed), [outline, rehearsed]);
  const isUnanswered = useIsUnanswered();
  const pause = all.findIndex((passage) => isUnanswered(passage, itemKey));
  const passages = pause < 0 ? all : all.slice(0, pause + 1);
  const index = passages.findLastIndex(
    ({ step, slide }) => step === place.step && slide <= place.slide,
  );
  const scroller = useReadingLine(passages, index);
  const { id } = outline[place.step]!.step;
  useEffect(() => {
    const leaving = new AbortController();
    const stop = pageClock.after(REST_MS, () => {
      void writeSlideUrl(entry, id, place.slide, leaving.signal);
      noteStep(itemKey, id);
    });
    return () => {
      leaving.abort();
      stop();
    };
  }, [entry, itemKey, id, place.slide]);
  const { language } = useTranslation('reader').i18n;
  // Only a built-in lecture opens without its file, and has an HTML page.
  const page = entry.source === undefined ? articleFile(entry.name, language) : undefined;
  useEffect(() => {
    return page === undefined ? undefined : setCanonicalUrl(page);
  }, [page]);
  const isAtEnd = pause < 0 && place.step === outline.length - 1;
  useEffect(() => {
    if (isAtEnd) addProgress({ seen: [itemKey] });
  }, [isAtEnd, itemKey]);
  return (
    <div className="reader-room">
      <main className="reader-columns" ref={scroller} tabIndex={-1}>
        <PicturePane {...{ lecture, passages, index }}>
          <ReadingProgress {...{ lecture, isAtEnd }} left={all.slice(index)} />
        </PicturePane>
        <article>
          <PassageList {...{ lecture, outline, passages }}>
            {(passage, at) => (
              <PassageView
                {...{ passage, itemKey }}
                language={lecture.language}
                isSelected={at === index}
                isAsking={at === pause}
              />
            )}
          </PassageList>
          {/* In a tall window, Next can be pressed before the last step has reached the line. */}
          <footer
            onClickCapture={({ target, currentTarget }) =>
              target !== currentTarget && addProgress({ seen: [itemKey] })
            }
          >
            {pause < 0 && <NextButton itemKey={itemKey} />}
          </footer>
        </article>
      </main>
    </div>
  );
}
