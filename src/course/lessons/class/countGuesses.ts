import { movedTo } from '../lecture/movedTo.ts';
import type { Guess, Progress } from '../Progress.ts';
import { likelyFirstGuess, mergeGuesses } from '../Progress.ts';

/** How a class has answered one question. */
export interface GuessCount {
  /** The key of the question in the progress. */
  readonly key: string;
  /** The key of its lecture, experiment or lesson. */
  readonly item: string;
  /** The number of students who chose each option. */
  readonly votes: ReadonlyMap<string, number>;
  /** The option that held in most of the students' runs. Without one, no guess is known to be right or wrong. */
  readonly result: string | undefined;
  /** The number of students who made the most common wrong guess. */
  readonly wrong: number;
}

function byFrequency(options: readonly string[]): readonly (readonly [string, number])[] {
  const counts = new Map<string, number>();
  for (const option of options) counts.set(option, (counts.get(option) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]);
}

function countOf(key: string, guesses: readonly Guess[]): GuessCount {
  const usual = byFrequency(guesses.flatMap(({ result }) => result ?? []))[0]?.[0];
  // In a lesson, the result depends on what each student did. One who left early has none.
  const wrong = guesses.filter(({ chosen, result = usual ?? chosen }) => chosen !== result);
  return {
    key,
    item: key.split('.')[0]!,
    votes: new Map(byFrequency(guesses.map(({ chosen }) => chosen))),
    result: usual,
    wrong: byFrequency(wrong.map(({ chosen }) => chosen))[0]?.[1] ?? 0,
  };
}

function byCurrentKey(guesses: Progress['guesses']): Progress['guesses'] {
  const entries = Object.entries(guesses).map(([key, guess]) => {
    const [item = '', step] = key.split('.');
    const lecture = movedTo(item, step);
    return [lecture ? `lecture/${lecture}.${step}` : key, guess] as const;
  });
  return mergeGuesses(entries, likelyFirstGuess);
}

/** Returns the questions that a class has answered, the one with the most common wrong guess first. */
export function countGuesses(
  students: readonly Pick<Progress, 'guesses'>[],
): readonly GuessCount[] {
  const questions = new Map<string, Guess[]>();
  for (const [key, guess] of students.flatMap(({ guesses }) =>
    Object.entries(byCurrentKey(guesses)),
  )) {
    if (!questions.has(key)) questions.set(key, []);
    questions.get(key)!.push(guess);
  }
  return [...questions]
    .map(([key, guesses]) => countOf(key, guesses))
    .sort((a, b) => b.wrong - a.wrong);
}
