import { useTranslation } from 'react-i18next';
import { mainItems } from '../../../course/lessons/course/itinerary.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { asksForGuess, lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { LANGUAGES } from '../../base/i18n/languages.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { articleFile } from '../../base/link/articleFile.ts';
import { NextButton } from '../curriculum/bar/NextButton.tsx';
import { BUILT_IN_COURSE } from '../curriculum/builtInSyllabus.ts';
import { PassageList } from './PassageList.tsx';
import type { Passage } from './passages.ts';
import { passagesOf } from './passages.ts';
import { PassageView } from './PassageView.tsx';
import { ReadingProgress } from './ReadingProgress.tsx';

interface Props {
  readonly lecture: Lecture;
  readonly itemKey: string;
}

function WithoutPictures({ id }: Pick<Lecture, 'id'>) {
  const { t, i18n } = useTranslation('reader');
  return (
    <p className="reader-needs-scripts">
      {t('needsScripts')}
      {LANGUAGES.filter((other) => other.id !== i18n.language).map(({ id: lang, name }) => (
        <a key={lang} className="language-name" href={articleFile(id, lang)} lang={lang}>
          {name}
        </a>
      ))}
    </p>
  );
}

/** The course page needs scripts, and so do the lessons between two articles. */
function ArticleLinks() {
  const { t, i18n } = useTranslation('reader');
  const items = BUILT_IN_COURSE.chapters
    .flatMap(mainItems)
    .filter(({ kind }) => kind === 'lecture');
  return (
    <nav className="reader-articles" aria-label={t('articles')}>
      <b>{t('articles')}</b>
      {items.map(({ id, title }) => (
        <a key={id} href={articleFile(id, i18n.language)}>
          {plainTitle(title)}
        </a>
      ))}
    </nav>
  );
}

/** What `Reader` shows before any cluster has run, for the build. Answers are folded, so nothing pauses. */
export function StaticReader({ lecture, itemKey }: Props) {
  const { t } = useTranslation('reader');
  const outline = lectureOutline(lecture);
  const passages = passagesOf(outline, undefined);
  function view(passage: Passage, at: number) {
    const asks = asksForGuess(passage.written);
    const text = (
      <PassageView
        {...{ passage, itemKey }}
        language={lecture.language}
        isSelected={at === 0}
        isAsking={asks && passage.slide === 0}
        isStatic
      />
    );
    if (!asks || passage.slide === 0) return text;
    return (
      <details className="reader-answer">
        <summary>{t('showAnswer')}</summary>
        {text}
      </details>
    );
  }
  return (
    <div className="reader-room">
      {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- the keys scroll only what has the focus */}
      <main className="reader-columns" data-static={lecture.id} tabIndex={-1} autoFocus>
        <aside className="reader-pane" aria-label={t('picture')}>
          <header className="flex-row">
            <ReadingProgress lecture={lecture} left={passages} isAtEnd={false} />
          </header>
          <div className="reader-picture">
            <WithoutPictures id={lecture.id} />
          </div>
          <footer />
        </aside>
        <article>
          <PassageList {...{ lecture, outline, passages }}>{view}</PassageList>
          <footer>
            <NextButton itemKey={itemKey} />
            <ArticleLinks />
          </footer>
        </article>
      </main>
    </div>
  );
}
