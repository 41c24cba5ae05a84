import { useEffect } from 'react';
import { keyIn } from '../kit/keys.ts';
import { director } from '../stores/Director.ts';
import { usePlayback } from '../stores/playback.ts';

/** What a presenter switches on and off. */
export interface Toggles {
  readonly blank: () => void;
  readonly spot: () => void;
  readonly notes: () => void;
  readonly leave: () => void;
}

const TIME = {
  step: () => director.step(),
  stepBack: () => director.stepBack(),
  first: () => director.look(1),
  last: () => director.look(usePlayback.getState().story?.hops.length ?? 0),
  play: () => (usePlayback.getState().playing ? director.pause() : director.play()),
} as const;

/** Returns whether a key belongs to its target: Space or Enter on a button, any key in a field. */
function meantFor(target: EventTarget | null, key: string): boolean {
  const el = target as HTMLElement | null;
  if (el?.closest?.('[role=dialog], [role=menu]')) return true;
  if (el?.closest?.('textarea')) return key !== 'Escape';
  return (key === ' ' || key === 'Enter') && el?.closest?.('button') != null;
}

/** Listens to the presenter's keys in a window: the class's, or that of the notes. */
export function usePresenterKeys(where: Window | undefined, toggles: Toggles): void {
  useEffect(() => {
    const press = (e: KeyboardEvent): void => {
      const meant = keyIn('present', e);
      if (!meant || meantFor(e.target, e.key)) return;
      e.preventDefault();
      e.stopPropagation();
      ({ ...TIME, ...toggles })[meant]();
    };
    where?.addEventListener('keydown', press, true);
    return () => where?.removeEventListener('keydown', press, true);
  }, [where, toggles]);
}
