import { itemKeyOf } from '../curriculum/bar/itemKey.ts';
import { useArticle } from '../lectures/articleStore.ts';
import { PassageView } from './PassageView.tsx';
import { selectedPassages } from './selectedPassages.ts';
import './triedPassage.css';

/** The passage that its reader tries, in the place of a lesson's task. */
export function TriedPassage() {
  const article = useArticle();
  if (!article) return null;
  return (
    <article className="tried-passage" data-id="reader/tried">
      <PassageView
        passage={selectedPassages(article).read}
        language={article.entry.lecture.language}
        itemKey={itemKeyOf('lecture', article.entry.name)}
        isSelected={false}
        isAsking={false}
      />
    </article>
  );
}
