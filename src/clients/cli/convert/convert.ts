import { createReadStream, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import type { Remark, Surroundings } from '../../compose/Conversion.ts';
import { TOO_LARGE } from '../../compose/Conversion.ts';
import { convertCompose, filesListedIn } from '../../compose/convertCompose.ts';
import { fromBytes } from '../../../engine/go/bytes.ts';
import { copyHints } from '../../kubectl/manifest/copyHints.ts';
import { MANIFEST_MAX } from '../../kubectl/manifest/manifestMax.ts';
import { plainText } from '../../../protocol/markup.ts';
import { printable } from '../../../protocol/printable.ts';
import { parseFlags, UsageError } from '../Subcommand.ts';
import { userText } from '../userText.ts';

/** The text of `--help`. */
export const USAGE = `Usage: kubarium convert [FILE]

Prints the manifests for a Compose file. What does not carry over is named on standard error,
with its line. FILE can be - for stdin; without it, the files of COMPOSE_FILE are read,
or compose.yaml or docker-compose.yml.
Variables come from the environment and from .env; files are read only in and below the folder of FILE.

  kubarium convert compose.yaml | kubarium run -`;

/** The files that `docker compose` looks for, in its order. */
const USUAL_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

/** Returns the bytes of a regular file, unless a link leads out of the folder. */
function fileIn(folder: string, path: string): ReturnType<Surroundings['read']> {
  const full = join(folder, path);
  try {
    const stats = statSync(full);
    if (!stats.isFile() || !realpathSync(full).startsWith(join(realpathSync(folder), sep)))
      return undefined;
    return stats.size > MANIFEST_MAX ? TOO_LARGE : fromBytes(readFileSync(full));
  } catch {
    // The conversion notes it as missing, at the line that names it.
    return undefined;
  }
}

/** Returns the absolute paths of a folder. Compose prints the shell's, which can lead through a link. */
function pathsOf(folder: string): readonly string[] {
  const real = realpathSync(folder);
  const inShell = resolve(process.env['PWD'] ?? '', folder);
  const isSame = existsSync(inShell) && realpathSync(inShell) === real;
  return [...(isSame ? [inShell] : []), resolve(folder), real];
}

function surroundings(folder: string): Surroundings {
  const folderPaths = pathsOf(folder);
  return {
    read: (path) => fileIn(folder, path),
    variables: process.env,
    folderName: basename(folderPaths[0]!),
    folderPaths,
  };
}

/** Converts a Compose file and prints its manifests. */
export async function main(args: readonly string[]): Promise<number> {
  const [given, ...more] = parseFlags({ args: [...args], allowPositionals: true }).positionals;
  const listed = given === undefined ? filesListedIn(surroundings('.')) : [];
  const path = given ?? listed[0] ?? USUAL_NAMES.find((name) => existsSync(name));
  if (path === undefined || more.length > 0) throw new UsageError('Name one Compose file');
  const name = path === '-' ? 'STDIN' : path;
  const text = await userText(name, path === '-' ? process.stdin : createReadStream(path));
  const result = convertCompose(text, {
    ...surroundings(dirname(path)),
    name: path === '-' ? undefined : basename(path),
    files: listed.length > 0 ? listed.map((file) => relative(dirname(path), file)) : undefined,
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
