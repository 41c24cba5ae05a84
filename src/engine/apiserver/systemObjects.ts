import type { Definition } from '../api/apiextensions/customresourcedefinition/fields.ts';
import type { APIService } from '../api/apiregistration/apiservice/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import { SERVICE_CIDR } from '../api/core/service/serviceRange.ts';
import { RBAC_GROUP } from '../api/rbac/subjects.ts';
import { rfc3339 } from '../sim/rfc3339.ts';
import { DEFINITIONS } from './custom/definitions.ts';
import { missingServer } from './discovery/aggregatedApis.ts';
import { servedResources } from './discovery/resources.ts';
import { concernsKubeletConfig, kubeletObjectWrites } from './kubeletObjects.ts';
import { addonRightWrites } from './rbac/addonRights.ts';
import type { ApiRequest } from '../api/Request.ts';
import type { RequestInfo } from './requestInfo.ts';
import type { Environment } from './Task.ts';

/** The objects of one resource that an API server maintains. */
interface Maintained {
  /** Returns their names and specs. */
  readonly wanted: (env: Environment) => readonly (readonly [string, object])[];
  /** Objects with this label and value are deleted when they are no longer wanted. */
  readonly label?: readonly [string, string];
}

const ALL = ['*'];

function flowSchema(name: string, matchingPrecedence: number, groups: readonly string[]) {
  const rule = {
    subjects: groups.map((group) => ({ kind: 'Group', group: { name: `system:${group}` } })),
    resourceRules: [
      { verbs: ALL, apiGroups: ALL, resources: ALL, clusterScope: true, namespaces: ALL },
    ],
    nonResourceRules: [{ verbs: ALL, nonResourceURLs: ALL }],
  };
  const method = name === 'exempt' ? {} : { distinguisherMethod: { type: 'ByUser' } };
  return [
    name,
    { priorityLevelConfiguration: { name }, matchingPrecedence, ...method, rules: [rule] },
  ] as const;
}

function localServices(env: Environment): ReturnType<Maintained['wanted']> {
  const custom = (env.list(DEFINITIONS, '') as readonly Definition[]).flatMap(
    ({ spec }) =>
      spec?.versions?.filter((v) => v.served).map((v) => `${spec.group}/${v.name}`) ?? [],
  );
  const own = [...servedResources().keys()].filter((v) => !/^(apiregistration|metrics)\./.test(v));
  return [...own, ...custom].map((apiVersion) => {
    const [version, group = ''] = apiVersion.split('/').reverse();
    const groupPriorityMinimum = own.includes(apiVersion) ? 18_000 : 1000;
    return [`${version}.${group}`, { group, version, groupPriorityMinimum, versionPriority: 15 }];
  });
}

const MAINTAINED: Readonly<Record<string, Maintained>> = {
  apiservices: {
    wanted: localServices,
    label: ['kube-aggregator.kubernetes.io/automanaged', 'true'],
  },
  servicecidrs: { wanted: (env) => [['kubernetes', { cidrs: [env.serviceCIDR ?? SERVICE_CIDR] }]] },
  ipaddresses: {
    wanted: (env) =>
      (env.list('services', '') as readonly Service[]).flatMap(({ metadata, spec }) => {
        const parentRef = {
          resource: 'services',
          namespace: metadata?.namespace,
          name: metadata?.name,
        };
        return (spec?.clusterIPs ?? [])
          .filter((ip) => ip !== 'None')
          .map((ip) => [ip, { parentRef }] as const);
      }),
    label: ['ipaddress.kubernetes.io/managed-by', 'ipallocator.k8s.io'],
  },
  flowschemas: {
    wanted: () => [
      flowSchema('exempt', 1, ['masters']),
      flowSchema('catch-all', 10_000, ['unauthenticated', 'authenticated']),
    ],
  },
  prioritylevelconfigurations: {
    wanted: () => [
      ['exempt', { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } }],
      [
        'catch-all',
        {
          type: 'Limited',
          limited: { nominalConcurrencyShares: 5, limitResponse: { type: 'Reject' } },
        },
      ],
    ],
  },
};

/** Returns the write of an aggregated API's condition `Available`, when that has changed. */
function availability(o: APIService, path: string, env: Environment): readonly ApiRequest[] {
  if (!o.spec?.service) return [];
  const { name } = o.spec.service;
  const missing = missingServer(o, env);
  const [status, reason, message] = missing
    ? ['False', ...missing]
    : o.spec.group === 'metrics.k8s.io' || name === 'metrics-server'
      ? ['True', 'Passed', 'all checks passed']
      : ['False', 'FailedDiscoveryCheck', 'not modelled: aggregated API servers'];
  if (o.status?.conditions?.[0]?.reason === reason) return [];
  const conditions = [
    { type: 'Available', status, lastTransitionTime: rfc3339(env.now), reason, message },
  ];
  return [
    {
      method: 'PUT',
      path: `${path}/${o.metadata?.name}/status`,
      body: { ...o, status: { conditions } },
    },
  ];
}

/** Returns whether a request may need `systemObjectWrites` first. */
export function hasSystemObjects(info: RequestInfo): boolean {
  return info.kind?.noInformer === true || info.group === RBAC_GROUP || concernsKubeletConfig(info);
}

/**
 * Returns the writes that bring the server's own objects of a resource up to date. No component
 * reads these objects, so they are written when a client requests the resource.
 */
export function systemObjectWrites(
  request: ApiRequest,
  info: RequestInfo,
  env: Environment,
): readonly ApiRequest[] {
  if (concernsKubeletConfig(info)) return kubeletObjectWrites(request, info, env);
  const maintained = info.kind && MAINTAINED[info.resource];
  if (!maintained) return addonRightWrites(request, info, env);
  const path = `/apis/${info.apiVersion}/${info.resource}`;
  const missing = new Map(maintained.wanted(env));
  const { label } = maintained;
  const writes: ApiRequest[] = [];
  for (const o of env.list(info.resource, '')) {
    const { name = '', labels } = o.metadata ?? {};
    if (!missing.delete(name) && label && labels?.[label[0]] === label[1]) {
      writes.push({ method: 'DELETE', path: `${path}/${name}` });
    } else if (info.resource === 'apiservices') writes.push(...availability(o, path, env));
  }
  for (const [name, spec] of missing) {
    const metadata = { name, labels: label ? { [label[0]]: label[1] } : {} };
    writes.push({ method: 'POST', path, body: { metadata, spec } });
  }
  return writes;
}
