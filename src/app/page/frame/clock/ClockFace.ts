import { watchLook } from '../../../panels/canvas/drawOn.ts';
import { colour } from '../../../base/kit/colours.ts';
import type { ToFace } from './ToFace.ts';

/**
 * The page's side of the clock's text. A worker draws it, so that passing time causes no layout or
 * paint in the page.
 */
export class ClockFace {
  readonly #worker = new Worker(new URL('./clockWorker.ts', import.meta.url), { type: 'module' });
  readonly #el: HTMLCanvasElement;
  readonly #unwatch: () => void;
  #past = false;
  #digits = 0;
  #us = -1;

  constructor(el: HTMLCanvasElement) {
    this.#el = el;
    const canvas = el.transferControlToOffscreen();
    this.#worker.postMessage({ say: 'canvas', canvas } satisfies ToFace, [canvas]);
    const look = (): void => this.look(this.#past, this.#digits);
    const unwatch = watchLook(el, look, look);
    window.addEventListener('resize', look);
    this.#unwatch = () => {
      unwatch();
      window.removeEventListener('resize', look);
    };
  }

  end(): void {
    this.#unwatch();
    this.#worker.terminate();
  }

  /** Sends the text style to the worker: the past has its own colour, and the fraction has `digits` characters. */
  look(past: boolean, digits: number): void {
    this.#past = past;
    this.#digits = digits;
    const { clientWidth: width, clientHeight: height } = this.#el;
    const { font, letterSpacing } = getComputedStyle(this.#el);
    const { devicePixelRatio: ratio } = window;
    const colours = [colour(past ? 'wait' : 'ink-1'), colour(past ? 'wait' : 'ink-3')] as const;
    const look = { width, height, ratio, font, letterSpacing, colours, digits };
    this.#post({ say: 'look', look });
  }

  /** Shows a virtual time, µs. */
  show(us: number): void {
    if (us === this.#us) return;
    this.#us = us;
    this.#post({ say: 'time', us });
  }

  #post(m: ToFace): void {
    this.#worker.postMessage(m);
  }
}
