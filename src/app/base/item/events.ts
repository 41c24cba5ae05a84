import type { ItemName, Move, OpenItem } from './OpenItem.ts';
import { isInFrame, isLecture } from './OpenItem.ts';

type Restored = Pick<OpenItem, 'cluster' | 'lesson'>;

/** What happens to a move. All but the first are the results of its effects. */
export type MoveEvent = { readonly move: Move } & (
  | {
      readonly type:
        | 'requested'
        | 'downloaded'
        | 'downloadFailed'
        | 'workerUnusable'
        | 'lectureReleased'
        | 'entered'
        | 'linkRan'
        | 'drawn'
        | 'abandoned';
    }
  /** The cluster has started, with what the last page left. `hasItem` is false if the item's download has failed. */
  | ({ readonly type: 'restored'; readonly hasItem: boolean } & Restored)
);

/** A lesson is also opened and closed behind a lecture. */
const framed = (open: OpenItem, item: ItemName) => (isInFrame(open.item) ? { item } : {});

/** What the players report, in a move or at the user's request, and what that changes. */
export const REPORTS = {
  lessonFound: () => ({ lesson: 'lesson' }),
  lessonOpened: (open) => ({ ...framed(open, 'lesson'), lesson: 'lesson' }),
  examOpened: (open) => ({ ...framed(open, 'lesson'), lesson: 'exam' }),
  lessonSuspended: (open) => framed(open, 'playground'),
  lessonEnded: (open) => ({
    ...framed(open, 'playground'),
    lesson: open.cluster === 'lesson' ? 'left' : 'none',
  }),
  lectureOpened: ({ item }) => ({ item: item === 'article' ? item : 'slides', isLive: false }),
  wentLive: () => ({ isLive: true }),
  articleOpened: () => ({ item: 'article', isRead: true }),
  articleEnlarged: () => ({ item: 'slides' }),
  articleClosed: ({ item }) => ({ item: item === 'article' ? 'slides' : item, isRead: false }),
  lectureEnded: ({ item }) => ({ item: isLecture(item) ? 'playground' : item, isLive: false }),
} satisfies Record<string, (open: OpenItem) => Partial<OpenItem>>;

/** Anything that can change the open item. */
export type ItemEvent =
  | MoveEvent
  | { readonly type: keyof typeof REPORTS }
  | { readonly type: 'clusterOpened'; readonly cluster: OpenItem['cluster'] };

/** What the page does next. `page/frame/moves/effects.ts` describes each. */
export type Effect =
  | 'download'
  | 'restoreUrl'
  | 'loadPage'
  | 'writeUrl'
  | 'lockUrl'
  | 'unlockUrl'
  | 'endLecture'
  | 'endLesson'
  | 'suspendLesson'
  | 'continueLesson'
  | 'show'
  | 'startCluster'
  | 'enter'
  | 'runLink'
  | 'draw';
