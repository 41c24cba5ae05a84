// What the player and the article share. The article appears first, so this must not import the player.
import { create } from 'zustand';
import { send } from '../../base/item/itemStore.ts';
import type { NamedLecture } from './NamedLecture.ts';
import type { Slide } from './Slide.ts';
import type { Place } from './Walk.ts';

/** A lecture that is being read. */
export interface Article {
  readonly entry: NamedLecture;
  /** The selected passage. */
  readonly place: Place;
  /** The questions before the step with this index no longer pause the article. */
  readonly passed: number;
  /** The options that were chosen in this page, by the ID of their step. */
  readonly guesses: ReadonlyMap<string, string>;
  /** The results of the votes that have been revealed. It is '' if no option held. */
  readonly results: ReadonlyMap<string, string>;
}

export const useArticle = create<Article | undefined>(() => undefined);

type Rehearsed = ReadonlyMap<string, readonly Slide[]>;

/** The slides of the steps that have run, by ID. It is undefined until the player has opened a lecture. */
export const useRehearsed = create<Rehearsed | undefined>(() => undefined);

/** Replaces the slides that are known. */
export function setRehearsed(rehearsed: Rehearsed | undefined): void {
  useRehearsed.setState(rehearsed, true);
}

/** Selects a passage, and passes the questions before it. */
export function selectPassage({ step, slide }: Place): void {
  const article = useArticle.getState();
  if (!article) return;
  const passed = Math.max(article.passed, step + Math.sign(slide));
  useArticle.setState({ ...article, place: { step, slide }, passed }, true);
}

/** Remembers the option that was chosen at a question. */
export function noteGuess(id: string, chosen: string): void {
  const article = useArticle.getState()!;
  useArticle.setState({ ...article, guesses: new Map(article.guesses).set(id, chosen) }, true);
}

/** Remembers the option that held in the experiment of a vote. */
export function noteResult(id: string, result = ''): void {
  const article = useArticle.getState()!;
  useArticle.setState({ ...article, results: new Map(article.results).set(id, result) }, true);
}

/** Shows a lecture as an article. */
export function openArticle(entry: NamedLecture, place: Place): void {
  if (useArticle.getState()?.entry !== entry)
    useArticle.setState({ entry, place, passed: 0, guesses: new Map(), results: new Map() }, true);
  selectPassage(place);
  void send({ type: 'articleOpened' });
}

/** Forgets the article, so that lectures are slides again. */
export function closeArticle(): void {
  void send({ type: 'articleClosed' });
  useArticle.setState(undefined, true);
}
