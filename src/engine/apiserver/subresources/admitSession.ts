import type { TypeOf } from '../../api/fields/Field.ts';
import { bool, list, str, struct } from '../../api/fields/Field.ts';
import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import { attributes } from '../procedures/writing.ts';
import { flag, param, params } from '../query.ts';
import type { RequestContext } from '../RequestContext.ts';
import type { Environment } from '../Task.ts';
import { consultBothPhases } from '../webhooks/consultWebhooks.ts';

const STREAMS = ['stdin', 'stdout', 'stderr', 'tty'];

/** Models: core/v1 PodExecOptions. PodAttachOptions lacks only `command`. */
const OPTIONS = struct('v1.PodExecOptions', {
  kind: str(),
  apiVersion: str(),
  ...Object.fromEntries(STREAMS.map((name) => [name, bool()])),
  container: str(),
  command: list(str()),
});

/**
 * Asks the webhooks about the start of `exec` or `attach`. Returns the request with the container
 * and command that they have admitted, or the response that ends or suspends it.
 * Models: apiserver pkg/endpoints/handlers ConnectResource
 */
export function admitSession(c: RequestContext, env: Environment): ApiRequest | ApiResponse {
  const { request } = c;
  const isExec = c.info.subresource === 'exec';
  const kind = isExec ? 'PodExecOptions' : 'PodAttachOptions';
  const given = param(request, 'container');
  const options = {
    kind,
    apiVersion: 'v1',
    ...Object.fromEntries(STREAMS.filter((s) => flag(request, s)).map((s) => [s, true])),
    ...(given && { container: given }),
    ...(isExec && { command: params(request, 'command') }),
  };
  const a = {
    ...attributes(c, 'CONNECT', options, { old: undefined, dryRun: false }),
    objectType: { group: '', version: 'v1', kind, fields: OPTIONS },
  };
  const admitted = consultBothPhases(a, env);
  if ('code' in admitted) return admitted;
  const { container = '', command = [] } = admitted.object as TypeOf<typeof OPTIONS>;
  return { ...request, query: { ...request.query, container, command } };
}
