import { createContext } from 'react';
import type { Ask } from '../../../protocol/questions.ts';

/** The answers of a finished run, by `questionKey`. Within it, `useAsked` never queries the page's worker. */
export const KeptAnswers = createContext<Readonly<Record<string, unknown>> | undefined>(undefined);

/** Returns a text that identifies a question, whatever the order of its parameters. */
export function questionKey(question: Ask): string {
  return JSON.stringify(
    Object.fromEntries(Object.entries(question).sort(([a], [b]) => a.localeCompare(b))),
  );
}
