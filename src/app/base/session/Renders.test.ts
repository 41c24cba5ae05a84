import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useTime } from '../stores/timeStore.ts';
import { showPace } from '../stores/viewStore.ts';
import { Renders } from './Renders.ts';

const SCREEN_MS = 16;

let mutate: () => void;

class FakeObserver {
  readonly observe = vi.fn();
  readonly disconnect = vi.fn();

  constructor(callback: (records: [], observer: FakeObserver) => void) {
    mutate = () => callback([], this);
  }
}

/** Stubs a browser with fake timers. With `hidden` it never paints. */
function browser(hidden: boolean): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'queueMicrotask'] });
  vi.stubGlobal('MutationObserver', FakeObserver);
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('document', { hidden });
  const frame = (f: () => void): unknown => (hidden ? 0 : setTimeout(f, SCREEN_MS));
  vi.stubGlobal('requestAnimationFrame', frame);
}

describe('renders', () => {
  beforeEach(() => browser(false));
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  it('requests the next one after the paint, not on receipt', () => {
    const next = vi.fn();
    let taken = (): void => undefined;
    new Renders(next).draw((f) => (taken = f));
    vi.advanceTimersByTime(100);
    expect(next).not.toHaveBeenCalled();
    taken();
    expect(next).not.toHaveBeenCalled();
    vi.runAllTimers();
    expect(next).toHaveBeenCalledTimes(1);
  });

  it('rests for as long as a slow render took, unless the visitor waits for the next', () => {
    const next = vi.fn();
    const renders = new Renders(next);
    const slow = (taken: () => void): void => void setTimeout(taken, 200);
    renders.draw(slow);
    vi.advanceTimersByTime(200 + 2 * SCREEN_MS);
    expect(next).not.toHaveBeenCalled();
    vi.advanceTimersByTime(200);
    expect(next).toHaveBeenCalledTimes(1);
    renders.draw(slow);
    vi.advanceTimersByTime(200 + 2 * SCREEN_MS);
    renders.hurry();
    expect(next).toHaveBeenCalledTimes(2);
    vi.runAllTimers();
    expect(next).toHaveBeenCalledTimes(2);
  });

  it('holds slow renders at a fast pace until the next press is answered, or input ends', () => {
    showPace('max');
    useTime.setState({ running: true });
    const next = vi.fn();
    const renders = new Renders(next);
    const slow = (taken: () => void): void => void setTimeout(taken, 100);
    renders.expectInput();
    renders.draw(slow);
    vi.advanceTimersByTime(600);
    renders.pressed();
    expect(next).not.toHaveBeenCalled();
    vi.advanceTimersByTime(2 * SCREEN_MS);
    expect(next).toHaveBeenCalledTimes(1);
    renders.draw(slow);
    vi.advanceTimersByTime(1000);
    expect(next).toHaveBeenCalledTimes(2);
  });

  it('waits for a paint only when the document has changed', () => {
    const next = vi.fn();
    const renders = new Renders(next);
    renders.draw((taken) => taken());
    vi.runAllTimers();
    renders.draw((taken) => taken());
    vi.runAllTicks();
    expect(next).toHaveBeenCalledTimes(2);
    renders.draw((taken) => taken());
    mutate();
    vi.runAllTicks();
    expect(next).toHaveBeenCalledTimes(2);
    vi.runAllTimers();
    expect(next).toHaveBeenCalledTimes(3);
  });

  it('does not wait for the paint of a typed key, if the cluster is unchanged', () => {
    const next = vi.fn();
    const renders = new Renders(next);
    renders.draw((taken) => taken());
    vi.runAllTimers();
    mutate();
    renders.pressed();
    renders.draw((taken) => taken(), true);
    vi.runAllTicks();
    expect(next).toHaveBeenCalledTimes(2);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('goes on in a hidden tab, which paints nothing', () => {
    browser(true);
    const next = vi.fn();
    new Renders(next).draw((taken) => taken());
    vi.advanceTimersByTime(1);
    expect(next).toHaveBeenCalledTimes(1);
  });
});
