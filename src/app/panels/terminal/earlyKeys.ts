import { POPUPS, TEXT_FIELDS } from '../../base/kit/followFocus.ts';
import { isForField } from '../../base/kit/keys.ts';
import { mayTakeFocus } from './mayTakeFocus.ts';

const CODES: Readonly<Record<string, string>> = { Enter: '\n', Tab: '\t', Backspace: '\b' };

const held: string[] = [];
const listening = new AbortController();

function hold(event: Event, data: string | undefined): void {
  const isLoading = document.querySelector('#panel-terminal :is(.skeleton, .screen, .plain)');
  if (!data || !isLoading || !mayTakeFocus()) return;
  if ((event.target as Element).closest(`${TEXT_FIELDS}, ${POPUPS}`)) return;
  event.preventDefault();
  event.stopPropagation();
  held.push(data);
}

function holdKey(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey } = event;
  // Until a command has begun, Tab, Space and Enter operate the page.
  if (ctrlKey || metaKey || isForField(event) || (held.length === 0 && !/^\w$/.test(key))) return;
  hold(event, key.length === 1 ? key : CODES[key]);
}

/** Keeps what is typed or pasted while the terminal's code loads. */
export function holdEarlyKeys(): void {
  const options = { capture: true, signal: listening.signal };
  window.addEventListener('keydown', holdKey, options);
  window.addEventListener('paste', holdPaste, options);
}

function holdPaste(event: ClipboardEvent): void {
  hold(event, event.clipboardData?.getData('text'));
}

/** Returns those keys and texts to the terminal, which gets all later ones itself. */
export function takeEarlyKeys(): readonly string[] {
  listening.abort();
  return held.splice(0);
}
