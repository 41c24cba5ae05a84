import { memo, useId } from 'react';
import { useTranslation } from 'react-i18next';
import { asksForGuess } from '../../../course/lessons/lecture/outline.ts';
import { splitHeadline } from '../../../course/lessons/lecture/prose.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import { late } from '../../base/kit/late.tsx';
import { WholeNames } from '../../base/kit/RichText.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import { isRecorded } from '../lectures/Deck.ts';
import { isOnCard } from '../lectures/evidence/isOnCard.ts';
import { FurtherReading } from '../lectures/FurtherReading.tsx';
import { linkedStep } from '../lectures/lectureLink.ts';
import { SlideText } from '../lectures/SlideText.tsx';
import { Invitation } from './Invitation.tsx';
import type { Passage } from './passages.ts';
import { figureOf, quotedCommands, taskOf } from './passages.ts';
import { Points } from './Points.tsx';
import { Answer, Options, VoteText } from './questionParts.tsx';
import { useQuestion } from './useQuestion.ts';

const EvidenceCard = late(
  async () => (await import('../lectures/evidence/EvidenceCard.tsx')).EvidenceCard,
);

/** The characters in a line of output. A narrower column scrolls it. */
const COLUMNS = 56;

interface Props {
  readonly passage: Passage;
  readonly language: string;
  readonly itemKey: string;
  readonly isSelected: boolean;
  /** The article pauses at this question. */
  readonly isAsking: boolean;
  /** It is part of an HTML page, which knows neither a guess nor the cluster's answer. */
  readonly isStatic?: boolean;
}

function Verbatim({ passage }: Pick<Props, 'passage'>) {
  const { run, isLastOfStep, cards } = passage;
  const lines = [
    ...quotedCommands(passage)
      .filter((line) => !(run && isLastOfStep && isOnCard(line, run)))
      .map((line) => `$ ${line}`),
    String(run?.hop?.params['message'] ?? ''),
    run?.difference,
  ].filter(Boolean);
  return (
    <>
      {lines.length > 0 && (
        <pre className="pre-wrap">
          <WholeNames text={lines.join('\n')} />
        </pre>
      )}
      {isLastOfStep && run?.drawsCommands && <samp className="sr">{run.output}</samp>}
      {[...cards.entries()].map(([index, card]) => (
        <EvidenceCard key={index} card={card} columns={COLUMNS} />
      ))}
    </>
  );
}

function Remarks({ passage: { written, run }, language }: Pick<Props, 'passage' | 'language'>) {
  const { t } = useTranslation('reader');
  const remarks = Object.entries('remarks' in written ? written.remarks : {});
  if (remarks.length === 0) return null;
  return (
    <ul>
      {remarks.map(([name, text]) => (
        <li key={name}>
          <b translate="no">
            {/^\d+$/.test(name)
              ? (run?.file?.split('\n')[Number(name) - 1]?.trim().replace(/:$/, '') ??
                t('line', { line: name }))
              : name}
          </b>
          {' · '}
          <LessonText {...{ text, language }} vars={run?.vars ?? {}} />
        </li>
      ))}
    </ul>
  );
}

/** The text of one slide. All that the file has appears at once, and the run adds captions and output. */
export const PassageView = memo(function PassageView(props: Props) {
  const { passage, language, isSelected, isAsking, isStatic } = props;
  const { t, i18n } = useTranslation('reader');
  const id = useId();
  const { written, step, slide, run, text, prose } = passage;
  const say = (said: Text) => <LessonText text={said} vars={run?.vars ?? {}} language={language} />;
  const { lang, words } = versionIn(text ?? '', i18n.language, language);
  const [headline, rest] = splitHeadline(words, prose !== undefined);
  const Heading = slide > 0 ? 'h3' : step === 0 && written.kind === 'title' ? 'h1' : 'h2';
  const hasCaption = written.kind === 'scene' ? !written.beat : written.kind === 'do' && !text;
  const body = prose ?? (written.kind === 'title' ? written.about : undefined);
  const question = useQuestion(written);
  const figure = figureOf(passage);
  const task = taskOf(passage);
  return (
    <section
      id={isStatic ? `step=${linkedStep(written.id, slide)}` : undefined}
      className="passage"
      data-id="reader/passage"
      data-step={passage.id}
      data-continues={slide > 0 || undefined}
      data-recorded={isRecorded(written) || undefined}
      aria-current={isSelected || undefined}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the focus selects its picture
      tabIndex={0}
    >
      {asksForGuess(written) && slide > 0 && !isStatic && <Answer {...props} question={question} />}
      <div id={id}>
        {headline && <Heading>{say({ [lang]: headline })}</Heading>}
        {rest && <p>{say({ [lang]: rest })}</p>}
        {body && <p>{say(body)}</p>}
        <VoteText {...props} question={question} />
        {hasCaption && !prose && (
          <p className="passage-caption">
            {run && !run.text ? <SlideText slide={run} language={language} /> : '…'}
          </p>
        )}
      </div>
      {figure && <p className="sr">{say(figure.alt)}</p>}
      {written.kind === 'recap' && <Points points={written.points} language={language} />}
      {written.kind === 'recap' && written.link && (
        <a className="link" href={`./${written.link}`} target="_blank" rel="noreferrer">
          {t('practice')}
        </a>
      )}
      <FurtherReading step={written} language={language} heading={t('reading')} />
      {slide === 0 && <Remarks {...props} />}
      <Verbatim passage={passage} />
      {task && <Invitation {...{ passage, language }} text={task.text} />}
      {isAsking && <Options {...props} question={question} labelledBy={id} />}
    </section>
  );
});
