import type { ApiCase, CaseServer } from './apiCase.ts';
import { playCase } from './apiCase.ts';
import { keptResponse, onlyKeys } from './apiResponse.ts';
import type { GoldenKind, GoldenResult } from './GoldenKind.ts';
import { ReplayCluster } from './ReplayCluster.ts';
import { TemplateMatcher } from './TemplateMatcher.ts';

let shared: ReplayCluster | undefined;

async function replay(name: string, given: ApiCase, server: CaseServer): Promise<GoldenResult> {
  const answers = await playCase(given, server);
  const matcher = new TemplateMatcher();
  for (const [i, { request, response }] of given.steps.entries()) {
    const got = onlyKeys(keptResponse(name, answers.step[i]!), request.keys);
    const d = matcher.difference(response, got, `step ${i} (${request.method})`);
    if (d) return { equal: false, ...d };
  }
  return { equal: true };
}

/** On a real server, a deletion races the next request to the watch cache. A recording may have either outcome. */
async function runCase(name: string, json: unknown): Promise<GoldenResult> {
  const cluster = (shared ??= new ReplayCluster());
  cluster.reset();
  const usual = await replay(name, json as ApiCase, cluster);
  if (usual.equal) return usual;
  cluster.reset();
  const late = await replay(name, json as ApiCase, cluster.withLateCache());
  return late.equal ? late : usual;
}

/** Responses of a real kube-apiserver, replayed against one API server over one etcd. */
export const API_GOLDEN: GoldenKind = {
  kind: 'api',
  areaOf: (name) => (name.includes('/') ? name.slice(0, name.indexOf('/')) : 'other'),
  runCase,
};
