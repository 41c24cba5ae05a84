import { isDrawn } from './pictures/isDrawn.ts';
import { useLateFault } from '../../base/kit/fetchLate.ts';
import { POPUPS, TEXT_FIELDS } from '../../base/kit/followFocus.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import type { Destination, DestinationName } from '../../base/link/destinations.ts';
import { DESTINATIONS } from '../../base/link/destinations.ts';
import { afterPaint } from '../../base/session/afterPaint.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import './replacePage.css';

/** After this time an item is shown as far as it has come, with its own signs of progress, ms. */
const PATIENCE_MS = 6000;
/** A second press on Next comes within this time, ms. */
const REPEAT_MS = 1500;
/** What the user must see at once, because the item cannot go on. */
const OBSTACLES = '.fault, .crash, [role=dialog], .lesson-problems';

let held: ViewTransition | undefined;

/** The browser shows its last picture of the page, while the real one is laid out beneath. Older ones cannot. */
async function holdPicture(): Promise<void> {
  if (held || document.hidden || handedIn().isBlock || !('startViewTransition' in document)) return;
  const transition = (held = document.startViewTransition());
  // Resizing the window ends it early.
  transition.ready.catch(() => undefined);
  const cancel = pageClock.after(PATIENCE_MS, () => transition.skipTransition());
  void transition.finished.then(() => {
    cancel();
    if (held === transition) held = undefined;
  });
  await transition.updateCallbackDone;
}

/** A size that is measured in one frame is rendered by a task after it. */
function nextFrame(): Promise<void> {
  return new Promise((resolve) => afterPaint(resolve));
}

async function untilDrawn({ drawn }: Destination, signal: AbortSignal): Promise<void> {
  const end = pageClock.now() + PATIENCE_MS;
  do await nextFrame();
  while (
    !signal.aborted &&
    pageClock.now() < end &&
    !document.querySelector(OBSTACLES) &&
    !(document.querySelector(drawn) && isDrawn(document.body))
  );
}

/** Do it for me may take the place of the Next that was just pressed. */
function spareSolution(pressed: DOMRect): void {
  const button = document.querySelector('[data-id="lesson/help"]');
  if (!button) return;
  const { left, right, top, bottom } = button.getBoundingClientRect();
  if (left > pressed.right || right < pressed.left || top > pressed.bottom || bottom < pressed.top)
    return;
  button.animate({ visibility: ['hidden', 'hidden'] }, REPEAT_MS);
}

function focusHeading({ heading }: Destination): void {
  // A task may have put the focus into the terminal, and an embed must not take it from its host.
  if (document.activeElement?.closest(`${TEXT_FIELDS}, ${POPUPS}`) || handedIn().isBlock) return;
  const element = document.querySelector<HTMLElement>(heading);
  if (!element) return;
  if (!element.hasAttribute('tabindex')) {
    element.tabIndex = -1;
    element.addEventListener('blur', () => element.removeAttribute('tabindex'), { once: true });
  }
  element.focus({ preventScroll: true });
}

/**
 * Leaves the old page on screen until `change` has led to a destination with its picture. If the signal
 * aborts, a later change goes on from there.
 */
export async function replacePage(
  name: DestinationName,
  change: () => Promise<void> | void,
  signal = new AbortController().signal,
): Promise<void> {
  const pressed = document.querySelector('.next-button:hover')?.getBoundingClientRect();
  await holdPicture();
  const stop = useLateFault.subscribe(() => held?.skipTransition());
  try {
    await change();
    await untilDrawn(DESTINATIONS[name], signal);
  } finally {
    stop();
    if (!signal.aborted) held?.skipTransition();
  }
  if (signal.aborted) return;
  if (pressed) spareSolution(pressed);
  focusHeading(DESTINATIONS[name]);
}
