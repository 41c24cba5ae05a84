import type * as questions from './questions.ts';

/** The address of the file after a failed import, if the browser's error has named it. */
let failed: string | undefined;
let attempts = 0;

/** Imports the table of questions. Chromium keeps the failure of an address, so a retry adds a query. */
export async function fetchQuestions(): Promise<typeof questions.QUESTIONS> {
  try {
    const loaded: Promise<typeof questions> =
      failed === undefined
        ? import('./questions.ts')
        : import(/* @vite-ignore */ `${failed}?attempt=${++attempts}`);
    return (await loaded).QUESTIONS;
  } catch (error) {
    failed ??= /https?:\S+\/questions-[\w-]+\.js/.exec(String(error))?.[0];
    throw error;
  }
}
