import { useTranslation } from 'react-i18next';
import type { PicturedStep, StepOf } from '../../../../lessons/lecture/Lecture.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { NeighborSlides } from '../../../base/picture/NeighborSlides.ts';
import { RunPicture } from '../../pictures/RunPicture.tsx';
import { LessonText } from '../../curriculum/LessonText.tsx';
import type { Moment } from '../lectureCluster.ts';
import type { Slide } from '../Slide.ts';
import { factsOf } from '../slideFacts.ts';
import { Loading } from '../../../base/kit/Loading.tsx';

interface Props {
  readonly step: PicturedStep | StepOf<'scene'>;
  readonly slide: Slide;
  /** A scene needs none. */
  readonly moment: Moment | undefined;
  readonly language: string;
  readonly box: Size;
  readonly isUpright: boolean;
}

/** Draws the picture of a step, whatever the user has chosen in the page. */
export function StepPicture({ step, slide, moment, language, box, isUpright }: Props) {
  const facts = factsOf(slide);
  if (!facts) return <Loading />;
  if (facts instanceof Error) return <SlideError error={facts.message} />;
  const previous = moment?.previous?.get(slide);
  const other = previous && factsOf(previous);
  const remarks = new Map(
    Object.entries('remarks' in step ? step.remarks : {}).map(([key, text]) => [
      key,
      <LessonText key={key} {...{ text, language }} vars={slide.vars} />,
    ]),
  );
  return (
    <NeighborSlides value={moment?.neighbors}>
      <RunPicture
        {...{ facts, box }}
        other={other instanceof Error ? undefined : other}
        size={isUpright ? 'page' : 'slide'}
        beat={slide.scene?.beat}
        slide={{ cluster: slide.scene ? undefined : moment?.cluster, remarks }}
      />
    </NeighborSlides>
  );
}

/** Says why a slide has no picture. */
export function SlideError({ error, title }: { error: string; title?: string }) {
  const { t } = useTranslation('lecture');
  return (
    <div className="slide-error" role="alert">
      <b>{title ?? t('failed')}</b>
      <pre>{error}</pre>
    </div>
  );
}
