import type { DestinationName } from '../../base/item/OpenItem.ts';
import { useDrawing } from '../../base/kit/drawn.ts';
import { POPUPS, TEXT_FIELDS } from '../../base/kit/followFocus.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { DESTINATIONS } from '../../base/link/destinations.ts';
import { afterPaint } from '../../base/session/afterPaint.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import './replacePage.css';

/** After this time an item is shown as far as it has come, with its own signs of progress, ms. */
const PATIENCE_MS = 6000;
/** A second press on Next comes within this time, ms. */
const REPEAT_MS = 1500;

/** Shows the real page again. It is undefined while that is on screen. */
let release: (() => void) | undefined;
/** The place of the Next button that has begun the change. */
let pressed: DOMRect | undefined;
/** Counts the calls of `replacePage`. */
let calls = 0;

/** Undoes `holdPage` or `hidePage`. */
export const releasePage = (): void => release?.();

/** Covers the page until it is shown, something needs the user, or too much time has passed. */
function coverUntil(uncover: () => void): void {
  const end = (): void => {
    release = undefined;
    for (const stop of [...stops, uncover]) stop();
  };
  const stops = [
    pageClock.after(PATIENCE_MS, end),
    useDrawing.subscribe((now, was) => now.obstacles > was.obstacles && end()),
  ];
  release = end;
}

/** The browser shows its last picture of the page, while the real one is laid out beneath. Older ones cannot. */
export async function holdPage(): Promise<void> {
  pressed = document.querySelector('.next-button:hover')?.getBoundingClientRect();
  if (release || document.hidden || handedIn().isBlock || !('startViewTransition' in document))
    return;
  const transition = document.startViewTransition();
  // Resizing the window ends it early.
  transition.ready.catch(() => undefined);
  coverUntil(() => transition.skipTransition());
  await transition.updateCallbackDone;
}

/** The browser's own swipe has taken the old page away already, so that must not appear again. */
export function hidePage(): void {
  if (useDrawing.getState().obstacles > 0) return;
  releasePage();
  document.body.classList.add('swiped');
  coverUntil(() => document.body.classList.remove('swiped'));
}

/** A size that is measured in one frame is rendered by a task after it. */
export function nextFrame(): Promise<void> {
  return new Promise((resolve) => afterPaint(resolve));
}

/** Resolves after the first frame in which no part of the page is waiting. */
export function untilDrawn(): Promise<void> {
  const isSettled = (): boolean => {
    const { waiting, obstacles } = useDrawing.getState();
    return waiting === 0 || obstacles > 0;
  };
  return new Promise((resolve) => {
    const end = (): void => {
      for (const stop of stops) stop();
      resolve();
    };
    // What arrives in one frame can begin to wait for something else.
    const check = (): void => void (isSettled() && afterPaint(() => isSettled() && end()));
    const stops = [pageClock.after(PATIENCE_MS, end), useDrawing.subscribe(check)];
    check();
  });
}

/** Do it for me may take the place of the Next that was just pressed. */
function spareSolution(next: DOMRect): void {
  const button = document.querySelector('[data-id="lesson/help"]');
  if (!button) return;
  const { left, right, top, bottom } = button.getBoundingClientRect();
  if (left > next.right || right < next.left || top > next.bottom || bottom < next.top) return;
  button.animate({ visibility: ['hidden', 'hidden'] }, REPEAT_MS);
}

function focusHeading(name: DestinationName): void {
  // A task may have put the focus into the terminal, and an embed must not take it from its host.
  if (document.activeElement?.closest(`${TEXT_FIELDS}, ${POPUPS}`) || handedIn().isBlock) return;
  const element = document.querySelector<HTMLElement>(DESTINATIONS[name].heading);
  if (!element) return;
  if (!element.hasAttribute('tabindex')) {
    element.tabIndex = -1;
    element.addEventListener('blur', () => element.removeAttribute('tabindex'), { once: true });
  }
  element.focus({ preventScroll: true });
}

/** Shows the real page again, with the focus on the heading of its destination. */
export function showPage(name: DestinationName): void {
  releasePage();
  if (pressed) spareSolution(pressed);
  focusHeading(name);
}

/** Leaves the old page on screen until `change` has led to another form of the open lecture. */
export async function replacePage(
  name: DestinationName,
  change: () => Promise<void> | void,
): Promise<void> {
  const call = ++calls;
  await holdPage();
  try {
    await change();
    await untilDrawn();
  } finally {
    // A second press ends this change early, and shows the page itself.
    if (call === calls) showPage(name);
  }
}
