// Reads an article's HTML page, which is on screen until the first render takes its place.
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import type { LinkedLecture } from '../lectures/findLecture.ts';
import type { Place } from '../lectures/Walk.ts';
import { passagesOf } from './passages.ts';
import { indexAtLine } from './ReadingLine.ts';

/** Returns the passage to which the user has read in the HTML page, or else the linked one. */
export function placeInStaticPage({ entry, place }: LinkedLecture): Place {
  const columns = document.querySelector<HTMLElement>('[data-static]');
  if (columns?.dataset['static'] !== entry.name) return place;
  const room = columns.getBoundingClientRect();
  const beginsInSight = (passage: Element): boolean => {
    const { top } = passage.getBoundingClientRect();
    return top >= room.top && top < room.bottom;
  };
  const shown = [...columns.querySelectorAll<HTMLElement>('.passage:not(details:not([open]) *)')];
  // The article would pause before an answer that the user has just unfolded.
  const read =
    shown.findLast((passage) => passage.matches('details > *') && beginsInSight(passage)) ??
    shown.find((passage) => passage.hasAttribute('aria-current') && beginsInSight(passage)) ??
    shown[indexAtLine(columns, shown)]!;
  if (read.hasAttribute('aria-current')) return place;
  const passages = passagesOf(lectureOutline(entry.lecture), undefined);
  return passages.find(({ id }) => id === read.dataset['step']) ?? place;
}

/** Returns how far down the window a passage of the HTML page begins, if it is in sight, px. */
export function topInStaticPage(id: string): number | undefined {
  const passages = [...document.querySelectorAll<HTMLElement>('[data-static] .passage')];
  const box = passages.find(({ dataset }) => dataset['step'] === id)?.getBoundingClientRect();
  return box && box.bottom > 0 && box.top < window.innerHeight ? box.top : undefined;
}

/** Removes the HTML page's own URL, which a browser would otherwise share from any later screen. */
export function forgetStaticUrl(): void {
  for (const tag of document.querySelectorAll('[rel="canonical"], [property="og:url"]'))
    tag.remove();
}
