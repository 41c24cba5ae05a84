import { INSECURE_HEADER } from '../../engine/api/certificates/goVerify.ts';
import type { HttpRequest } from '../../engine/network/client/NetRequest.ts';
import { ToolError } from '../../engine/shell/ToolError.ts';
import { base64Encode } from '../../engine/go/base64.ts';
import type { Env } from '../kubectl/cli/Command.ts';
import { connect, connected } from '../kubectl/cli/connect.ts';
import type { LocalServer } from '../kubectl/client/LocalPorts.ts';
import { apiServerAt } from '../kubectl/verbs/portForward.ts';
import type { Workstation } from './Workstation.ts';

/** Returns the connection of a client certificate, judged as that of a kubeconfig is. */
function connectWith(
  { transport, config }: Workstation,
  client: NonNullable<HttpRequest['client']>,
) {
  const cluster = { server: config.server, 'insecure-skip-tls-verify': true };
  const user = {
    'client-certificate-data': base64Encode(client.certificate),
    'client-key-data': base64Encode(client.key),
  };
  return connect(
    { transport } as Env,
    { name: '', fields: cluster },
    { name: '', fields: user },
  ).catch((error: Error) => {
    throw new ToolError(`(58) unable to use client certificate: ${error.message}`, 58);
  });
}

/** Returns the API server as curl reaches it. Without a certificate or a token, a request is anonymous. */
export async function apiForCurl(
  w: Workstation,
  client: HttpRequest['client'],
): Promise<LocalServer> {
  const connection = client && (await connectWith(w, client));
  const transport = connection
    ? connected(w.transport, { ...connection, namespace: '' })
    : w.transport;
  return apiServerAt((request) => {
    const { headers = {} } = request;
    const plain = Object.entries(headers).filter(([name]) =>
      /^(?:accept|content-type)$/.test(name),
    );
    const identity = connection?.headers ?? { 'impersonate-user': 'system:anonymous' };
    const hasToken = !connection && /^Bearer \S/.test(headers['authorization'] ?? '');
    const own = hasToken ? headers : { ...Object.fromEntries(plain), ...identity };
    return transport.request({ ...request, headers: { ...own, [INSECURE_HEADER]: 'true' } });
  });
}
