import type { Activity, Loan } from './Activity.ts';
import type { Move, OpenItem } from './OpenItem.ts';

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

/** The user asks for the first three. An activity has then `begun` in its turn, and a loan is `returned`. */
export type ActivityEvent =
  | { readonly type: 'start' | 'begun'; readonly activity: Activity }
  | { readonly type: 'end' | 'returned'; readonly loan: Loan }
  | { readonly type: 'suspend' };

/** What else changes the open item without a move. */
export const REPORTS = {
  lessonFound: () => ({ lesson: 'lesson' }),
  leftLive: () => ({ isLive: false }),
  wentLive: () => ({ isLive: true }),
  articleOpened: () => ({ item: 'article', isRead: true }),
  articleEnlarged: () => ({ item: 'slides' }),
  articleClosed: ({ item }) => ({ item: item === 'article' ? 'slides' : item, isRead: false }),
} satisfies Record<string, (open: OpenItem) => Partial<OpenItem>>;

/** Anything that can change the open item. */
export type ItemEvent =
  | MoveEvent
  | ActivityEvent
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
