import type { Effect, ItemEvent, MoveEvent } from './events.ts';
import { REPORTS } from './events.ts';
import type { Move, OpenItem } from './OpenItem.ts';
import { isInFrame, isLecture, isMoving } from './OpenItem.ts';

/** The next value, and the effects to carry out in order. */
type Transition = readonly [OpenItem, ...Effect[]];

const when = (condition: boolean, effect: Effect): Effect[] => (condition ? [effect] : []);

/** Returns whether a move ends the lesson that is open or waits. */
function mustEndLesson(open: OpenItem, { to, way, isLookup }: Move): boolean {
  const { lesson, cluster, phase } = open;
  // The lesson player decides whether a link continues its lesson or replaces it.
  if (lesson === 'none' || to === 'lesson') return false;
  if (lesson === 'left') return true;
  // An exam cannot be resumed once it ends, so it ends only while it is on screen.
  if (lesson === 'exam') return open.item === 'lesson' && to === 'playground';
  // A restored lecture goes on in front of its lesson.
  if (to === 'course' || (phase === 'starting' && cluster === 'lecture')) return false;
  // A page load may be a reload. Only the slides have no way back to a lesson.
  if (way === 'load') return open.item === 'slides';
  return !isLookup || to === 'playground';
}

/** Ends, suspends or resumes the lesson, and then enters the item. */
function enter(open: OpenItem, move: Move): Transition {
  const ends = mustEndLesson(open, move);
  const isCovered = !isInFrame(move.to);
  const waits = open.lesson !== 'none' && open.item !== 'lesson' && !ends;
  return [
    open,
    ...when(ends, 'endLesson'),
    ...when(!ends && open.item === 'lesson' && isCovered, 'suspendLesson'),
    ...when(move.way !== 'load', 'unlockUrl'),
    ...when(open.phase === 'changing', 'show'),
    ...when(waits && !isCovered && move.to !== 'lesson', 'continueLesson'),
    'enter',
  ];
}

/** A lecture ends first, because that can uncover a lesson. */
function leave(open: OpenItem, move: Move, endsLecture: boolean, ...first: Effect[]): Transition {
  if (endsLecture) return [open, ...first, 'endLecture'];
  const [, ...effects] = enter(open, move);
  return [open, ...first, ...effects];
}

function load(open: OpenItem, move: Move): Transition {
  if (move.to === 'experiment') return [{ ...open, item: 'experiment' }];
  // A lecture takes the window before it has arrived.
  const item = isLecture(move.to) ? move.to : open.item;
  return [{ ...open, item, isRead: item === 'article', move, phase: 'starting' }, 'startCluster'];
}

/** Begins the move whose item has arrived. */
function begin(open: OpenItem, move: Move): Transition {
  const item = open.item === 'experiment' ? 'playground' : open.item;
  const begun = { ...open, item, from: open.item, move, next: undefined };
  if (open.cluster === 'none' && move.to !== 'experiment')
    return [{ ...begun, phase: 'starting' }, 'writeUrl', 'unlockUrl', 'show', 'startCluster'];
  const endsLecture = isLecture(open.item) || open.cluster === 'lecture';
  return leave({ ...begun, phase: 'changing' }, move, endsLecture, 'writeUrl');
}

/** Goes on from what the last page has left, which may be the middle of a move. */
function restore(open: OpenItem, event: MoveEvent & { type: 'restored' }): Transition {
  const { cluster, lesson, hasItem } = event;
  // If the item has not arrived, the page opens as it does at the plain URL.
  const move: Move = hasItem ? event.move : { ...event.move, to: 'playground' };
  const lost = !hasItem && ({ item: 'playground', isRead: false } as const);
  const endsLecture = cluster === 'lecture' && !isLecture(move.to);
  const first = when(move.way !== 'load', 'lockUrl');
  return leave({ ...open, cluster, lesson, ...lost }, move, endsLecture, ...first);
}

/** Outside of a move, a lesson goes on as soon as the frame shows its cluster. */
function uncover(open: OpenItem): Transition {
  const { item, cluster, lesson, phase } = open;
  const isIdle = !isMoving(open) && phase !== 'starting';
  const isUncovered = item === 'playground' && cluster === 'lesson' && lesson !== 'left';
  return [open, ...when(isIdle && isUncovered, 'continueLesson')];
}

/** Handles an event of the move that is being downloaded. */
function followNext(open: OpenItem, { type, move }: MoveEvent): Transition {
  if (type === 'downloaded') return begin(open, move);
  if (type === 'downloadFailed') return [open, 'restoreUrl'];
  if (type === 'workerUnusable') return [open, 'loadPage'];
  return uncover({ ...open, next: undefined });
}

/** Handles an event of the move that has begun. */
function followMove(open: OpenItem, event: MoveEvent): Transition {
  const { type, move } = event;
  if (event.type === 'restored') return restore(open, event);
  if (type === 'lectureReleased') return enter(open, move);
  if (type === 'entered' && open.phase === 'starting')
    return [{ ...open, phase: 'running' }, 'runLink'];
  if (type === 'drawn' || type === 'abandoned' || move.way === 'load')
    return uncover({ ...open, phase: 'shown', move: undefined });
  const item = move.to === 'experiment' ? move.to : open.item;
  return [{ ...open, item, phase: 'drawing' }, 'draw'];
}

/** The user can also change the profile with `minikube profile`. */
function followCluster(open: OpenItem, cluster: OpenItem['cluster']): Transition {
  if (cluster === 'lesson')
    return uncover({ ...open, cluster, lesson: open.lesson === 'none' ? 'lesson' : open.lesson });
  const isHome = open.lesson === 'left' && open.cluster === 'lesson';
  return [{ ...open, cluster, lesson: isHome ? 'none' : open.lesson }];
}

/** Returns what is open after an event, and what the page must do for that. */
export function transition(open: OpenItem, event: ItemEvent): Transition {
  if (event.type === 'clusterOpened') return followCluster(open, event.cluster);
  if (!('move' in event)) {
    const changed = { ...open, ...REPORTS[event.type](open) };
    return event.type === 'lectureEnded' ? uncover(changed) : [changed];
  }
  const { type, move } = event;
  if (type === 'requested' && move.way === 'load') return load(open, move);
  // After Back, the browser has changed the URL already, and the old item must not write to it.
  if (type === 'requested')
    return [{ ...open, next: move }, ...when(move.way === 'history', 'lockUrl'), 'download'];
  if (move === open.next) return followNext(open, event);
  // A later move has taken the place of any other.
  return move === open.move ? followMove(open, event) : [open];
}
