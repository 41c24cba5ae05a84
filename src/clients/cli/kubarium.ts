#!/usr/bin/env node
import { readFileSync } from 'node:fs';
import { printable } from '../../protocol/printable.ts';
import { UsageError } from './Subcommand.ts';
import { SUBCOMMANDS } from './subcommands.ts';

const HELP = `Usage: kubarium [COMMAND] [FLAGS]

${SUBCOMMANDS.map((c) => `  ${c.name.padEnd(9)}${c.summary}`).join('\n')}

"kubarium COMMAND --help" lists the flags of a command, "kubarium --version" prints the version.`;

const isHelp = (arg: string): boolean => arg === '--help' || arg === '-h';

function version(): string {
  const text = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  return (JSON.parse(text) as { version: string }).version;
}

/** Prints a line, to stderr unless the exit code is 0, and returns the code. */
function exitWith(code: number, text: string): number {
  (code === 0 ? process.stdout : process.stderr).write(`${printable(text)}\n`);
  return code;
}

async function main(args: readonly string[]): Promise<number> {
  const [first = '-'] = args;
  if (isHelp(first) || first === 'help') return exitWith(0, HELP);
  if (first === '--version') return exitWith(0, version());
  const named = !first.startsWith('-');
  const entry = named ? SUBCOMMANDS.find((c) => c.name === first) : SUBCOMMANDS[0];
  if (!entry) return exitWith(2, `Unknown command "${first}"\n${HELP}`);
  const command = await entry.load();
  if (args.some(isHelp)) return exitWith(0, command.USAGE);
  try {
    return await command.main(args.slice(named ? 1 : 0));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return exitWith(2, `${error.message}\n${command.USAGE.split('\n', 1)[0]}`);
  }
}

// A reader such as `head` may close the pipe early. 141 is the exit code after SIGPIPE.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit(141);
});

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  process.exitCode = exitWith(1, error instanceof Error ? error.message : String(error));
}
