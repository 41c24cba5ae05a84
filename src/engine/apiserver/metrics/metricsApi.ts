import type { APIService } from '../../api/apiregistration/apiservice/fields.ts';
import type { Endpoints } from '../../api/core/endpoints/fields.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { Catalogue } from '../discovery/resources.ts';
import { param } from '../query.ts';
import type {
  ApiCall,
  ApiRequest,
  ApiResponse,
  MetricsCall,
  MetricsReply,
} from '../../api/Request.ts';
import { infoOf } from '../RequestContext.ts';
import { parseFieldSelector } from '../selectors/fieldSelector.ts';
import { parseLabelSelector } from '../../api/helpers/parseLabelSelector.ts';
import { matches, SelectorError } from '../../api/helpers/Requirement.ts';
import {
  badRequest,
  failure,
  methodNotAllowed,
  noSuchPath,
  noSuchResource,
  notFound,
} from '../status.ts';
import type { Environment } from '../Task.ts';
import { annotatedMetrics } from './annotatedMetrics.ts';
import { metricsTable } from './metricsTable.ts';

const GROUP = 'metrics.k8s.io';
const KINDS = new Map([
  ['nodes', 'NodeMetrics'],
  ['pods', 'PodMetrics'],
]);

function unavailable(): ApiResponse {
  return failure(503, 'ServiceUnavailable', 'the server is currently unable to handle the request');
}

/** Adds the resource metrics API to the catalogue. */
export function withMetrics({ groups, resources }: Catalogue): Catalogue {
  const own = [...KINDS].map(([name, kind]) => ({
    name,
    singularName: '',
    namespaced: name === 'pods',
    kind,
    verbs: ['get', 'list'],
  }));
  return { groups: [...groups, GROUP], resources: new Map(resources).set(`${GROUP}/v1beta1`, own) };
}

/**
 * Forwards a request of a metrics API to a ready Pod behind its APIService. Returns the response
 * when there is none. Models: kube-aggregator pkg/apiserver/handler_proxy.go
 */
export function forwardMetrics(
  actor: Actor,
  call: ApiCall,
  env: Environment,
): ApiResponse | undefined {
  const { apiVersion, resource, namespace } = infoOf(call);
  const name = apiVersion.split('/').reverse().join('.');
  const registered: APIService | undefined = env.get('apiservices', '', name);
  const service = registered?.spec?.service;
  if (!service) return noSuchPath();
  const endpoints: Endpoints | undefined = env.get(
    'endpoints',
    service.namespace ?? '',
    service.name ?? '',
  );
  const address = endpoints?.subsets?.flatMap((s) => s.addresses ?? [])[0];
  const runtime = actor.sim.find(`${address?.nodeName}/containerd`);
  if (!runtime || actor.sim.silent(actor, runtime)) return unavailable();
  const podUid = address?.targetRef?.uid ?? '';
  const forwarded: MetricsCall = { call, server: actor.id, podUid, resource, namespace };
  actor.send(runtime, 'containerd.metrics', forwarded, { bounce: 'apiserver.afterMetrics' });
  return undefined;
}

function wantsTable({ headers }: ApiRequest): boolean {
  return headers?.['accept']?.includes('as=Table') ?? false;
}

function resourceMetrics({ call, items = [] }: MetricsReply, env: Environment): ApiResponse {
  const info = infoOf(call);
  const { resource, apiVersion } = info;
  const kind = KINDS.get(resource);
  if (!kind || info.subresource !== '') return noSuchResource();
  const byLabels = parseLabelSelector(param(call.request, 'labelSelector'));
  const byFields = parseFieldSelector(param(call.request, 'fieldSelector'));
  const creationTimestamp = rfc3339(env.now);
  const selected = items.flatMap((item) => {
    const { name = '', namespace = '' } = item.metadata!;
    const object = env.get(resource, namespace, name);
    const labels = object?.metadata?.labels;
    const fields = { 'metadata.name': name, 'metadata.namespace': namespace };
    if (!object || !matches(byLabels, labels ?? {}) || !matches(byFields, fields)) return [];
    if (info.name !== '' && info.name !== name) return [];
    return [
      { ...item, metadata: { ...item.metadata, creationTimestamp, ...(labels && { labels }) } },
    ];
  });
  const keyOf = ({ metadata }: (typeof selected)[number]) =>
    `${metadata.namespace} ${metadata.name}`;
  selected.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  if (info.name !== '' && selected.length === 0) {
    const key = [info.namespace, info.name].filter(Boolean).join('/');
    return env.get(resource, info.namespace, info.name)
      ? notFound({ group: GROUP, resource: kind.toLowerCase() }, key)
      : notFound({ group: '', resource: resource.slice(0, -1) }, info.name);
  }
  if (wantsTable(call.request)) return { code: 200, body: metricsTable(selected) };
  const list = { kind: `${kind}List`, apiVersion, metadata: {}, items: selected };
  return { code: 200, body: info.name === '' ? list : { kind, apiVersion, ...selected[0] } };
}

/** Completes a forwarded request. Labels come from the watch cache instead of an informer. */
export function metricsResponse(reply: MetricsReply, env: Environment): ApiResponse {
  const { request } = reply.call;
  if (!reply.items) return unavailable();
  if (request.method !== 'GET' || /^(1|true)$/.test(param(request, 'watch')))
    return methodNotAllowed();
  try {
    const isResource = infoOf(reply.call).group === GROUP;
    return isResource ? resourceMetrics(reply, env) : annotatedMetrics(reply.call, env);
  } catch (error) {
    if (error instanceof SelectorError) return badRequest(error.message);
    throw error;
  }
}
