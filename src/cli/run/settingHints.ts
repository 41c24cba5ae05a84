import { settingNotes } from '../../errors/settingNotes.ts';
import { fieldPlace } from '../../kubectl/apply/fieldPlace.ts';
import { plainText } from '../../protocol/markup.ts';
import type { AppliedFrom, Hint } from './applyHints.ts';

/** Returns the editor's notes on the variables of the accepted objects. */
export function settingHints(all: readonly AppliedFrom[], namespace: string): readonly Hint[] {
  const accepted = all.filter(({ verb }) => verb !== 'failed');
  const objects = new Map(accepted.map(({ key, after }) => [key, after]));
  return settingNotes(objects).map(({ object, field, says }) => {
    const own = accepted.findLast(({ key }) => key === object)!;
    const { line } = fieldPlace(own.file.text, object, field, namespace) ?? own;
    return { file: own.file.name, line, sentence: plainText(says.en) };
  });
}
