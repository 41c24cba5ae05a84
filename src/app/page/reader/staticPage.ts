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

/**
 * Tells search engines that the page's URL is another one for an article's HTML page. Returns the
 * function that takes this back, since a browser would otherwise share that URL from any later screen.
 */
export function setCanonicalUrl(file: string): () => void {
  const link =
    document.querySelector<HTMLLinkElement>('link[rel="canonical"]') ??
    document.head.appendChild(Object.assign(document.createElement('link'), { rel: 'canonical' }));
  // The HTML page's own link has the site's public address.
  link.href = new URL(file, link.href || window.location.href).href;
  return () => {
    link.remove();
    document.querySelector('[property="og:url"]')?.remove();
  };
}
