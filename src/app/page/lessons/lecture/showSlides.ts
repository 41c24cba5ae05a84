import i18next from 'i18next';
import type { LectureStep } from '../../../../lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../../lessons/lecture/outline.ts';
import { pageOrder } from '../../../views/scenes/SceneEntry.ts';
import { loadPicture } from '../../pictures/loadPicture.ts';
import { loadedEntry, pictureName } from '../../pictures/pictureTable.ts';
import type { Deck } from './Deck.ts';
import type { Moment } from './lectureCluster.ts';
import { showMoment } from './lectureCluster.ts';
import type { Rehearsals } from './Rehearsals.ts';
import type { Slide } from './Slide.ts';
import { factsOf, readSlide } from './slideFacts.ts';

interface Showing extends Pick<Deck, 'outline'> {
  readonly rehearsals: Rehearsals;
  readonly signal: AbortSignal;
}

/** Loads the drawing of a step. A failure is left to its first use. */
export async function loadDrawing(step: LectureStep | undefined): Promise<void> {
  if (step && 'view' in step) await loadPicture(step, i18next.language).catch(() => undefined);
}

async function readAt({ rehearsals, signal }: Showing, entry: OutlineEntry, at: number) {
  const moment = await showMoment(rehearsals, entry, at, signal);
  const { parts } = rehearsals.lecture.chapters[entry.chapter]!;
  const page = { cluster: moment.cluster, order: pageOrder };
  for (const slide of rehearsals.stepOf(entry)!.slides)
    if (slide.at === at && !signal.aborted)
      await readSlide(slide, { step: entry.step, parts }, page);
  return moment;
}

/** Returns the slide before one, if it is an earlier moment of the same picture and run. */
function slideBefore({ outline, rehearsals }: Showing, own: OutlineEntry, index: number) {
  const entry = index > 0 ? own : outline[outline.indexOf(own) - 1];
  if (entry?.chapter !== own.chapter || entry.index > own.index) return undefined;
  const slide = rehearsals.stepOf(entry)?.slides.at(index - 1);
  const [step, earlier] = [own.step, entry.step];
  if (!slide || !('view' in step && 'view' in earlier)) return undefined;
  const isCompared = loadedEntry(step)?.marksChanges && pictureName(step) === pictureName(earlier);
  return isCompared ? { entry, slide } : undefined;
}

/** Brings the page's cluster to a moment of a step that has been rehearsed, and reads the pictures of its slides. */
export async function showSlides(
  showing: Showing,
  entry: OutlineEntry,
  at: number,
): Promise<Moment> {
  const drawing = loadDrawing(entry.step);
  const previous = new Map<Slide, Slide | undefined>();
  for (const [index, slide] of showing.rehearsals.stepOf(entry)!.slides.entries()) {
    const before = slide.at === at ? slideBefore(showing, entry, index) : undefined;
    previous.set(slide, before?.slide);
    // A slide looks the same however it is reached.
    if (before && !factsOf(before.slide)) await readAt(showing, before.entry, before.slide.at);
  }
  const [moment] = await Promise.all([readAt(showing, entry, at), drawing]);
  return { ...moment, previous };
}
