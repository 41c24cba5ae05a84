import { memo, useMemo } from 'react';
import type { Lecture, LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { PicturePlace, PLACES } from '../../base/draw/Place.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { IsCopied } from '../../base/draw/IsCopied.ts';
import { noteResult } from '../lectures/articleStore.ts';
import type { Moment } from '../lectures/lectureCluster.ts';
import { StepPicture } from '../lectures/pictures/StepPicture.tsx';
import type { Slide } from '../lectures/Slide.ts';
import { pictureWidth } from '../lectures/slideSize.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

const ExperimentPicture = late(
  async () => (await import('../lectures/ExperimentPicture.tsx')).ExperimentPicture,
  Loading,
);

/** Pictures have their narrow arrangement up to this width, px. */
const NARROW_MAX = 698;
/** In a higher room, the parts of a wide picture would drift apart. In the units of a slide. */
const WIDE_HEIGHT_MAX = 760;

/** What a live picture is drawn from. */
export interface Drawing {
  readonly step: LectureStep;
  readonly slide: Slide;
  readonly moment?: Moment | undefined;
  readonly moves: boolean;
}

/** Draws a step's picture as on a wide slide if its labels stay legible, and else as on an upright one. */
export const FittedPicture = memo(function FittedPicture(
  props: Drawing & { readonly lecture: Lecture; readonly room: Size },
) {
  const { step, slide, moment, moves, lecture, room } = props;
  const shrunk = room.width / pictureWidth();
  const isUpright = shrunk * PLACES.slide.leastText < PLACES.page.leastText;
  const scale = isUpright ? 1 : shrunk;
  const box = isUpright
    ? { ...room, width: Math.min(room.width, NARROW_MAX) }
    : { width: pictureWidth(), height: Math.min(WIDE_HEIGHT_MAX, Math.floor(room.height / scale)) };
  const place = useMemo(
    () => ({
      ...PLACES.page,
      leastText: PLACES.page.leastText / scale,
      hasLargeText: !isUpright,
      dropsUnlit: isUpright,
    }),
    [scale, isUpright],
  );
  const traits = 'view' in step ? traitsOf(step) : undefined;
  const isStill = !moves && !traits?.hasControl;
  return (
    <div
      className="reader-drawing"
      data-upright={isUpright || undefined}
      data-still={isStill || undefined}
      style={{ ...box, scale: String(scale) }}
    >
      <PicturePlace value={place}>
        <IsCopied value={isStill}>
          {step.kind === 'experiment' && (
            <ExperimentPicture
              step={step}
              files={lecture.files}
              isAsked={slide.isBefore}
              onResult={(result) => noteResult(step.id, result)}
            />
          )}
          {'do' in step && (
            <StepPicture
              {...{ slide, moment, box }}
              step={'view' in step && traits?.hasPlainRemarks ? { ...step, remarks: {} } : step}
              language={lecture.language}
            />
          )}
        </IsCopied>
      </PicturePlace>
    </div>
  );
});
