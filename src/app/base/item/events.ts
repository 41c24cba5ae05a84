import type { Move, OpenItem } from './OpenItem.ts';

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
  | ({ readonly type: 'restored'; readonly hasItem: boolean } & Pick<
      OpenItem,
      'cluster' | 'lesson'
    >)
);

/** What the players and the worker have done, in a move or at the user's request. */
export type Report =
  | { readonly type: 'clusterOpened'; readonly cluster: OpenItem['cluster'] }
  | {
      readonly type:
        | 'lessonFound'
        | 'lessonOpened'
        | 'examOpened'
        | 'lessonSuspended'
        | 'lessonEnded'
        | 'lectureOpened'
        | 'wentLive'
        | 'articleOpened'
        | 'articleEnlarged'
        | 'articleClosed'
        | 'lectureEnded';
    };

export type ItemEvent = MoveEvent | Report;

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
