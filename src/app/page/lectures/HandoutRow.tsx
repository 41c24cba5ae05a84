import { useTranslation } from 'react-i18next';
import type { StepOf } from '../../../course/lessons/lecture/Lecture.ts';
import { fitOnPaper, PAPER_WIDTH } from './printedPicture.ts';
import { useMedia } from '../../base/kit/useMedia.ts';
import { lectureSections, slideNumber } from '../../../course/lessons/lecture/outline.ts';
import { WholeNames } from '../../base/kit/RichText.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import type { Deck } from './Deck.ts';
import { isRecorded, SLIDE } from './Deck.ts';
import { EvidenceCard } from './evidence/EvidenceCard.tsx';
import type { Photo, Print } from './photograph.tsx';
import { Figure } from './pictures/Figure.tsx';
import { printedCommands, printedFiles } from './printedActions.ts';
import { Copy } from './SlideCopy.tsx';
import { type SlideProps, SlideText } from './SlideText.tsx';
import { StepProse } from './StepProse.tsx';
import { withoutAnswer } from './tellingSlide.ts';
import { isProse } from './textShape.ts';

/** The characters of output that fit across a page. */
const PAPER_COLUMNS = 112;

/** A whole slide at the width of the paper. */
export function PrintedSlide({ photo }: { photo: Photo }) {
  return (
    <div className="slide-copy surface">
      <div style={SLIDE}>
        <Copy of={photo.element} className="lecture-slide" />
      </div>
    </div>
  );
}

/** The picture of a slide, as large as its labels need. */
function PrintedPicture({ print }: { print: Print }) {
  const { rect, size, element } = print;
  const { scale } = fitOnPaper(
    print,
    PAPER_WIDTH / (useMedia('screen and (max-width: 720px)') ? 2 : 1),
  );
  const translate = `${-rect.x * scale}px ${-rect.y * scale}px`;
  return (
    <div className="slide-copy" style={{ width: rect.w * scale, height: rect.h * scale }}>
      <div style={{ ...size, scale: `${scale}`, translate }}>
        <Copy of={element} className="lecture-slide" />
      </div>
    </div>
  );
}

function Options({ step, slide, language }: SlideProps & { step: StepOf<'question'> }) {
  const { t } = useTranslation('lecture');
  const { answer, vars } = slide;
  const wording = (value: string) => {
    const text = step.options.find((option) => option.value === value)?.text;
    return text ? <LessonText {...{ text, vars, language }} /> : value;
  };
  return (
    <>
      {step.options.map(({ value }, index) => (
        <p key={value}>
          {'ABCD'[index]}. {wording(value)}
        </p>
      ))}
      {answer !== undefined && (
        <p>
          {t(step.answer === undefined ? 'answer' : 'markedAnswer')} <b>{wording(answer)}</b>
        </p>
      )}
    </>
  );
}

/** A step in the short handout: one picture, with its text beside it in a size for reading. */
export function HandoutRow({ lecture, outline, photo }: Deck & { photo: Photo }) {
  const { language, files } = lecture;
  const entry = outline[photo.step]!;
  const slide = photo.slides[photo.slide]!;
  const { step = entry.step } = slide;
  const text = <LessonText text={step.text} vars={slide.vars} language={language} />;
  const proseOf = (chosen: readonly number[]) => (
    <StepProse {...{ step, chosen, language }} slides={photo.slides} />
  );
  // A question's explanation is printed only with its answer.
  const prose = proseOf([...withoutAnswer(step, photo.slides).keys()]);
  const figure = 'figure' in step && step.figure && (
    <Figure figure={step.figure} {...{ files, language }} isPrinted />
  );
  if (step.kind === 'recap')
    return (
      <>
        <PrintedSlide photo={photo} />
        {prose}
      </>
    );
  if (step.kind === 'experiment')
    return (
      <>
        <PrintedPicture print={photo.print!} />
        {prose}
      </>
    );
  if (step.kind === 'title')
    return (
      <>
        <h2>
          {text}{' '}
          <small className="dim">
            <LessonText text={step.about} language={language} />
          </small>
        </h2>
        <div className="handout-row">
          {figure}
          <div>{prose}</div>
        </div>
      </>
    );
  const commands = printedCommands(step, slide);
  return (
    <div className="handout-row">
      {figure || <PrintedPicture print={photo.print!} />}
      <div>
        <p className="dim">
          <LessonText text={lectureSections(lecture)[entry.section]!.title} language={language} /> ·{' '}
          {slideNumber(entry, photo.slide)} / {outline.at(-1)!.last}
        </p>
        <p
          data-recorded={isRecorded(step) || undefined}
          data-prose={isProse(step.text) || undefined}
        >
          {text}
        </p>
        {prose}
        {step.kind === 'question' && <Options {...{ step, slide, language }} />}
        {commands.length > 0 && (
          <pre className="pre-wrap">
            <WholeNames text={commands.join('\n')} />
          </pre>
        )}
        {slide.text !== step.text && (
          <p data-recorded={isRecorded(step) || undefined} data-prose>
            <SlideText slide={slide} language={language} />
          </p>
        )}
        {slide.answer !== undefined && proseOf([photo.slide])}
      </div>
      {printedFiles(step, files).map((file) => (
        <figure key={file.id} className="handout-file" translate="no">
          <figcaption>{file.name}</figcaption>
          <pre className="pre-wrap">{file.text.trimEnd()}</pre>
        </figure>
      ))}
      {slide.evidence?.map(
        (card) =>
          !card.isPending && <EvidenceCard key={card.is} card={card} columns={PAPER_COLUMNS} />,
      )}
    </div>
  );
}
