import { compareVersions } from '../../api/helpers/compareVersions.ts';
import { AGGREGATED } from '../../api/helpers/staleDiscovery.ts';
import type { Definition } from '../../api/apiextensions/customresourcedefinition/fields.ts';
import { HEALTH_PATHS } from '../health.ts';
import { negotiate } from '../negotiate.ts';
import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import { withCustom } from './customResources.ts';
import type { ApiResource, Catalogue } from './resources.ts';
import { servedResources } from './resources.ts';
import type { Environment } from '../Task.ts';
import { withAggregated } from './aggregatedApis.ts';

/** Groups in the order of their priority. Models: pkg/controlplane/apiserver, kube-aggregator */
const GROUPS = [
  'apiregistration.k8s.io',
  'apps',
  'events.k8s.io',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'networking.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'storage.k8s.io',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'scheduling.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'discovery.k8s.io',
  'resource.k8s.io',
  'flowcontrol.apiserver.k8s.io',
];

const SERVER = '10.96.0.1:443';

/** Whether a group is served. */
export function isGroup(name: string): boolean {
  return GROUPS.includes(name);
}

function ownCatalogue(): Catalogue {
  return { groups: GROUPS, resources: servedResources() };
}

function versionsOf(group: string, of = ownCatalogue()): readonly string[] {
  const all = [...of.resources.keys()].filter((v) => v.startsWith(`${group}/`));
  return all.map((v) => v.slice(group.length + 1)).sort(compareVersions);
}

function groupOf(name: string, of: Catalogue): object {
  const versions = versionsOf(name, of).map((version) => ({
    groupVersion: `${name}/${version}`,
    version,
  }));
  return { name, versions, preferredVersion: versions[0] };
}

/** Whether the client accepts aggregated discovery. */
function wantsAggregated(accept: string | undefined): boolean {
  for (const clause of (accept ?? '').split(',')) {
    const [type, ...params] = clause.split(';').map((p) => p.trim());
    const has = (p: string): boolean => params.includes(p);
    if (type !== 'application/json') continue;
    if (!params.some((p) => p.startsWith('as='))) return false;
    if (has('as=APIGroupDiscoveryList') && has('g=apidiscovery.k8s.io') && has('v=v2')) return true;
  }
  return false;
}

function responseKind(r: ApiResource): object {
  return { group: r.group ?? '', version: r.version ?? '', kind: r.kind };
}

/** Models: apidiscovery/v2 APIVersionDiscovery */
function discoveredVersion(apiVersion: string, of: Catalogue): object {
  const list = of.resources.get(apiVersion)!;
  const resources = list
    .filter((r) => !r.name.includes('/'))
    .map((r) => {
      const subresources = list
        .filter((s) => s.name.startsWith(`${r.name}/`))
        .map((s) => ({
          subresource: s.name.slice(r.name.length + 1),
          responseKind: responseKind(s),
          verbs: s.verbs,
        }));
      return {
        resource: r.name,
        responseKind: responseKind(r),
        scope: r.namespaced ? 'Namespaced' : 'Cluster',
        singularResource: r.singularName,
        verbs: r.verbs,
        ...(r.shortNames ? { shortNames: r.shortNames } : {}),
        ...(r.categories ? { categories: r.categories } : {}),
        ...(subresources.length > 0 ? { subresources } : {}),
      };
    });
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
  return of.stale?.includes(apiVersion)
    ? { version, freshness: 'Stale' }
    : { version, resources, freshness: 'Current' };
}

function aggregated(groups: readonly string[], of: Catalogue): ApiResponse {
  const items = groups.map((name) => ({
    metadata: name === '' ? {} : { name },
    versions:
      name === ''
        ? [discoveredVersion('v1', of)]
        : versionsOf(name, of).map((v) => discoveredVersion(`${name}/${v}`, of)),
  }));
  const body = {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items,
  };
  return { code: 200, headers: { 'Content-Type': AGGREGATED }, body };
}

