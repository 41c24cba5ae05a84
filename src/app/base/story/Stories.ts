import type { TraceRowView } from '../../../protocol/rows.ts';
import { isClient } from './actors.ts';
import type { Story } from './Hop.ts';
import { RecentMap } from './RecentMap.ts';
import { StoryReader } from './StoryReader.ts';

const STORIES_MAX = 20;
const ROOTS_MAX = 2_000;
/** Commands further apart than this are separate stories, also in a replay, µs. */
const APART_US = 1e6;
const READS = new Set(['GET', 'HEAD', 'OPTIONS', 'range']);

/** A story begins with a change, or with a read that is denied or fails. */
function begins(r: TraceRowView): boolean {
  if (r.kind === 'response')
    return isClient(r.to) && (r.num === 401 || r.num === 403 || r.num >= 500);
  return r.kind === 'work' || (r.kind === 'request' && !READS.has(r.verb));
}

/** Returns whether the clock has passed these rows only to answer the user's reads. */
export function answersReads(rows: readonly TraceRowView[]): boolean {
  const own = rows.filter((r) => isClient(r.from) || isClient(r.to));
  return own.some((r) => READS.has(r.verb)) && !own.some(begins);
}

/** Returns the version of a story that has more hops; of equal ones the second. */
export function longer(known: Story, read: Story | undefined): Story {
  return read && read.hops.length >= known.hops.length ? read : known;
}

/** Sorts trace rows into stories: the commands of one action are one story. */
export class Stories {
  readonly #readers = new RecentMap<number, StoryReader>(STORIES_MAX);
  /** Stories as far as they went on this branch; in the past they include the future. */
  readonly #known = new RecentMap<number, Story>(STORIES_MAX);
  /** The story of each root. */
  readonly #storyOf = new RecentMap<number, number>(ROOTS_MAX);
  /** Running number of the last row that was read. */
  #read = -1;
  /** The highest root of the rows that were read. */
  #lastRoot = 0;
  /** Root of the newest story that has hops, and of the newest that has begun. */
  #newest = 0;
  #begun = 0;
  /** Time of the last command of the present action, µs. */
  #commandAt = -Infinity;

  /** The newest story, as far as its rows were read. */
  get newest(): Story | undefined {
    return this.#readers.get(this.#newest)?.story();
  }

  /** The stories that were read, oldest first. */
  get all(): readonly Story[] {
    return [...this.#readers.values()].flatMap((reader) => reader.story() ?? []);
  }

  /** A newer story has begun and has no hop yet. */
  get superseded(): boolean {
    return this.#begun > this.#newest;
  }

  /** The newest story with its known future; before any has begun, the first that is to come. */
  get whole(): Story | undefined {
    const known = this.#known.get(this.#newest || Math.min(...this.#known.keys()));
    return known ? longer(known, this.newest) : this.newest;
  }

  /** Makes the next command begin a story. The `unread` rows are of earlier commands. */
  separate(unread: readonly TraceRowView[] = []): void {
    for (const row of unread) if (this.#isNew(row)) this.#assign(row);
    this.#commandAt = -Infinity;
  }

  /** Returns whether rows that are not read yet begin the story of a new action. */
  beginsStory(rows: readonly TraceRowView[]): boolean {
    return this.#commandAt === -Infinity && rows.some((row) => this.#isNew(row) && begins(row));
  }

  /** Forgets the rows, so that they can be read again up to another moment. */
  rewind(): void {
    this.#readers.clear();
    this.#read = -1;
    this.#lastRoot = 0;
    this.#newest = 0;
    this.#begun = 0;
  }

  /** Forgets what came after the present moment: a new branch gives the same roots to other commands. */
  forgetFuture(): void {
    this.#known.clear();
    for (const root of this.#storyOf.keys()) {
      if (root > this.#lastRoot) this.#storyOf.delete(root);
    }
  }

  /** Forgets everything. */
  clear(): void {
    this.rewind();
    this.#known.clear();
    this.#storyOf.clear();
    this.separate();
  }

  /** Keeps a story for when the clock is before its end. */
  remember(story: Story): void {
    this.#known.set(story.root, longer(story, this.#known.get(story.root)));
  }

  /** Returns the roots of a story's commands. */
  rootsOf(story: number): readonly number[] {
    return [...this.#storyOf].filter(([, s]) => s === story).map(([root]) => root);
  }

  /** Reads rows, each once. `omitted` counts rows that the worker left out. */
  push(rows: readonly TraceRowView[], omitted = 0): void {
    for (const row of rows) {
      if (row.root === 0 || row.n <= this.#read) continue;
      this.#read = row.n;
      this.#lastRoot = Math.max(this.#lastRoot, row.root);
      const story = this.#storyOf.get(row.root) ?? this.#assign(row);
      if (story === 0) continue;
      if (!this.#readers.has(story)) this.#readers.set(story, new StoryReader(story));
      if (this.#readers.get(story)!.push(row).length > 0)
        this.#newest = Math.max(this.#newest, story);
    }
    this.#readers.get(this.#newest)?.omit(omitted);
  }

  #isNew({ root }: TraceRowView): boolean {
    return root > 0 && !this.#storyOf.has(root);
  }

  #assign(row: TraceRowView): number {
    if (!begins(row)) return 0;
    if (this.#begun === 0 || row.at - this.#commandAt > APART_US) this.#begun = row.root;
    this.#commandAt = row.at;
    this.#storyOf.set(row.root, this.#begun);
    return this.#begun;
  }
}
