import { literals } from '../../../../protocol/markup.ts';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { translate } from '../../../base/kit/translate.ts';
import { podSentence } from './podSentence.ts';
import type { ViewFields } from '../../../base/picture/ViewProps.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { PictureEntry, PictureSource } from '../../../base/picture/PictureEntry.ts';
import { readApplication } from '../readApplication.ts';
import { withFates } from './withFates.ts';

async function readPod({ order, picture }: Pick<PictureSource, 'order' | 'picture'>) {
  const { key } = await readApplication(order, picture.inside ?? '');
  return order({ ask: 'podInside', key });
}

function countFates(pod: PodInside | undefined) {
  const files = (pod ? [...pod.containers, ...pod.volumes] : []).flatMap(
    (place) => place.files.first,
  );
  const count = (wanted: string): number => files.filter(({ fate }) => fate === wanted).length;
  return { keptFiles: count('kept'), lostFiles: count('gone') };
}

/** Inside a Pod, with what the action did to its files. */
export const entry: PictureEntry<PodInside | undefined, ViewFields, PodInside | undefined> = {
  texts: ['runPicture', 'pod', 'images'],
  begin: readPod,
  async read(source) {
    const pod = await readPod(source);
    return pod && withFates(pod, source.before);
  },
  values: (pod) => ({ ...countFates(pod), status: pod?.status ?? 'none' }),
  sentence(pod, { inside }) {
    if (!pod) return absentSentence(inside);
    const { keptFiles, lostFiles } = countFates(pod);
    if (lostFiles > 0)
      return translate('runPicture:filesGone', { lostFiles, count: keptFiles + lostFiles });
    const { keys, params } = podSentence(pod);
    return keys.map((key) => translate(`pod:${key}`, literals(params))).join(' ');
  },
  drawing: async () => (await import('./RunPod.tsx')).RunPod,
};
