import { codeSocket } from '../../api/core/pod/codeSocket.ts';
import { ANY_PORT, ASSUMED, STAND_IN_ANNOTATION, standInText } from '../../api/core/pod/standIn.ts';
import { baseName } from '../../shell/paths.ts';
import { SECOND } from '../../sim/time.ts';
import type { NewContainer } from '../Cri.ts';
import { imageOf } from '../images/imageOf.ts';
import { assumedDatabase } from './assumedDatabase.ts';
import { bind, failure, GRACEFUL, requestLine, socketOf } from './common.ts';
import type { Command, Model, ProgramHost, Start } from './Program.ts';
import type { CallSettings } from './standInCalls.ts';
import { readCalls, replyAfterCalls } from './standInCalls.ts';
import { parseDescription } from '../../api/core/pod/imageDescription.ts';
import type { ImageDescription } from '../../api/core/pod/imageDescription.ts';
import { descriptionOf } from '../descriptionOf.ts';
import { unsetVariable } from '../described/describedExit.ts';
import { argvOf } from '../argvOf.ts';
import { DOCKER_UID } from '../docker/DockerState.ts';
import type { Stated } from '../listening/Stated.ts';
import { isLoopback, portOf } from '../listening/Stated.ts';
import { statedAddress, unexpandedAddress } from '../listening/statedAddress.ts';
import { builtPage, placeName } from './builtPage.ts';

/** A stand-in without ports in an init container or a Job exits after this many seconds. */
const TASK_SECONDS = 5;

