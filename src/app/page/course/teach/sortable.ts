import type { KeyboardEvent, PointerEvent, SyntheticEvent } from 'react';
import { flushSync } from 'react-dom';
import { keyName } from '../../../base/kit/keyName.ts';
import { keyIn } from '../../../base/kit/keys.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { translate } from '../../../base/kit/translate.ts';
import { holdStillWhileDragging, SlideDrag } from '../../recorder/strip/SlideDrag.ts';

/** A row of a list that can be reordered. */
export interface SortableRow {
  readonly index: number;
  readonly count: number;
  readonly move: (to: number) => void;
  readonly remove: () => void;
}

/** These lists run downward, so the vertical arrows also do what the strip's arrows do. */
const TURNED: Readonly<Record<string, string>> = { ArrowUp: 'ArrowLeft', ArrowDown: 'ArrowRight' };

function pressKey(event: KeyboardEvent, { index, count, move, remove }: SortableRow): void {
  const key = keyIn('slides', { ...event, key: TURNED[event.key] ?? event.key });
  const row = event.currentTarget;
  const list = row.parentElement!;
  const [previous, next] = [Math.max(0, index - 1), Math.min(count - 1, index + 1)];
  const focus = (to: number) => list.children[to]?.querySelector('button')?.focus();
  const moveTo = (to: number): void => {
    if (to !== index) flushSync(() => move(to));
    focus(to);
  };
  const actions: Partial<Record<NonNullable<typeof key>, () => void>> = {
    previous: () => focus(previous),
    next: () => focus(next),
    first: () => focus(0),
    last: () => focus(count - 1),
    moveLeft: () => moveTo(previous),
    moveRight: () => moveTo(next),
    moveFirst: () => moveTo(0),
    moveLast: () => moveTo(count - 1),
    menu: () => row.querySelector<HTMLElement>('[aria-haspopup]')?.click(),
    delete() {
      flushSync(remove);
      focus(Math.min(index, list.children.length - 1));
    },
  };
  const act = key && actions[key];
  if (!act) return;
  event.preventDefault();
  act();
}

function isOnHandle({ currentTarget, target }: SyntheticEvent): boolean {
  return currentTarget.querySelector('button')!.contains(target as Node);
}

/** Returns the handlers of a list item. Its first button drags it, and takes the slide strip's keys. */
export function sortableRow(row: SortableRow) {
  return {
    onKeyDown(event: KeyboardEvent) {
      if (isOnHandle(event)) pressKey(event, row);
    },
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (event.button !== 0 || event.ctrlKey || !event.isPrimary || !isOnHandle(event)) return;
      new SlideDrag(event.currentTarget, event.nativeEvent, row.move, 'column').follow();
    },
  };
}

/** Is the `ref` of a list of such rows. */
export function sortableList(list: HTMLElement | null): (() => void) | undefined {
  return list ? holdStillWhileDragging(list) : undefined;
}

/** Returns the menu entries that move a row. */
export function moveEntries({ index, count, move }: SortableRow): readonly MenuEntry[] {
  return (['Up', 'Down'] as const).map((way) => {
    const to = way === 'Up' ? index - 1 : index + 1;
    return {
      id: `teach/move${way}`,
      label: translate(`teach:move${way}`),
      hint: keyName(`Mod+Arrow${way}`),
      disabled: to < 0 || to >= count,
      act: () => move(to),
    };
  });
}
