import type { Actor, Part } from '../sim/Actor.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { ApiCall, ApiResponse, PodRequest } from '../api/Request.ts';
import type { Fetched } from './Fetched.ts';
import { transportError } from './Fetched.ts';
import { failure } from './status.ts';
import { withProxyLinks } from './subresources/proxyLinks.ts';

/** Timeout of Go's dialer, and the longest time of a request. Models: --request-timeout */
const DIAL_US = 30 * SECOND;
const REQUEST_US = 60 * SECOND;

/** A request of a client that is passed on to a Pod. */
export interface Proxied {
  readonly call: ApiCall;
  readonly http: PodRequest & { readonly tls: boolean };
  /** The path of the proxy subresource, without a final slash. */
  readonly prefix: string;
}

function responseOf(f: Fetched<Proxied>): ApiResponse {
  if (!f.finding.response)
    return failure(
      503,
      'ServiceUnavailable',
      `error trying to reach service: ${transportError(f.data.http, f.finding)}`,
    );
  const { status: code, server, body, headers } = f.finding.response;
  const kept = Object.entries({ ...(server && { Server: server }), ...headers }).filter(
    ([name]) => !name.startsWith('Access-Control-Allow-'),
  );
  const { prefix, http } = f.data;
  const hosts = [`${http.ip}:${http.port}`, http.headers['Host'] ?? ''];
  return { code, ...withProxyLinks({ body, headers: Object.fromEntries(kept) }, prefix, hosts) };
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'proxyClient', ProxyClient> {}
}

/**
 * Sends the requests of `pods/proxy` and `services/proxy` as packets from the API server's machine.
 * Models: apimachinery pkg/util/proxy
 */
export class ProxyClient implements Part {
  readonly state = {};
  readonly handlers = { fetched: (f: Fetched<Proxied>) => this.#reply(f.data.call, responseOf(f)) };
  readonly #actor: Actor;
  readonly #reply: (call: ApiCall, r: ApiResponse) => void;

  constructor(actor: Actor, reply: (call: ApiCall, r: ApiResponse) => void) {
    this.#actor = actor;
    this.#reply = reply;
    actor.addPart('proxyClient', this);
  }

  /** Sends a request. The Pod's answer becomes the response. */
  send(data: Proxied): undefined {
    const { sim, machine, now, id } = this.#actor;
    const { ip: host, ...line } = data.http;
    sim.schedule(sim.find(`${machine}/kernel`)!, now, 'clients.fetch', {
      target: { ...line, host },
      connectTimeoutUs: DIAL_US,
      maxTimeUs: REQUEST_US,
      then: { actor: id, what: 'proxyClient.fetched', data },
    });
    return undefined;
  }
}
