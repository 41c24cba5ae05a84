import { literals } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import type { PictureEntry } from '../../base/picture/PictureEntry.ts';
import { shownAt } from '../../base/picture/shownAt.ts';
import type { TerminalFields } from './traits.ts';

const lastLineOf = (output: string): string =>
  output
    .split('\n')
    .at(-1)!
    .replace(/^\$ .*/, '');

/** The action's commands and their output. */
export const entry: PictureEntry<string, TerminalFields> = {
  ...shownAt({ panel: 'terminal' }),
  read: async ({ output }) => output.trimEnd(),
  values: (output) => ({ lastLine: lastLineOf(output) }),
  sentence(output) {
    const line = lastLineOf(output);
    return translate(line ? 'runPicture:printed' : 'runPicture:silent', literals({ line }));
  },
  drawing: async () => (await import('./TerminalCard.tsx')).TerminalCard,
};
