import { createReadStream, fstatSync, statSync } from 'node:fs';
import { toBytes } from '../../../engine/go/bytes.ts';
import { bootDriver } from '../../library/bootDriver.ts';
import { createShell } from '../../library/createShell.ts';
import { CLUSTER_FLAGS, CLUSTER_USAGE, clusterOptions, durationFlag } from '../clusterFlags.ts';
import { DOWNLOAD_FLAG, DOWNLOAD_USAGE, downloadFlag } from '../downloadFlag.ts';
import { parseFlags, UsageError } from '../Subcommand.ts';
import { userText } from '../userText.ts';
import { folderFiles } from './folderFiles.ts';
import { memoryNotes } from './memoryNotes.ts';
import { runInteractive } from './runInteractive.ts';
import { runScript } from './runScript.ts';
import { pipeLines, textLines } from './scriptLines.ts';

/** The text of `--help`. */
export const USAGE = `Usage: kubarium shell [FILE | -c COMMANDS] [--seed N] [--nodes N]

Opens the page's terminal on a new simulated cluster. Reads commands from FILE, a pipe or the
keyboard, and exits with the code of the last one. "wait 30s" runs the cluster's clock.

  -c, --command TEXT   Commands to run
  --timeout DURATION   Cluster time after which a command of a script is interrupted (default: 1h)
${DOWNLOAD_USAGE}
${CLUSTER_USAGE}`;

/** Returns the lines of the script, or undefined at a keyboard. */
async function openScript(
  files: readonly string[],
  command: string | undefined,
): Promise<AsyncIterator<string, undefined> | undefined> {
  if (files.length > (command === undefined ? 1 : 0))
    throw new UsageError('Name one file, or use -c');
  if (command !== undefined) return textLines(command);
  const [file = '-'] = files;
  if (file === '-') {
    if (fstatSync(0).isFile()) return textLines(await userText('STDIN', process.stdin));
    return process.stdin.isTTY ? undefined : pipeLines(process.stdin);
  }
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats || stats.isDirectory()) throw new UsageError(`${file}: no such file`);
  return textLines(await userText(file, createReadStream(file)));
}

/** Runs a shell until its input ends. */
export async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      ...CLUSTER_FLAGS,
      ...DOWNLOAD_FLAG,
      command: { type: 'string', short: 'c' },
      timeout: { type: 'string', default: '1h' },
    },
  });
  const timeoutUs = durationFlag('--timeout', values.timeout);
  const download = downloadFlag(values['allow-download']);
  const lines = await openScript(positionals, values.command);
  const driver = bootDriver(clusterOptions(values));
  const io = {
    out: (text: string) => void process.stdout.write(toBytes(text)),
    err: (text: string) => void process.stderr.write(toBytes(text)),
    clear: () => console.clear(),
  };
  const files = { ...folderFiles(process.cwd()), onUnstored: memoryNotes(io.err) };
  const shell = createShell(driver, files, download);
  try {
    if (!lines) return await runInteractive({ driver, shell, io });
    return await runScript({ driver, shell, io }, lines, timeoutUs);
  } finally {
    shell.close();
    process.stdin.destroy();
  }
}
