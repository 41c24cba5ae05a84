// `recorded.json.gz` has the answers of a real cluster (1.36, with a scripted runtime) by user and path.
// Each Namespace has one fault, except `healthy`, which has the controllers and owners of other projects.
// The status of Gateways and Ingresses was written by hand.
// The user alice has the role `view` in each; only her refusals are kept.
import { readFileSync } from 'node:fs';
import { inspect } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { afterEach, expect, it, vi } from 'vitest';
import { SOURCE_QUESTIONS } from '../../../worker/sourceQuestions.ts';
import { SourceFrames } from '../../../worker/real/SourceFrames.ts';
import { problemReport } from './problemReport.ts';
import type { Read, ReadClient } from './ReadClient.ts';
import { StatusError } from './ReadClient.ts';
import { openCluster } from './ViewedCluster.ts';

type User = 'admin' | 'alice';
type Answers = Readonly<Record<string, { readonly code?: number; readonly message: string }>>;

const RECORDED = JSON.parse(
  String(gunzipSync(readFileSync(new URL('recorded.json.gz', import.meta.url)))),
) as Record<User, Answers> & { readonly at: string };

function read(user: User, namespace: string) {
  vi.setSystemTime(RECORDED.at);
  const text = async ({ path }: Read): Promise<string> => {
    if (path === '/apis/gateway.networking.k8s.io/v1') return '{}';
    const answer = RECORDED[user][path] ??
      RECORDED.admin[path] ?? { code: 404, message: 'not found' };
    if (answer.code) throw new StatusError(answer.code, answer.message);
    return JSON.stringify(answer);
  };
  return openCluster({ text, skewMs: 0, context: 'real' } as ReadClient, namespace, false);
}
afterEach(() => vi.useRealTimers());

const CASES = [
  ['healthy', []],
  ['c6', ['gateway-not-accepted']],
  ['c10', ['route-not-accepted']],
  ['c34', ['quota-exceeded']],
  ['c37', ['claim-cannot-bind']],
  ['c38', ['no-node-fits']],
  ['c41', ['config-key-missing']],
  ['c43', ['image-not-found']],
  ['c49', ['out-of-memory']],
  ['c50', ['liveness-restarts']],
  ['c55', ['job-failed']],
  ['c68', ['name-not-resolved']],
  ['c70', ['policy-drops-call']],
  ['c72', ['hpa-no-metrics-server']],
] as const;

it.each(CASES)('the recorded Namespace %s has the problems %j', async (namespace, ids) => {
  for (const user of ['admin', 'alice'] as const) {
    const cluster = await read(user, namespace);
    const { problems, unreadable } = problemReport(cluster);
    expect([user, problems.map((p) => p.id)]).toEqual([user, ids]);
    expect(unreadable.includes('Secret')).toBe(user === 'alice');
    const { pods, nodes } = new SourceFrames(cluster.source, 1).next();
    expect(pods).toHaveLength(cluster.source.count('pods', ''));
    expect(nodes.map((n) => n.name)).toEqual(
      expect.arrayContaining(pods.flatMap((p) => p.node || [])),
    );
    const { facts } = SOURCE_QUESTIONS.application(cluster.source, {});
    expect(facts!.namespaces.map((n) => n.name)).toContain(namespace);
  }
});

it('shows the ways into a real Service without sockets or results', async () => {
  const { source } = await read('alice', 'healthy');
  const { facts } = SOURCE_QUESTIONS.application(source, {});
  const { key } = facts!.namespaces.flatMap((n) => n.services).find((s) => s.endpoints.length > 0)!;
  const { backends, callers } = SOURCE_QUESTIONS.serviceAccess(source, { key })!;
  expect(backends[0]).toMatchObject({ fit: 'unknown', socket: undefined });
  expect(Object.values(callers).filter((caller) => caller?.result)).toEqual([]);
});

it('keeps no value of a Secret that kubectl has also written into an annotation', async () => {
  const secrets = RECORDED.admin['/api/v1/namespaces/healthy/secrets'];
  const { source } = await read('admin', 'healthy');
  const kept = SOURCE_QUESTIONS.object(source, { key: 'Secret/healthy/keys' });
  for (const value of ['hunter2hunter2', btoa('hunter2hunter2')]) {
    expect(JSON.stringify(secrets)).toContain(value);
    expect(inspect(kept, { depth: null })).not.toContain(value);
  }
  expect(kept!.object).toHaveProperty('data.password');
});
