import {
  assumedFilesAt,
  assumedFilesLine,
  assumedStepLine,
  assumedText,
  readAssumed,
} from '../../../engine/shell/assumedFiles.ts';
import { Files } from '../../../engine/shell/Files.ts';
import { readTree } from '../../../engine/shell/fileSets.ts';
import { baseName, childPath } from '../../../engine/shell/paths.ts';
import type { ToolContext } from '../../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { hashHex, hashValue } from '../../../engine/sim/hash.ts';
import type { ProgramIo } from '../AsyncPrograms.ts';
import type { Workstation } from '../Workstation.ts';
import { call } from './DockerRun.ts';

/** The command lines that only prepare files, and the file by which each recognizes its project. */
const BUILDS: readonly (readonly [command: RegExp, file: RegExp, name: string])[] = [
  [/^mvn .*\b(?:package|install|verify|compile|clean|test)\b/, /^pom\.xml$/, 'pom.xml'],
  [
    /^gradle .*\b(?:build|assemble|(?:boot|shadow)?[jw]ar|clean|test)\b/i,
    /\.gradle(?:\.kts)?$/,
    'build.gradle',
  ],
  [
    /^(?:npm|yarn|pnpm) (?:install|i|ci|(?:run )?build\S*)(?: |$)|^yarn$/,
    /^package\.json$/,
    'package.json',
  ],
  [/^go (?:build|mod (?:download|tidy))\b/, /\.go$|^go\.mod$/, 'go.mod'],
  [/^cargo build\b/, /^Cargo\.toml$/, 'Cargo.toml'],
  [/^dotnet (?:restore|build|publish)\b/, /\.(?:\w\wproj|slnx?)$/, 'project file'],
];

/** Goals and options that also start the application, make an image, or install a program. */
const DOES_MORE =
  /[ :](?:bootRun|bootBuildImage|build-image|jib\w*|docker\w*:\w+|-g|--global)\b|:run\b|^gradle .*\brun\b/;
const NOT_INPUT = /\/(?:\.[^/]*|node_modules|vendor|target|build|dist|obj)$/;
/** The files whose content decides what is built, and where it listens. */
const READ =
  /\.(?:java|kts?|gradle|go|mod|rs|cs|\w\wproj|[cm]?[jt]s)$|\/(?:pom\.xml|Cargo\.toml|package\.json|app(?:lication|settings)[^/]*)$/;
const TEXT_MAX = 65_536;

/** Returns the name that Maven or Gradle gives a project's archive, as far as plain values state it. */
function archiveName(tool: string, files: Files, cwd: string): string {
  const read = (...names: readonly string[]): string =>
    names.map((name) => files.find(name)?.text ?? '').join('\n');
  if (tool === 'gradle') {
    const script = read(
      'settings.gradle',
      'settings.gradle.kts',
      'build.gradle',
      'build.gradle.kts',
    );
    const name = /^rootProject\.name *= *["']([\w.-]+)/m.exec(script)?.[1] ?? baseName(cwd);
    const version = /^version[ =]+["']([\w.-]+)/m.exec(script)?.[1];
    return `${name}${version ? `-${version}` : ''}.jar`;
  }
  const own = read('pom.xml').replace(/<(parent|dependencies|plugins)>[^]*?(?:<\/\1>|$)/g, '');
  const values = [...own.matchAll(/<(\w+)>([\w.-]+)(?=<)/g)];
  const value = (tag: string) => values.find((match) => match[1] === tag)?.[2];
  const usual = [value('artifactId') ?? 'app', value('version') ?? []].flat().join('-');
  return `${value('finalName') ?? usual}.${value('packaging') === 'war' ? 'war' : 'jar'}`;
}

/** Returns the archives that a build replaces, or else the one that it adds. */
function archivesIn(directory: string, tool: string, files: Files, cwd: string): readonly string[] {
  if (!/^mvn .*\/target\/$|^gradle .*\/libs\/$/.test(`${tool} ${directory}`)) return [];
  const old = files.find(directory)
    ? files.list(directory).filter((name) => /\.[jw]ar$/.test(name))
    : [];
  return (old.length > 0 ? old : [archiveName(tool, files, cwd)]).map((name) => directory + name);
}

/**
 * Assumes a build tool's command, as `docker build` does. Only the terminal sees its output, so that
 * it never replaces real files.
 */
export async function localBuild(
  w: Workstation,
  { name, args, cwd, user, now }: Pick<ToolContext, 'name' | 'args' | 'cwd' | 'user' | 'now'>,
  io: ProgramIo,
): Promise<number> {
  const argv = [name, ...args];
  const by = argv.join(' ');
  const [, projectFile, projectName] = BUILDS.find(([command]) => command.test(by)) ?? [];
  if (!projectFile || DOES_MORE.test(by) || w.node)
    throw new NotModelled(`${name} (this terminal can run only shell scripts)`);
  const files = new Files(w.files, { cwd, user, umask: 0o022 }, now);
  const isElsewhere = args.some((word) =>
    /^-(?:[fpC]|-file|-prefix|-project-dir)(?:=|$)|proj$/.test(word),
  );
  if (!isElsewhere && !files.list('.').some((file) => projectFile.test(file)))
    throw new ToolError(`there is no ${projectName} in ${cwd}`);
  io.out(assumedStepLine(by));
  if (args.length > 0 && args.every((word) => /^(?:clean|test|-.*)$/.test(word))) return 0;
  const inputs = Object.entries(readTree(files, cwd, (path) => !NOT_INPUT.test(path)))
    .filter(([, { kind, text }]) => kind === 'file' && !readAssumed(text))
    .map(([path, { text }]) => ({ path: childPath(cwd, path.slice(1)), text }));
  const project = inputs.map(({ path, text }) => ({
    path,
    text: READ.test(path) && text.length <= TEXT_MAX ? text : '',
  }));
  const { writes, ...facts } = await call(w, 'planLocalBuild', { argv, cwd, project });
  const origin = { ...facts, by, inputs: hashHex(hashValue(inputs)) };
  const paths = writes.flatMap((path) => [...archivesIn(path, name, files, cwd), path]);
  for (const path of paths) {
    const isNew =
      !files.find(path) || readAssumed(files.find(`${path}index.html`)?.text) !== undefined;
    for (const file of assumedFilesAt(path, origin, isNew))
      w.files.provide(file, assumedText(origin));
  }
  io.out(assumedFilesLine(paths));
  return 0;
}
