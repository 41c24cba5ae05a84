import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useAwaitedContent } from '../../base/kit/drawn.ts';
import type { LectureStep, StepOf } from '../../../course/lessons/lecture/Lecture.ts';
import { PicturePlace, PLACES } from '../../base/draw/Place.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import { WholeNames } from '../../base/kit/RichText.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import type { LiveSlideState } from './live/liveSlideStore.ts';
import type { Deck, DrawnSlide } from './Deck.ts';
import { isRecorded, needsCluster } from './Deck.ts';
import { isOnCard } from './evidence/isOnCard.ts';
import { LiveDrawing, SlideError, StepPicture } from './pictures/StepPicture.tsx';
import type { Slide } from './Slide.ts';
import { Cover } from './pictures/Cover.tsx';
import { SlideFigure } from './pictures/SlideFigure.tsx';
import { isUpright, pictureHeight, pictureWidth } from './slideSize.ts';
import { type SlideProps, SlideText } from './SlideText.tsx';
import { extraLines, isProse } from './textShape.ts';
import { RecapSlide, TitleSlide } from './TitleSlide.tsx';
import { commandsOf } from './commandsOf.ts';
import { traitsOf } from '../pictures/pictureTable.ts';
import './slideFigure.css';
import './slideQuestion.css';

const ExperimentPicture = late(
  async () => (await import('./ExperimentPicture.tsx')).ExperimentPicture,
  Loading,
);
const PictureWithEvidence = late(
  async () => (await import('./evidence/PictureWithEvidence.tsx')).PictureWithEvidence,
  Loading,
);

/** The factors by which the type of a text shrinks, until it fits. */
const SHRINKING = [1, 0.92, 0.84, 0.76, 0.68, 0.6];
const COMMANDS_MAX = 2;
/** The type size of the text below a heading, px, and its line height. */
const BODY = { wide: 26, upright: 17, line: 1.32 };

/** Returns a ref for an element whose type becomes as much smaller as its box needs. */
function useFitting<Box extends HTMLElement>() {
  const box = useRef<Box>(null);
  useLayoutEffect(() => {
    const element = box.current!;
    for (const factor of SHRINKING) {
      element.style.setProperty('--fit', String(factor));
      if (element.scrollHeight <= element.clientHeight + 1) return;
    }
  });
  return box;
}

function Fitted({ children }: { children: ReactNode }) {
  const box = useFitting<HTMLDivElement>();
  return (
    <div className="slide-words fills" ref={box}>
      {children}
    </div>
  );
}

function Choices({ step, slide, language }: SlideProps & { step: StepOf<'question'> }) {
  const { t } = useTranslation('lecture');
  const { answer, vars } = slide;
  const box = useFitting<HTMLOListElement>();
  const isOther = answer !== undefined && step.options.every((o) => o.value !== answer);
  const options = isOther ? [...step.options, { value: answer, text: undefined }] : step.options;
  return (
    <ol ref={box} className="slide-choices" data-answered={answer !== undefined || undefined}>
      {options.map(({ value, text }, i) => (
        <li
          key={value}
          className="flex-row"
          data-id={`choice/${value}`}
          data-right={value === answer || undefined}
        >
          {value === answer ? (
            <Mark name="ready" size={48} />
          ) : (
            <i className="centring" aria-hidden>
              {'ABCDE'[i]}
            </i>
          )}
          {value === answer && (
            <span className="sr">{t(step.answer === undefined ? 'answer' : 'markedAnswer')}</span>
          )}
          {text ? <LessonText {...{ text, vars, language }} /> : value}
        </li>
      ))}
    </ol>
  );
}

function FigureSlide({ step, lecture }: Pick<DrawnSlide, 'lecture'> & { step: StepOf<'figure'> }) {
  const { files, language } = lecture;
  return (
    <div className="slide slide-figure flex-column fills">
      <SlideFigure figure={step.figure} {...{ files, language }} />
      <Fitted>
        <h1 data-id="caption" aria-live="polite" data-prose={isProse(step.text) || undefined}>
          <LessonText text={step.text} language={language} />
        </h1>
      </Fitted>
    </div>
  );
}

/** The line of verbatim text below the sentence: a hop's message, or the commands of the step. */
function verbatimOf(step: LectureStep, slide: Slide, isOnly: boolean): string {
  const message = String(slide.hop?.params['message'] ?? '');
  if ('command' in step && step.command && !isOnCard(step.command, slide))
    return `$ ${step.command}\n${message}`.trim();
  if (slide.hop) return message;
  if (step.kind !== 'do' || traitsOf(step).drawsCommands || !(isOnly || slide.isBefore)) return '';
  const commands = commandsOf(step, slide).filter((line) => !isOnCard(line, slide));
  return commands.length > COMMANDS_MAX ? '' : commands.map((line) => `$ ${line}`).join('\n');
}

interface ViewProps extends DrawnSlide {
  /** The cluster is not at the slide's moment. The slide's photograph, if any, has its picture. */
  readonly away?: { readonly photo: Element | undefined } | undefined;
  /** Takes the place of the picture, so that a preview needs no cluster. */
  readonly picture?: ReactNode;
  /** Is set while the slide is live. */
  readonly live?: LiveSlideState | undefined;
}

