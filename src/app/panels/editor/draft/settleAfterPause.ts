import { lineParts } from '../../../../clients/kubectl/manifest/lineParts.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { activeFile, lastEdit, useEditor } from '../../../base/stores/editorStore.ts';
import { settleLine, useCaret } from '../text/caret.ts';

const PAUSE_MS = 1000;

const CLOSERS: Readonly<Record<string, string>> = { '"': '"', "'": "'", '[': ']', '{': '}' };

/** Returns whether a line has a whole value, which is not just the beginning of one of the `suggestions`. */
export function hasWholeValue(line: string, suggestions: readonly string[]): boolean {
  const { lead, key, rest } = lineParts(line);
  const value = rest.replace(/^:/, '').trim();
  // A word without a colon or a dash is the beginning of a key.
  if (value === '' || (key === '' && !lead.includes('-'))) return false;
  const closer = CLOSERS[value[0]!];
  if (closer ? !value.slice(1).endsWith(closer) : /[-:,.]$/.test(value)) return false;
  const begun = suggestions.filter((one) => one.toLowerCase().startsWith(value.toLowerCase()));
  return begun.length === 0 || begun.includes(value);
}

/** Monaco has no API for its open list. */
function shownSuggestions(): readonly string[] {
  const rows = document.querySelectorAll('.suggest-widget.visible .label-name');
  return [...rows].map(({ textContent }) => textContent);
}

/** Finishes the line that is being typed after a pause, so that the draft follows without Enter. Returns how to stop. */
export function settleAfterPause(): () => void {
  const timer = new Timer(pageClock);
  let isComposing = false;
  const settle = (): void => {
    const { written, settled } = useCaret.getState();
    if (settled === undefined || isComposing) return;
    const line = activeFile(useEditor.getState()).text.split('\n', written).at(-1)!;
    if (hasWholeValue(line, shownSuggestions())) settleLine();
  };
  const wait = (): void => timer.set(settle, PAUSE_MS);
  const listening = new AbortController();
  // Escape closes the suggestions without an edit.
  for (const name of ['compositionstart', 'compositionend', 'keyup']) {
    const listener = (): void => {
      if (name !== 'keyup') isComposing = name === 'compositionstart';
      wait();
    };
    document.addEventListener(name, listener, { capture: true, signal: listening.signal });
  }
  const unsubscribe = lastEdit.subscribe(wait);
  wait();
  return () => {
    unsubscribe();
    listening.abort();
    timer.clear();
  };
}
