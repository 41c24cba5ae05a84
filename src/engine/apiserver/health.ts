import type { ApiRequest, ApiResponse } from '../api/Request.ts';

const TEXT = { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' };

/** Hooks that have run when a server serves, in the order of their checks. */
const HOOKS = [
  'poststarthook/start-apiserver-admission-initializer',
  'poststarthook/generic-apiserver-start-informers',
  'poststarthook/priority-and-fairness-config-consumer',
  'poststarthook/priority-and-fairness-filter',
  'poststarthook/storage-object-count-tracker-hook',
  'poststarthook/start-apiextensions-informers',
  'poststarthook/start-apiextensions-controllers',
  'poststarthook/crd-informer-synced',
  'poststarthook/start-system-namespaces-controller',
  'poststarthook/peer-endpoint-reconciler-controller',
  'poststarthook/start-cluster-authentication-info-controller',
  'poststarthook/start-kube-apiserver-identity-lease-controller',
  'poststarthook/start-kube-apiserver-identity-lease-garbage-collector',
  'poststarthook/storage-readiness',
  'poststarthook/start-legacy-token-tracking-controller',
  'poststarthook/start-service-ip-repair-controllers',
  'poststarthook/rbac/bootstrap-roles',
  'poststarthook/scheduling/bootstrap-system-priority-classes',
  'poststarthook/priority-and-fairness-config-producer',
  'poststarthook/bootstrap-controller',
  'poststarthook/start-kubernetes-service-cidr-controller',
  'poststarthook/start-kube-aggregator-informers',
  'poststarthook/apiservice-status-local-available-controller',
  'poststarthook/apiservice-status-remote-available-controller',
  'poststarthook/apiservice-registration-controller',
  'poststarthook/apiservice-discovery-controller',
  'poststarthook/kube-apiserver-autoregistration',
  'autoregister-completion',
  'poststarthook/apiservice-openapi-controller',
  'poststarthook/apiservice-openapiv3-controller',
];

const LIVE = ['ping', 'log', 'loopback-serving-certificate', 'etcd', ...HOOKS];

/** Checks of each endpoint, as kube-apiserver 1.36.3 lists them. */
const CHECKS: Readonly<Record<string, readonly string[]>> = {
  healthz: LIVE,
  livez: LIVE,
  readyz: ['ping', 'log', 'etcd', 'etcd-readiness', 'informer-sync', ...HOOKS, 'shutdown'],
};

/** Paths of the endpoints and of their single checks. */
export const HEALTH_PATHS: readonly string[] = Object.entries(CHECKS).flatMap(([root, checks]) => [
  `/${root}`,
  ...checks.map((c) => `/${root}/${c}`),
]);

/** The checks that a health request selects. */
export interface HealthQuestion {
  readonly root: string;
  readonly checks: readonly string[];
  /** True when the path names one check; the response is then that check's own output. */
  readonly single: boolean;
  readonly excluded: readonly string[];
  readonly verbose: boolean;
}

/** Texts of the checks that failed, by name. */
export type Failures = Readonly<Record<string, string>>;

/** Reads a request for a health endpoint or for a single check of it; undefined for other paths. */
export function healthQuestion({ path, query }: ApiRequest): HealthQuestion | undefined {
  if (!HEALTH_PATHS.includes(path)) return undefined;
  const [, root = '', ...rest] = path.split('/');
  const all = CHECKS[root]!;
  const name = rest.join('/');
  const given = query?.['exclude'] ?? [];
  return {
    root,
    checks: name === '' ? all : [name],
    single: name !== '',
    excluded: name === '' ? [given].flat() : [],
    verbose: query?.['verbose'] !== undefined,
  };
}

/**
 * Returns the response of a health endpoint: `ok`, or a line for each check when one failed or
 * `verbose` was given.
 * Models: apiserver pkg/server/healthz handleRootHealth, adaptCheckToHandler
 */
export function healthAnswer(q: HealthQuestion, failures: Failures): ApiResponse {
  const { root, checks, excluded } = q;
  const failed = Object.keys(failures).length > 0;
  const code = failed ? 500 : 200;
  if (q.single) {
    const body = failed ? `internal server error: ${failures[checks[0]!]}\n` : 'ok';
    return { code, headers: TEXT, body };
  }
  if (!failed && !q.verbose) return { code, headers: TEXT, body: 'ok' };
  const lines = checks.map((c) => {
    if (excluded.includes(c)) return `[+]${c} excluded: ok`;
    return failures[c] === undefined ? `[+]${c} ok` : `[-]${c} failed: reason withheld`;
  });
  const unknown = excluded.filter((c) => !checks.includes(c)).toSorted();
  if (unknown.length > 0) {
    const names = [...new Set(unknown)].map((c) => JSON.stringify(c)).join();
    lines.push(`warn: some health checks cannot be excluded: no matches for ${names}`);
  }
  lines.push(`${root} check ${failed ? 'failed' : 'passed'}`);
  return { code, headers: TEXT, body: `${lines.join('\n')}\n` };
}
