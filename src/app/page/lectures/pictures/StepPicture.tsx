import { useTranslation } from 'react-i18next';
import type { PicturedStep, StepOf } from '../../../../course/lessons/lecture/Lecture.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { NeighborSlides } from '../../../base/picture/NeighborSlides.ts';
import { RunPicture } from '../../pictures/RunPicture.tsx';
import { LessonText } from '../../curriculum/LessonText.tsx';
import type { Moment } from '../lectureCluster.ts';
import type { LivePicture } from '../live/LivePicture.ts';
import type { Slide } from '../Slide.ts';
import { factsOf } from '../slideFacts.ts';
import { Loading } from '../../../base/kit/Loading.tsx';

interface Props {
  readonly step: PicturedStep | StepOf<'scene'>;
  readonly slide: Slide;
  /** A scene needs none. */
  readonly moment?: Moment | undefined;
  readonly language: string;
  readonly box: Size;
  /** What a live slide draws in place of its own moment. */
  readonly live?: LivePicture | undefined;
}

/** Draws the picture of a step, whatever the user has chosen in the page. */
export function StepPicture({ step, slide, moment, language, box, live }: Props) {
  const facts = live?.facts ?? factsOf(slide);
  if (!facts) return <Loading />;
  if (facts instanceof Error) return <SlideError error={facts.message} />;
  const previous = moment?.previous?.get(slide);
  const other = previous && factsOf(previous);
  const isOwn = live?.isAsOnSlide ?? true;
  const remarks = new Map(
    Object.entries(isOwn && 'remarks' in step ? step.remarks : {}).map(([key, text]) => [
      key,
      <LessonText key={key} {...{ text, language }} vars={slide.vars} />,
    ]),
  );
  return (
    <NeighborSlides value={live ? live.neighbors : moment?.neighbors}>
      <RunPicture
        {...{ facts, box }}
        other={live ? live.other : other instanceof Error ? undefined : other}
        beat={isOwn ? slide.scene?.beat : undefined}
        slide={{ remarks }}
        isLive={live !== undefined}
      />
    </NeighborSlides>
  );
}

/** Draws the live picture of a slide that has none of its own. */
export function LiveDrawing({ live, box }: Pick<Props, 'box'> & { live: LivePicture }) {
  const { facts, other } = live;
  return <RunPicture {...{ facts, other, box }} slide={{ remarks: new Map() }} isLive />;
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