/** A port in a command line: `--port 8000`, `-b 0.0.0.0:8000`, `listen(3000)`. */
const PORT_IN_LINE = /(?:(?:^|\s)--port[= ]|\.listen\(|0\.0\.0\.0:|\s:)(\d{2,5})\b/;

interface Plan extends Required<Pick<ImageDescription, 'listen' | 'after' | 'exit' | 'needs'>> {
  /** Its exit is not described. */
  readonly isAssumed: boolean;
  /** The port that its command line binds to 127.0.0.1. */
  readonly loopback: number | undefined;
  /** Nothing says where it listens. */
  readonly anyPort: boolean;
  /** What a built image says about its port. Is undefined for other images, a described port, and a task. */
  readonly stated: Partial<Stated> | undefined;
}

const isUnknown = ({ image }: NewContainer): boolean => imageOf(image).base === 'unknown';

/**
 * Returns the declared ports. The port of a known server's command line replaces a single one. Own
 * code without any has that of its command line or of `PORT`.
 */
function portsOf(spec: NewContainer, named: number | undefined): readonly number[] {
  if (named && spec.ports.length === 1) return [named];
  if (named && !spec.isTask) return [...new Set([...spec.ports, named])];
  if (spec.ports.length > 0 || spec.isTask || isUnknown(spec)) return spec.ports;
  const line = [...spec.command, ...spec.args].join(' ');
  const socket = socketOf(PORT_IN_LINE.exec(line)?.[1] ?? spec.env['PORT']);
  return socket ? [socket.port] : [];
}

/** Returns whether a stand-in has a port only because its container declares it. */
export function isOnlyDeclared(spec: NewContainer, port: number): boolean {
  if (spec.built ?? descriptionOf(spec).listen) return false;
  return spec.ports.includes(port) && codeSocket(spec, spec.env).port !== port;
}

/** A DaemonSet's Pod on the host network would otherwise answer on every port of every node. */
export function isNodeAgent({ spec, ip }: ProgramHost): boolean {
  return ip === '' && spec.labels?.['pod-template-generation'] !== undefined;
}

/** Returns the ports of a built image: those that it states, or else all that anything suggests. */
function builtPorts(
  spec: NewContainer,
  { port, managementPort }: Partial<Stated>,
): readonly number[] {
  if (port) return [...new Set([port, managementPort ?? port])];
  const suggested = [...(spec.built?.exposed ?? []), spec.env['PORT']].flatMap(
    (text) => portOf(text?.replace('/tcp', '')) ?? [],
  );
  return [...new Set([...suggested, ...portsOf(spec, undefined)])];
}

function planOf(played: ProgramHost, command: Command): Plan | string {
  const { spec } = played;
  const annotated = parseDescription(standInText(spec.annotations, spec.name) ?? '');
  if ('invalid' in annotated) {
    return `annotation ${STAND_IN_ANNOTATION}: invalid "${annotated.invalid}"; example: "listen=8080 after=20s exit=3 needs=DB_URL"`;
  }
  const given = descriptionOf(spec);
  const stated: Plan['stated'] =
    spec.built && !given.listen && !spec.isTask
      ? (statedAddress(command, played) ?? {})
      : undefined;
  const socket = stated
    ? { ...stated, isLoopback: isLoopback(stated) }
    : codeSocket(spec, spec.env);
  const listen = given.listen ?? (stated ? builtPorts(spec, stated) : portsOf(spec, socket.port));
  const loopback =
    socket.isLoopback && !given.listen
      ? listen.length === 1
        ? listen[0]
        : socket.port
      : undefined;
  // Nothing tells `docker run` whether a program ends, so a script that opens no port is taken to.
  const isScript = spec.podUid.startsWith(DOCKER_UID) && !isUnknown(spec) && !stated?.source;
  const isTask = spec.isTask || isScript;
  const usual = isTask && listen.length === 0 ? TASK_SECONDS : Infinity;
  const after = given.exit === undefined ? usual : 0;
  const isAssumed = usual < Infinity && (given.exit ?? given.after) === undefined;
  const anyPort = !given.listen && listen.length === 0 && !isTask && !isNodeAgent(played);
  return { listen, after, exit: 0, needs: [], isAssumed, loopback, anyPort, stated, ...given };
}

function evidenceOf(stated: Plan['stated']): string {
  if (!stated) return '';
  if (!stated.port) return ' (assumed: its source and command do not plainly state a port)';
  return ` (according to ${stated.source}${stated.host === undefined ? '; the address 0.0.0.0 is assumed' : ''})`;
}

/** One image can have other ports in each Pod, so its note says for which Pods it holds. */
function scopeOf({ anyPort, listen }: Plan, spec: NewContainer): string {
  if (anyPort) return ' (in a Pod that declares no port)';
  if (listen.length === 0 || !listen.every((port) => isOnlyDeclared(spec, port))) return '';
  return ` (assumed, in a Pod that declares ${listen.length === 1 ? 'that port' : 'those ports'})`;
}

function describe(plan: Plan, scope = ''): string {
  const { listen, after, exit, needs, isAssumed, loopback, anyPort, stated } = plan;
  const ports = listen.map((port) => (port === loopback ? `${port} of 127.0.0.1` : port));
  const unlisted = anyPort ? ANY_PORT + scope : 'listens on no port';
  const text = [
    listen.length === 0
      ? unlisted
      : `answers HTTP on port ${ports.join(', ')}${evidenceOf(stated)}${scope}`,
    ...(needs.length > 0 ? [`needs ${needs.join(', ')}`] : []),
    ...(after < Infinity ? [`exits with ${exit} after ${after}s`] : []),
  ].join(' and ');
  return isAssumed ? `${text} (${ASSUMED})` : text;
}

/** Returns whether an unknown image is given the memory options of `stress`, which then runs in its place. */
export function isStress(spec: NewContainer): boolean {
  const { command, args, annotations, name } = spec;
  if (!isUnknown(spec) || command.length > 0 || standInText(annotations, name) !== undefined)
    return false;
  return (
    (args[0] ?? '').startsWith('-') &&
    args.some((word) => /^--?(?:mem-total|vm-bytes)\b/.test(word))
  );
}

/** Returns the text of the event for a container whose image is not in the catalogue, or has own code. */
export function standInNote(played: ProgramHost, command?: Command): string {
  const { spec } = played;
  const plan = planOf(
    played,
    command ?? { argv: argvOf(spec), env: spec.env, cwd: spec.workingDir ?? '/' },
  );
  const start = isUnknown(spec)
    ? `image "${spec.image}" is not in the catalogue. Its own program is a stand-in`
    : `the code of container "${spec.name}". Its program is a stand-in`;
  if (isStress(spec)) return `${start} that runs stress, as its arguments suggest`;
  if (typeof plan === 'string') return `${start}; ${plan}`;
  const volumes = new Set(spec.mounts?.filter((m) => !m.readOnly).map((m) => m.volume));
  const files = volumes.size > 0 ? `. It writes no files to ${[...volumes].join(', ')}` : '';
  return `${start} that ${describe(plan, scopeOf(plan, spec))}; the command "image set" or the Pod annotation ${STAND_IN_ANNOTATION} changes this${files}`;
}

/** Returns the start of code that ends at once: a step of a script, a probe or a hook. */
export function skipCode({ argv }: Command, spec: NewContainer, isReported: boolean): Start {
  const name = baseName(argv[0]!);
  const notModelled = `the code of container "${spec.name}" (${name}). Its program is a stand-in; ${ASSUMED}`;
  return {
    stderr: `stand-in for ${name}: ${ASSUMED}\n`,
    exit: 0,
    ...(isReported && { notModelled }),
  };
}

/** Replaces a program of which nothing is known but what the Pod declares. */
export const standIn: Model<CallSettings> = {
  start(command, host) {
    const { env, by } = command;
    const plan = planOf(host, command);
    if (typeof plan === 'string')
      return failure(`stand-in: ${plan}`, { is: 'descriptionInvalid' }, 2);
    const literal = plan.stated && unexpandedAddress(command, host);
    if (literal)
      return failure(
        `stand-in: "${literal}" is not a valid port or address. Only a shell expands such variables: use the shell form of CMD, or sh -c.`,
        { is: 'addressUnexpanded', address: literal },
        2,
      );
    const missing = unsetVariable(plan.needs, env);
    if (missing)
      return failure(`stand-in: the variable ${missing} is not set`, {
        is: 'variableMissing',
        variables: [missing],
      });
    const config = plan.listen.length > 0 || plan.anyPort ? readCalls(host) : undefined;
    const prefix = `stand-in for ${host.spec.built?.name ?? host.spec.image}:`;
    const start = by === 'main' && descriptionOf(host.spec).start;
    const starting = start ? `${prefix} starting, which takes ${start}s of CPU time\n` : '';
    return bind(host, {
      stdout: `${starting}${prefix} ${describe(plan)}\n`,
      onTerm: GRACEFUL,
      server: {
        model: 'stand-in',
        sockets: plan.listen.map((port) => ({
          port,
          ...(port === plan.loopback && { loopback: true }),
          ...(plan.stated && (plan.stated.port ? { isStated: true } : { isAssumed: true })),
        })),
        ...(plan.anyPort && { anyPort: true }),
        ...(config && { config }),
      },
      ...(plan.after < Infinity && { exit: plan.exit, afterUs: Math.round(plan.after * SECOND) }),
      ...(plan.after < Infinity && !plan.isAssumed && { failure: { is: 'described' } }),
    });
  },
  respond(request, { config, anyPort, sockets }, host) {
    const login = assumedDatabase(request);
    if (login) return login;
    const assumed =
      (anyPort || sockets[0]?.isAssumed
        ? `Port ${request.port} is assumed: nothing says where the real program listens.\n`
        : '') +
      (request.tls ? 'HTTPS is assumed: nothing says whether the real program uses TLS.\n' : '') +
      (request.path === '/' || descriptionOf(host.spec).paths
        ? ''
        : 'Every path returns this page: what the real program does here is not modelled.\n');
    const page =
      (builtPage(host) ?? `Stand-in for ${host.spec.image} in ${placeName(host)}\n`) + assumed;
    const reply = replyAfterCalls(request, config, host, page);
    const { response, stderr, cacheable } = reply;
    if (!response) return reply;
    const stdout = `${request.from} "${requestLine(request)}" ${response.status}\n`;
    return { response, stdout, stderr: stderr && `stand-in: ${stderr}`, cacheable };
  },
  // A mounted TLS Secret is most likely what the real program presents.
  certificate: (_server, _port, _name, { spec }) =>
    (spec.mounts ?? [])
      .map(({ files }) => files?.['tls.crt']?.content)
      .find((content) => typeof content === 'string'),
  grpcHealth: () => 'SERVING',
};
