import { Play } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Lesson, Text } from '../../../course/lessons/Lesson.ts';
import { checkLabel } from '../lessons/conditionTexts.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { solutionLines } from '../lessons/solutionLines.ts';
import { Button } from '../../base/kit/Button.tsx';

/** All texts of a lesson in the order in which a learner gets them. Each task can be played. */
export function LessonPreview({
  lesson,
  onTry,
}: {
  lesson: Lesson;
  onTry: (task: number) => void;
}) {
  const { t } = useTranslation('lessons');
  const say = (text: Text | undefined) => <LessonText text={text} language={lesson.language} />;
  return (
    <>
      <h3 className="heading">{say(lesson.title)}</h3>
      <p>{say(lesson.about)}</p>
      <p className="dim">{lesson.domains.map((d) => t(`domain.${d}`)).join(' · ')}</p>
      <ol>
        {lesson.tasks.map((task, i) => (
          <li key={task.id}>
            <h4 className="flex-spread">
              {t('task', { n: i + 1 })}
              <Button icon={Play} data-id="editor/try" onClick={() => onTry(i)}>
                {t('editor.try')}
              </Button>
            </h4>
            <p>{say(task.text)}</p>
            {task.question && (
              <p>
                <b>{t('predict')}</b> {say(task.question.text)}{' '}
                {task.question.options.map((o) => (
                  <span key={o.value} className="option">
                    {say(o.text ?? o.value)}
                  </span>
                ))}
              </p>
            )}
            {task.check.map((check, n) => (
              <p key={n}>
                <b>{t('condition', { n: n + 1 })}</b> {say(checkLabel(check, t))}
              </p>
            ))}
            {task.hints.map((hint, n) => (
              <p key={n}>
                <b>{t('hint.label', { n: n + 1 })}</b> {say(hint)}
              </p>
            ))}
            {task.solution.length > 0 && (
              <pre className="code-block">{solutionLines(task, lesson, t).join('\n')}</pre>
            )}
            <p>
              <b>{t('done')}</b> {say(task.after)}
            </p>
          </li>
        ))}
      </ol>
    </>
  );
}
