import type { PicturedStep } from '../../../../../lessons/lecture/Lecture.ts';
import type { Size } from '../../../../base/kit/geometry.ts';
import type { Slide } from '../Slide.ts';

/** The input of a picture that draws a view of the page. */
export interface ViewProps {
  /** Its variables are filled in. */
  readonly step: PicturedStep;
  readonly slide: Slide;
  readonly box: Size;
}
