import { causeOf } from './causeOf.ts';
import { choicesIn } from './choices.ts';
import { captionOf } from './wording.ts';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { translateIn } from '../../../base/picture/translateIn.ts';
import { shownChoices } from '../../../base/screen/shownChoices.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import type { ServiceFields } from './traits.ts';
import type { ServiceFacts } from './RunService.tsx';

/** Who can reach a Service. */
export const entry: PictureEntry<ServiceFacts | undefined, ServiceFields> = {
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
  async read({ order, picture: { subject = '', choices } }) {
    const found = await order({ ask: 'followedProblems' });
    const access = await order({
      ask: 'serviceAccess',
      forwards: choices?.forwards ?? [],
      ...choicesIn(subject),
    });
    return access && { access, problems: found === 'unexamined' ? [] : found };
  },
  values: (facts) => ({
    reached: Object.values(facts?.access.callers ?? {}).filter(
      (caller) => caller?.result?.hasArrived,
    ).length,
    cause: (facts && causeOf(facts.access)?.id) ?? 'none',
  }),
  sentence: (facts, { subject }) =>
    facts
      ? captionOf(facts.access, undefined, translateIn('serviceAccess'))
      : absentSentence(subject),
  drawing: async () => (await import('./RunService.tsx')).RunService,
  live: async () => (await import('./ServiceInside.tsx')).ServiceInside,
};
