import { byMode } from '../../../engine/api/ProxyMode.ts';
import { isFocusByPointer, POPUPS } from './followFocus.ts';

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
    ...byMode((_mode, index) => [String(index + 1)]),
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

/** Returns whether a key belongs to its target: Space or Enter on a button that the keyboard has reached, any key in a field. */
export function meantFor(target: EventTarget | null, key: string): boolean {
  const el = target as HTMLElement | null;
  if (hasOwnKeys(el) || el?.closest?.(`${POPUPS}, textarea`)) return true;
  return (key === ' ' || key === 'Enter') && !isFocusByPointer() && el?.closest?.('button') != null;
}
