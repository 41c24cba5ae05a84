import { prefersLessMotion } from '../../base/kit/prefersLessMotion.ts';

/** How far down the column the line is. */
const SHARE = 0.4;
/** The least room above a passage that is scrolled to, px. */
const MARGIN = 20;

/** Returns the index of the passage at the line across a column. */
export function indexAtLine(scroller: HTMLElement, passages: readonly HTMLElement[]): number {
  const { scrollTop, clientHeight } = scroller;
  // The line starts at the top, or the first passages could never be selected.
  const line = scrollTop + Math.min(scrollTop, clientHeight * SHARE);
  return Math.max(
    0,
    passages.findLastIndex(({ offsetTop }) => offsetTop <= line),
  );
}

/**
 * Selects the passage at a line across the column, and holds that passage still while text arrives above
 * it. Safari has no scroll anchoring, and other browsers would anchor the topmost text instead.
 */
export class ReadingLine {
  readonly #scroller: HTMLElement;
  readonly #passages: HTMLCollectionOf<HTMLElement>;
  #held: { readonly passage: HTMLElement; readonly top: number } | undefined;
  /** The end of a scroll that is not the user's, and how far it still was. It selects nothing on its way. */
  #aim: { readonly top: number; distance: number } | undefined;
  #scrolledTo = 0;

  constructor(scroller: HTMLElement) {
    this.#scroller = scroller;
    this.#passages = scroller.getElementsByClassName('passage') as HTMLCollectionOf<HTMLElement>;
  }

  /** Returns the index of the passage that the user has scrolled to since the last call. */
  scrolled(): number | undefined {
    const { scrollTop } = this.#scroller;
    if (scrollTop === this.#scrolledTo) return undefined;
    this.#scrolledTo = scrollTop;
    const aim = this.#aim;
    if (aim && Math.abs(aim.top - scrollTop) <= aim.distance) {
      aim.distance = Math.max(1, Math.abs(aim.top - scrollTop));
      return undefined;
    }
    this.#aim = undefined;
    return indexAtLine(this.#scroller, [...this.#passages]);
  }

  /** Undoes any shift of the passage that is held, and then holds the one at an index. */
  hold(index?: number): void {
    const held = this.#held;
    const shift = held?.passage.isConnected ? held.passage.offsetTop - held.top : 0;
    const { scrollTop, scrollHeight, clientHeight } = this.#scroller;
    // At the end of a text that has become shorter, the browser has already scrolled back.
    const from = scrollTop + clientHeight >= scrollHeight - 1 ? this.#scrolledTo : scrollTop;
    if (shift !== 0 && from > 0) this.#scrollTo((this.#aim?.top ?? from) + shift, false);
    const passage = index === undefined ? held?.passage : this.#passages[index];
    this.#held = passage && { passage, top: passage.offsetTop };
  }

  /** Brings a passage to the line. */
  reveal(index: number, isSmooth: boolean): void {
    const { offsetTop, offsetHeight } = this.#passages[index]!;
    const line = offsetTop + Math.min(offsetHeight * 0.7, this.#depth - MARGIN);
    this.#scrollTo(index === 0 ? 0 : Math.max(line / 2, line - this.#depth), isSmooth);
  }

  /** Brings a passage to a distance from the top of the window, px. */
  put(index: number, top: number): void {
    const passage = this.#passages[index]!;
    const { scrollTop, scrollHeight, clientHeight } = this.#scroller;
    const wanted = scrollTop + passage.getBoundingClientRect().top - top;
    // The text may end at a question, too soon for that.
    const missing = wanted + clientHeight - scrollHeight;
    const { style } = passage.parentElement!;
    if (missing > 0) style.setProperty('--missing', `${Math.ceil(missing)}px`);
    this.#scrollTo(wanted, false);
  }

  get #depth(): number {
    return this.#scroller.clientHeight * SHARE;
  }

  #scrollTo(wanted: number, isSmooth: boolean): void {
    const scroller = this.#scroller;
    const top = Math.max(0, Math.min(wanted, scroller.scrollHeight - scroller.clientHeight));
    scroller.scrollTo({ top, behavior: isSmooth && !prefersLessMotion() ? 'smooth' : 'instant' });
    this.#scrolledTo = scroller.scrollTop;
    this.#aim = { top, distance: Math.max(1, Math.abs(top - scroller.scrollTop)) };
  }
}
