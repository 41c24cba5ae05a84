import type { DestinationName, Move } from '../../../base/item/OpenItem.ts';
import { classifyUrl } from '../../../base/link/destinations.ts';
import type { Item, Preparation } from './Item.ts';

const CODE: Readonly<
  Record<DestinationName, () => Promise<{ prepare?: (preparation: Preparation) => Promise<Item> }>>
> = {
  experiment: () => import('./destinations/experiment.tsx'),
  article: () => import('./destinations/article.ts'),
  slides: () => import('./destinations/slides.ts'),
  lesson: () => import('./destinations/lesson.ts'),
  course: () => import('./destinations/course.ts'),
  playground: () => Promise.resolve({}),
};

/** An item, and what releases it. */
export type Prepared = Item & { readonly held: AbortController };

/** Downloads the item of a URL. Rejects if that fails. */
export async function prepareItem(url: URL, isFirst: boolean): Promise<Prepared> {
  const held = new AbortController();
  const code = await CODE[classifyUrl(url).destination]();
  return { ...(await code.prepare?.({ url, isFirst, signal: held.signal })), held };
}

/** The item of each move. That of a page load is still on its way, and is undefined if it does not arrive. */
export const items = new WeakMap<Move, Promise<Prepared | undefined> | Prepared>();

let open: Prepared | undefined;

/** Releases what the open item holds outside the page's worker, and makes another item the open one. */
export function replaceItem(next: Prepared): void {
  open?.held.abort();
  open = next;
}

/** Loads the code that opens and ends lectures. */
export const loadLecture = () => import('../../lectures/openLectureLink.ts');
/** Loads the code that opens, resumes and ends lessons. */
export const loadLesson = () => import('../../lessons/openLink.ts');
