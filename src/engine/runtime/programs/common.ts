import { memoize } from '../../sim/memoize.ts';
import { decodePercent, splitTarget } from '../../network/sockets/requestTarget.ts';
import { Files } from '../../shell/Files.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import { MS } from '../../sim/time.ts';
import { klog } from '../../startup/klog.ts';
import type { Socket } from '../images/Image.ts';
import { parseImageName } from '../images/imageName.ts';
import { userOf } from '../environmentIn.ts';
import type { ProgramHost, Reply, ServerRequest, Start } from './Program.ts';
import { tagVersion } from '../images/imageEnv.ts';
import type { StopHandler } from '../stop/StopHandler.ts';
import type { FailureReason } from '../../sim/FailureReason.ts';

/** A server that closes its port, finishes its requests and exits. */
export const GRACEFUL: StopHandler = { us: 50 * MS, code: 0, drain: {} };

/** A server that closes its port and exits without waiting for its requests. */
export const HASTY: StopHandler = { ...GRACEFUL, drain: { limitUs: 0, abandons: true } };

/** A Go program without a handler. */
export const GO_DEFAULT: StopHandler = { us: 0, code: 2, raises: true };

/** Returns the container's files with the rights of its user. */
export function filesOf({ fs, spec, now }: ProgramHost, cwd = '/'): Files {
  return new Files(fs, { cwd, user: userOf(spec), umask: 0o022 }, now);
}

/** Returns the last value of `-name=value`, `--name=value` or `--name value`. */
export function flagOf(argv: readonly string[], ...names: readonly string[]): string | undefined {
  let value: string | undefined;
  argv.forEach((word, i) => {
    const [, name = '', own] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (names.includes(name)) value = own ?? argv[i + 1] ?? '';
  });
  return value;
}

/** Parses `8080`, `:8080` or `127.0.0.1:8080`; undefined when there is no valid port. */
export function socketOf(address: string | undefined): Socket | undefined {
  const port = Number(/(?:^|:)(\d{1,5})$/.exec(address ?? '')?.[1]);
  if (!(port > 0 && port < 65_536)) return undefined;
  if (/^(127\.|localhost|\[::1\])/.test(address!)) return { port, loopback: true };
  const ip = /^([1-9]\d*(?:\.\d+){3}):/.exec(address!)?.[1];
  return ip === undefined ? { port } : { port, address: ip };
}

/** Returns one socket for two settings of a port. All addresses include a single one. */
export function joinSockets(a: Socket, b: Socket): Socket {
  return [b, a].find((s) => !s.loopback && !s.address) ?? { ...a, ...b };
}

/** Returns the start of a program that fails with one line. */
export function failure(line: string, reason: FailureReason, exit = 1): Start {
  return { stderr: `${line}\n`, exit, failure: reason };
}

/** Returns the start of a program that cannot be simulated. */
export function unmodelled(feature: string): Start {
  return {
    ...failure(`not modelled: ${feature}`, { is: 'notModelled' }, 127),
    notModelled: feature,
  };
}

/** Why a socket cannot be bound. */
export interface BindError {
  /** The address that the machine does not have. */
  readonly address?: string;
  readonly errno: number;
  readonly reason: string;
}

const IN_USE: BindError = { errno: 98, reason: 'Address already in use' };
const NOT_AVAILABLE: BindError = { errno: 99, reason: 'Cannot assign requested address' };

function goBindError(port: number, { address = '', reason }: BindError): string {
  return `listen tcp ${address}:${port}: bind: ${reason.toLowerCase()}`;
}

function atOwnAddress(socket: Socket): Socket {
  const { address, loopback, ...rest } = socket;
  if (address === undefined) return socket;
  return loopback ? rest : { ...rest, ownAddress: true };
}

/** Returns the start of a server, or its failure for a port that is in use or an address of another machine. */
export function bind(host: ProgramHost, given: Start, error = goBindError): Start {
  const { server } = given;
  // A Pod on the host network has no address of its own, and any counts as the node's.
  const foreign = server?.sockets.find((s) => s.address && host.ip && s.address !== host.ip);
  if (foreign)
    return failure(error(foreign.port, { ...NOT_AVAILABLE, address: foreign.address! }), {
      is: 'addressForeign',
      address: foreign.address!,
    });
  const start = server?.sockets.some((s) => s.address)
    ? { ...given, server: { ...server, sockets: server.sockets.map(atOwnAddress) } }
    : given;
  const own = start.replaces?.sockets.map((s) => s.port);
  const taken = start.server?.sockets.find(
    (socket) => !own?.includes(socket.port) && host.isInUse(socket.port, socket),
  );
  if (taken) return failure(error(taken.port, IN_USE), { is: 'portInUse', port: taken.port });
  const udp = start.server?.udpPorts?.find((port) => host.isInUse(port, 'udp'));
  return udp === undefined
    ? start
    : failure(`listen udp :${udp}: bind: address already in use`, { is: 'portInUse', port: udp });
}

/** Returns an HTTP server's reply to text that is no whole request: `refusal`, unless the rest may still come. */
export function badRequest({ body = '' }: ServerRequest, refusal: string): Reply {
  const staysOpen = /^([^\n]*$|[A-Z]+ \/\S* HTTP\/1\.[01]\r?\n)/.test(body);
  return { response: { status: 0, server: '', body: staysOpen ? '' : refusal, staysOpen } };
}

/** Returns a reply with a body. */
export function text(body: string, status = 200): Reply {
  return { response: { status, server: '', body } };
}

/** Returns a parameter of a request's query. */
export function parameterOf(target: string, name: string): string | undefined {
  const pairs = splitTarget(target)[1].split('&');
  const pair = pairs.find((p) => p.startsWith(`${name}=`));
  return pair && decodePercent(pair.slice(name.length + 1).replaceAll('+', ' '));
}

/** Returns a header of a request by its name in lower case. */
export function headerOf({ headers }: ServerRequest, name: string): string | undefined {
  for (const key in headers)
    if (key.length === name.length && lowerCase(key) === name) return headers[key];
  return undefined;
}

const lowerCase = memoize((name) => name.toLowerCase());

/** Returns `GET /path HTTP/1.1`. */
export function requestLine({ method = 'GET', path }: ServerRequest): string {
  return `${method} ${path} HTTP/1.1`;
}

/** Returns the version in the image's tag, completed from `newest` or with zeros. */
export function versionOf({ spec }: ProgramHost, newest: string): string {
  return versions(spec.image)(newest);
}

const versions = memoize((image) =>
  memoize((newest) => tagVersion(parseImageName(image).tag, newest)),
);

/** Formats a time as Go's package log and nginx do: `2026/01/02 03:04:05`. */
export function logTime(now: number): string {
  return rfc3339(now).slice(0, -1).replaceAll('-', '/').replace('T', ' ');
}

/** Formats a line as klog does. */
export function klogLine(now: number, source: string, message: string): string {
  return `${klog('I', now, source, message)}\n`;
}

/** Returns a request with its headers and body. */
export function rawRequest(request: ServerRequest): string {
  const headers = Object.entries(request.headers).map(([name, value]) => `${name}: ${value}\n`);
  return `${requestLine(request)}\n${headers.join('')}\n${request.body ?? ''}`;
}
