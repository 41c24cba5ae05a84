import { NotModelled, ToolError } from '../ToolError.ts';
import type { ShellState } from './ShellState.ts';

/** The options of `set` by their letters. */
export const OPTION_LETTERS: Readonly<Record<string, string>> = {
  a: 'allexport',
  e: 'errexit',
  f: 'noglob',
  h: 'hashall',
  m: 'monitor',
  n: 'noexec',
  u: 'nounset',
  x: 'xtrace',
  C: 'noclobber',
  E: 'errtrace',
};

/** The names that `set -o` accepts. */
export const OPTION_NAMES = [...Object.values(OPTION_LETTERS), 'pipefail'].sort();

const OTHER_NAMES = /^(verbose|vi|emacs|posix|history|histexpand|functrace|notify|physical)$/;

/** Turns an option on or off. */
export function setOption(state: Pick<ShellState, 'options'>, name: string, on: boolean): void {
  state.options = [...state.options.filter((o) => o !== name), ...(on ? [name] : [])];
}

/**
 * Applies the leading options of `set` or of a shell's command line. Returns the remaining
 * arguments, whether `--` preceded them, and those of the letters in `extra` that were given.
 */
export function applyOptions(
  state: Pick<ShellState, 'options'>,
  args: readonly string[],
  extra = '',
): { readonly rest: readonly string[]; readonly ended: boolean; readonly letters: string } {
  let letters = '';
  let i = 0;
  while (/^[-+]/.test(args[i] ?? '')) {
    const arg = args[i++]!;
    if (arg === '--' || arg === '-') return { rest: args.slice(i), ended: true, letters };
    if (extra && /^--(login|norc|noprofile)$/.test(arg)) continue;
    if (arg.startsWith('--')) throw new NotModelled(`option ${arg}`);
    for (const letter of arg.slice(1)) {
      const name = letter === 'o' ? (args[i++] ?? '') : OPTION_LETTERS[letter];
      if (extra.includes(letter)) letters += letter;
      else if (name && OPTION_NAMES.includes(name)) setOption(state, name, arg[0] === '-');
      else if (name ? OTHER_NAMES.test(name) : 'bkptvBHPT'.includes(letter)) {
        throw new NotModelled(`option ${name ?? `-${letter}`}`);
      } else {
        throw new ToolError(
          name ? `${name}: invalid option name` : `-${letter}: invalid option`,
          2,
        );
      }
    }
  }
  return { rest: args.slice(i), ended: false, letters };
}
