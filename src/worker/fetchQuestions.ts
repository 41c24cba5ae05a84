import type * as questions from './questions.ts';

/** Time between a failed download and the next attempt, ms. */
const RETRY_MS = 2000;

/**
 * Fetches the worker's second download until it succeeds: the table of questions, to which the build
 * adds the rest of the engine. Chromium remembers that a URL failed, so a retry adds a query.
 */
export async function fetchQuestions(
  onFailure: (error: unknown) => void,
): Promise<typeof questions.QUESTIONS> {
  /** The file's URL, if the browser's error has named it. */
  let failed: string | undefined;
  for (let attempt = 0; ; attempt++) {
    try {
      const loaded: Promise<typeof questions> =
        failed === undefined
          ? import('./questions.ts')
          : import(/* @vite-ignore */ `${failed}?attempt=${attempt}`);
      return (await loaded).QUESTIONS;
    } catch (error) {
      failed ??= /https?:\S+\/questions-[\w-]+\.js/.exec(String(error))?.[0];
      onFailure(error);
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}
