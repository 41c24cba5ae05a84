import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { Size } from '../../base/kit/geometry.ts';
import { plainSlides } from './plainSlides.ts';
import { tellingSlide, withoutAnswer } from './tellingSlide.ts';
import { type Crop, legiblePrint, measureCrop } from './printedPicture.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { IsCopied } from '../../base/draw/IsCopied.ts';
import { ChapterBar } from './ChapterBar.tsx';
import type { Deck, DrawnSlide } from './Deck.ts';
import { SLIDE } from './Deck.ts';
import type { Moment } from './lectureCluster.ts';
import type { Rehearsals } from './Rehearsals.ts';
import { isUpright } from './slideSize.ts';
import { SlideView } from './SlideView.tsx';
import type { Shown } from './Walk.ts';
import { isDrawn } from '../../base/kit/drawn.ts';
import { showSlides } from './showSlides.ts';
import './lecture.css';

/** What is complete only some frames after it first appears, and a QR code that is still loading. */
const LATE = '.slide-lab, .race, .shelf, .experiment';
const WITHOUT_CODE = '.slide-recap:has(.scanned):not(:has(.qr-code))';
/** An experiment that has not finished. A run that fails or takes too long ends by itself. */
const RUNNING = ".experiment[aria-busy='true']";
/** The frames without a change after which a slide is complete, and the most to wait for. */
const FRAMES = { own: 2, late: 8, most: 400 };
/** A hidden window has no frames, ms. */
const FRAME_MAX_MS = 250;

function nextFrame(): Promise<void> {
  return new Promise((resolve) => {
    // A size that is measured in this frame is rendered by a task after it.
    requestAnimationFrame(() => pageClock.after(0, resolve));
    pageClock.after(FRAME_MAX_MS, resolve);
  });
}

/** Resolves when a slide is completely drawn, or soon after the signal aborts. */
export async function settle(element: Element, signal?: AbortSignal): Promise<void> {
  let quiet = 0;
  let progress: number | undefined;
  const observer = new MutationObserver(() => (quiet = 0));
  observer.observe(element, { subtree: true, childList: true });
  for (
    let n = 0;
    n < FRAMES.most && quiet < FRAMES[element.querySelector(LATE) ? 'late' : 'own'];
    n++
  ) {
    await nextFrame();
    if (signal?.aborted) break;
    // A replay of the past may take any number of frames, so only those without progress count.
    const replayed = element.querySelector('progress')?.value;
    if (replayed !== progress) [n, progress] = [0, replayed];
    if (element.querySelector(RUNNING)) [n, quiet] = [0, 0];
    const isComplete = isDrawn(element) && !element.querySelector(WITHOUT_CODE);
    if (isComplete || element.querySelector("[role='alert']")) quiet++;
  }
  observer.disconnect();
}

/** Returns a copy of a slide's elements as they are now. */
export function copyOf(element: Element): Element {
  // A copy has only attributes, and not what is chosen in a list.
  for (const option of element.querySelectorAll('option:checked'))
    option.setAttribute('selected', '');
  const copy = element.cloneNode(true) as Element;
  // Scripts and screen readers must find only the slide that is shown.
  for (const name of ['data-id', 'data-actor', 'aria-live'])
    for (const part of copy.querySelectorAll(`[${name}]`)) part.removeAttribute(name);
  // Radio buttons with one name are one group, of which only the last copy would stay checked.
  for (const input of copy.querySelectorAll('input[name]')) input.removeAttribute('name');
  return copy;
}

/** Draws a slide out of sight, from the cluster as it is now, and returns a copy of its elements. */
export async function photograph(
  drawn: DrawnSlide,
  signal?: AbortSignal,
  onDrawn?: (slide: Element) => void,
): Promise<Element> {
  const element = document.createElement('div');
  element.className = 'lecture-slide unseen';
  const { size = SLIDE } = drawn;
  element.toggleAttribute('data-upright', isUpright(size));
  Object.assign(element.style, { width: `${size.width}px`, height: `${size.height}px` });
  document.body.append(element);
  const root = createRoot(element);
  // After an abort, the cluster may be at another moment by the next frame.
  let interrupted: Element | undefined;
  const interrupt = (): void => void (interrupted = copyOf(element));
  signal?.addEventListener('abort', interrupt);
  try {
    flushSync(() =>
      root.render(
        <Guard what="panel">
          <IsCopied value>
            <ChapterBar {...drawn} />
            <SlideView {...drawn} />
          </IsCopied>
        </Guard>,
      ),
    );
    await settle(element, signal);
    onDrawn?.(element);
    return interrupted ?? copyOf(element);
  } finally {
    signal?.removeEventListener('abort', interrupt);
    root.unmount();
    element.remove();
  }
}

/** The picture of a slide for a row of the handout. */
export interface Print extends Crop {
  readonly element: Element;
  readonly size: Size;
}

async function photographCropped(drawn: DrawnSlide, signal: AbortSignal): Promise<Print> {
  let crop: Crop | undefined;
  const element = await photograph(drawn, signal, (slide) => (crop = measureCrop(slide)));
  return { ...crop!, element, size: drawn.size ?? SLIDE };
}

/** Photographs a slide, and its picture alone if the short handout may show it. */
async function photographForPaper(drawn: DrawnSlide, signal: AbortSignal) {
  const { outline, shown } = drawn;
  const { step } = outline[shown.step]!;
  const scene = step.kind === 'scene' ? step.scene : undefined;
  const choices = [shown.slides, withoutAnswer(step, shown.slides)];
  if (!choices.some((slides) => tellingSlide(slides, scene) === shown.slide))
    return { element: await photograph(drawn, signal) };
  const print = await photographCropped(drawn, signal);
  const { element } = print;
  if (['title', 'recap', 'figure'].includes(step.kind)) return { element, print };
  const hasCards = Boolean(shown.slides[shown.slide]!.evidence?.length);
  const redraw = (height: number) =>
    photographCropped({ ...drawn, hidesCards: true, size: { ...SLIDE, height } }, signal);
  return { element, print: await legiblePrint(hasCards ? undefined : print, redraw) };
}

/** A slide with its photograph. */
export interface Photo extends Shown<Moment> {
  readonly element: Element;
  readonly print?: Print;
}

/** Photographs the slides of a lecture or of one chapter, in the order of presentation. */
export async function* photographSlides(
  deck: Deck,
  rehearsals: Rehearsals,
  signal: AbortSignal,
  chapter?: number,
): AsyncGenerator<Photo> {
  for (const [step, entry] of deck.outline.entries()) {
    if (entry.chapter !== (chapter ?? entry.chapter)) continue;
    const acts = 'do' in entry.step;
    while ('do' in entry.step && !rehearsals.stepOf(entry)) {
      signal.throwIfAborted();
      await rehearsals.approach(entry, true);
    }
    const slides = acts ? rehearsals.stepOf(entry)!.slides : plainSlides(entry.step, 0);
    let view: Moment | undefined;
    for (const [slide, { at }] of slides.entries()) {
      if (acts && slides[slide - 1]?.at !== at)
        view = await showSlides({ ...deck, rehearsals, signal }, entry, at);
      const shown = { step, slide, slides, view };
      const drawn = { ...deck, shown };
      // Only the handout has the whole lecture.
      const taken =
        chapter === undefined
          ? await photographForPaper(drawn, signal)
          : { element: await photograph(drawn, signal) };
      signal.throwIfAborted();
      yield { ...shown, ...taken };
    }
  }
}
