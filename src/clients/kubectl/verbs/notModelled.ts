import type { Command } from '../cli/Command.ts';
import { ExitError } from '../../../engine/kubectl/errors.ts';

/** Returns a command that fails with "not modelled", for a verb only real kubectl has. */
export function notModelled(name: string): Command {
  return {
    flags: {},
    deaf: true,
    run: () => Promise.reject(new ExitError(1, `error: not modelled: kubectl ${name}\n`)),
  };
}
