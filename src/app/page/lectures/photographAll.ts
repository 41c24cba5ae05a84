import { Activity, turnsTaken } from '../../base/item/Activity.ts';
import { readOpenItem, send } from '../../base/item/itemStore.ts';
import type { Deck } from './Deck.ts';
import { LECTURE_LOAN } from './lectureCluster.ts';
import type { Photo } from './photograph.tsx';
import { photographSlides } from './photograph.tsx';
import type { SlowCommand } from './Rehearsal.ts';
import { Rehearsals } from './Rehearsals.ts';

/** What gets the photographs of a run, until it aborts. */
export interface Listener {
  readonly signal: AbortSignal;
  readonly onPhoto: (photo: Photo) => void;
  readonly onSlow: (slow: SlowCommand | undefined) => void;
}

/** Hands over a photograph of each slide of a lecture, or of one chapter. */
export async function photographAll(
  deck: Deck,
  rehearsals: Rehearsals,
  { signal, onPhoto }: Listener,
  chapter?: number,
): Promise<void> {
  try {
    for await (const photo of photographSlides(deck, rehearsals, signal, chapter)) {
      onPhoto(photo);
      // In a hidden window the next slide would not be laid out.
      if (document.hidden) await new Promise(requestAnimationFrame);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

/** The run of a chapter for the editor's preview. */
class PreviewActivity extends Activity {
  readonly kind = 'other';
  readonly loan = LECTURE_LOAN;
  readonly #photograph: (signal: AbortSignal) => Promise<void>;

  constructor(deck: Deck, chapter: number, listener: Listener) {
    super();
    const rehearsals = new Rehearsals(deck.lecture, listener.onSlow);
    this.#photograph = (signal) =>
      photographAll(deck, rehearsals, { ...listener, signal }, chapter);
    this.onLeft(() => rehearsals.close());
    listener.signal.addEventListener('abort', () => void this.end());
  }

  start(): Promise<void> {
    return this.#photograph(this.signal).finally(() => void this.end());
  }

  async end(): Promise<void> {
    if (readOpenItem().activity === this) await send({ type: 'end', loan: this.loan });
  }
}

/** Photographs a chapter of a lecture that is not open, and returns to the visitor's cluster. */
export async function photographDraft(deck: Deck, chapter: number, listener: Listener) {
  await send({ type: 'start', activity: new PreviewActivity(deck, chapter, listener) });
  await turnsTaken();
}
