import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import { LEG_PICTURES } from '../../traffic/legs/legPictures.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';

/** Returns the drawing of the leg before or after the Service. */
export function drawingOfLeg(leg: keyof typeof LEG_PICTURES) {
  const { Picture } = LEG_PICTURES[leg];
  return function RunLeg({ facts, beat }: SceneProps<WholeRequest>) {
    return <Picture request={facts} beat={beat} />;
  };
}
