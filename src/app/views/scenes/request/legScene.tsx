import type { Scene } from '../../../base/stores/Scene.ts';
import { LEG_PICTURES } from '../../traffic/legs/legPictures.ts';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';

/** Returns the scene of one leg of a request. */
export function legScene(leg: keyof typeof LEG_PICTURES, request: WholeRequest): Scene {
  const { Picture, beatsOf } = LEG_PICTURES[leg];
  return {
    kind: 'path',
    beats: beatsOf(request),
    Large: function LegSlide({ beat }) {
      return <Picture {...{ request, beat }} />;
    },
  };
}
