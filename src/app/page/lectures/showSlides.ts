import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { orderWithCauses } from '../../base/session/orderWithCauses.ts';
import type { NeighborSlide } from '../../base/picture/NeighborSlides.ts';
import { loadPicture } from '../pictures/loadPicture.ts';
import { loadedEntry, pictureName } from '../pictures/pictureTable.ts';
import type { Deck } from './Deck.ts';
import type { Moment } from './lectureCluster.ts';
import { showMoment } from './lectureCluster.ts';
import { neighborSteps } from './neighborSteps.ts';
import type { Rehearsals } from './Rehearsals.ts';
import type { Slide } from './Slide.ts';
import { factsOf, readSlide } from './slideFacts.ts';

interface Showing extends Pick<Deck, 'outline'> {
  readonly rehearsals: Rehearsals;
  readonly signal: AbortSignal;
}

interface PlacedSlide {
  readonly entry: OutlineEntry;
  readonly slide: Slide;
}

/** Loads the drawing of a step. A failure is left to its first use. */
export async function loadDrawing(step: LectureStep | undefined): Promise<void> {
  if (step && 'view' in step) await loadPicture(step).catch(() => undefined);
}

async function readAt({ rehearsals, signal }: Showing, entry: OutlineEntry, at: number) {
  const moment = await showMoment(rehearsals, entry, at, signal);
  const { parts } = rehearsals.lecture.chapters[entry.chapter]!;
  const page = { cluster: moment.cluster, order: orderWithCauses };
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

/** Returns the picture of a slide, which is read if it has not been yet. A slide looks the same however it is reached. */
async function pictureOf(showing: Showing, { entry, slide }: PlacedSlide) {
  if (!factsOf(slide)) await readAt(showing, entry, slide.at);
  const facts = factsOf(slide);
  return facts instanceof Error ? undefined : facts;
}

/** Reads the slides that may share their layout with those of a step. */
async function readNeighbors(showing: Showing, own: OutlineEntry): Promise<NeighborSlide[]> {
  const { outline, rehearsals, signal } = showing;
  const steps = neighborSteps(outline, own);
  if (steps.length < 2 || !('view' in own.step) || !loadedEntry(own.step)?.marksChanges) return [];
  const neighbors = [];
  for (const entry of steps) {
    while (!signal.aborted && !rehearsals.stepOf(entry)) await rehearsals.approach(entry, true);
    for (const [index, slide] of rehearsals.stepOf(entry)?.slides.entries() ?? []) {
      const before = slideBefore(showing, entry, index);
      const other = before && (await pictureOf(showing, before));
      const read = slide.error === undefined && (await pictureOf(showing, { entry, slide }));
      if (!read) return neighbors;
      neighbors.push({ own: read, other });
    }
  }
  return neighbors;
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
    if (before) await pictureOf(showing, before);
  }
  const neighbors = await readNeighbors(showing, entry);
  const [moment] = await Promise.all([readAt(showing, entry, at), drawing]);
  return { ...moment, previous, neighbors };
}
