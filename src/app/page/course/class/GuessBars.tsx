import { CircleCheck } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { GuessCount } from '../../../../course/lessons/class/countGuesses.ts';
import type { Question } from '../../../../course/lessons/class/readQuestions.ts';
import { readQuestions } from '../../../../course/lessons/class/readQuestions.ts';
import { reportMissingPart } from '../../../base/kit/fetchLate.ts';
import { BUILT_IN_COURSE, BUILT_IN_ITEMS } from '../../curriculum/builtInSyllabus.ts';
import { useCourses } from '../../curriculum/courses.ts';
import { itemSource } from '../../curriculum/itemSource.ts';
import { LessonText } from '../../curriculum/LessonText.tsx';
import { allItems } from '../../lectures/class/courseLink.ts';
import './guessBars.css';

/** Files can name any number of options that the question does not have. */
const BARS_MAX = 8;

/** A progress file has only IDs, so the wording comes from the item, if this browser has it. */
function useQuestion({ key, item: itemKey }: GuessCount) {
  const course =
    useCourses().find((one) => allItems(one).some((item) => item.key === itemKey)) ??
    BUILT_IN_COURSE;
  const item =
    BUILT_IN_ITEMS.get(itemKey) ?? allItems(course).find((own) => own.file && own.key === itemKey);
  const [read, setRead] = useState<ReadonlyMap<string, Question>>();
  useEffect(() => {
    if (!item) return;
    itemSource(course, item)
      .then((source) => readQuestions(item.kind, source))
      .then(setRead, (error: unknown) => {
        setRead(new Map());
        reportMissingPart(error);
      });
  }, [course, item]);
  return { item, isLoading: item && !read, question: read?.get(key.slice(itemKey.length)) };
}

/** A question with the number of students who chose each option. */
export function GuessBars({ count, namesItem }: { count: GuessCount; namesItem?: boolean }) {
  const { t } = useTranslation('class');
  const { key, votes, result } = count;
  const { item, isLoading, question } = useQuestion(count);
  if (isLoading) return null;
  const texts = new Map(question?.options.map(({ value, text }) => [value, text]));
  const values = new Set(
    [...texts.keys(), ...votes.keys()].slice(0, BARS_MAX).concat(result ?? []),
  );
  const vars = question?.vars ?? {};
  const most = Math.max(...votes.values());
  return (
    <li className="class-guess" data-id={`guesses/${key}`}>
      {namesItem && item && (
        <p className="subheading">
          <LessonText text={item.title} />
        </p>
      )}
      <p>
        <LessonText text={question?.lead} vars={vars} />{' '}
        {question ? <LessonText text={question.text} vars={vars} /> : key}
      </p>
      <dl>
        {[...values].map((value) => (
          <div key={value} className={value === result ? 'is-result' : undefined}>
            <dt className="flex-row">
              {texts.get(value) ? <LessonText text={texts.get(value)} vars={vars} /> : value}
              {value === result && <CircleCheck size={16} aria-label={t('result')} />}
            </dt>
            <dd>
              <i style={{ width: `${(100 * (votes.get(value) ?? 0)) / most}%` }} />
              <b>{votes.get(value) ?? 0}</b>
            </dd>
          </div>
        ))}
      </dl>
      {result === undefined && <p className="dim">{t('noResult')}</p>}
    </li>
  );
}
