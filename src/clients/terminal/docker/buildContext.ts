import type { FileSet } from '../../../engine/api/DockerCall.ts';
import {
  assumedFilesAt,
  assumedPath,
  assumedStepAt,
  assumedText,
  sampleMatch,
} from '../../../engine/shell/assumedFiles.ts';
import { directoryNode, fileNode } from '../../../engine/shell/fileNodes.ts';
import type { Files } from '../../../engine/shell/Files.ts';
import { readTree } from '../../../engine/shell/fileSets.ts';
import { absolutePath, baseName, dirName, isWithin } from '../../../engine/shell/paths.ts';
import { hasWildcards, matchesPattern } from '../../../engine/shell/text/patterns.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';

const partsOf = (path: string): readonly string[] =>
  absolutePath('/', path).split('/').filter(Boolean);

/** Returns the numbers of leading components of a path that a pattern matches. `**` is any number of them. */
function matchedLengths(pattern: string, path: string): readonly number[] {
  const names = partsOf(path);
  const all = [...names.keys(), names.length];
  return partsOf(pattern).reduce(
    (ends, part) =>
      all.filter((n) =>
        part === '**'
          ? n >= (ends[0] ?? Infinity)
          : ends.includes(n - 1) && matchesPattern(part, names[n - 1]!),
      ),
    [0],
  );
}

/** Returns the entries for a missing source, if an assumed command in the terminal may have written it. */
function assumedEntries(files: Files, directory: string, path: string) {
  const origin = assumedStepAt(files, absolutePath(files.realPath(directory), `.${path}`));
  if (!origin) return [];
  const whole = assumedPath(path, origin);
  return [
    ...(whole === path ? [] : [[path, directoryNode()] as const]),
    ...assumedFilesAt(whole, origin, true).map(
      (file) => [file, fileNode(assumedText(origin))] as const,
    ),
  ];
}

/** Returns the files of a build's directory that `sources` may select, without those that it ignores. */
export function readContext(
  files: Files,
  directory: string,
  sources: readonly string[],
  ignoreFile = `${directory}/.dockerignore`,
): FileSet {
  const rules = files.find(ignoreFile)?.text.match(/^[^#\s].*/gm) ?? [];
  const isKept = (path: string): boolean =>
    rules
      .findLast((rule) => matchedLengths(rule.trim().replace(/^!/, ''), path).some((n) => n > 0))
      ?.startsWith('!') ?? true;
  const tops = sources.map((source) => partsOf(source)[0] ?? '*');
  // An exception can keep a file in an ignored directory.
  const hasExceptions = rules.some((rule) => rule.startsWith('!'));
  const isSearched = (path: string): boolean =>
    hasExceptions && files.stat(directory + path, false).kind === 'directory';
  const isWanted = (path: string): boolean =>
    tops.some((top) => matchesPattern(top, partsOf(path)[0]!)) &&
    (isKept(path) || isSearched(path));
  const found = Object.fromEntries(
    Object.entries(readTree(files, directory, isWanted)).filter(([path]) => isKept(path)),
  );
  const assumed = sources
    // A pattern at the top, such as `yarn.lock*`, names an optional input.
    .filter((source) => !hasWildcards(partsOf(source)[0] ?? '*'))
    .filter((source) => matchingSources(found, source).length === 0)
    .map((source) => absolutePath('/', sampleMatch(source)))
    .filter(isKept)
    .flatMap((path) => assumedEntries(files, directory, path));
  return { ...found, ...Object.fromEntries(assumed) };
}

/** A tree to copy. A directory has no name: only its content is copied. */
export interface Selected {
  readonly name: string;
  readonly files: FileSet;
  readonly isAssumed?: true;
}

/** Returns the paths that a source of `COPY` matches. */
export function matchingSources(context: FileSet, pattern: string): readonly string[] {
  return Object.keys(context).filter((path) =>
    matchedLengths(pattern, path).includes(partsOf(path).length),
  );
}

/** Returns the trees that a source of `COPY` selects, with its options `--exclude` and `--parents`. */
export function selectSources(
  context: FileSet,
  pattern: string,
  excluded: readonly string[] = [],
  keepsParents = false,
): readonly Selected[] {
  const entries = Object.entries(context);
  const roots = matchingSources(context, pattern);
  const whole = absolutePath('/', pattern);
  const parent = dirName(whole);
  if (roots.length === 0 && !hasWildcards(pattern)) throw new ToolError(`"${whole}": not found`);
  if (roots.length === 0 && parent !== '/' && !hasWildcards(parent) && !context[parent])
    throw new ToolError(`lstat ${parent}: no such file or directory`);
  const isExcluded = (path: string): boolean =>
    excluded.some((rule) => matchedLengths(rule, path).some((n) => n > 0));
  const nameOf = (root: string): string =>
    context[root]!.kind === 'directory' ? '' : baseName(root);
  // The parents before `/./` are not kept.
  const dropped = partsOf(pattern.slice(0, pattern.indexOf('/./') + 1)).length;
  return roots.map((root) => ({
    name: keepsParents ? partsOf(root).slice(dropped).join('/') : nameOf(root),
    files: Object.fromEntries(
      entries
        .filter(
          ([path]) => isWithin(path, root) && !isExcluded(path.slice(root.length) || nameOf(root)),
        )
        .map(([path, node]) => [path.slice(root.length), node]),
    ),
  }));
}
