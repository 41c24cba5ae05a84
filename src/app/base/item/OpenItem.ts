/** The playground is the user's own cluster. */
export type ItemName = 'playground' | 'lesson' | 'article' | 'slides' | 'experiment';

/** What a URL leads to. The course page is a screen that covers the playground or a lesson. */
export type DestinationName = ItemName | 'course';

/**
 * What leads to an item: a page `load`, a `link`, a `lookup` from a task and the `return` to it, Back or
 * Forward in the `history`, or a `fragment` that the user has entered.
 */
export type Way = 'load' | 'link' | 'lookup' | 'return' | 'history' | 'fragment';

/** A request to open what a URL names. */
export interface Move {
  readonly url: URL;
  readonly to: DestinationName;
  readonly way: Way;
  /** Its history entry leads back to a task. */
  readonly isLookup: boolean;
}

/** What the page has open, and where it is going. Only `transition` makes the next one. */
export interface OpenItem {
  readonly item: ItemName;
  /** The lecture waits while its cluster is used live, on the slide or in the frame. */
  readonly isLive: boolean;
  /** The lecture is being read, so its slides lead back to its article. */
  readonly isRead: boolean;
  /**
   * The lesson for which the user's cluster and files are set aside. Unless it is the open item, it
   * waits behind that. If it was `left`, it cannot go on, and the return to the user's own is unfinished.
   */
  readonly lesson: 'none' | 'lesson' | 'exam' | 'left';
  /** Whose cluster the worker has open. An experiment's page starts none. */
  readonly cluster: 'none' | 'own' | 'lesson' | 'lecture';
  /**
   * A move is `changing` the item, or `starting` the page's cluster for it and then `running` the steps
   * of its link. The next move has to wait for these, but not for `drawing`.
   */
  readonly phase: 'starting' | 'running' | 'changing' | 'drawing' | 'shown';
  /** The move that is in that phase, and the item at which it began. */
  readonly move?: Move | undefined;
  readonly from?: ItemName;
  /** The move whose item is being downloaded. Nothing has changed for it yet. */
  readonly next?: Move | undefined;
}

/** A page before it has looked at its URL. */
export const NOTHING_OPEN: OpenItem = {
  item: 'playground',
  isLive: false,
  isRead: false,
  lesson: 'none',
  cluster: 'none',
  phase: 'shown',
};

/** Returns whether a destination is one of the two forms of a lecture. */
export const isLecture = (name: DestinationName): name is 'article' | 'slides' =>
  name === 'article' || name === 'slides';

/** Returns whether a destination appears in the frame, and not in a page of its own. */
export const isInFrame = (name: DestinationName): boolean =>
  !isLecture(name) && name !== 'experiment';

/** Returns whether the page is between two items. A page load has no item to leave. */
export function isMoving({ move, next }: OpenItem): boolean {
  return next !== undefined || (move !== undefined && move.way !== 'load');
}

/** Returns whether the next move may leave the open item. */
export const canLeave = ({ phase }: OpenItem): boolean => phase === 'drawing' || phase === 'shown';

/** Returns whether the frame would show a cluster that the page is only passing through. */
export function hidesFrame({ phase, move, from = 'playground', lesson }: OpenItem): boolean {
  if (!move) return false;
  if (phase === 'changing') return !isInFrame(from) || !isInFrame(move.to);
  return (
    phase === 'starting' && (move.to === 'playground' ? lesson !== 'none' : move.to !== 'course')
  );
}
