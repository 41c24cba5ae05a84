import { useEffect } from 'react';
import { create } from 'zustand';
import { isInEditor } from '../../base/kit/escapeStack.ts';
import { isFocusByPointer, POPUPS } from '../../base/kit/followFocus.ts';
import { isForField, keyIn } from '../../base/kit/keys.ts';
import { director } from '../../base/stores/Director.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { setSearchOpen, useSearch } from './search/searchStore.ts';
import { undo } from './undo.ts';

/** Widgets in which arrows and Space mean something else, and the diagram that they scroll. */
const MOVES = '[role=tab], [role=radiogroup], [role=separator], .drawn';
const USES_ARROWS = `${MOVES}, input[type=radio], .dg`;
const USES_SPACE = `${MOVES}, button, summary`;

/** Returns whether a focused element that is no field needs a key. After a click, Space must not repeat that click. */
function isUsedBy(on: HTMLElement, key: string): boolean {
  if (key !== '?' && on.closest?.(`${POPUPS}, .experiment`)) return true;
  if (key === ' ') return !isFocusByPointer() && on.closest?.(USES_SPACE) != null;
  return key.startsWith('Arrow') && on.closest?.(USES_ARROWS) != null;
}

/** Whether the list of keys is open. */
export const useKeysOpen = create(() => false);

const ACTIONS = {
  play: () => (usePlayback.getState().playing ? director.pause() : director.play()),
  step: () => director.step(),
  stepBack: () => director.stepBack(),
  undo,
  keys: () => useKeysOpen.setState((open) => !open, true),
} as const;

/** The keys that work anywhere on the page, unless what has the focus uses them itself. */
export function useShortcuts(hasSearch: boolean): void {
  useEffect(() => {
    const press = (e: KeyboardEvent): void => {
      if (isForField(e)) return;
      const on = e.target as HTMLElement;
      const meant = keyIn('page', e);
      if (meant === 'search') {
        if (!hasSearch || isInEditor(on)) return;
        e.preventDefault();
        return setSearchOpen(!useSearch.getState().isOpen);
      }
      // In an article, the keys scroll.
      if (isOpen('articleOnScreen')) return;
      // The editor handles these.
      if (meant === 'apply' || meant === 'diagnostic') return;
      if (!meant || e.defaultPrevented || isUsedBy(on, e.key)) return;
      e.preventDefault();
      if (meant === 'play') {
        if (e.repeat) return;
        // Firefox operates a control when Space is released.
        window.addEventListener('keyup', (release) => release.preventDefault(), { once: true });
      }
      ACTIONS[meant]();
    };
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [hasSearch]);
}

/** Opens or closes the list of keys. */
export function setKeysOpen(open: boolean): void {
  useKeysOpen.setState(open, true);
}
