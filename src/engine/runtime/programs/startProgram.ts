import { isCodeProgram, ownCodeOf } from '../../api/core/pod/ownCode.ts';
import { standInText } from '../../api/core/pod/standIn.ts';
import { asksForStandIn } from '../../api/core/pod/imageDescription.ts';
import { baseName } from '../../shell/paths.ts';
import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import type { Image } from '../images/Image.ts';
import { APPLICATION } from '../images/imageFiles.ts';
import { argocdPassword, createsArgocdPassword } from './argocdPassword.ts';
import { hasMainCode, isLaunched, isStep, scriptsOf } from './codeScripts.ts';
import { failure, filesOf, unmodelled } from './common.ts';
import { mongoFailure } from './databaseChecks.ts';
import { CODE_FOR, printVersion } from './interpreters.ts';
import { modelNamed } from './models.ts';
import { plainServer } from './plainServer.ts';
import type { Command, Model, ProgramHost, Start } from './Program.ts';
import { isStress, skipCode, standIn, standInNote } from './standIn.ts';
import { standardTool } from '../../shell/tools/standardTools.ts';
import { descriptionOf } from '../descriptionOf.ts';
import { missingInput } from '../build/missingInput.ts';
import { startsServer } from '../listening/statedAddress.ts';
import { DOCKER_UID } from '../docker/DockerState.ts';
import { hasOwnFiles } from './builtPage.ts';
import { withDataLock } from './dataLocks.ts';
import { dataDirectoryFailure } from './dataDirectories.ts';

/** Programs that images list and the shell's tools implement. */
const TOOLS = new Set(
  `sh bash ash sleep echo env printenv cat ls tail busybox old-nslookup curl wget nslookup dig ps nc
  ncat kubectl ping jq redis-cli psql pg_isready mysql mysqladmin mariadb mariadb-admin stress fortio`.split(
    /\s+/,
  ),
);

/** An image's model applies to these only with the image's own arguments. */
const INTERPRETERS = new Set(['node', 'npm', 'python', 'python3', 'ruby', 'java', 'php']);

function isWrapper({ entrypoint: [script], main }: Image, name: string): boolean {
  return script !== undefined && name === baseName(script) && name !== main;
}

/**
 * Returns whether a word is the container's `command` in an image of which only the ports are known.
 * The catalogue does not list the programs of such an image, so it counts as the image's server.
 */
function isUnlistedServer(word: string, { image, spec }: ProgramHost): boolean {
  if (hasOwnFiles(spec) && image.base === 'unknown') return false;
  if (word !== spec.command[0] || !image.sockets || standardTool(baseName(word))) return false;
  return (modelNamed(image.model ?? image.main) ?? plainServer) === plainServer;
}

/** Returns whether a word names a program of the container's image. A mounted file hides it. */
export function hasProgram(word: string, host: ProgramHost): boolean {
  const { image, spec } = host;
  const name = baseName(word);
  const isReplaced = name === 'kubectl' && asksForStandIn(standInText(spec.annotations, spec.name));
  if (name === '' || (TOOLS.has(name) && !isReplaced)) return false;
  // These directories of a stand-in are only a guess.
  if (image.base === 'unknown' && APPLICATION.includes(word)) return host.isPristine(word);
  const isListed = name === image.main || isWrapper(image, name) || image.tools.includes(name);
  if (!isListed && !isUnlistedServer(word, host) && !isLaunched(word, spec)) return false;
  if (name === word || (word.startsWith('/') && host.isPristine(word))) return true;
  return !filesOf(host, spec.workingDir).find(word);
}

/** Returns the command that an entry point script runs: options go to the image's main program. */
function unwrap({ argv }: Command, { cmd, main }: Image): readonly string[] {
  const args = argv.slice(argv[1] === '--' ? 2 : 1);
  const isForMain = /^-|^(server|agent)$|\.(conf|js|ya?ml)$|:\/\//.test(args[0] ?? '');
  const isUrl = main === 'curl' && /^[^/]+[.:]/.test(args[0] ?? '');
  return isForMain || isUrl ? [cmd[0]!, ...args] : args;
}

function missingVariable({ env, argv }: Command, { image }: ProgramHost): Start | undefined {
  const { needs } = image;
  if (!needs || needs.some((name) => env[name] || env[`${name}_FILE`])) return undefined;
  return failure(`${argv[0]}: one of these variables must be set: ${needs.join(', ')}`, {
    is: 'variableMissing',
    variables: needs,
  });
}

function modelFor({ argv }: Command, image: Image): Model | undefined {
  const name = baseName(argv[0]!);
  const usual = [...image.entrypoint, ...image.cmd].map(baseName);
  const isUsual = !INTERPRETERS.has(name) || usual.includes(baseName(argv[1] ?? ''));
  if (name !== image.main || !isUsual) return modelNamed(name);
  return modelNamed(image.model ?? name) ?? (image.sockets && plainServer);
}

