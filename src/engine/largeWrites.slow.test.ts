import { beforeAll, describe, expect, it } from 'vitest';
import type { Cluster } from './Cluster.ts';
import { HISTORY_BYTES } from './etcd/mvcc/SizeLimit.ts';
import { SECOND } from './sim/time.ts';
import { bootedCluster } from '../tooling/testing/booted.ts';

const PATH = '/api/v1/namespaces/default/configmaps';
const headers = { 'content-type': 'application/json' };
const TEXT = 'x'.repeat(500_000);
const WRITES = 200;

/** Returns the bytes of the different versions of the text that some data refers to. */
function bytesOfVersions(data: unknown): number {
  const seen = new Set<unknown>([data]);
  for (const value of seen)
    if (typeof value === 'object' && value)
      for (const field of Object.values(value)) if (typeof field === 'object') seen.add(field);
  const versions = [...seen].flatMap((value) => (value as { version?: unknown })?.version ?? []);
  return (
    new Set(versions.filter((version) => typeof version === 'string' && /^v\d+$/.test(version)))
      .size * TEXT.length
  );
}

describe('a large object that is written again and again', () => {
  let cluster: Cluster;
  let firstVersion: string;
  const write = (method: 'POST' | 'PUT', n: number) => {
    const data = { version: `v${n}`, text: TEXT };
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data };
    const path = method === 'PUT' ? `${PATH}/a` : PATH;
    return cluster.kubectl.ask({ method, path, headers, body }).response;
  };

  beforeAll(() => {
    cluster = bootedCluster({ seed: 1, controlPlanes: 3, workers: 0 });
    write('POST', 0);
    firstVersion = String(cluster.etcds[0]!.etcd.state.revision);
    // While a member is down, the others keep their log for it.
    cluster.sim.stop(cluster.etcds[2]!, 'term');
    cluster.sim.runUntil(cluster.sim.now + 5 * SECOND);
    for (let n = 1; n <= WRITES; n++) write('PUT', n);
  });

  it("[MV4] leaves a limited number of bytes in etcd's history and log and in the watch caches", () => {
    const bytes = bytesOfVersions(
      cluster.etcds.slice(0, 2).map(({ etcd }) => etcd.state.history.snap()),
    );
    expect(bytes).toBeGreaterThanOrEqual(HISTORY_BYTES - TEXT.length);
    const actors = cluster.save().sim.actors.filter(({ name }) => !name.startsWith('cp-3/'));
    expect(bytesOfVersions(actors)).toBeLessThan(2.2 * HISTORY_BYTES);
  });

  it('[SI7] leaves only its recent versions in the trace', () => {
    const { trace } = cluster.sim;
    const bytes = bytesOfVersions([...trace.caused(0), ...trace.background(0)]);
    expect(bytes).toBeGreaterThan(2 * HISTORY_BYTES - TEXT.length);
    expect(bytes).toBeLessThan(4.2 * HISTORY_BYTES);
  });

  it('[MV4] expires its old versions, and reaches a member that returns', () => {
    const query = { resourceVersion: firstVersion, resourceVersionMatch: 'Exact' };
    expect(cluster.kubectl.ask({ method: 'GET', path: PATH, query }).response.code).toBe(410);
    cluster.sim.start(cluster.etcds[2]!);
    cluster.sim.runUntil(cluster.sim.now + 5 * SECOND);
    const [first, , back] = cluster.etcds.map(({ etcd }) => etcd.state);
    const key = '/registry/configmaps/default/a';
    expect(back!.kvs.get(key)!.value).toMatchObject({ data: { version: `v${WRITES}` } });
    expect(back!.sizeLimit).toEqual(first!.sizeLimit);
  });
});
