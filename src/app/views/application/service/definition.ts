import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { causeOf } from './causeOf.ts';
import { choicesIn } from './choices.ts';
import { captionOf } from './wording.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { translateIn } from '../../../base/picture/translateIn.ts';

/** Who can reach a Service. */
export const entry: PictureEntry<ServiceAccess | undefined> = {
  texts: ['runPicture', 'serviceAccess', 'request'],
  read: ({ order, picture }) =>
    order({ ask: 'serviceAccess', ...choicesIn(picture.subject ?? '') }),
  values: (access) => ({
    reached: Object.values(access?.callers ?? {}).filter((caller) => caller?.result?.hasArrived)
      .length,
    cause: (access && causeOf(access)?.id) ?? 'none',
  }),
  sentence: (access, { subject }) =>
    access ? captionOf(access, undefined, translateIn('serviceAccess')) : absentSentence(subject),
  drawing: async () => (await import('./RunService.tsx')).RunService,
};
