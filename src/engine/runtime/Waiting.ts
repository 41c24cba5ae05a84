import type { HttpArrived } from '../network/sockets/messages.ts';
import type { CriAsked } from './Cri.ts';
import type { ServerRequest } from './programs/Program.ts';

/** A request whose server waits for CPU time, or for a request or a command of its own. */
export interface Waiting {
  readonly container: string;
  readonly request: ServerRequest;
  /** A client on the network, or the kubelet. */
  readonly client: HttpArrived | CriAsked;
}

/** What a server has waited for. */
export type WaitResult = Pick<ServerRequest, 'dialled' | 'ran' | 'upstream'>;

/** Returns a request with a result. All copies have the same fields, so V8 makes and reads them quickly. */
export function requestWith(r: ServerRequest, result: WaitResult = r): ServerRequest {
  return {
    path: r.path,
    headers: r.headers,
    method: r.method,
    body: r.body,
    tls: r.tls,
    serverName: r.serverName,
    keep: r.keep,
    from: r.from,
    fromPort: r.fromPort,
    to: r.to,
    port: r.port,
    dialled: result.dialled ?? r.dialled,
    ran: result.ran ?? r.ran,
    upstream: result.upstream ?? r.upstream,
  } satisfies Record<keyof ServerRequest, unknown>;
}
