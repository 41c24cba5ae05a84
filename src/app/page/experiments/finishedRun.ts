import type { Comparison } from '../../../course/lessons/experiment/Comparison.ts';
import type { Variant } from '../../../course/lessons/experiment/variantOf.ts';
import type { PictureFacts } from '../../base/picture/PictureEntry.ts';
import type { FinishedRun } from './ExperimentProps.ts';

/** Resolves to the last run of a comparison, whose variant is given, once it has ended. */
export async function finishedRun(
  comparison: Comparison<PictureFacts>,
  variant: Variant,
): Promise<FinishedRun> {
  const moment = await comparison.sharedMoment();
  const { before, after: last = before } = comparison.getState()!;
  const recording = last.time?.recording;
  const picture = last.picture?.picture ?? {
    ...variant.picture,
    ...(recording && { subject: recording.subject }),
  };
  const files = Object.entries(variant.files).map(([name, text]) => ({ name, text }));
  const [place] = Object.values(variant.places);
  const file = files.find(({ name }) => name === place?.file) ?? files[0] ?? { name: '', text: '' };
  return { picture, files, file, moment, since: recording?.zero ?? 0 };
}
