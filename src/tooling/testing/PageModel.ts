import type { Effect, ItemEvent, MoveEvent } from '../../app/base/item/events.ts';
import type { Move, OpenItem, Way } from '../../app/base/item/OpenItem.ts';
import { canLeave, isLecture, NOTHING_OPEN } from '../../app/base/item/OpenItem.ts';
import { transition } from '../../app/base/item/transition.ts';
import type { Place } from './moveActions.ts';

type Profile = Exclude<OpenItem['cluster'], 'none'>;

/** The state that is kept across a reload. */
interface Stored {
  profile: Profile;
  /** The profile to which a lecture returns. */
  behindLecture: Profile;
  areFilesAside: boolean;
  attempt: 'lesson' | 'exam' | undefined;
  hasHome: boolean;
}

/** A move, and what its URL and its download are like. */
interface Request extends Move {
  readonly place: Place;
  readonly fails: boolean;
}

/** The page and the worker store their parts of an effect one after the other. */
const PARTS = {
  endLesson: ['endLesson', 'leaveLessonCluster'],
  endLecture: ['closeArticle', 'leaveLectureCluster', 'lectureReleased'],
  enter: ['openItem', 'openCluster', 'storeAttempt', 'entered'],
} as const;

type Step = Exclude<Effect, keyof typeof PARTS> | (typeof PARTS)[keyof typeof PARTS][number];

interface Task {
  readonly move: Request | undefined;
  readonly steps: readonly Step[];
}

const URL_OF_ALL = new URL('http://host/');

/**
 * A page with the real transitions, whose effects only note what the players store and report. A step
 * throws if it would lose the user's work.
 */
export class PageModel {
  open = NOTHING_OPEN;
  stored: Stored = {
    profile: 'own',
    behindLecture: 'own',
    areFilesAside: false,
    attempt: undefined,
    hasHome: false,
  };
  /** What the lesson player has open. */
  playing: Stored['attempt'];
  isUrlLocked = false;
  /** The place of the last move that has begun. */
  reached: Place | undefined;
  tasks: readonly Task[] = [];

  copy(): PageModel {
    return Object.assign(new PageModel(), this, { stored: { ...this.stored } });
  }

  /** Is equal for models that behave alike from now on. */
  get key(): string {
    const { move, next, from, ...open } = this.open;
    const named = (one?: Move): string =>
      one ? `${(one as Request).place} ${one.way} ${one.isLookup} ${(one as Request).fails}` : '';
    const tasks = this.tasks.map((task) => [named(task.move), task.steps]);
    const moves = [named(move), named(next), move && from];
    const { stored, playing, isUrlLocked, reached } = this;
    return JSON.stringify([open, moves, tasks, stored, playing, isUrlLocked, reached]);
  }

  request(place: Place, way: Way, { isLookup = way === 'lookup', fails = false } = {}): void {
    const to = place === 'exam' ? 'lesson' : place;
    const move: Request = { url: URL_OF_ALL, to, way, isLookup, place, fails };
    if (way === 'load') this.reached = fails ? undefined : place;
    this.#send({ type: 'requested', move });
  }

  reload(place: Place, fails: boolean): void {
    Object.assign(this, new PageModel(), { stored: this.stored });
    this.request(place, 'load', { fails });
  }

  /** The presenter closes the lecture, which is no move. */
  closeLecture(): void {
    this.reached = undefined;
    this.tasks = [{ move: undefined, steps: ['closeArticle', 'leaveLectureCluster'] }];
  }

  /** Carries out the next step of a task. Returns false if that has to wait. */
  advance(index: number): boolean {
    const { move, steps } = this.tasks[index]!;
    if (steps[0] === 'download' && !move!.fails && !canLeave(this.open)) return false;
    const rest = steps.length > 1 ? [{ move, steps: steps.slice(1) }] : [];
    this.tasks = this.tasks.toSpliced(index, 1, ...rest);
    const type = this.#steps[steps[0]!](move!);
    if (type) this.#send({ type, move: move! });
    return true;
  }

