import { create } from 'zustand';
import type { Effect, ItemEvent, MoveEvent } from './events.ts';
import type { Move, OpenItem } from './OpenItem.ts';
import { isLecture, NOTHING_OPEN } from './OpenItem.ts';
import { transition } from './transition.ts';

/** The open item. Only `send` changes it. */
export const useOpenItem = create<OpenItem>(() => NOTHING_OPEN);

/** Returns the open item outside of React. */
export const readOpenItem = (): OpenItem => useOpenItem.getState();

/** What the page asks about the open item. */
const OPEN = {
  lesson: ({ item }) => item === 'lesson',
  exam: ({ item, lesson }) => item === 'lesson' && lesson === 'exam',
  lecture: ({ item }) => isLecture(item),
  liveUse: ({ isLive }) => isLive,
  lectureOnScreen: ({ item, isLive }) => isLecture(item) && !isLive,
  articleOnScreen: ({ item, isLive }) => item === 'article' && !isLive,
  slidesOfArticle: ({ item, isRead }) => item === 'slides' && isRead,
} satisfies Record<string, (open: OpenItem) => boolean>;

/** Returns whether something is open now. */
export const isOpen = (what: keyof typeof OPEN): boolean => OPEN[what](readOpenItem());

/** Returns whether something is open, and renders again when that changes. */
export const useIsOpen = (what: keyof typeof OPEN): boolean => useOpenItem(OPEN[what]);

/** Carries out an effect. One that ends a step of its move returns the event for that. */
type Perform = (effect: Effect, move?: Move) => Promise<MoveEvent | void> | MoveEvent | void;

let perform: Perform = () => undefined;

/** Sets how effects are carried out. The frame calls it before the first render. */
export function performEffectsWith(given: Perform): void {
  perform = given;
}

/** Changes the open item at once. Resolves when the effects have run, with all that follows from them. */
export async function send(event: ItemEvent): Promise<void> {
  const [open, ...effects] = transition(readOpenItem(), event);
  useOpenItem.setState(open, true);
  for (const effect of effects) {
    const result = await perform(effect, 'move' in event ? event.move : undefined);
    if (result) return send(result);
  }
}

/** Resolves as soon as the open item meets a condition. */
export function whenOpenItem(isMet: (open: OpenItem) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!isMet(readOpenItem())) return;
      stop();
      resolve();
    };
    const stop = useOpenItem.subscribe(check);
    check();
  });
}
