import { asksForGuess } from '../../../course/lessons/lecture/outline.ts';
import { useProgress } from '../curriculum/progress.ts';
import { useArticle } from '../lectures/articleStore.ts';
import type { Passage } from './passages.ts';

/** Returns the test for a question that the reader has neither answered nor passed. */
export function useIsUnanswered(): (passage: Passage, itemKey: string) => boolean {
  const guesses = useProgress((progress) => progress.guesses);
  const passed = useArticle((article) => article?.passed ?? 0);
  return ({ step, written }, itemKey) =>
    asksForGuess(written) && step >= passed && !guesses[`${itemKey}.${written.id}`];
}
