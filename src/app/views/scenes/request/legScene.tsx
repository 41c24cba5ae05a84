import type { SendOrder } from '../../../../protocol/orders.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { LEG_PICTURES } from '../../traffic/legs/legPictures.ts';
import { readLeg } from './readRequest.ts';

/** Returns the scene of one leg, for the newest command's last request that has it. */
export async function legScene(
  order: SendOrder,
  leg: keyof typeof LEG_PICTURES,
): Promise<Scene | undefined> {
  const request = await readLeg(order, leg);
  if (!request) return undefined;
  const { Picture, beatsOf } = LEG_PICTURES[leg];
  return {
    kind: 'path',
    beats: beatsOf(request),
    Large: function LegSlide({ beat }) {
      return <Picture {...{ request, beat }} />;
    },
  };
}
