import type { Route } from '../../../engine/addons/ingress/routeOf.ts';
import { routeOf } from '../../../engine/addons/ingress/routeOf.ts';
import { backendPort } from '../../../engine/addons/ingress/upstreams.ts';
import type { Ingress } from '../../../engine/api/networking/ingress/fields.ts';
import type { HttpRequestLine, HttpResponse } from '../../../engine/network/sockets/PodServers.ts';
import { ingressFor } from '../../../engine/operations/outsideHosts.ts';
import type { Stop, StopCode } from '../../../protocol/journey.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { Parties } from './Parties.ts';
import { keyOfKind } from './Parties.ts';
import { externalNameStop } from './serviceStops.ts';
import { tlsIngress } from './tlsStops.ts';

function stopAt(ingress: Ingress | undefined, code: StopCode, path: FieldPath): Stop {
  if (!ingress) return { code, at: '', params: { name: '' } };
  const at = keyOfKind('Ingress', ingress);
  return { code, at, params: { name: ingress.metadata?.name ?? '' }, field: { object: at, path } };
}

function ruleOf(ingress: Ingress, { backend }: Route): { field: FieldPath; rule: string } {
  for (const [i, { host = '', http }] of (ingress.spec?.rules ?? []).entries()) {
    const j = http?.paths?.findIndex((p) => p.backend === backend) ?? -1;
    const rule = `${host}${http?.paths?.[j]?.path ?? ''}` || '/';
    if (j >= 0) return { field: ['spec', 'rules', i, 'http', 'paths', j], rule };
  }
  return { field: ['spec', 'defaultBackend'], rule: '' };
}

/** Returns the stop of a request for an Ingress at a node on which no controller listens. */
export function unservedStop(parties: Parties, host: string): Stop | undefined {
  const all = parties.ingresses();
  const ingress = ingressFor(all, host) ?? all[0];
  if (!ingress) return undefined;
  return { ...stopAt(ingress, 'ingress.noController', ['spec', 'ingressClassName']), last: true };
}

function unroutedStop(parties: Parties, host: string, path: string): Stop {
  const all = parties.ingresses();
  const meant = routeOf(all, host, path)?.ingress;
  const ignored = all.find((i) => keyOfKind('Ingress', i) === `Ingress/${meant}`);
  const stop = ignored
    ? stopAt(ignored, 'ingress.ignored', ['spec', 'ingressClassName'])
    : stopAt(ingressFor(all, host) ?? all[0], 'ingress.noRule', ['spec', 'rules']);
  return { ...stop, params: { ...stop.params, host, path }, last: true };
}

/** Returns the stop of a request that the controller has answered because it lacks TLS. */
export function ownAnswerStop(
  parties: Parties,
  { headers }: HttpRequestLine,
  response: HttpResponse | undefined,
): Stop | undefined {
  if (response?.status !== 308 && response?.status !== 400) return undefined;
  const all = parties.ingresses();
  const ingress = tlsIngress(all, (headers['Host'] ?? '').replace(/:\d+$/, '')) ?? all[0];
  if (response.status === 308) return stopAt(ingress, 'ingress.redirect', ['spec', 'tls']);
  return { ...stopAt(ingress, 'ingress.needsTls', ['spec', 'tls']), last: true };
}

/** Returns the stops at an Ingress and at its Service. `isSent`: the controller has called a backend. */
export function ingressStops(
  parties: Parties,
  configured: readonly Ingress[],
  { headers, path }: HttpRequestLine,
  isSent: boolean,
): readonly Stop[] {
  const host = (headers['Host'] ?? '').replace(/:\d+$/, '');
  const route = routeOf(configured, host, path);
  const ingress = configured.find((i) => keyOfKind('Ingress', i) === `Ingress/${route?.ingress}`);
  if (!route || !ingress) return [unroutedStop(parties, host, path)];
  const { field, rule } = ruleOf(ingress, route);
  const { name = '', port: wanted } = route.backend.service ?? {};
  const matched = stopAt(ingress, rule ? 'ingress.rule' : 'ingress.default', field);
  const params = {
    ...matched.params,
    rule,
    service: name,
    port: wanted?.name ?? wanted?.number ?? '',
  };
  const service = parties.directory.service(`${route.namespace}/${name}`);
  const port = backendPort(service, wanted?.name || wanted?.number);
  if (isSent && service?.spec?.type === 'ExternalName')
    return [{ ...matched, params }, externalNameStop(service)];
  if (!service || !port) {
    const code = service ? 'ingress.noPort' : 'ingress.noService';
    return [{ ...matched, code, params, last: true }];
  }
  const at = keyOfKind('Service', service);
  const count = Math.max(1, parties.directory.endpoints(service, port.name ?? '').size);
  const listing = {
    at,
    params: { name, count },
    field: { object: at, path: ['spec', 'selector'] },
  };
  return [
    { ...matched, params },
    isSent
      ? { ...listing, code: 'service.lists' }
      : { ...listing, code: 'service.listsNone', last: true },
  ];
}
