import { signalName } from '../../system/signals.ts';
import { singleQuoted } from '../../text/quoting.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { parseOptions } from '../../tools/options.ts';
import type { Builtin, Shell } from '../Shell.ts';
import { without } from '../ShellState.ts';

/** Sets the reaction to the fatal signals without a trap. bash handles them for its EXIT trap. */
export function resetSignals(sh: Shell): void {
  const { traps } = sh.state;
  const handles = sh.isInteractive || (sh.isBash && Boolean(traps['EXIT']));
  for (const name of ['INT', 'TERM', 'QUIT']) {
    // Ctrl-C ends a shell even as process 1.
    const isHandled = handles || (name === 'INT' && sh.c.pid === 1);
    if (traps[name] === undefined) sh.c.onSignal(name, isHandled ? 'handle' : 'default');
  }
}

function trapName(word: string): string {
  if (word === 'DEBUG' || word === 'RETURN') throw new NotModelled(`the ${word} trap`);

  const name = word === 'ERR' ? word : signalName(word);
  if (name === undefined) throw new ToolError(`${word}: invalid signal specification`);
  return name;
}

/** `trap`. */
export const trap: Builtin = (sh, { args }) => {
  const { c, state } = sh;
  const o = parseOptions(args, '+p');
  if (o.has('p') || o.operands.length === 0) {
    const wanted = o.operands.map(trapName);
    for (const [name, action] of Object.entries(state.traps)) {
      if (wanted.length > 0 && !wanted.includes(name)) continue;
      const prefix = sh.isBash && name !== 'EXIT' && name !== 'ERR' ? 'SIG' : '';
      c.out(`trap -- ${singleQuoted(action)} ${prefix}${name}\n`);
    }
    return 0;
  }
  const [action = '', ...words] = o.operands.length === 1 ? ['-', ...o.operands] : o.operands;
  for (const word of words) {
    if (state.dialect === 'dash' && /^(SIG|ERR)/i.test(word)) {
      c.err(`trap: ${word}: bad trap\n`);
      return 1;
    }
    const name = trapName(word);
    state.traps = action === '-' ? without(state.traps, name) : { ...state.traps, [name]: action };
    c.onSignal(name, action === '-' ? 'default' : action === '' ? 'ignore' : 'handle');
  }
  resetSignals(sh);
  return 0;
};
