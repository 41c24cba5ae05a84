import i18next from 'i18next';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { loadTexts } from '../../../base/kit/loadTexts.ts';
import { notedScripts } from '../../../base/session/scriptJournal.ts';
import { nameResult } from '../../lastAction/nameResult.ts';
import { readAction } from '../../lastAction/readAction.ts';
import { readDetails } from '../../lastAction/readDetails.ts';

/** What an action has led to, in the words of a recorded slide's title. */
export interface Result {
  readonly sentence: string;
  /** The action was rejected, so nothing more comes of it. */
  readonly isFinal: boolean;
}

/** Reads the result of the last action between two times, µs. It leaves problems to the caption, which knows the new ones. */
export async function readResult(
  order: SendOrder,
  since: number,
  at: number,
): Promise<Result | undefined> {
  const [action, details] = await Promise.all([
    readAction({ at, since, earlier: since }, { order, scripts: notedScripts() }),
    readDetails(order, []),
    loadTexts(i18next.language, ['proposal', 'undone']),
  ]);
  const title = action && nameResult(action, details);
  return title ? { sentence: `${title}.`, isFinal: action.rejection !== undefined } : undefined;
}
