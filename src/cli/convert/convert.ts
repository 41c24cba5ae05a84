import { createReadStream, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import type { Remark } from '../../compose/Conversion.ts';
import { convertCompose } from '../../compose/convertCompose.ts';
import { decodeBytes } from '../../engine/shell/text/decodeBytes.ts';
import { copyHints } from '../../kubectl/manifest/copyHints.ts';
import { notText } from '../../kubectl/manifest/decodeFile.ts';
import { MANIFEST_MAX } from '../../kubectl/manifest/manifestMax.ts';
import { plainText } from '../../protocol/markup.ts';
import { printable } from '../../protocol/printable.ts';
import { parseFlags, UsageError } from '../Subcommand.ts';
import { userText } from '../userText.ts';

/** The text of `--help`. */
export const USAGE = `Usage: kubarium convert [FILE]

Prints the manifests for a Compose file. What does not carry over is named on standard error,
with its line. FILE can be - for stdin; without it, compose.yaml or docker-compose.yml is read.
Variables come from the environment and from .env; files are read only in and below the folder of FILE.

  kubarium convert compose.yaml | kubarium run -`;

/** The files that `docker compose` looks for, in its order. */
const USUAL_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];

/** Returns a regular file, unless a link leads out of the folder. */
function fileIn(folder: string, path: string): string | undefined {
  const full = join(folder, path);
  let size: number;
  try {
    const stats = statSync(full);
    if (!stats.isFile() || !realpathSync(full).startsWith(join(realpathSync(folder), sep)))
      return undefined;
    size = stats.size;
  } catch {
    // The conversion notes it as missing, at the line that names it.
    return undefined;
  }
  if (size > MANIFEST_MAX) throw new Error(`${full} is larger than 10 MB`);
  const decoded = decodeBytes(readFileSync(full));
  if ('text' in decoded) return decoded.text;
  throw new Error(notText(full, decoded.line));
}

/** Converts a Compose file and prints its manifests. */
export async function main(args: readonly string[]): Promise<number> {
  const [path = USUAL_NAMES.find((name) => existsSync(name)), ...more] = parseFlags({
    args: [...args],
    allowPositionals: true,
  }).positionals;
  if (path === undefined || more.length > 0) throw new UsageError('Name one Compose file');
  const name = path === '-' ? 'STDIN' : path;
  const text = await userText(name, path === '-' ? process.stdin : createReadStream(path));
  const result = convertCompose(text, {
    read: (file) => fileIn(dirname(path), file),
    variables: process.env,
  });
  const tell = ({ line, says }: Remark): void =>
    void process.stderr.write(printable(`${name}:${line}: ${plainText(says.en)}\n`));
  if ('mistake' in result) {
    tell(result.mistake);
    process.stderr.write(printable(copyHints(text, name).join('')));
    return 1;
  }
  process.stdout.write(result.manifests);
  result.notes.forEach(tell);
  return 0;
}
