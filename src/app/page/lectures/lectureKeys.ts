import { keyIn, meantFor } from '../../base/kit/keys.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { isHeldAhead } from '../../panels/terminal/earlyKeys.ts';
import type { Moves, Presenter } from '../presenter/usePresenter.ts';
import { actionOf } from '../presenter/usePresenter.ts';
import { moveLecture, useOpenLecture } from './lecturePlayer.ts';
import { leaveLive } from './switchReading.ts';
import { numberAction } from './typedNumber.ts';

/** What a lecturer can do. */
export type LectureActions = Presenter['actions'] &
  Readonly<Record<'chapters' | 'live' | 'handout', () => void>>;

/** During live use, the arrows of the speaker's window and a swipe return to the slide, as a clicker does. */
const press = (move: 1 | -1): void => (isOpen('liveUse') ? leaveLive() : moveLecture(move));

/** How a lecture moves. */
export const LECTURE_MOVES: Moves = {
  step: () => press(1),
  stepBack: () => press(-1),
  first: () => moveLecture({ step: 0, slide: 0 }),
  last: () =>
    moveLecture({ step: (useOpenLecture.getState()?.outline.length ?? 1) - 1, slide: Infinity }),
};

/** Returns whether a key operates a control or the picture of an experiment that was reached with Tab. */
function isForExperiment({ key, target }: KeyboardEvent): boolean {
  const focused = (target as Partial<Element>).closest?.('[data-has-keyboard]');
  return Boolean(focused) && /^(Arrow\w+|Enter| )$/.test(key);
}

/** Returns what a key does in the script. The page's own keys would move or change the cluster. */
function inScript(e: KeyboardEvent, actions: LectureActions): (() => void) | undefined {
  const ofPage = keyIn('page', e);
  // In the handout, keys scroll, print or select a checkbox.
  if (useOpenLecture.getState()?.handout) {
    if (ofPage) e.stopPropagation();
    return undefined;
  }
  if (isHeldAhead(e)) return undefined;
  const typing = numberAction(e, useOpenLecture.getState()?.outline ?? [], moveLecture);
  if (typing) return typing;
  if (isForExperiment(e)) return undefined;
  const isIgnored = ofPage && ofPage !== 'keys' && !meantFor(e);
  return actionOf(e, 'lecture', actions) ?? (isIgnored ? () => undefined : undefined);
}

/** Returns what a key does during live use. The speaker's window has no terminal, so its keys do what its buttons do. */
function whileLive(e: KeyboardEvent, actions: LectureActions): (() => void) | undefined {
  if (meantFor(e)) return undefined;
  if (keyIn('live', e)) return leaveLive;
  const name = e.view && e.view !== window ? keyIn('presenter', e) : undefined;
  return name && name !== 'first' && name !== 'last' ? actions[name] : undefined;
}

/** Returns what a key does while a lecture is open. */
export function lectureAction(e: KeyboardEvent, actions: LectureActions): (() => void) | undefined {
  return isOpen('liveUse') ? whileLive(e, actions) : inScript(e, actions);
}
