import type { ImageOrigin } from '../../../../../protocol/imageOrigin.ts';
import { splitSubject } from '../../../../views/application/containerSubject.ts';
import { causeOf, placedPods } from '../../../../views/application/image/causeOf.ts';
import { originCaption } from '../../../../views/application/image/sentences.ts';
import { absentSentence } from '../absentSentence.ts';
import type { PictureEntry } from '../PictureEntry.ts';
import { readApplication } from '../../../pictures/readApplication.ts';
import { translateIn } from '../translateIn.ts';

/** Where a workload's image comes from. */
export const entry: PictureEntry<ImageOrigin | undefined> = {
  texts: ['runPicture', 'origin'],
  async read({ order, picture }) {
    const { key, container } = splitSubject(picture.subject ?? '');
    return order({ ask: 'imageOrigin', key: (await readApplication(order, key)).key, container });
  },
  values(origin) {
    const pods = origin ? placedPods(origin) : [];
    const running = pods.filter((pod) => pod.class === 'good');
    return {
      running: running.length,
      outdated: running.filter(({ digest }) => digest !== origin?.digests[0]).length,
      cause: origin ? causeOf(origin) : 'none',
    };
  },
  sentence: (origin, { subject }) =>
    origin ? originCaption(origin, translateIn('origin')) : absentSentence(subject),
  drawing: async () => (await import('./RunImage.tsx')).RunImage,
};
