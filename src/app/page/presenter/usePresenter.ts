import { useCallback, useEffectEvent, useLayoutEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isOpen } from '../../base/item/itemStore.ts';
import type { KEYS } from '../../base/kit/keys.ts';
import { keyIn, meantFor } from '../../base/kit/keys.ts';
import { openWindow } from '../../base/kit/SecondWindow.tsx';
import { setFullScreen } from './fullScreen.ts';

type Action = () => unknown;

/** What each key of a place does. */
type Actions<Place extends keyof typeof KEYS, Value = Action> = Readonly<
  Record<keyof (typeof KEYS)[Place], Value>
>;

/** How a presentation or a lecture moves. */
export type Moves = Pick<Actions<'presenter'>, 'step' | 'stepBack' | 'first' | 'last'>;

/** The state and the actions that Present and lectures share. */
export interface Presenter {
  readonly blank: boolean;
  readonly spot: boolean;
  /** The picture has a spotlight. */
  readonly hasSpot: boolean;
  readonly notesHere: boolean;
  /** The window of the notes, while it is open. */
  readonly notes: Window | undefined;
  readonly actions: Actions<'presenter'>;
  readonly unblank: () => void;
  readonly closeNotes: () => void;
}

/** Holds the presenter's switches. */
export function usePresenter(moves: Moves, hasSpot = true): Presenter {
  const { t } = useTranslation('notes');
  const [blank, setBlank] = useState(false);
  const [spot, setSpot] = useState(true);
  const [notesHere, setNotesHere] = useState(false);
  const [notes, setNotes] = useState<Window>();
  const unblank = useCallback(() => setBlank(false), []);
  const closeNotes = useCallback(() => setNotes(undefined), []);
  const actions = {
    ...moves,
    blank: () => setBlank((on) => !on),
    spot: () => hasSpot && setSpot((on) => !on),
    notesHere: () => setNotesHere((on) => !on),
    notes() {
      const opened = notes ? undefined : openWindow('kubarium-notes', t('title'));
      setNotes(opened);
      // The browser may block the window.
      setNotesHere(!notes && !opened);
    },
    fullScreen: () => setFullScreen(!document.fullscreenElement),
  };
  return { blank, spot, hasSpot, notesHere, notes, actions, unblank, closeNotes };
}

/** Returns those of some actions that the picture has. */
export function offered<Name extends string>(
  names: readonly Name[],
  { hasSpot }: Presenter,
): Name[] {
  return names.filter((name) => hasSpot || name !== 'spot');
}

/** Returns the action of a key: a shared one, or one that only Present or only a lecture has. */
export function actionOf<Place extends 'present' | 'lecture'>(
  event: KeyboardEvent,
  place: Place,
  actions: Actions<'presenter'> & Actions<Place, Action | undefined>,
): Action | undefined {
  // These keys lead back to the lecture that waits behind Present.
  if (isOpen('liveUse') && keyIn('live', event)) return undefined;
  const name = keyIn('presenter', event) ?? keyIn(place, event);
  return name && !meantFor(event) ? actions[name] : undefined;
}

/** Handles keys in the audience's window and in that of the notes, before the page sees them. */
export function usePresenterKeys(
  { notes }: Presenter,
  findAction: (event: KeyboardEvent) => Action | undefined,
): void {
  const press = useEffectEvent((event: KeyboardEvent) => {
    const act = findAction(event);
    if (!act) return;
    event.preventDefault();
    // Present and a waiting lecture both listen, and only one may act.
    event.stopImmediatePropagation();
    act();
  });
  // With a passive effect, a key that is pressed right after the first picture would be lost.
  useLayoutEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    for (const where of [window, notes])
      where?.addEventListener('keydown', (event) => press(event), options);
    return () => listening.abort();
  }, [notes]);
}
