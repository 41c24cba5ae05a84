import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import type { ApplicationFacts } from './ApplicationFacts.ts';
import { shownNamespace } from './applicationQuestions.ts';
import { comparedStates } from './comparedStates.ts';
import type { ShownStill } from './layout/sharedStills.ts';
import { stillsOf } from './stillsOf.ts';
import type { DiagramFields } from './traits.ts';

type Shown = Pick<
  DrawingProps<ApplicationFacts, DiagramFields>,
  'picture' | 'facts' | 'other' | 'side' | 'isAlone' | 'isBefore'
>;

/** Returns the state of a picture, together with the one that it is compared with. */
export function shownStill({ picture, facts, other, side, isAlone, isBefore }: Shown): ShownStill {
  const { states, of } = comparedStates(facts, other, { side, isAlone, picture });
  return {
    stills: stillsOf(picture, { states, of, isWithheld: isBefore }, shownNamespace(picture, facts)),
    shown: of === 'runs' ? side! : states.indexOf(facts),
    // A slide keeps room for the request that its action is about to send.
    hasRequest: (isAlone && Boolean(picture.stop)) || states.some(({ journey }) => journey),
  };
}
