import type { Command, CommandGroup } from './Command.ts';
import { EXAMPLES } from './examples.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';

/** Returns a short help of our own: examples, and the verbs and flags that are supported. */
export function helpText(of: Command | CommandGroup, verb: string): string {
  const own = 'verbs' in of ? of.own : of;
  const sections = {
    Examples: EXAMPLES[verb]?.map((e) => `  kubectl ${verb} ${e}\n`).join(''),
    Commands: 'verbs' in of && inColumns(Object.keys(of.verbs).sort()),
    Options: own && flagLines(own.flags),
    Usage: `  kubectl ${verb} ${own ? '[arguments] [options]' : 'COMMAND'}\n`,
  };
  const texts = Object.entries(sections).map(([title, text]) =>
    text ? `${title}:\n${text}\n` : '',
  );
  return `${texts.join('')}"kubectl options" lists the options of all commands.\n`;
}

/** Returns one line for each flag. */
export function flagLines(flags: FlagTable): string {
  const lines = Object.entries(flags)
    .filter(([, f]) => f.hidden !== true)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, f]) => {
      const short = f.short === undefined ? '    ' : `-${f.short}, `;
      const value = f.type === 'bool' ? '' : ` ${f.type}`;
      const initial = f.initial === undefined ? '' : ` (default ${f.initial})`;
      return `  ${short}--${name}${value}${initial}\n`;
    });
  return lines.join('');
}

function inColumns(names: readonly string[]): string {
  const rows: string[] = [];
  for (let i = 0; i < names.length; i += 4) {
    const row = names.slice(i, i + 4).map((n) => n.padEnd(21));
    rows.push(`  ${row.join('').trimEnd()}\n`);
  }
  return rows.join('');
}
