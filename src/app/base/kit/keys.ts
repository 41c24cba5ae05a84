import { byDataplane } from '../../../engine/api/Dataplane.ts';
import { isFocusByPointer, POPUPS, TEXT_FIELDS } from './followFocus.ts';

/**
 * The keys of the page by the place where they work. Handlers look presses up here with `keyIn`, and the
 * list that `?` opens is drawn from the same table. `Mod` is Ctrl, or Command on a Mac.
 */
export const KEYS = {
  page: {
    play: ['Space'],
    step: ['ArrowRight', '.'],
    stepBack: ['ArrowLeft', ','],
    apply: ['Mod+Enter'],
    diagnostic: ['F8'],
    undo: ['Mod+z'],
    search: ['Mod+k'],
    keys: ['?'],
  },
  map: {
    left: ['ArrowLeft'],
    right: ['ArrowRight'],
    up: ['ArrowUp'],
    down: ['ArrowDown'],
    choose: ['Enter'],
    menu: ['m'],
  },
  application: {
    left: ['ArrowLeft'],
    right: ['ArrowRight'],
    up: ['ArrowUp'],
    down: ['ArrowDown'],
    open: ['Enter'],
    back: ['Escape'],
    address: ['/'],
    send: ['s'],
    logs: ['l'],
    problem: ['n'],
    focus: ['z'],
  },
  tabs: {
    before: ['ArrowLeft'],
    after: ['ArrowRight'],
  },
  files: {
    up: ['ArrowUp'],
    down: ['ArrowDown'],
    collapse: ['ArrowLeft'],
    expand: ['ArrowRight'],
    first: ['Home'],
    last: ['End'],
    rename: ['F2'],
    delete: ['Delete', 'Mod+Backspace'],
  },
  slides: {
    previous: ['ArrowLeft'],
    next: ['ArrowRight'],
    first: ['Home'],
    last: ['End'],
    moveLeft: ['Mod+ArrowLeft'],
    moveRight: ['Mod+ArrowRight'],
    moveFirst: ['Mod+Shift+ArrowLeft'],
    moveLast: ['Mod+Shift+ArrowRight'],
    duplicate: ['Mod+d'],
    copy: ['Mod+c'],
    paste: ['Mod+v'],
    delete: ['Delete', 'Backspace'],
    menu: ['m'],
    undo: ['Mod+z'],
    redo: ['Mod+Shift+z', 'Mod+y'],
  },
  vi: {
    save: ['Mod+s'],
    focusOut: ['F6'],
  },
  nano: {
    write: ['Mod+o'],
    leave: ['Mod+x'],
    cancel: ['Mod+c', 'Escape'],
  },
  presenter: {
    step: ['Space', 'ArrowRight', 'ArrowDown', 'PageDown', 'Enter'],
    stepBack: ['ArrowLeft', 'ArrowUp', 'PageUp', 'Backspace'],
    first: ['Home'],
    last: ['End'],
    blank: ['b', '.'],
    spot: ['o'],
    notesHere: ['s'],
    notes: ['n'],
    fullScreen: ['f'],
  },
  present: {
    play: ['p'],
    spot: ['l'],
    even: ['e'],
    ...byDataplane((_mode, index) => [String(index + 1)]),
    race: ['r'],
    leave: ['Escape'],
  },
  lecture: {
    chapters: ['c'],
    live: ['Escape', 'l'],
    handout: ['p', 'Mod+p'],
  },
  live: {
    back: ['PageDown', 'PageUp', 'F2'],
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;

export type KeyPlace = keyof typeof KEYS;

type Press = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'> & {
  readonly code?: string;
};

/** Returns the key that was pressed. For a letter key, an input method reports a jamo or just `Process`. */
export function pressedKey({ key, code = '' }: Press): string {
  const letter = /^(?:[ㄱ-ㅣ]|Process)$/.test(key) ? /^Key([A-Z])$/.exec(code)?.[1] : undefined;
  return letter ?? key;
}

/**
 * Formats a key press in the table's notation. Shift counts only with another modifier, because `?`
 * needs it on most keyboards.
 */
function written(e: Press): string {
  const mod = e.ctrlKey || e.metaKey;
  const typed = pressedKey(e);
  const key = typed === ' ' ? 'Space' : typed.length === 1 ? typed.toLowerCase() : typed;
  return `${mod ? 'Mod+' : ''}${e.altKey ? 'Alt+' : ''}${mod && e.shiftKey ? 'Shift+' : ''}${key}`;
}

/** Returns whether a key was pressed in a part that has its own meaning for every key, as Vim has. */
export function hasOwnKeys(target: EventTarget | null): boolean {
  return (target as Element | null)?.closest?.('[data-own-keys]') != null;
}

/**
 * Returns a key press's action in a place, or undefined if it has none there. Outside of nano,
 * Escape is in the table only for the list of keys: `escapeStack.ts` handles it.
 */
export function keyIn<P extends KeyPlace>(
  place: P,
  e: Press,
): (keyof (typeof KEYS)[P] & string) | undefined {
  const press = written(e);
  if (press === 'Escape' && place !== 'nano') return undefined;
  const found = Object.entries<readonly string[]>(KEYS[place]).find(([, k]) => k.includes(press));
  return found?.[0] as (keyof (typeof KEYS)[P] & string) | undefined;
}

/** These keys edit nothing, so a clicker and the page's commands work from within a field. */
const PASSES_FIELDS = /^(Page(Up|Down)|F\d+|Mod\+(Enter|k|p))$/;
const MOVES_VALUE = /^(Arrow\w+|Home|End)$/;

/** Returns whether a key, in the table's notation, edits an element. Every listener above a field must leave it such a key. */
export function edits(key: string, target: EventTarget | null): boolean {
  const isIn = (selector: string) => (target as Element | null)?.closest?.(selector) != null;
  if (hasOwnKeys(target)) return key !== 'F2';
  if (isIn(TEXT_FIELDS)) return !PASSES_FIELDS.test(key);
  if (isIn('input[type=range]')) return MOVES_VALUE.test(key);
  // A list jumps to the entry whose first letters are typed.
  if (isIn('select') && (MOVES_VALUE.test(key) || key.length === 1)) return key !== '?';
  // After a click, these keys must not repeat or change that choice: a clicker sends them too.
  if (isFocusByPointer()) return false;
  if (isIn('select')) return key === 'Space' || key === 'Enter';
  return key === 'Space' ? isIn('input') : key.startsWith('Arrow') && isIn('input[type=radio]');
}

type TargetedPress = Press & Pick<KeyboardEvent, 'target'>;

/** Returns whether a press edits the field that has the focus. */
export function isForField(e: TargetedPress): boolean {
  // On a Mac, Ctrl+K and Ctrl+P are among the keys that edit a text.
  const isMacKey = e.ctrlKey && e.key.length === 1 && navigator.userAgent.includes('Mac');
  return edits(isMacKey ? `Ctrl+${e.key}` : written(e), e.target);
}

/** Returns whether a press belongs to its target: a field, a menu, a dialog, or a button or a diagram that the keyboard has reached. */
export function meantFor(e: TargetedPress): boolean {
  const on = e.target as Element | null;
  if (isForField(e) || on?.closest?.(POPUPS)) return true;
  if (/^(Arrow|Enter)/.test(e.key) && !isFocusByPointer() && on?.closest?.('.dg [role=tree]'))
    return true;
  const presses = (e.key === ' ' || e.key === 'Enter') && !isFocusByPointer();
  return presses && on?.closest?.('button, summary') != null;
}
