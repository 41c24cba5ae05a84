import { decodeFile } from '../../../engine/kubectl/manifest/decodeFile.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { readContext } from './buildContext.ts';
import { Builder } from './Builder.ts';
import { withAssumedPrograms } from './buildSources.ts';
import { neededInstructions } from './buildStages.ts';
import { parseDockerfile } from './Dockerfile.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import { counted, parsePairs } from './DockerRun.ts';
import { shortId } from './format.ts';
import { tagImage } from './images.ts';
import { pushNames } from './push.ts';
import { save } from './archives.ts';

/** There is no cache, and only one platform. */
const OPTIONS =
  't|tag= f|file= build-arg= target= o|output= q|quiet no-cache pull rm load push all progress= format= platform= label= secret= ssh= network= cache-from= cache-to= provenance= sbom= force-rm';

/** Returns the text of the Dockerfile, and the file that takes the place of `.dockerignore`. */
function readDockerfile(
  { files, stdin, isPodman }: DockerRun,
  directory: string,
  given: string | undefined,
): { text: string; ignoreFile?: string | undefined } {
  if (directory === '-' || given === '-') return { text: stdin };
  const names = [...(isPodman ? ['Containerfile'] : []), 'Dockerfile', 'dockerfile'];
  const found = names.map((name) => `${directory}/${name}`).find((path) => files.find(path));
  const path = given ?? found ?? `${directory}/Dockerfile`;
  const ignoreFile = [
    `${path}.dockerignore`,
    ...(isPodman ? [`${directory}/.containerignore`] : []),
  ].find((name) => files.find(name));
  return { text: decodeFile(path, files.read(path)), ignoreFile };
}

/** Returns the values of `--secret id=NAME,src=FILE` and `id=NAME,env=VARIABLE`. */
function readSecrets({ files, variables }: DockerRun, given: readonly string[]) {
  return new Map(
    given.map((text) => {
      const { id = '', source, src = source, env = id } = parsePairs(text.split(','));
      return [id, src ? files.read(src) : (variables?.[env] ?? '')];
    }),
  );
}

/** Returns the arguments that repeat a build from any directory, unless it read its standard input. */
function repeatArgs(
  { files, isPodman }: DockerRun,
  o: ReturnType<typeof parseOptions>,
  directory: string,
) {
  const file = o.value('f');
  if (directory === '-' || file === '-') return undefined;
  const kept = ['build-arg', 'target', 'secret'].flatMap((name) =>
    o.values(name).map((value) => `--${name}=${value}`),
  );
  const containerfile = `${directory}/Containerfile`;
  const path = file ?? (isPodman && files.find(containerfile) ? containerfile : undefined);
  return [...kept, ...(path ? ['-f', files.realPath(path)] : []), files.realPath(directory)];
}

/** `build`. */
export const build: DockerVerb = async (run) => {
  const { files, isPodman } = run;
  const o = parseOptions(run.args, OPTIONS);
  const [directory = '.'] = counted(o.operands, isPodman ? 0 : 1, 1);
  if (directory !== '-' && files.find(directory)?.kind !== 'directory')
    throw new ToolError(`unable to prepare context: path "${directory}" not found`);
  if ((o.value('platform') ?? 'linux/amd64') !== 'linux/amd64')
    run.err('not modelled: platforms other than linux/amd64\n');
  const { type, dest } = parsePairs((o.value('o') ?? 'type=docker').split(','));
  if (type !== 'docker' && type !== 'oci')
    throw new NotModelled('outputs other than type=docker and type=oci');
  const dockerfile = readDockerfile(run, directory, o.value('f'));
  const instructions = neededInstructions(parseDockerfile(dockerfile.text), o.value('target'));
  const out = o.has('q') ? () => undefined : run.out;
  const context = (sources: readonly string[]) =>
    directory === '-'
      ? {}
      : withAssumedPrograms(readContext(files, directory, sources, dockerfile.ignoreFile));
  const builder = new Builder(
    { ...run, out },
    context,
    parsePairs(o.values('build-arg'), run.variables),
    readSecrets(run, o.values('secret')),
  );
  let id: string | undefined;
  try {
    for (const [i, instruction] of instructions.entries()) {
      const { line, name, flags, text } = instruction;
      const step = `${i + 1}/${instructions.length}`;
      run.signal.throwIfAborted();
      out(`${isPodman ? `STEP ${step}` : `Step ${step} `}: ${[name, ...flags, text].join(' ')}\n`);
      await builder.execute(instruction).catch((error: unknown) => {
        throw error instanceof ToolError
          ? new ToolError(`line ${line}: ${error.message}`, error.code)
          : error;
      });
    }
    id = await builder.finish(parsePairs(o.values('label')));
  } finally {
    await builder.cleanUp(id);
  }
  out(
    isPodman
      ? `COMMIT ${o.value('t') ?? ''}\n--> ${shortId(id)}\n`
      : `Successfully built ${shortId(id)}\n`,
  );
  const args = repeatArgs(run, o, directory);
  for (const name of o.values('t'))
    out(`Successfully tagged ${await tagImage(run, id, name, args)}\n`);
  if (dest) await save({ ...run, args: ['-o', dest, ...(o.has('t') ? o.values('t') : [id])] });
  if (isPodman || o.has('q')) run.out(`${isPodman ? '' : 'sha256:'}${id}\n`);
  return pushNames({ ...run, out }, o.has('push') ? o.values('t') : []);
};
