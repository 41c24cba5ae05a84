import { type Variables } from '../../../course/lessons/variables.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import type { Picture, PictureFacts, PictureSource } from '../../base/picture/PictureEntry.ts';
import { loadEntry, traitsOf } from './pictureTable.ts';

type Source = PictureSource<Picture, unknown>;

/** A load that has stopped within this time still belongs to a picture's moment, µs. */
const STOPPED_US = 10e6;

const hidesUsers = (picture: Picture) => 'hide' in picture && picture.hide?.includes('users');

/** Reads a picture at the moment of a cluster. Its variables are filled in. A slide has no run of its own. */
export async function readMoment(
  source: Pick<Source, 'picture' | 'order' | 'action'> & Partial<Source>,
): Promise<PictureFacts> {
  const { picture, action, output = '' } = source;
  const { at: now, isBefore = false } = action;
  const entry = await loadEntry(picture);
  const noRun = { before: undefined, beganAt: now, firstRow: 0 };
  const facts = await entry.read({ ...noRun, ...source, output, now });
  const hasUsers = traitsOf(picture).hasUsers && !hidesUsers(picture);
  const users = hasUsers && (await source.order({ ask: 'users', isFitted: true }));
  return {
    picture,
    now,
    facts,
    ...(users && users.now - users.until < STOPPED_US && { users }),
    values: entry.values?.(facts, picture) ?? {},
    isBefore,
    output,
  };
}

interface RunEnd {
  readonly vars?: Variables;
  readonly output: string;
  /** The files that the picture's `file` can name. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Starts to read a run's picture. Call it just before the action, and its result at the end of the run. */
export async function readRunPicture(written: Picture, order: SendOrder, vars: Variables = {}) {
  const entry = await loadEntry(written);
  const readNow = async () => (await order({ ask: 'inventory', kinds: [] })).now;
  const beganAt = await readNow();
  const firstRow = ((await order({ ask: 'trace', limit: 1 }))[0]?.n ?? -1) + 1;
  const before = await entry.begin?.({ picture: filledPicture(written, vars), order });
  return async ({ vars: last = vars, output, files = {} }: RunEnd): Promise<PictureFacts> => {
    const picture = filledPicture(written, last);
    const name = 'view' in picture ? picture.file : undefined;
    const file = Object.entries(files).find(
      ([path]) => name && [name, `${name}.yaml`].includes(path),
    );
    if (name && !file) throw new Error(`there is no file ${name}`);
    const action = {
      at: await readNow(),
      file: file?.[1],
      ...(await entry.end?.({ picture, order, before })),
    };
    return readMoment({ picture, order, before, action, beganAt, firstRow, output });
  };
}
