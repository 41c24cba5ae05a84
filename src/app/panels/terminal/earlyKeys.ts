import { POPUPS, TEXT_FIELDS } from '../../base/kit/followFocus.ts';
import { isForField } from '../../base/kit/keys.ts';
import { mayTakeFocus } from './mayTakeFocus.ts';

const CODES: Readonly<Record<string, string>> = { Enter: '\n', Tab: '\t', Backspace: '\b' };

const held: string[] = [];
const listening = new AbortController();
/** Is set while keys are kept for a terminal that is not on screen yet. */
let ahead: AbortController | undefined;

function hold(event: Event, data: string | undefined): void {
  const isLoading =
    ahead ?? document.querySelector('#panel-terminal :is(.skeleton, .screen, .plain)');
  if (!data || !isLoading || !mayTakeFocus()) return;
  if ((event.target as Element).closest(`${TEXT_FIELDS}, ${POPUPS}`)) return;
  event.preventDefault();
  event.stopPropagation();
  held.push(data);
}

/** Returns what a key types. Until a command has begun, Tab, Space and Enter operate the page. */
function typedBy(event: KeyboardEvent): string | undefined {
  const { key, ctrlKey, metaKey } = event;
  if (ctrlKey || metaKey || isForField(event) || (held.length === 0 && !/^\w$/.test(key)))
    return undefined;
  return key.length === 1 ? key : CODES[key];
}

function listen({ signal }: AbortController): void {
  window.addEventListener('keydown', holdKey, { capture: true, signal });
  window.addEventListener('paste', holdPaste, { capture: true, signal });
}

/** Keeps what is typed or pasted while the terminal's code loads. */
export function holdEarlyKeys(): void {
  listen(listening);
}

/** Keeps what is typed or pasted from now on, for a terminal that is about to appear. */
export function holdKeysAhead(): void {
  listen((ahead ??= new AbortController()));
}

/** Returns whether a key is kept for such a terminal, so that it is no shortcut. */
export function isHeldAhead(event: KeyboardEvent): boolean {
  return ahead !== undefined && typedBy(event) !== undefined;
}

function holdKey(event: KeyboardEvent): void {
  hold(event, typedBy(event));
}

function holdPaste(event: ClipboardEvent): void {
  hold(event, event.clipboardData?.getData('text'));
}

/** Returns those keys and texts to the terminal, which gets all later ones itself. */
export function takeEarlyKeys(): readonly string[] {
  listening.abort();
  ahead?.abort();
  ahead = undefined;
  return held.splice(0);
}
