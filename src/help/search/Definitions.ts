import type { AskedWord } from './KnownQuestions.ts';
import type { SearchEntry } from './SearchEntry.ts';
import { indexTerms } from './snippet.ts';

/** Of two paragraphs that introduce a term, the one that has it in its headline says more about it. */
const IN_HEADLINE = 0.1;

/** The score of a term that was typed as it is written, rather than as a synonym. */
export const EXACT = 1;

/** Finds the paragraph that introduces a term. A full-text score would favor one that repeats it. */
export class Definitions {
  readonly #definitions;

  constructor(entries: readonly SearchEntry[]) {
    this.#definitions = entries.flatMap((entry) =>
      (entry.introduces ?? []).map((name) => ({
        entry,
        // In lowercase, a name such as ConfigMap is not split into its parts.
        required: indexTerms(name.toLowerCase()),
        allowed: indexTerms(name),
        bonus: entry.title.en?.toLowerCase().includes(name.toLowerCase()) ? IN_HEADLINE : 0,
      })),
    );
  }

  /** Returns at most one paragraph whose term consists of these words, the earliest among equals. */
  find(words: readonly AskedWord[], scoreMin = 0): readonly SearchEntry[] {
    const matchOf = (term: string) =>
      Math.max(0, ...words.map(({ terms }) => terms.get(term) ?? 0));
    return this.#definitions
      .filter(({ required }) => required.length > 0 && required.every(matchOf))
      .filter(({ allowed }) => words.every(({ terms }) => allowed.some((term) => terms.has(term))))
      .map(({ entry, required, bonus }) => ({
        entry,
        score: Math.min(...required.map(matchOf)) + bonus,
      }))
      .filter(({ score }) => score >= scoreMin)
      .sort((a, b) => b.score - a.score)
      .slice(0, 1)
      .map(({ entry }) => entry);
  }
}
