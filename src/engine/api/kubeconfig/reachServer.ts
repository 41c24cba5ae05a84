import { CLUSTER_CA, subjectValues } from '../certificates/placeholders.ts';
import { API_PORT, API_SERVICE_IP, apiServerNames, ENDPOINT_IP } from './clusterEndpoint.ts';
import type { Kubeconfig, KubeconfigError } from './loadKubeconfig.ts';
import { UNKNOWN_AUTHORITY, UNVERIFIED, verifyError } from '../certificates/goVerify.ts';
import { placeholderCertificate } from '../certificates/readPem.ts';
import { isDottedQuad } from '../../go/ip.ts';

/** A machine as a client of its API server sees it. */
export interface ServerMachine {
  readonly name: string;
  readonly ip: string;
  /** The port of its API server; absent on a worker. */
  readonly apiPort?: number | undefined;
}

/** Returns the machine with a name or address. */
export type FindMachine = (host: string) => ServerMachine | undefined;

/** Where the requests of a client go, and as whom. Plain data. */
export interface ServerAccess {
  /** The machine of the API server; undefined for the load balancer. */
  readonly machine: string | undefined;
  /** Undefined when the client has a token and no certificate. */
  readonly user: { readonly username: string; readonly groups: readonly string[] } | undefined;
}

/** The error that each request of a client ends with. */
export interface ServerError extends KubeconfigError {
  /** Go puts the method and the URL before the errors of `dial` and `tls`. */
  readonly stage: 'dial' | 'tls' | 'response';
}

/** The user of a request without credentials. */
export const ANONYMOUS = { username: 'system:anonymous', groups: ['system:unauthenticated'] };

const isLocal = (host: string): boolean => host === 'localhost' || host.startsWith('127.');

function dialError({ host, port }: Kubeconfig, target: ServerMachine | undefined) {
  const refused = (ip: string): string => `dial tcp ${ip}:${port}: connect: connection refused`;
  if (host === ENDPOINT_IP) return port === API_PORT ? undefined : refused(host);
  if (host === API_SERVICE_IP && port === 443) return undefined;
  if (target?.apiPort === port) return undefined;
  if (target) return refused(isDottedQuad(host) ? host : isLocal(host) ? '127.0.0.1' : target.ip);
  if (!isDottedQuad(host)) return `dial tcp: lookup ${host}: no such host`;
  const reason = host.startsWith('10.0.') ? 'connect: no route to host' : 'i/o timeout';
  return `dial tcp ${host}:${port}: ${reason}`;
}

function verificationError(config: Kubeconfig, target: ServerMachine | undefined) {
  const { host, authority, line, authorityLine } = config;
  if (config.skipsVerification) return undefined;
  if (target && isLocal(host)) {
    const valid = apiServerNames(target)[isDottedQuad(host) ? 'addresses' : 'names'].join(', ');
    return { error: `${UNVERIFIED}x509: certificate is valid for ${valid}, not ${host}`, line };
  }
  if (authority?.subject === CLUSTER_CA && authority.key === CLUSTER_CA) return undefined;
  const error = UNVERIFIED + UNKNOWN_AUTHORITY;
  return { error, line: authorityLine ?? line };
}

/**
 * Returns the API server and the identity that a kubeconfig leads to from the machine `from` at the
 * time `now`, or the error of its requests. Whether that server runs is not checked.
 */
export function reachServer(
  config: Kubeconfig,
  from: string,
  find: FindMachine,
  now: number,
): ServerAccess | ServerError {
  const { path, host, line, certificate, certificateLine } = config;
  const target = find(isLocal(host) ? from : host);
  const undialled = dialError(config, target);
  if (undialled) return { stage: 'dial', error: undialled, path, line };
  if (!config.isHttps) {
    const error = 'the server rejected our request for an unknown reason';
    return { stage: 'response', error, path, line };
  }
  const unverified = verificationError(config, target);
  if (unverified) return { stage: 'tls', ...unverified, path };
  const machine = target?.name;
  if (!certificate) return { machine, user: config.token === undefined ? ANONYMOUS : undefined };
  if (verifyError(placeholderCertificate(certificate), now))
    return { stage: 'response', error: 'Unauthorized', path, line: certificateLine };
  const [username = ''] = subjectValues(certificate, 'CN');
  return { machine, user: { username, groups: subjectValues(certificate, 'O') } };
}