  #send(event: ItemEvent): void {
    const [open, ...effects] = transition(this.open, event);
    this.open = open;
    // What a replaced move still does changes nothing.
    this.tasks = this.tasks.filter(({ move }) => !move || move === open.move || move === open.next);
    const steps = effects.flatMap((effect) => Reflect.get(PARTS, effect) ?? effect) as Step[];
    const move = 'move' in event ? (event.move as Request) : undefined;
    if (steps.length > 0) this.tasks = [...this.tasks, { move, steps }];
  }

  #openProfile(profile: Profile): void {
    if (profile === this.stored.profile) return;
    this.stored.profile = profile;
    this.#send({ type: 'clusterOpened', cluster: profile });
  }

  #play(attempt: 'lesson' | 'exam'): void {
    this.playing = attempt;
    this.#send({ type: attempt === 'exam' ? 'examOpened' : 'lessonOpened' });
  }

  /** Goes on with the stored lesson, or else brings the user's files back. Returns whether a lesson is open. */
  #resume(): boolean {
    const { profile, attempt, areFilesAside } = this.stored;
    if (this.playing) return true;
    if (profile === 'lesson' && attempt) this.#play(attempt);
    else if (attempt && areFilesAside) throw new Error('a lesson is cut off from its files');
    else this.#close();
    return this.playing !== undefined;
  }

  #close(): void {
    this.playing = undefined;
    this.stored.areFilesAside = false;
    this.#send({ type: 'lessonEnded' });
  }

  #openLesson({ place, way }: Request): void {
    if (this.#resume() && way !== 'link') return;
    if (this.stored.profile === 'lecture') throw new Error('a lesson would return to a lecture');
    Object.assign(this.stored, { attempt: undefined, hasHome: true, areFilesAside: true });
    this.#play(place === 'exam' ? 'exam' : 'lesson');
  }

  #restore(move: Request): void {
    const { profile, areFilesAside, attempt, hasHome } = this.stored;
    const hasLesson = profile === 'lesson' || areFilesAside;
    const lesson = hasLesson ? (attempt ?? (hasHome ? 'left' : 'lesson')) : 'none';
    this.#send({ type: 'restored', move, cluster: profile, lesson, hasItem: !move.fails });
  }

  get #steps(): Record<Step, (move: Request) => Exclude<MoveEvent['type'], 'restored'> | void> {
    const { stored } = this;
    const lock = (isLocked: boolean) => () => void (this.isUrlLocked = isLocked);
    return {
      download: ({ fails }) => (fails ? 'downloadFailed' : 'downloaded'),
      restoreUrl: () => (lock(false)(), 'abandoned'),
      loadPage: () => 'abandoned',
      writeUrl: ({ place }) => void Object.assign(this, { isUrlLocked: true, reached: place }),
      lockUrl: lock(true),
      unlockUrl: lock(this.open.next?.way === 'history'),
      startCluster: (move) => this.#restore(move),
      runLink: () => 'linkRan',
      draw: () => 'drawn',
      show: ({ to }) => void (to === 'article' && this.#send({ type: 'articleOpened' })),
      continueLesson: () => void this.#resume(),
      suspendLesson: () => {
        this.playing = undefined;
        this.#send({ type: 'lessonSuspended' });
      },
      endLesson: ({ fails }) => {
        const wasSeen = this.playing !== undefined;
        if (!this.#resume()) return;
        if (this.playing === 'exam' && !wasSeen) throw new Error('an exam ends unseen');
        if (fails) throw new Error('a failed download ends a lesson');
        stored.attempt = undefined;
        this.#close();
      },
      leaveLessonCluster: () => void (stored.profile === 'lesson' && this.#openProfile('own')),
      closeArticle: () => this.#send({ type: 'articleClosed' }),
      leaveLectureCluster: () => {
        if (stored.profile === 'lecture') this.#openProfile(stored.behindLecture);
        this.#send({ type: 'lectureEnded' });
      },
      lectureReleased: () => 'lectureReleased',
      openItem: (move) => {
        if (move.fails) return;
        if (move.to === 'lesson') this.#openLesson(move);
        else if (isLecture(move.to)) this.#send({ type: 'lectureOpened' });
      },
      openCluster: ({ to, fails }) => {
        if (to === 'lesson' && !fails) this.#openProfile('lesson');
        if (!isLecture(to) || fails || stored.profile === 'lecture') return;
        if (this.playing) throw new Error('a lecture takes the cluster of an open lesson');
        stored.behindLecture = stored.profile;
        this.#openProfile('lecture');
      },
      storeAttempt: () => void (stored.attempt = this.playing ?? stored.attempt),
      entered: () => 'entered',
    };
  }
}