function Parts({ lecture, outline, shown, size, away, picture, hidesCards, live }: ViewProps) {
  const { t } = useTranslation('lecture');
  const [box, setBox] = useState<HTMLElement | null>(null);
  const pictureRef = useAwaitedContent(setBox);
  const { language } = lecture;
  const { step: written } = outline[shown.step]!;
  const slide = shown.slides[shown.slide]!;
  const { step = written } = slide;
  // Earlier output would contradict a cluster that has changed.
  const hasCards = !hidesCards && live?.picture?.isAsOnSlide !== false && !live?.hasEditor;
  const cards = useMemo(
    () => (slide.evidence ?? []).filter((card) => hasCards && !card.isOffSlide),
    [slide.evidence, hasCards],
  );
  if (step.kind === 'title')
    return <TitleSlide {...{ step, lecture }} isFirst={shown.step === 0} />;
  if (step.kind === 'recap') return <RecapSlide step={step} language={language} />;
  if (step.kind === 'figure') return <FigureSlide {...{ step, lecture }} />;
  if (step.kind === 'experiment')
    return (
      <div className="slide slide-experiment flex-column fills">
        <Fitted>
          <h1 aria-live="polite" data-prose={isProse(slide.text) || undefined}>
            <SlideText slide={slide} language={language} />
          </h1>
        </Fitted>
        {picture ?? (
          <ExperimentPicture
            key={step.id}
            isAsked={slide.isBefore}
            step={step}
            files={lecture.files}
          />
        )}
      </div>
    );
  const verbatim = slide.difference
    ? `${t('differs')} ${slide.difference}`
    : verbatimOf(step, slide, shown.slides.length === 1);
  const hasLines = isRecorded(step) && typeof step.text === 'string' && step.text.includes('\n');
  const below =
    step.kind === 'question' ? 'choices' : verbatim || hasLines ? 'commands' : undefined;
  const type = isUpright(size) ? BODY.upright : BODY.wide;
  const extra = Math.round(extraLines(step, pictureWidth(size) / type) * type * BODY.line);
  const height =
    pictureHeight(below, size, step.kind === 'question' ? step.options.length : 0) - extra;
  const isExplained = extra > 0 && slide.text !== step.text;
  const isReduced = cards.length > 0 || extra > 0 || live?.hasEditor;
  const isAway = away !== undefined && needsCluster(step);
  const copied = isAway && away.photo?.querySelector('.slide-picture');
  const isDrawn = !isAway && slide.error === undefined;
  const room = { width: pictureWidth(size, live?.hasEditor), height };
  const draw = (own: Size): ReactNode =>
    picture ?? (
      <StepPicture
        {...{ step, slide, language }}
        box={own}
        moment={shown.view}
        live={live?.picture}
      />
    );
  return (
    <div className={`slide flex-column fills ${below ? '' : 'tall'}`}>
      <div className="slide-picture" style={live?.hasEditor ? room : { height }} ref={pictureRef}>
        {slide.error !== undefined && <SlideError error={slide.error} />}
        {slide.error === undefined && (
          <Cover key={`${shown.step}.${shown.slide}`} copy={copied || undefined} box={box} />
        )}
        {isDrawn && !isReduced && draw(room)}
        {isDrawn && isReduced && (
          <PictureWithEvidence
            step={live?.picture?.facts.picture ?? step}
            cards={cards}
            box={room}
            isUpright={isUpright(size)}
          >
            {draw}
          </PictureWithEvidence>
        )}
      </div>
      <Fitted>
        {slide.scene && !slide.text && (
          <p className="slide-topic">
            <LessonText text={step.text} vars={slide.vars} language={language} />
            {shown.slides.length > 1 && (
              <span>
                {shown.slide + 1}/{shown.slides.length}
              </span>
            )}
          </p>
        )}
        {isExplained && (
          <p className="slide-asked cut">
            <LessonText text={step.text} vars={slide.vars} language={language} />
          </p>
        )}
        <h1
          data-id="caption"
          data-prose={isExplained || isProse(slide.text) || undefined}
          aria-live="polite"
          data-recorded={isRecorded(step) || undefined}
        >
          <SlideText slide={slide} language={language} />
        </h1>
        {verbatim !== '' && (
          <pre>
            <WholeNames text={verbatim} />
          </pre>
        )}
      </Fitted>
      {step.kind === 'question' && step.after && slide.answer !== undefined && !isExplained && (
        <p className="slide-question cut">
          <LessonText text={step.text} vars={slide.vars} language={language} />
        </p>
      )}
      {step.kind === 'question' && <Choices {...{ step, slide, language }} />}
    </div>
  );
}

/** The live picture of a slide that has no picture of the cluster. */
function LiveOnly({
  size,
  live: { hasEditor, picture },
}: Pick<Deck, 'size'> & { live: LiveSlideState }) {
  const box = { width: pictureWidth(size, hasEditor), height: pictureHeight(undefined, size) };
  return (
    <div className="slide tall flex-column fills">
      <div className="slide-picture" style={hasEditor ? box : { height: box.height }}>
        {picture && <LiveDrawing live={picture} box={box} />}
      </div>
    </div>
  );
}

/** Draws a slide: its picture, its sentence and a question's choices. */
export function SlideView(props: ViewProps) {
  const { live } = props;
  const wide = live?.picture?.hasActed ? 'demo' : 'slide';
  return (
    <PicturePlace value={PLACES[isUpright(props.size) ? 'uprightSlide' : wide]}>
      {live?.picture && !live.follower?.hasOwn ? (
        <LiveOnly {...props} live={live} />
      ) : (
        <Parts {...props} />
      )}
    </PicturePlace>
  );
}
