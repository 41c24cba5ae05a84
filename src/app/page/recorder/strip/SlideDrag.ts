import { closeOnEscape } from '../../../base/kit/escapeStack.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { dropIndex, edgeSpeed } from './dropPlace.ts';

/** A press that moves less than this is a click, px. */
const SLACK = 6;
/** A finger lifts a card by resting on it, because a swipe scrolls the list, ms. */
const HOLD_MS = 300;
/** After a longer frame the list would jump, ms. */
const FRAME_MAX_MS = 50;

/** How a row and a column are measured. In a column, `left` is the top. */
const AXES = {
  row: {
    pointer: 'clientX',
    left: 'left',
    right: 'right',
    size: 'offsetWidth',
    scroll: 'scrollLeft',
  },
  column: {
    pointer: 'clientY',
    left: 'top',
    right: 'bottom',
    size: 'offsetHeight',
    scroll: 'scrollTop',
  },
} as const;

function scrollerOf(element: HTMLElement): HTMLElement {
  const scrolls = /auto|scroll/.test(getComputedStyle(element).overflow);
  return scrolls || !element.parentElement ? element : scrollerOf(element.parentElement);
}

/** Follows one press on a card of the list. It styles the elements directly, so a drag renders nothing. */
export class SlideDrag {
  readonly #item: HTMLElement;
  readonly #list: HTMLElement;
  readonly #scroller: HTMLElement;
  readonly #axis: (typeof AXES)[keyof typeof AXES];
  readonly #press: PointerEvent;
  readonly #onDrop: (index: number) => void;
  readonly #listening = new AbortController();
  /** Where the card was grabbed, from its left edge. */
  readonly #grip: number;
  #state: 'pressed' | 'lifted' | 'canceled' = 'pressed';
  #x: number;
  #frame = 0;
  /** Stops waiting for a resting finger or, once the card is lifted, for Escape. */
  #stopWaiting: (() => void) | undefined;

  constructor(
    item: HTMLElement,
    press: PointerEvent,
    onDrop: (index: number) => void,
    axis: keyof typeof AXES = 'row',
  ) {
    this.#item = item;
    this.#list = item.parentElement!;
    this.#scroller = scrollerOf(this.#list);
    this.#axis = AXES[axis];
    this.#press = press;
    this.#onDrop = onDrop;
    this.#x = press[this.#axis.pointer];
    this.#grip = this.#x - this.#spanOf(item).left;
  }

  /** Listens until the pointer is released. */
  follow(): void {
    const options = { signal: this.#listening.signal, capture: true };
    const { pointerId, pointerType } = this.#press;
    const own = (handle: (event: PointerEvent) => void) => (event: PointerEvent) =>
      event.pointerId === pointerId && handle(event);
    window.addEventListener(
      'pointermove',
      own((event) => this.#move(event)),
      options,
    );
    window.addEventListener(
      'pointerup',
      own(() => this.#release()),
      options,
    );
    window.addEventListener(
      'pointercancel',
      own(() => this.#end()),
      options,
    );
    if (pointerType === 'mouse') return;
    window.addEventListener('contextmenu', swallow, options);
    this.#stopWaiting = pageClock.after(HOLD_MS, () => this.#lift());
  }

  #spanOf(element: Element) {
    const box = element.getBoundingClientRect();
    return { left: box[this.#axis.left], right: box[this.#axis.right] };
  }

  #move(event: PointerEvent): void {
    const { clientX, clientY } = event;
    this.#x = event[this.#axis.pointer];
    const distance = Math.hypot(clientX - this.#press.clientX, clientY - this.#press.clientY);
    if (this.#state !== 'pressed' || distance < SLACK) return;
    if (this.#press.pointerType === 'mouse') this.#lift();
    else this.#end();
  }

  #lift(): void {
    this.#state = 'lifted';
    this.#item.toggleAttribute('data-lifted', true);
    this.#stopWaiting = closeOnEscape(() => this.#putBack(), 'front');
    this.#draw(pageClock.now());
  }

  #places() {
    const items = [...this.#list.children];
    const from = items.indexOf(this.#item);
    const boxes = items.map((item) => this.#spanOf(item));
    return { items, boxes, from, to: dropIndex(boxes, from, this.#x) };
  }

  #draw(before: number): void {
    if (!this.#item.isConnected) return this.#end();
    const now = pageClock.now();
    const speed = edgeSpeed(this.#spanOf(this.#scroller), this.#x);
    this.#scroller[this.#axis.scroll] += speed * Math.min(now - before, FRAME_MAX_MS);
    const { items, boxes, from, to } = this.#places();
    const { left, right } = boxes[from]!;
    const width = right - left;
    // A card beyond the last one would make the list longer, and scroll it forever.
    const held = Math.min(this.#x - this.#grip, boxes.at(-1)!.right - width);
    const zoom = width / this.#item[this.#axis.size];
    this.#item.style.setProperty('--dragged', `${(held - left) / zoom}px`);
    this.#unmark();
    if (to !== from) items[to]!.setAttribute('data-drop', to < from ? 'before' : 'after');
    this.#frame = requestAnimationFrame(() => this.#draw(now));
  }

  #unmark(): void {
    this.#list.querySelector(':scope > [data-drop]')?.removeAttribute('data-drop');
  }

  #putBack(): void {
    this.#state = 'canceled';
    this.#stopWaiting?.();
    this.#stopWaiting = undefined;
    cancelAnimationFrame(this.#frame);
    this.#item.removeAttribute('data-lifted');
    this.#unmark();
  }

  #release(): void {
    const state = this.#state;
    const { from, to } = this.#places();
    this.#end();
    if (state === 'pressed') return;
    // The click that ends a drag must not open the slide.
    this.#item.addEventListener('click', swallow, true);
    pageClock.after(0, () => this.#item.removeEventListener('click', swallow, true));
    if (state === 'lifted' && to !== from) this.#onDrop(to);
  }

  #end(): void {
    this.#putBack();
    this.#listening.abort();
  }
}

function swallow(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}

/** Keeps a finger that holds a card from scrolling the list. Browsers need this listener before the touch begins. */
export function holdStillWhileDragging(list: HTMLElement): () => void {
  const hold = (event: TouchEvent): void => {
    if (event.cancelable && list.querySelector(':scope > [data-lifted]')) event.preventDefault();
  };
  list.addEventListener('touchmove', hold, { passive: false });
  return () => list.removeEventListener('touchmove', hold);
}
