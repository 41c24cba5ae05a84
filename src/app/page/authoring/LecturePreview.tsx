import { Play } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Lecture, LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import {
  lectureOutline,
  lectureSections,
  secondsOf,
} from '../../../course/lessons/lecture/outline.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { clockOf } from '../lectures/clockOf.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { Button } from '../../base/kit/Button.tsx';

/** Returns the texts that a step shows after its first one. */
function laterTexts(step: LectureStep): readonly Text[] {
  if (step.kind === 'recap') return step.points;
  const hops = step.kind === 'do' ? (step.hops ?? []).map((h) => h.text ?? `\`${h.hop}\``) : [];
  const last = 'after' in step ? step.after : 'about' in step ? step.about : undefined;
  return last ? [...hops, last] : hops;
}

function proseOf(step: LectureStep): readonly Text[] {
  return [step.prose ?? [], (step.kind === 'question' && step.explanation) || []].flat();
}

interface Props {
  readonly lecture: Lecture;
  readonly onTry: (step: number) => void;
}

/** All texts of a lecture in their order, with the planned times. Each step can be played. */
export function LecturePreview({ lecture, onTry }: Props) {
  const { t } = useTranslation(['lecture', 'lessons']);
  const say = (text: Text | undefined) => <LessonText text={text} language={lecture.language} />;
  const sections = lectureSections(lecture);
  return (
    <>
      <h3 className="heading">{say(lecture.title)}</h3>
      <p>{say(lecture.about)}</p>
      <p className="dim">
        {t('minutes', { minutes: Math.ceil(secondsOf(lecture.chapters) / 60) })}
      </p>
      <ol>
        {lectureOutline(lecture).map(({ step, section, begins }, i) => (
          <li key={step.id}>
            <h4 className="flex-spread">
              <span>
                {clockOf(begins)} · {say(sections[section]!.title)} · {t(`kind.${step.kind}`)}
              </span>
              <Button icon={Play} data-id="editor/try" onClick={() => onTry(i)}>
                {t('lessons:editor.try')}
              </Button>
            </h4>
            <p>
              {say(step.text)}{' '}
              {step.kind === 'question' &&
                step.options.map((o) => (
                  <span key={o.value} className="option">
                    {say(o.text ?? o.value)}
                  </span>
                ))}
            </p>
            {[...[...laterTexts(step), ...proseOf(step)].entries()].map(([n, text]) => (
              <p key={n}>{say(text)}</p>
            ))}
            {(['notes', 'ask'] as const).map(
              (field) =>
                step[field] && (
                  <p key={field} className="dim">
                    <b>{t(field)}</b> {say(step[field])}
                  </p>
                ),
            )}
          </li>
        ))}
      </ol>
    </>
  );
}
