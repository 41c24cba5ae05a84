import type { TaskRequest } from '../../../../engine/network/client/NetRequest.ts';
import type { Finding, Outcome } from '../../../../engine/network/client/NetTask.ts';
import { proxyRequest } from '../../../../engine/network/client/proxyRequest.ts';
import { NETWORK_PATH } from '../../../../engine/api/networkPath.ts';
import type {
  HttpRequestLine,
  HttpResponse,
} from '../../../../engine/network/sockets/PodServers.ts';
import type { Handshake } from '../../../../engine/network/tls/handshake.ts';
import { outsideIP } from '../../../../engine/operations/outsideHosts.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { ProxyError } from './ProxyError.ts';
import { ipv4Number, isNumericHost } from '../../../../engine/go/ip.ts';

/** Limits in the cluster's time. An Ingress controller gives up after three tries of 60 s. */
const CONNECT_US = 5 * SECOND;
const RESPONSE_US = 200 * SECOND;

/** Requests that may be in the cluster at once. */
const PENDING_MAX = 2000;

const FAILURES: Readonly<Partial<Record<Outcome, readonly [type: string, text: string]>>> = {
  refused: ['connection_refused', 'refused the connection'],
  unreachable: ['destination_ip_unroutable', 'is unreachable'],
  reset: ['connection_terminated', 'reset the connection'],
  closed: ['connection_terminated', 'closed the connection without a response'],
  'tls failed': ['tls_protocol_error', 'failed the TLS handshake'],
};

/** A port at a simulated address. With `tls`, `host` is the name for SNI, or the address. */
export interface Destination {
  readonly host: string;
  readonly ip: string;
  readonly port: number;
  readonly tls?: boolean;
}

function failureOf({ ip, port }: Destination, { outcome, connectedUs }: Finding): ProxyError {
  const where = `${ip}:${port}`;
  if (outcome !== 'timeout') {
    const [type, text] = FAILURES[outcome] ?? ['http_protocol_error', 'does not speak HTTP'];
    return new ProxyError(502, type, `${where} ${text}`);
  }
  if (connectedUs > 0) {
    const text = `${where} sent no response within ${RESPONSE_US / SECOND} s`;
    return new ProxyError(504, 'http_response_timeout', text);
  }
  const text = `${where} accepted no connection within ${CONNECT_US / SECOND} s; only nodes and load balancers of the simulated cluster can be reached`;
  return new ProxyError(504, 'connection_timeout', text);
}

/** Sends requests from the simulated machine outside of the cluster. Methods throw `ProxyError`. */
export class OutsideClient {
  readonly #live: LiveCluster;
  #pending = 0;

  constructor(live: LiveCluster) {
    this.#live = live;
  }

  /** Resolves a host by the cluster's objects alone. */
  resolve(host: string, port: number): Destination {
    const isOwn = /^(?:localhost$|127\.|0\.0\.0\.0$)/.test(host);
    if (isOwn || host.startsWith('[') || (isNumericHost(host) && ipv4Number(host) < 0))
      throw new ProxyError(
        502,
        'destination_ip_prohibited',
        `${host} is no address of the cluster`,
      );
    const ip = isNumericHost(host)
      ? host
      : outsideIP(this.#live.run.cluster, host.replace(/\.$/, ''));
    if (ip !== '') return { host, ip, port };
    const text = `no Ingress, route or node has the name ${host}; real names are not resolved`;
    throw new ProxyError(502, 'dns_error', text);
  }

  /** Opens a connection and closes it. */
  async dial(to: Destination): Promise<void> {
    const { ip: host, port } = to;
    const finding = await this.#run({ kind: 'dial', host, port, connectTimeoutUs: CONNECT_US });
    if (finding.outcome !== 'ok') throw failureOf(to, finding);
  }

  /** Returns the server's answer to a handshake. */
  async greet(to: Destination): Promise<Handshake> {
    const finding = await this.#run(requestTo(to, { path: '/', headers: {} }, 'only'));
    if (finding.handshake) return finding.handshake;
    throw failureOf(to, finding);
  }

  /** Sends a request on a connection of its own. */
  async fetch(to: Destination, line: HttpRequestLine): Promise<HttpResponse> {
    const finding = await this.#run(requestTo(to, line, 'first'), line.body?.length);
    if (finding.response) return finding.response;
    throw failureOf(to, finding);
  }

  async #run(request: TaskRequest, bytes?: number): Promise<Finding> {
    if (this.#pending >= PENDING_MAX)
      throw new ProxyError(503, 'connection_limit_reached', `over ${PENDING_MAX} open requests`);
    // A GET begins no story on the page.
    const method = request.kind === 'http' && request.handshake !== 'only' ? 'POST' : 'GET';
    const body = { request, node: '', hosts: '' };
    this.#pending++;
    const finding = await new Promise<Finding>((resolve) =>
      this.#live.send(
        { method, path: NETWORK_PATH, body },
        (r) => resolve(r.body as Finding),
        bytes,
      ),
    );
    this.#pending--;
    return finding;
  }
}

function requestTo(
  to: Destination,
  line: HttpRequestLine,
  handshake: 'first' | 'only',
): TaskRequest {
  return {
    ...proxyRequest({ ...line, ...to }, CONNECT_US, RESPONSE_US),
    address: to.ip,
    relays: true,
    // The real client judges the certificate.
    ...(to.tls && { handshake, trust: { insecure: true } }),
  };
}
