import { NotModelled, ToolError } from '../../../shell/ToolError.ts';
import type { HttpRequestLine } from '../../sockets/PodServers.ts';
import type { HttpRequest, KernelRequest } from '../NetRequest.ts';
import type { Finding, Outcome } from '../NetTask.ts';
import { proxyRequest } from '../proxyRequest.ts';

/** A port that `nc -l` opens. */
export interface Listening {
  readonly port: number;
  readonly udp: boolean;
  readonly loopback: boolean;
  /** The text that its first client gets. */
  readonly reply: string;
  /** Every client gets the reply, and then the connection is closed. */
  readonly repeats: boolean;
  /** A UDP socket takes the datagrams of all senders, not only those of the first. */
  readonly isForAll: boolean;
}

/** What has arrived at the port of `nc -l`. */
export interface Received {
  readonly text: string;
  readonly from: string;
  readonly fromPort: number;
  /** The address at which it has arrived. */
  readonly to: string;
  /** The connection has ended. */
  readonly isLast: boolean;
}

/** The network of the host in which the tools run. */
export interface NetAccess {
  /** Its requests can have a client certificate. */
  readonly hasClientCertificates?: true;
  /**
   * Starts a request in place of the one before. The host resumes the process with its `Finding`,
   * and closes what was dialled without `keep`.
   */
  send(pid: number, request: KernelRequest): void;
  /** Sends on the connection that the process has kept. `isLast` also closes its own side. */
  write?(pid: number, line: HttpRequestLine, isLast: boolean): void;
  /** Opens a port; the host resumes the process with each `Received`. Returns false when it is in use. */
  listen?(pid: number, listening: Listening): boolean;
  /** Returns whether an interface has an address. */
  hasAddress?(ip: string): boolean;
}

/** Returns whether a client can send from an address. */
export function canBind(net: NetAccess, ip: string): boolean {
  if (!net.hasAddress || !/^(?!127\.)\d+(\.\d+){3}$/.test(ip))
    throw new NotModelled(`the source address ${ip}`);
  return net.hasAddress(ip);
}

const REASONS: Readonly<Partial<Record<Outcome, string>>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
};

/** Returns whether a request failed before it had an address. */
export function isUnresolved(f: Finding): boolean {
  return f.ip === '' && f.outcome !== 'ok';
}

/** Returns the C library's text for a failed request. */
export function failureReason(f: Finding): string {
  if (!isUnresolved(f)) return REASONS[f.outcome] ?? 'Connection reset by peer';
  return f.outcome === 'not found'
    ? 'Name or service not known'
    : 'Temporary failure in name resolution';
}

/** Parses a port number. */
export function parsePort(text = ''): number {
  if (!/^\d+$/.test(text) || Number(text) > 65_535) throw new ToolError(`bad port '${text}'`);
  return Number(text);
}

/** Returns a request whose response the tool formats itself. */
export function plainRequest(
  fields: Pick<HttpRequest, 'host' | 'port'> & Partial<HttpRequest>,
): HttpRequest {
  return { ...proxyRequest({ path: '/', headers: {}, ...fields }, 0, 0), ...fields };
}

/** Returns the JSON reply of a database's model. Is undefined when another server has answered. */
export function databaseReply({ response }: Finding): unknown {
  try {
    return response?.status === 200 ? JSON.parse(response.body) : undefined;
  } catch {
    return undefined;
  }
}

const PUBLIC_NAME = /\.(com|org|net|io|edu|gov|me|co|sh|kr|jp|cn|in|de|uk|ch|fr|eu|info)$/;
const PRIVATE_ADDRESS =
  /^(0|10|127|169\.254|172\.(1[6-9]|2\d|3[01])|192\.168|198\.51\.100|203\.0\.113)\./;

/** Returns whether a host name or an IPv4 address belongs to the internet. */
export function isOnInternet(host: string): boolean {
  return /^[\d.]+$/.test(host) ? !PRIVATE_ADDRESS.test(host) : PUBLIC_NAME.test(host);
}

/** Returns the name or address of a request that has failed because there is no internet. */
export function internetTarget(finding: Finding): string | undefined {
  const { asked, ip, endpoint = ip, outcome, server } = finding;
  if (outcome === 'dns timeout' && !PRIVATE_ADDRESS.test(server)) return server;
  if (ip !== '')
    return outcome === 'timeout' && !PRIVATE_ADDRESS.test(endpoint) ? endpoint : undefined;
  const last = asked.flatMap((a) => a.answer.answers).at(-1);
  if (last) {
    const alias = last.type === 'CNAME' && outcome !== 'ok' ? last.data.slice(0, -1) : '';
    return PUBLIC_NAME.test(alias) ? alias : undefined;
  }
  return asked.find((a) => PUBLIC_NAME.test(a.name))?.name;
}
