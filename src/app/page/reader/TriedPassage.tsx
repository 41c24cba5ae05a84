import { useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useResultPlace } from '../../base/stores/lessonStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { itemKeyOf } from '../curriculum/bar/itemKey.ts';
import { useArticle } from '../lectures/articleStore.ts';
import { traitsOf } from '../pictures/pictureTable.ts';
import { taskOf } from './passages.ts';
import { PassageView } from './PassageView.tsx';
import { selectedPassages } from './selectedPassages.ts';
import { triedCommand } from './triedCommand.ts';
import { TriedFigure } from './TriedFigure.tsx';
import { TriedTask } from './TriedTask.tsx';
import { useIsUnanswered } from './useIsUnanswered.ts';
import './triedPassage.css';

/** The passage that its reader tries, in the place of a lesson's task. */
export function TriedPassage() {
  const { t } = useTranslation('reader');
  const article = useArticle();
  const place = useResultPlace();
  const clicks = useView((s) => s.viewClicks);
  const [firstClicks] = useState(clicks);
  const isUnanswered = useIsUnanswered();
  // An answer takes over the focus from the option that was chosen here.
  const [firstPlace] = useState(article?.place);
  if (!article) return null;
  const itemKey = itemKeyOf('lecture', article.entry.name);
  const { language } = article.entry.lecture;
  const { read, next = read, pictured = read } = selectedPassages(article);
  const { written: step, run } = pictured;
  const figure = run && 'view' in step && traitsOf(step).hasNoView && (
    <TriedFigure {...{ step, run, language }} />
  );
  const cover = place && clicks === firstClicks && createPortal(figure, place);
  const task = taskOf(read);
  if (task && run)
    return (
      <>
        <TriedTask {...{ task, step, language, next }} vars={run.vars} />
        {cover}
      </>
    );
  return (
    <article className="tried-passage" data-id="reader/tried">
      <PassageView
        passage={read}
        language={language}
        itemKey={itemKey}
        isSelected={article.place !== firstPlace}
        isAsking={isUnanswered(read, itemKey)}
      />
      {run && 'do' in step && triedCommand(step, run).line !== '' && (
        <p>{t(step.choices?.forwards ? 'pressEnterToForward' : 'pressEnter')}</p>
      )}
      {cover}
    </article>
  );
}
