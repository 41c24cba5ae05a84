import { hasOwnKeys } from './keys.ts';

/**
 * The levels of the stack, lowest first. A scene can open by itself, so it shares the lowest level
 * with the parts of a view that it covers, and never gets ahead of a menu or a panel.
 */
const LEVELS = ['view', 'presentation', 'front'] as const;

/** Where an open thing is: in the view, in place of the page, or in front of both. */
export type EscapeLevel = (typeof LEVELS)[number];

/** The open things, in the order in which they opened. */
const opened = new Set<{ readonly level: EscapeLevel; readonly close: () => void }>();

/**
 * Puts an open thing on top of its level. Escape calls `close` while the thing is the top one.
 * Returns the function that takes it off the stack, which its owner calls when it has closed.
 */
export function closeOnEscape(close: () => void, level: EscapeLevel = 'front'): () => void {
  const thing = { level, close };
  opened.add(thing);
  return () => void opened.delete(thing);
}

/** Returns whether the target is an editor or a terminal, which gets every Escape. */
export function isInEditor(target: EventTarget | null): boolean {
  return hasOwnKeys(target) || (target as Element).closest?.('.monaco-editor, .xterm') != null;
}

/** The types of the fields that take one line of text. */
const ONE_LINE = ['search', 'text', 'number'];

/** Keeps the Escape that cancels a composition from Radix, which would close the field's dialog. */
function spareComposition(event: KeyboardEvent): void {
  if (event.key === 'Escape' && event.isComposing && !isInEditor(event.target))
    event.stopPropagation();
}

function closeTop(event: KeyboardEvent, page: Document): void {
  // Radix hears the key first, and marks it as handled when it closes a menu, dialog or popover.
  if (event.key !== 'Escape' || event.defaultPrevented || event.isComposing || event.repeat) return;
  if (isInEditor(event.target)) return;
  // The browser closes these itself. `:is` lets older browsers skip a selector that they lack.
  if (page.querySelector(':is(dialog:modal, :popover-open)')) return;
  const top = LEVELS.flatMap((level) => [...opened].filter((each) => each.level === level)).at(-1);
  if (!top) return;
  const field = event.target as HTMLInputElement;
  const hasText = ONE_LINE.includes(field.type) && field.value !== '';
  // The browser clears a search.
  if (hasText && field.type === 'search') return;
  // A field has the presenter's keys, and this is the way to get them back.
  if (top.level === 'presentation' && [...ONE_LINE, 'textarea'].includes(field.type))
    return field.blur();
  // Closing what the field is in would discard its text.
  if (hasText) return;
  event.preventDefault();
  top.close();
}

/** Lets Escape in a window close the top open thing, and only that. Returns how to stop. */
export function listenForEscape(where: Window): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  where.addEventListener('keydown', spareComposition, { signal, capture: true });
  where.addEventListener('keydown', (event) => closeTop(event, where.document), { signal });
  return () => listening.abort();
}
