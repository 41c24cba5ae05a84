import { useEffect } from 'react';
import { create } from 'zustand';
import { isInEditor } from '../../base/kit/escapeStack.ts';
import { keyIn } from '../../base/kit/keys.ts';
import { director } from '../../base/stores/Director.ts';
import { showsArticle } from '../../base/stores/lectureMode.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { setSearchOpen, useSearch } from './search/searchStore.ts';
import { undo } from './undo.ts';

/** Elements in which every key types text. */
const WRITES =
  'input:not([type=radio], [type=checkbox], [type=range]), textarea, select, [contenteditable], .monaco-editor, .xterm';
/** Widgets in which arrows and Space mean something else, and the diagram that they scroll. */
const MOVES =
  'input, [role=tab], [role=menu], [role=dialog], [role=radiogroup], [role=separator], summary, .drawn, .experiment';

/** The application's diagram, in which only the arrows mean something else. */
const WALKS = '.dg';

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
      const on = e.target as HTMLElement;
      const meant = keyIn('page', e);
      if (meant === 'search') {
        if (!hasSearch || isInEditor(on)) return;
        e.preventDefault();
        return setSearchOpen(!useSearch.getState().isOpen);
      }
      // In an article, the keys scroll.
      if (showsArticle()) return;
      // The editor handles Apply.
      if (!meant || meant === 'apply' || e.defaultPrevented || on.closest?.(WRITES)) return;
      if (meant !== 'keys' && on.closest?.(MOVES)) return;
      if (e.key.startsWith('Arrow') && on.closest?.(WALKS)) return;
      if (meant === 'play' && on instanceof HTMLButtonElement) return;
      e.preventDefault();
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
