import { TestRunner, vi } from 'vitest';
import { forgetPageAndMocks, forgetStores, PAGE } from './pageModules.ts';

/** Notes the timers that are set from now on. Returns a function that cancels them. */
function trackTimers(): () => void {
  const original = setTimeout;
  const timers: NodeJS.Timeout[] = [];
  globalThis.setTimeout = new Proxy(original, {
    apply(...call) {
      timers.push(Reflect.apply(...call) as NodeJS.Timeout);
      return timers.at(-1);
    },
  });
  return () => {
    globalThis.setTimeout = original;
    // The others belong to libraries, which go on using them.
    for (const timer of timers) if (timer.hasRef()) clearTimeout(timer);
  };
}

/**
 * Gives each test file new stores, the real globals, and no timers of an earlier page, as a reload
 * would. The engine and the test helpers stay loaded, even after `vi.resetModules`.
 */
export default class FreshPageRunner extends TestRunner {
  #cancelTimers: (() => void) | undefined;

  onBeforeCollect(paths: readonly string[]): void {
    forgetPageAndMocks();
    vi.resetModules = () => {
      forgetStores();
      return vi;
    };
    if (paths.some((path) => PAGE.test(path))) this.#cancelTimers = trackTimers();
  }

  override onAfterRunFiles(): void {
    super.onAfterRunFiles();
    vi.useRealTimers().unstubAllGlobals();
    this.#cancelTimers?.();
  }
}
