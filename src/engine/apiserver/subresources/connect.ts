import type { Pod } from '../../api/core/pod/fields.ts';
import type { KubeletClient } from '../KubeletClient.ts';
import type { ProxyClient } from '../ProxyClient.ts';
import { param, params } from '../query.ts';
import type { ApiResponse, PodRequest, SessionInput } from '../../api/Request.ts';
import type { RequestContext } from '../RequestContext.ts';
import { badRequest, notFound } from '../status.ts';
import type { Environment } from '../Task.ts';
import { admitSession } from './admitSession.ts';
import { checkLogOptions, containerOf, hosted, runningIn } from './podConnect.ts';
import { proxy } from './proxy.ts';

function forward(c: RequestContext, pod: Pod, kubelets: KubeletClient): ApiResponse | undefined {
  const given = c.request.body as Partial<PodRequest> | undefined;
  // A request without a body only checks that the client may connect.
  if (typeof given !== 'object') return { code: 101, body: undefined };
  const to = { ip: pod.status?.podIP ?? '', port: Number(param(c.request, 'ports')) };
  const http = { method: 'GET', path: '/', headers: {}, ...given, ...to };
  return kubelets.send(c.call, pod, 'forward', { container: '', http });
}

/**
 * Serves the subresources that lead into a Pod. Returns undefined when the kubelet responds later.
 * Models: registry/core/pod/strategy.go streamLocation, ResourceLocation
 */
export function connect(
  c: RequestContext,
  env: Environment,
  { kubelets, proxies }: { readonly kubelets: KubeletClient; readonly proxies: ProxyClient },
): ApiResponse | undefined {
  const { namespace, name, subresource } = c.info;
  const stats = /^proxy\/(metrics\/resource|stats\/summary)\/?$/.exec(subresource)?.[1];
  if (stats && c.kind.kind === 'Node' && env.get('nodes', '', name))
    return kubelets.send(c.call, { spec: { nodeName: name } }, 'stats', {
      container: '',
      path: stats,
    });
  if (subresource.startsWith('proxy')) return proxy(c, env, proxies);
  const wrong = subresource === 'log' ? checkLogOptions(c.request, name) : undefined;
  if (wrong) return wrong;
  const { body } = c.request;
  const input = typeof body === 'object' ? (body as SessionInput) : undefined;
  // Upstream has one request for a whole session. Ours after the first only carry its streams.
  const opens = ['exec', 'attach'].includes(subresource) && input?.session === undefined;
  const request = opens ? admitSession(c, env) : c.request;
  if ('code' in request) return request;
  const pod: Pod | undefined = env.get('pods', namespace, name);
  if (!pod) return notFound(c.kind, name);
  const node = pod.spec?.nodeName;
  if (subresource === 'log' && node && !env.get('nodes', '', node)) {
    // Upstream reports the missing Node under the resource of the request.
    const container = containerOf(pod, param(c.request, 'container'));
    return typeof container === 'string' ? notFound(c.kind, node) : container;
  }
  if (subresource === 'log') return kubelets.logs(c.call, pod);
  const container = subresource === 'portforward' ? (hosted(pod) ?? '') : runningIn(request, pod);
  if (typeof container !== 'string') return container;
  if (c.request.headers?.['upgrade'] === undefined) return badRequest('Upgrade request required');
  if (subresource === 'portforward') return forward(c, pod, kubelets);
  const session = { container, ...(input && { input }) };
  if (subresource === 'attach') return kubelets.send(c.call, pod, 'attach', session);
  const command = params(request, 'command');
  if (command.length === 0)
    return badRequest('you must specify at least 1 command for the container');
  return kubelets.send(c.call, pod, 'exec', { ...session, command });
}
