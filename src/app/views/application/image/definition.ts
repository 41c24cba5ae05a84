import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { splitSubject } from '../containerSubject.ts';
import { causeOf, placedPods } from './causeOf.ts';
import { originCaption } from './sentences.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { readApplication } from '../readApplication.ts';
import { translateIn } from '../../../base/picture/translateIn.ts';
import { shownAt } from '../../../base/picture/shownAt.ts';
import type { ImageFields } from './traits.ts';

/** Where a workload's image comes from. */
export const entry: PictureEntry<ImageOrigin | undefined, ImageFields> = {
  ...shownAt({ view: 'application', show: 'image' }, { subject: 'subject' }),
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
  live: async () => (await import('./OriginView.tsx')).OriginView,
};
