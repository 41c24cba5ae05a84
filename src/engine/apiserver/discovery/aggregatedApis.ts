import type { APIService } from '../../api/apiregistration/apiservice/fields.ts';
import type { Endpoints } from '../../api/core/endpoints/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import { withMetrics } from '../metrics/metricsApi.ts';
import type { Environment } from '../Task.ts';
import type { Catalogue } from './resources.ts';

type Objects = Pick<Environment, 'get' | 'list'>;

/**
 * Returns the reason and the message when no server stands behind an APIService.
 * Models: kube-aggregator pkg/controllers/status/remote
 */
export function missingServer(
  { spec }: APIService,
  env: Objects,
): readonly [string, string] | undefined {
  if (!spec?.service) return undefined;
  const { namespace = '', name = '', port = 443 } = spec.service;
  const subject = `service/${name} in "${namespace}"`;
  const service: Service | undefined = env.get('services', namespace, name);
  if (!service) return ['ServiceNotFound', `${subject} is not present`];
  if (service.spec?.type !== 'ClusterIP') return undefined;
  const served = service.spec.ports?.find((p) => p.port === port);
  if (!served) return ['ServicePortError', `${subject} is not listening on port ${port}`];
  const endpoints: Endpoints | undefined = env.get('endpoints', namespace, name);
  if (endpoints?.subsets?.some((s) => s.addresses?.length)) return undefined;
  const message = `endpointslices for ${subject} have no addresses with port name "${served.name ?? ''}"`;
  return ['MissingEndpoints', message];
}

/** Adds the APIs of other servers to a catalogue: the metrics API, and those that are unavailable. */
export function withAggregated(local: Catalogue, env: Objects): Catalogue {
  const hasMetrics = env.get('apiservices', '', 'v1beta1.metrics.k8s.io') !== undefined;
  const served = hasMetrics ? withMetrics(local) : local;
  const missing = (env.list('apiservices', '') as readonly APIService[]).filter((o) =>
    missingServer(o, env),
  );
  if (missing.length === 0) return served;
  const stale = missing.map(({ spec }) => `${spec!.group}/${spec!.version}`);
  return {
    groups: [...new Set([...served.groups, ...missing.map((o) => o.spec!.group!)])],
    resources: new Map([...served.resources, ...stale.map((version) => [version, []] as const)]),
    stale,
  };
}
