import i18next from 'i18next';
import type { Outcome } from '../../../course/lessons/runCommand.ts';

const loadHints = () => import('../../panels/terminal/inPageLanguage.ts');

/** Puts the hints in a solution's output into the page's language, as if its commands had been typed. */
export async function translateOutcome(outcome: Outcome): Promise<Outcome> {
  if (!i18next.isInitialized || i18next.language === 'en' || !outcome.output) return outcome;
  // The solution has run, so its output is shown even if the texts cannot be loaded.
  const hints = await loadHints().catch(() => undefined);
  return hints ? { ...outcome, output: hints.translateHints(outcome.output) } : outcome;
}
