import { Plus, X } from 'lucide-react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { LECTURE_LIMITS } from '../../../../course/lessons/lecture/Lecture.ts';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { letterOf, OPTIONS_MIN } from '../lectureSource.ts';
import type { SlideChange } from '../operations.ts';
import type { RecordedSlide } from '../Recording.ts';
import { change } from '../strip/slideActions.ts';
import { TextField } from './TextField.tsx';
import { withoutOption } from './withoutOption.ts';

/** The options of a question, its answer and the explanation. */
export function QuestionFields({ slide }: { slide: Extract<RecordedSlide, { kind: 'question' }> }) {
  const { t } = useTranslation('strip');
  const { id, options, answer } = slide;
  const list = useRef<HTMLFieldSetElement>(null);
  const changeOptions = (changed: SlideChange, focused: number): void => {
    flushSync(() => change(id, changed));
    list.current!.querySelectorAll<HTMLElement>('label > input')[focused]?.focus();
  };
  const [refusedIn, setRefusedIn] = useState<RecordedSlide>();
  const remove = (index: number): void => {
    const left = withoutOption(slide, index);
    if (left) changeOptions(left, Math.max(0, index - 1));
    else setRefusedIn(slide);
  };
  return (
    <>
      <fieldset className="recorded-options spaced" ref={list}>
        <legend>{t('question.options')}</legend>
        {[...options.entries()].map(([i, option]) => (
          <div key={`${i} of ${options.length}`} className="flex-row">
            <input
              type="radio"
              name="answer"
              aria-label={t('question.correct', { letter: letterOf(i) })}
              checked={i === answer}
              onChange={() => change(id, { answer: i })}
            />
            <b aria-hidden>{letterOf(i)}</b>
            <TextField
              isInline
              id={id}
              name={`option-${i}`}
              label={t('question.option', { letter: letterOf(i) })}
              value={option}
              changeOf={(typed) => ({ options: options.with(i, typed) })}
            />
            {options.length > OPTIONS_MIN && (
              <IconButton
                icon={X}
                label={t('question.remove', { letter: letterOf(i) })}
                onClick={() => remove(i)}
              />
            )}
          </div>
        ))}
        {options.some((option) => !option.trim()) && (
          <p className="fine-print">{t('question.blank')}</p>
        )}
        {refusedIn === slide && (
          <p className="error-note" role="alert">
            {t('question.isCorrect')}
          </p>
        )}
        {options.length < LECTURE_LIMITS.options && (
          <Button
            size="small"
            icon={Plus}
            onClick={() => changeOptions({ options: [...options, ''] }, options.length)}
          >
            {t('question.add')}
          </Button>
        )}
      </fieldset>
      <TextField
        id={id}
        name="explanation"
        label={t('question.explanation')}
        value={slide.explanation}
        rows={2}
      />
    </>
  );
}
