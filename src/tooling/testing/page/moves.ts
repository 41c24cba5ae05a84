// Moves between items as a user sees them. Nothing here knows how the page makes a move.
import { expect, onTestFinished, vi } from 'vitest';
import type { Way } from '../../../app/base/item/OpenItem.ts';
import type { Place } from '../moveActions.ts';
import { click } from './actions.ts';
import { button, bySelector } from './queries.ts';
import type { TabHistory } from './TabHistory.ts';

export const LINKS: Readonly<Record<Place, string>> = {
  playground: '?lang=en',
  course: '?panel=lessons',
  lesson: '?lesson=first-pod',
  exam: '?exam=104',
  article: '?lecture=chapter-why&read=1',
  slides: '?lecture=chapter-why',
  experiment: '?experiment=one-machine&predict=1',
};

/** What each place has once it is drawn. The first that matches is in front. */
const DRAWN: readonly (readonly [Place, string])[] = [
  ['experiment', '.experiment[aria-busy=false]'],
  ['article', '.reader-picture[aria-busy=false]'],
  ['slides', '.lecture[aria-busy=false]'],
  ['course', '.lessons, .lessons-closed'],
  ['exam', '.task-pane:not([data-phase=preparing]) .exam'],
  ['lesson', '.task-pane:not([data-phase=preparing])'],
  ['playground', '#root:not(:has(.task-pane, .lecture, .reader-page)) .plain-text'],
];

/** Returns the place that the page shows, unless it is on its way to one. */
function shownPlace(): Place | undefined {
  if (document.body.hasAttribute('aria-busy')) return undefined;
  return DRAWN.find(([, selector]) => document.querySelector(selector))?.[0];
}

/** Returns the place that a URL names. */
export function namedPlace(href: string): Place {
  const query = new URL(href).searchParams;
  if (query.has('lecture')) return query.has('read') ? 'article' : 'slides';
  if (query.get('panel') === 'lessons') return 'course';
  return (
    (['experiment', 'exam', 'lesson'] as const).find((name) => query.has(name)) ?? 'playground'
  );
}

/** Waits until the page shows a place without a notice of failure, and returns it. */
export async function arrive(): Promise<Place> {
  await window.kubarium?.ready;
  await window.kubarium?.shown();
  let place: Place | undefined;
  await expect.poll(() => (place = shownPlace()), { message: location.href }).toBeDefined();
  const failures = bySelector('.fault, .crash, .lesson-problems, [data-phase=failed]')();
  expect(failures.map((one) => one.textContent)).toEqual([]);
  return place!;
}

export async function moveTo(url: string, way?: Way): Promise<void> {
  // Each page has its own modules.
  const { handedIn } = await import('../../../app/base/session/handedIn.ts');
  await handedIn().moveTo(url, way);
}

/** Presses Back or Forward, unless that would leave the page. */
export async function traverse(steps: -1 | 1): Promise<void> {
  const { entries, index } = (history as unknown as TabHistory).save();
  if (!entries[index + steps]) return;
  history.go(steps);
  await new Promise((resolve) => addEventListener('popstate', resolve, { once: true }));
}

/** Follows a link whose code does not arrive, and closes the notice about it. */
export async function failToDownload(): Promise<void> {
  const code = '../../../app/page/lectures/findOwnLecture.ts';
  vi.doMock(code, () => {
    throw new Error('The server has stopped');
  });
  onTestFinished(() => vi.doUnmock(code));
  const moved = moveTo('?lecture=mine&read=1');
  await click(button('Close', bySelector('.fault')));
  await moved;
}
