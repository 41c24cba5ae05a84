import type { Command } from '../cli/Command.ts';
import { GLOBAL_FLAGS } from '../../../engine/kubectl/cli/flags.ts';
import { flagLines } from '../cli/helpText.ts';

/** `kubectl options` */
export const OPTIONS: Command = {
  flags: {},
  run: async (c) =>
    c.env.out(`The following options can be passed to any command:\n\n${flagLines(GLOBAL_FLAGS)}`),
};

/** `kubectl completion`: the script is empty, because the terminal completes by itself. */
export const COMPLETION: Command = {
  flags: {},
  run: async (c) =>
    c.env.out('# This terminal completes kubectl and its aliases without a script.\n'),
};
