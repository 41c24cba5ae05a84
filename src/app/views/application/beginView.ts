import { readPicture } from './readPicture.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';
import type { PictureSource } from '../../base/picture/PictureEntry.ts';

/** Finishes reading a view at the end of a run, whose time it gets in µs. */
export type FinishView = (at: number) => Promise<ViewFacts>;

/** Starts to read a view as a lecture does. An experiment shows its files itself, so the view reads none. */
export async function beginView({
  picture,
  order,
}: Pick<PictureSource, 'picture' | 'order'>): Promise<FinishView> {
  const reading = await readPicture(picture, order, async () => '');
  return async (at) => ({ ...(await reading.finish({})).after, at });
}
