import { useLayoutEffect } from 'react';
import { hasOwnKeys, keyIn, meantFor } from '../../../base/kit/keys.ts';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { moveLecture, returnToScript, useOpenLecture } from './lecturePlayer.ts';

/** What a lecturer switches on and off. */
export type LectureToggles = Readonly<
  Record<
    'blank' | 'chapters' | 'notes' | 'notesHere' | 'live' | 'fullScreen' | 'handout',
    () => void
  >
>;

const MOVES = {
  step: () => moveLecture(1),
  stepBack: () => moveLecture(-1),
  first: () => moveLecture({ step: 0, slide: 0 }),
  last: () =>
    moveLecture({ step: (useOpenLecture.getState()?.outline.length ?? 1) - 1, slide: Infinity }),
};

/** Returns what a key does in the script. The page's own keys would move or change the cluster. */
function inScript(e: KeyboardEvent, toggles: LectureToggles): (() => void) | undefined {
  // In the handout, keys scroll, print or tick its box.
  if (meantFor(e.target, e.key) || useOpenLecture.getState()?.handout) return undefined;
  const meant = keyIn('lecture', e);
  if (meant) return { ...MOVES, ...toggles }[meant];
  const ofPage = keyIn('page', e);
  return ofPage && ofPage !== 'keys' ? () => undefined : undefined;
}

/** Returns what a key does during live use. Present has the clicker's keys. */
function whileLive(e: KeyboardEvent): (() => void) | undefined {
  if (hasOwnKeys(e.target) && e.key.startsWith('Page')) return undefined;
  const isPresented = useView.getState().presenting && keyIn('present', e);
  return keyIn('live', e) && !isPresented ? returnToScript : undefined;
}

/** Listens to the lecturer's keys in a window: the class's, or that of the notes. */
export function useLectureKeys(where: Window | undefined, toggles: LectureToggles): void {
  // With a passive effect, a key that is pressed right after the first picture would be lost.
  useLayoutEffect(() => {
    const press = (e: KeyboardEvent): void => {
      const act = useLectureMode.getState() === 'live' ? whileLive(e) : inScript(e, toggles);
      // The page's own keys would move the cluster while it is photographed.
      if (useOpenLecture.getState()?.handout && keyIn('page', e)) e.stopPropagation();
      if (!act) return;
      e.preventDefault();
      e.stopPropagation();
      act();
    };
    where?.addEventListener('keydown', press, true);
    return () => where?.removeEventListener('keydown', press, true);
  }, [where, toggles]);
}
