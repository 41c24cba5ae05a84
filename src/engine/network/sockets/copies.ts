// V8 is slow to spread objects that come in many shapes, and every request needs these copies.
import type { Draft } from '../../sim/Draft.ts';
import type { HttpArrived } from './messages.ts';
import type { HttpResponse } from './PodServers.ts';

/** Returns a response with the address of the Pod that sends it. */
export function sentBy(by: string, r: HttpResponse): Draft<HttpResponse> {
  return {
    status: r.status,
    server: r.server,
    body: r.body,
    headers: r.headers,
    staysOpen: r.staysOpen,
    certificate: r.certificate,
    by,
    choice: r.choice,
    continuesAt: r.continuesAt,
    failure: r.failure,
  } satisfies Record<keyof HttpResponse, unknown>;
}

/** Returns a request with its number among those that processes have yet to answer. */
export function withSerial(a: HttpArrived, serial: number): HttpArrived {
  return {
    packet: a.packet,
    to: a.to,
    client: a.client,
    echo: a.echo,
    serial,
    path: a.path,
    headers: a.headers,
    method: a.method,
    body: a.body,
    tls: a.tls,
    serverName: a.serverName,
    keep: a.keep,
  } satisfies Record<keyof HttpArrived, unknown>;
}
