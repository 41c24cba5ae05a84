import type { ApiResponse, KubeletCall } from '../apiserver/Request.ts';
import type { Finished } from '../network/client/NetClients.ts';
import { parseCommand } from '../network/client/parseCommand.ts';
import { resolverConfig } from '../network/dns/ResolverConfig.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import type { Actor } from '../sim/Actor.ts';

/** The subresource that a request came through. `forward` connects inside the Pod, `proxy` from its node. */
type Via = 'forward' | 'proxy';

export interface Fetching {
  readonly call: KubeletCall;
  readonly via: Via;
}

function failure(code: number, message: string): ApiResponse {
  const reason = code === 503 ? 'ServiceUnavailable' : 'InternalError';
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' };
  return { code, body: { ...status, message, reason, code } };
}

/**
 * Sends the HTTP request of a call to a Pod; `server.fetched` gets the result. Returns an error
 * when the request cannot be sent.
 */
export function fetchFromPod(
  kubelet: Actor,
  call: KubeletCall,
  via: Via,
  hostNetwork: boolean,
): ApiResponse | undefined {
  const { ip, port, method, path, headers, body } = call.http!;
  if (ip === '') return failure(500, 'failed to find sandbox: not found');
  const verb = method === 'HEAD' ? ['-I'] : method === 'GET' ? [] : ['-X', method];
  const data = body ? ['--data-raw', body] : [];
  const host = via === 'forward' ? '127.0.0.1' : ip;
  const parsed = parseCommand(['curl', '-m', '30', ...verb, ...data, `http://${host}:${port}/`]);
  if (parsed.kind !== 'http') return failure(500, `not modelled: ${method} to port ${port}`);
  const { machine } = kubelet;
  const kernel = kubelet.sim.find(`${machine}/kernel`) as KernelActor;
  kernel.clients.begin({
    request: { ...parsed, path, headers },
    source:
      via === 'forward' && !hostNetwork
        ? { from: 'pod', machine, ip }
        : { from: 'host', machine, ip: '' },
    resolver: resolverConfig('', ''),
    then: { actor: kubelet.id, what: 'server.fetched', data: { call, via } },
  });
  return undefined;
}

/** Returns the call of a finished `fetchFromPod` and its response. */
export function fetchResult({
  data,
  finding,
}: Finished<Fetching>): readonly [KubeletCall, ApiResponse] {
  const { call, via } = data;
  const { response, outcome } = finding;
  if (response && via === 'forward') return [call, { code: 101, body: response }];
  if (response) {
    const { status: code, body, headers = {} } = response;
    return [call, { code, body, headers }];
  }
  const { ip, port } = call.http!;
  if (outcome === 'not http')
    return [call, failure(500, 'not modelled: protocols other than HTTP')];
  const why = outcome === 'refused' ? 'connect: connection refused' : outcome;
  if (via === 'proxy') {
    return [call, failure(503, `error trying to reach service: dial tcp ${ip}:${port}: ${why}`)];
  }
  const text = `failed to connect to localhost:${port} inside namespace: dial tcp4 127.0.0.1:${port}: ${why}`;
  return [call, failure(500, `error forwarding port ${port} to pod, uid ${call.uid}: ${text}`)];
}
