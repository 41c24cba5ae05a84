import { absolutePath, baseName } from '../../../../engine/shell/paths.ts';
import { checkCount } from '../../../../engine/shell/limits.ts';
import { fromGzip, isGzip } from '../../../../engine/shell/tools/files/gzip.ts';
import { readArchive } from '../../../../engine/shell/tools/files/tarFormat.ts';
import type { Env } from '../../../kubectl/cli/Command.ts';
import { decodeFile } from '../../../../engine/kubectl/manifest/decodeFile.ts';
import { pathMatcher } from '../globs.ts';

/** Files by their path within a chart. */
export type ChartFiles = ReadonlyMap<string, string>;

/** Returns a path from the root. */
export function fullPath(env: Env, path: string): string {
  return absolutePath(env.variables?.['PWD'] ?? '/', path);
}

type Rule = (path: string, isFolder: boolean) => boolean;

const withoutMark = (text: string): string => text.replace(/^\uFEFF/, '');

/** Unlike in git, a rule with `!` ignores everything that it does not match. Models: helm pkg/ignore */
function ignoreRule(line: string): Rule {
  if (line.includes('**')) throw new Error('double-star (**) syntax is not supported');
  const [, not, pattern = '', slash] = /^(!?)(.*?)(\/?)$/s.exec(line)!;
  const matches = pathMatcher(pattern.replace(/^\//, ''));
  if (!matches) throw new Error('syntax error in pattern');
  return (path, isFolder) =>
    ((isFolder || !slash) && matches(pattern.includes('/') ? path : baseName(path))) !==
    Boolean(not);
}

function folderFiles(env: Env, root: string): ChartFiles {
  const lines = decodeFile('.helmignore', env.readFile?.(`${root}/.helmignore`) ?? '').split('\n');
  const rules = [...lines.map((line) => line.trim()), 'templates/.?*']
    .filter((line) => /^[^#]/.test(line))
    .map(ignoreRule);
  const files = new Map<string, string>();
  let visited = 0;
  const walk = (folder: string): void => {
    for (const name of env.listFiles?.(`${root}/${folder}`) ?? []) {
      checkCount(++visited);
      const path = folder + name;
      const isFolder = env.files?.find(`${root}/${path}`)?.kind === 'directory';
      if (rules.some((ignores) => ignores(path, isFolder))) continue;
      if (isFolder) walk(`${path}/`);
      else files.set(path, withoutMark(env.readFile?.(`${root}/${path}`) ?? ''));
    }
  };
  walk('');
  return files;
}

/** Returns the files of a packaged chart. */
export function archiveFiles(archive: string): ChartFiles {
  if (!isGzip(archive)) throw new Error('gzip: invalid header');
  const members = readArchive(fromGzip(archive)).filter(({ node }) => node.kind === 'file');
  return new Map(
    members.map(({ path, node }) => [path.replace(/^[^/]*\//, ''), withoutMark(node.text)]),
  );
}

/** Returns the files of a chart's archive, or those of its folder that `.helmignore` leaves. */
export function chartFiles(env: Env, path: string): ChartFiles {
  if (env.listFiles?.(path)) return folderFiles(env, path);
  const archive = env.readFile?.(path);
  if (archive === undefined) throw new Error(`path "${path}" not found`);
  if (isGzip(archive)) return archiveFiles(archive);
  const what = /\.ya?ml$/.test(path)
    ? 'seems to be a YAML file, but expected a gzipped archive'
    : 'does not appear to be a gzipped archive';
  throw new Error(`file '${fullPath(env, path)}' ${what}`);
}
