import { expect } from '@playwright/test';
import { logErrorScreens } from '../fixtures/logErrorScreens.ts';
import { builtFile } from '../fixtures/StaticHost.ts';
import type { Tab } from './Tab.ts';

/** These browsers draw in software, often on a busy machine. */
const PATIENT = { timeout: 90_000, intervals: [50, 100, 250] };

/** Runs in the page, before its scripts. */
function preparePage(): void {
  const errors: string[] = [];
  Object.assign(window, { errors });
  console.error = (...parts: unknown[]) => errors.push(parts.join(' '));
  addEventListener('error', ({ error, message }) => {
    // The browser also reports here that it delivers a resize with the next frame.
    if (error || !message.startsWith('ResizeObserver loop')) errors.push(message);
  });
  addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
  addEventListener('securitypolicyviolation', (event) => errors.push(event.violatedDirective));
  localStorage.setItem('kubarium.reading', '{"speed":"none"}');
  // Otherwise this copy of the files would hide a fault of the database.
  localStorage.removeItem('kubarium.files.1');
  // Only WebKit would show this notice about its storage.
  localStorage.setItem('kubarium.expiryWarned', '1');
  // Neither a screenshot nor the driver would show this prompt.
  if (navigator.userAgent.includes('Firefox'))
    navigator.storage.persist = async () => {
      errors.push('a prompt for persistent storage');
      return false;
    };
}

/** Returns a file of a page that collects its errors. WebKit's driver can neither add a script nor read the console. */
export function watchedFile(name: string): Buffer | string | undefined {
  if (name === 'watch.js') return `(${String(preparePage)})(); (${String(logErrorScreens)})();`;
  if (name !== 'index.html') return builtFile(name);
  return String(builtFile(name)).replace('<title>', '<script src="watch.js"></script><title>');
}

/**
 * Runs in the page. Returns the middle of a control that is enabled, at rest and not covered, or else
 * the obstacle. As in Playwright, a press that misses because the control has just moved never reaches the page.
 */
async function aimAt(selector: string): Promise<readonly [number, number] | string> {
  const control = document.querySelector(`${selector}:not(:disabled, [aria-disabled=true])`);
  if (!control)
    return `missing or disabled; the page says: ${document.body.innerText.slice(0, 2000)}`;
  control.scrollIntoView({ block: 'nearest' });
  const before = control.getBoundingClientRect();
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const { x, y, width, height } = control.getBoundingClientRect();
  const point = [Math.round(x + width / 2), Math.round(y + height / 2)] as const;
  const onTop = document.elementFromPoint(...point);
  if (!control.contains(onTop)) return `covered by ${onTop?.outerHTML.slice(0, 300)}`;
  if (x !== before.x || y !== before.y) return 'moving';
  const pressed = new Promise<boolean>((resolve) => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    let isHit: boolean | undefined;
    const intercept = (event: Event): void => {
      isHit ??= control.contains(event.target as Node);
      if (!isHit) event.stopImmediatePropagation();
      if (event.type !== 'pointerup') return;
      // The click follows in the same task.
      setTimeout(() => {
        listening.abort();
        resolve(isHit!);
      });
    };
    for (const type of ['pointerdown', 'mousedown', 'pointerup', 'mouseup', 'click'])
      addEventListener(type, intercept, options);
  });
  Object.assign(window, { pressed });
  return point;
}

const MODIFIER = process.platform === 'darwin' ? 'Meta' : 'Control';

/** Uses the page in any browser, with real pointer and key events. */
export class Visitor {
  readonly tab: Tab;
  readonly #site: string;

  constructor(tab: Tab, site: string) {
    this.tab = tab;
    this.#site = site;
  }

  async open(query: string): Promise<void> {
    await this.tab.open(`${this.#site}?${query}`);
  }

  /** Calls a function in the page. */
  call<T>(inPage: (argument: string) => T | Promise<T>, argument = ''): Promise<T> {
    return this.tab.evaluate(`(${String(inPage)})(${JSON.stringify(argument)})`) as Promise<T>;
  }

  /** Waits for an element with a matching text, and returns that text. */
  async sees(selector: string, pattern = /^/): Promise<string> {
    let text: string | undefined;
    const read = async () =>
      (text = await this.call((s) => document.querySelector(s)?.textContent, selector));
    await expect
      .poll(read, { message: selector, ...PATIENT })
      .toEqual(expect.stringMatching(pattern));
    return text!;
  }

  async click(selector: string): Promise<void> {
    const clicked = async (): Promise<string> => {
      const aim = await this.call(aimAt, selector);
      if (typeof aim === 'string') return aim;
      await this.tab.clickAt(...aim);
      return (await this.tab.evaluate('window.pressed')) ? 'clicked' : 'missed';
    };
    await expect.poll(clicked, { message: selector, ...PATIENT }).toBe('clicked');
  }

  /** Puts a text on the browser's clipboard. */
  async copy(text: string): Promise<void> {
    await this.call((value) => {
      const field = Object.assign(document.createElement('textarea'), { value, id: 'copied' });
      field.style.cssText = 'position: fixed; top: 0; z-index: 9999';
      document.body.append(field);
    }, text);
    await this.click('#copied');
    for (const key of 'ac') await this.tab.press(MODIFIER, key);
    await this.call(() => document.getElementById('copied')!.remove());
  }

  /** Presses a key for each character, and Enter for each line break. */
  async type(text: string): Promise<void> {
    for (const key of text) await this.tab.press(key === '\n' ? 'Enter' : key);
  }

  async selectAll(): Promise<void> {
    await this.tab.press(MODIFIER, 'a');
  }

  /** Replaces the text of the focused field with that of the clipboard. */
  async paste(): Promise<void> {
    await this.selectAll();
    await this.tab.press(MODIFIER, 'v');
  }
}
