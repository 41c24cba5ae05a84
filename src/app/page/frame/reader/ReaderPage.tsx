import { useTranslation } from 'react-i18next';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { NARROW, useMedia } from '../../../base/kit/useMedia.ts';
import { usePageTitle } from '../../../base/kit/usePageTitle.ts';
import { itemKeyOf } from '../../curriculum/bar/itemKey.ts';
import { useArticle } from '../../lectures/articleStore.ts';
import { ReaderBar } from './ReaderBar.tsx';
import { Reader } from '../../reader/Reader.tsx';
import './readerPage.css';

/** The page of a lecture that is read as an article. */
export function ReaderPage() {
  const article = useArticle();
  const isNarrow = useMedia(NARROW);
  // The title follows the language.
  useTranslation('frame');
  usePageTitle(article && plainTitle(article.entry.lecture.title));
  if (!article) return null;
  const itemKey = itemKeyOf('lecture', article.entry.name);
  return (
    <div className="reader-page flex-column" data-id="reader">
      <ReaderBar {...{ itemKey, isNarrow }} />
      <Reader key={itemKey} {...{ article, itemKey }} />
    </div>
  );
}