function documentOf(path: string, of: Catalogue): object | undefined {
  if (path === '/api') {
    const serverAddressByClientCIDRs = [{ clientCIDR: '0.0.0.0/0', serverAddress: SERVER }];
    return { kind: 'APIVersions', versions: ['v1'], serverAddressByClientCIDRs };
  }
  if (path === '/apis') {
    return { kind: 'APIGroupList', apiVersion: 'v1', groups: of.groups.map((g) => groupOf(g, of)) };
  }
  const [, root, group = '', version] = path.split('/');
  const groupVersion = root === 'api' ? group : `${group}/${version}`;
  if (root === 'apis' && version === undefined) {
    if (!of.groups.includes(group)) return undefined;
    return { kind: 'APIGroup', apiVersion: 'v1', ...groupOf(group, of) };
  }
  const resources = of.resources.get(groupVersion);
  if (!resources) return undefined;
  const type = { kind: 'APIResourceList', ...(root === 'api' ? {} : { apiVersion: 'v1' }) };
  return { ...type, groupVersion, resources };
}

const paths = new Set(['/api', '/apis']);

/** Whether a path is one of discovery's. */
function isDiscovery(path: string): boolean {
  if (paths.has(path)) return true;
  return /^\/api\/[^/]+$/.test(path) || /^\/apis\/[^/]+(\/[^/]+)?$/.test(path);
}

/**
 * Returns the discovery document at a path; undefined for other paths.
 * Models: apiserver pkg/endpoints/discovery and discovery/aggregated
 */
export function discovery(
  r: ApiRequest,
  definitions: readonly Definition[],
  env: Environment,
): ApiResponse | undefined {
  const path = r.path.length > 1 && r.path.endsWith('/') ? r.path.slice(0, -1) : r.path;
  if (!isDiscovery(path)) return undefined;
  const accept = r.headers?.['accept'];
  const of = withAggregated(withCustom(ownCatalogue(), definitions), env);
  if (of.stale?.some((version) => path === `/apis/${version}`))
    return { code: 503, body: 'service unavailable\n' };
  const root = paths.has(path);
  if (root && wantsAggregated(accept)) return aggregated(path === '/api' ? [''] : of.groups, of);
  const body = documentOf(path, of);
  if (body === undefined) return undefined;
  const media = negotiate(accept);
  return 'code' in media ? media : { code: 200, body };
}

/** Returns all paths that `/openapi/v3` lists. */
function openapiPaths(): readonly string[] {
  const groups = GROUPS.flatMap((g) => [
    `apis/${g}`,
    ...versionsOf(g).map((v) => `apis/${g}/${v}`),
  ]);
  const others = ['.well-known/openid-configuration', 'openid/v1/jwks', 'version'];
  return ['api', 'api/v1', 'apis', ...groups, ...others].sort();
}

/** The index of OpenAPI documents; the documents themselves are not modelled. */
export function openapiIndex(): ApiResponse {
  const entries: Record<string, object> = {};
  for (const p of openapiPaths()) entries[p] = { serverRelativeURL: `/openapi/v3/${p}` };
  const headers = { 'Content-Type': 'text/plain; charset=utf-8' };
  return { code: 200, headers, body: { paths: entries } };
}

/** Non-resource paths that a real server serves and this one does not. */
export const UNSERVED: readonly string[] = [
  '/.well-known/openid-configuration',
  '/flagz',
  '/metrics',
  '/metrics/slis',
  '/openid/v1/jwks',
  '/statusz',
];

/** Returns the index of paths at `/`. Models: apiserver pkg/server/routes/index.go */
export function rootIndex(): ApiResponse {
  const groups = GROUPS.flatMap((g) => [
    `/apis/${g}`,
    ...versionsOf(g).map((v) => `/apis/${g}/${v}`),
  ]);
  const own = ['/api', '/api/v1', '/apis', '/apis/', '/openapi/v2', '/openapi/v3', '/openapi/v3/'];
  const all = [...own, ...groups, ...HEALTH_PATHS, ...UNSERVED, '/version'].sort();
  return { code: 200, body: { paths: all } };
}

/** Whether the OpenAPI index lists a path. */
export function hasOpenapi(path: string): boolean {
  return openapiPaths().includes(path);
}
