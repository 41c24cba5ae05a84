import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { EndpointSlice } from '../../api/discovery/endpointslice/fields.ts';
import type { KubeletClient } from '../KubeletClient.ts';
import { param, params } from '../query.ts';
import type { ApiResponse, PodRequest, SessionInput } from '../Request.ts';
import type { RequestContext } from '../RequestContext.ts';
import { badRequest, failure, notFound, notModelled } from '../status.ts';
import type { Environment } from '../Task.ts';
import { hosted, runningIn } from './podConnect.ts';

/** A port of a Pod. */
interface Target {
  readonly pod: Pod;
  readonly port: number;
}

function unavailable(message: string): ApiResponse {
  return failure(503, 'ServiceUnavailable', message);
}

/** Chooses a ready endpoint. Models: registry/core/service/storage ResourceLocation */
function serviceTarget(service: Service, port: string, env: Environment): Target | ApiResponse {
  const { namespace = '', name } = service.metadata ?? {};
  const numbered = service.spec?.ports?.find((p) => String(p.port) === port);
  if (/^\d+$/.test(port) && !numbered) {
    return unavailable(`no service port ${port} found for service "${name}"`);
  }
  const portName = numbered ? (numbered.name ?? '') : port;
  const slices: readonly EndpointSlice[] = env.list('endpointslices', namespace);
  const targets = slices.flatMap((slice) => {
    const number = slice.ports?.find((p) => (p.name ?? '') === portName)?.port;
    if (!number || slice.metadata?.labels?.['kubernetes.io/service-name'] !== name) return [];
    return (slice.endpoints ?? []).flatMap((e) => {
      const pod = env.get('pods', namespace, e.targetRef?.name ?? '');
      return pod && e.conditions?.ready !== false ? [{ pod, port: number }] : [];
    });
  });
  if (targets.length === 0) return unavailable(`no endpoints available for service "${name}"`);
  return targets[env.prng.int(targets.length)]!;
}

/** Resolves a name of the form `[scheme:]name[:port]`. */
function proxyTarget(c: RequestContext, env: Environment): Target | ApiResponse {
  const parts = c.info.name.split(':');
  const [name = '', port = ''] = parts.slice(-2);
  const found = env.get(c.kind.resource, c.info.namespace, name);
  if (!found) return notFound(c.kind, name);
  if (c.kind.kind === 'Node') return notModelled('nodes/proxy');
  if (parts.length > 2 && parts[0] === 'https') return notModelled('a proxy to HTTPS');
  if (c.kind.kind === 'Service') return serviceTarget(found, port, env);
  const pod: Pod = found;
  const first = pod.spec?.containers?.flatMap((x) => x.ports ?? [])[0]?.containerPort;
  return { pod, port: Number(port) || (first ?? 80) };
}

function proxy(
  c: RequestContext,
  env: Environment,
  kubelets: KubeletClient,
): ApiResponse | undefined {
  const stats = /^proxy\/(metrics\/resource|stats\/summary)\/?$/.exec(c.info.subresource)?.[1];
  if (stats && c.kind.kind === 'Node' && env.get('nodes', '', c.info.name)) {
    const onNode = { spec: { nodeName: c.info.name } };
    return kubelets.send(c.call, onNode, 'stats', { container: '', path: stats });
  }
  const target = proxyTarget(c, env);
  if ('code' in target) return target;
  const { pod, port } = target;
  const ip = pod.status?.podIP;
  if (!ip) return badRequest('address not allowed');
  const { method, query = {}, body } = c.request;
  const search = Object.keys(query)
    .flatMap((k) => params(c.request, k).map((v) => [k, v].map(encodeURIComponent).join('=')))
    .join('&');
  const path = `/${c.info.subresource.slice('proxy/'.length)}${search && `?${search}`}`;
  const http = { ip, port, method, path, headers: {}, ...(typeof body === 'string' && { body }) };
  return kubelets.send(c.call, pod, 'proxy', { container: '', http });
}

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
  kubelets: KubeletClient,
): ApiResponse | undefined {
  const { namespace, name, subresource } = c.info;
  if (subresource.startsWith('proxy')) return proxy(c, env, kubelets);
  const pod: Pod | undefined = env.get('pods', namespace, name);
  if (!pod) return notFound(c.kind, name);
  if (subresource === 'log') return kubelets.logs(c.call, pod);
  const container = subresource === 'portforward' ? (hosted(pod) ?? '') : runningIn(c.request, pod);
  if (typeof container !== 'string') return container;
  if (c.request.headers?.['upgrade'] === undefined) return badRequest('Upgrade request required');
  if (subresource === 'portforward') return forward(c, pod, kubelets);
  const { body } = c.request;
  const session = { container, ...(typeof body === 'object' && { input: body as SessionInput }) };
  if (subresource === 'attach') return kubelets.send(c.call, pod, 'attach', session);
  const command = params(c.request, 'command');
  if (command.length === 0)
    return badRequest('you must specify at least 1 command for the container');
  return kubelets.send(c.call, pod, 'exec', { ...session, command });
}
