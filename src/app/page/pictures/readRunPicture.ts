import { fill, type Variables } from '../../../lessons/variables.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { questionKey } from '../../base/session/keptAnswers.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import type { Picture, PictureFacts, PictureSource } from '../../base/picture/PictureEntry.ts';
import { loadEntry } from './pictureTable.ts';

function filled(picture: Picture, vars: Variables): Picture {
  return 'scene' in picture
    ? { ...picture, select: picture.select && fill(picture.select, vars) }
    : filledPicture(picture, vars);
}

/** Starts to read a run's picture. Call it just before the action, and its result at the end of the run. */
export async function readRunPicture(written: Picture, order: SendOrder, vars: Variables = {}) {
  const entry = await loadEntry(written);
  const readNow = async () => (await order({ ask: 'scene', kinds: [] })).now;
  const beganAt = await readNow();
  const firstRow = ((await order({ ask: 'trace', limit: 1 }))[0]?.n ?? -1) + 1;
  const before = await entry.begin?.({ picture: filled(written, vars), order });
  return async (end: {
    readonly vars?: Variables;
    readonly output: string;
  }): Promise<PictureFacts> => {
    const picture = filled(written, end.vars ?? vars);
    const answers: Record<string, unknown> = {};
    const keep: PictureSource['keep'] = async (question) =>
      (answers[questionKey(question)] = await order(question as never)) as never;
    const now = await readNow();
    const facts = await entry.read({
      picture,
      order,
      keep,
      before,
      beganAt,
      now,
      firstRow,
      output: end.output,
    });
    const values = entry.values?.(facts, picture) ?? {};
    return { picture, now, facts, answers, values, output: end.output };
  };
}
