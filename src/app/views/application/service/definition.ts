import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { causeOf } from './causeOf.ts';
import { choicesIn } from './choices.ts';
import { captionOf } from './wording.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { translateIn } from '../../../base/picture/translateIn.ts';
import { shownChoices } from '../../../base/screen/shownChoices.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import type { ServiceFields } from './traits.ts';

/** Who can reach a Service. */
export const entry: PictureEntry<ServiceAccess | undefined, ServiceFields> = {
  open: ({ subject = '' }) => ({ view: 'application', show: 'service', subject }),
  current({ subject }) {
    const forwards = useForwards
      .getState()
      .map(({ pod, localPort, podPort }) => ({ pod, localPort, podPort }));
    return {
      // When the lecture is played, its Service may get another uid.
      subject: subject.replace(/@.*/, ''),
      ...(forwards.length > 0 && { choices: { ...shownChoices(), forwards } }),
    };
  },
  async read({ order, keep, picture: { subject = '', choices } }) {
    await keep({ ask: 'followedProblems' });
    return order({
      ask: 'serviceAccess',
      forwards: choices?.forwards ?? [],
      ...choicesIn(subject),
    });
  },
  values: (access) => ({
    reached: Object.values(access?.callers ?? {}).filter((caller) => caller?.result?.hasArrived)
      .length,
    cause: (access && causeOf(access)?.id) ?? 'none',
  }),
  sentence: (access, { subject }) =>
    access ? captionOf(access, undefined, translateIn('serviceAccess')) : absentSentence(subject),
  drawing: async () => (await import('./RunService.tsx')).RunService,
  live: async () => (await import('./ServiceInside.tsx')).ServiceInside,
};