/** Returns whether the container's own command line runs a program, and no other server runs. */
function isOwnProgram(name: string, { spec, image, servers }: ProgramHost): boolean {
  const line = [image.main, ...spec.command, ...spec.args];
  return servers.length === 0 && line.some((word) => word.includes(name));
}

/** Returns whether a container's main process is a shell or an interpreter at which a user types. */
function isInteractive({ spec }: ProgramHost): boolean {
  const { image, command, args, built, input } = spec;
  if (!input) return false;
  if (!built) return !ownCodeOf({ image, command, args });
  return /^(?:(?:ba|a)?sh|-[il]+|)$/.test(baseName([...command, ...args].at(-1) ?? ''));
}

/** Plays code that cannot run. A user's own command stays not modelled. */
function playCode(command: Command, host: ProgramHost): Start | undefined {
  const { spec, servers } = host;
  const { argv, by } = command;
  const isServed = (port: number) => servers.some((s) => s.sockets.some((o) => o.port === port));
  const isPlain =
    spec.podUid.startsWith(DOCKER_UID) && !hasOwnFiles(spec) && spec.ports.length === 0;
  if (!by || isPlain || (by === 'main' && isInteractive(host))) return undefined;
  if (!hasOwnFiles(spec) && !isCodeProgram(argv[0]!) && !isLaunched(argv[0]!, spec))
    return undefined;
  if (by === 'kubelet') return skipCode(command, spec, true);
  if (isStep(argv, spec) && !(spec.built && startsServer(command, host)))
    return skipCode(command, spec, !hasMainCode(spec));
  // An earlier command of a script may have written the file.
  const refusal =
    hasOwnFiles(spec) && scriptsOf(spec).flat().length === 1 && missingInput(command, host);
  if (refusal) return refusal;
  if (servers.some((server) => server.model === 'stand-in')) return {};
  const own = { ...host, spec: { ...spec, ports: spec.ports.filter((port) => !isServed(port)) } };
  return { ...standIn.start(command, own), notModelled: standInNote(own, command) };
}

function start(command: Command, host: ProgramHost): Start {
  const { image, spec } = host;
  const [word = '', first = ''] = command.argv;
  const name = baseName(word);
  if (isWrapper(image, name) || (name === 'stand-in' && TOOLS.has(baseName(first)))) {
    const argv = unwrap(command, image);
    if (argv.length === 0) return { exit: 0 };
    return hasProgram(argv[0]!, host)
      ? start({ ...command, argv, viaEntryPoint: true }, host)
      : { exec: argv };
  }
  if (name === 'stand-in' && isStress(spec)) return { exec: ['stress', ...spec.args] };
  if (spec.isTask && createsArgocdPassword(command)) return argocdPassword.start(command, host);
  const version = command.argv.length === 2 && printVersion(command, host);
  if (version) return version;
  const isUnknown = image.base === 'unknown';
  const { listen, calls } = descriptionOf(spec);
  const isDescribed =
    (listen ?? calls) !== undefined || asksForStandIn(standInText(spec.annotations, spec.name));
  // A compiled program may have the name of a simulated one, such as `server` or `hello`.
  const isOwn =
    hasOwnFiles(spec) && !hasProgram(word, host) && !/^(?:nginx|python3?|redis-server)$/.test(name);
  if (isOwn && !isUnknown) return playCode(command, host) ?? unmodelled(`program ${name}`);
  if ((isUnknown || isDescribed) && isOwnProgram(name, host)) return standIn.start(command, host);
  const fallback = !spec.isTask && isUnlistedServer(word, host) ? plainServer : undefined;
  const model = isUnknown ? undefined : (modelFor(command, image) ?? fallback);
  if (!model) return playCode(command, host) ?? unmodelled(`program ${name}`);
  if (command.argv.length === 2 && /^(?:--?(?:version|help)|-V)$/.test(first)) {
    const answer = model.start(command, { ...host, isInUse: () => false });
    return answer.server ? unmodelled(`${name} ${first}`) : answer;
  }
  const checksVariables = name === image.main && (model === plainServer || image.model);
  const refusal =
    checksVariables &&
    (missingVariable(command, host) ??
      mongoFailure(command, host) ??
      dataDirectoryFailure(command, host));
  const started =
    refusal && refusal.exit !== undefined
      ? refusal
      : { ...model.start(command, host), ...(refusal || undefined) };
  if (started.notModelled?.startsWith(CODE_FOR)) return playCode(command, host) ?? started;
  return name === image.main || name === 'mysqld' ? withDataLock(started, command, host) : started;
}

/** Starts a program of a container's image. */
export function startProgram(command: Command, host: ProgramHost): Start {
  try {
    return start(command, host);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    if (error instanceof NotModelled) return unmodelled(`${host.image.main} ${error.feature}`);
    return failure(
      `${host.image.main}: ${error.message}`,
      error.failure ?? { is: 'exited' },
      error.code,
    );
  }
}
