import type { ApiResponse, KubeletCall } from '../api/Request.ts';
import type { Finished } from '../network/client/NetClients.ts';
import { parseCommand } from '../network/client/parseCommand.ts';
import { resolverConfig } from '../network/dns/ResolverConfig.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import type { Actor } from '../sim/Actor.ts';

export interface Fetching {
  readonly call: KubeletCall;
}

function failure(message: string): ApiResponse {
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' };
  return { code: 500, body: { ...status, message, reason: 'InternalError', code: 500 } };
}

/**
 * Sends the HTTP request of a call within a Pod; `server.fetched` gets the result. Returns an error
 * when the request cannot be sent.
 */
export function fetchFromPod(
  kubelet: Actor,
  call: KubeletCall,
  hostNetwork: boolean,
): ApiResponse | undefined {
  const { ip, port, method, path, headers, body } = call.http!;
  if (ip === '') return failure('failed to find sandbox: not found');
  const verb = method === 'HEAD' ? ['-I'] : method === 'GET' ? [] : ['-X', method];
  const data = body ? ['--data-raw', body] : [];
  const parsed = parseCommand(['curl', '-m', '30', ...verb, ...data, `http://127.0.0.1:${port}/`]);
  if (parsed.kind !== 'http') return failure(`not modelled: ${method} to port ${port}`);
  const { tls, serverName } = call.http!;
  const { machine } = kubelet;
  const kernel = kubelet.sim.find(`${machine}/kernel`) as KernelActor;
  kernel.clients.begin({
    request: { ...parsed, path, headers, ...(tls && { tls, serverName }) },
    source: hostNetwork ? { from: 'host', machine, ip: '' } : { from: 'pod', machine, ip },
    resolver: resolverConfig('', ''),
    then: { actor: kubelet.id, what: 'server.fetched', data: { call } },
  });
  return undefined;
}

/** Returns the call of a finished `fetchFromPod` and its response. */
export function fetchResult({
  data,
  finding,
}: Finished<Fetching>): readonly [KubeletCall, ApiResponse] {
  const { call } = data;
  const { response, outcome } = finding;
  if (response) return [call, { code: 101, body: response }];
  const { port, tls } = call.http!;
  if (tls && finding.rawReply !== undefined)
    return [call, { code: 101, body: { status: 0, server: '', body: finding.rawReply } }];
  if (outcome === 'not http') return [call, failure('not modelled: protocols other than HTTP')];
  const why = outcome === 'refused' ? 'connect: connection refused' : outcome;
  const text = `failed to connect to localhost:${port} inside namespace: dial tcp4 127.0.0.1:${port}: ${why}`;
  return [call, failure(`error forwarding port ${port} to pod, uid ${call.uid}: ${text}`)];
}
