import { describe, expect, expectTypeOf, it, vi } from 'vitest';
import type { Fault as EngineFault } from '../../engine/api/ClusterCommand.ts';
import { cp949, savedForms } from '../../tooling/testing/savedForms.ts';
import type { Cluster, Fault } from './api.ts';
import { createCluster } from './library.ts';

interface ConfigMap {
  metadata: { name: string };
  data: Record<string, string>;
}

const MAPS = '/api/v1/namespaces/default/configmaps';
const map = (name: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data: { a: '1' },
});
const small = (seed = 1): Promise<Cluster> => createCluster({ seed, nodes: 1, controlPlanes: 1 });

describe('the library', () => {
  it('takes the bytes of a manifest and of a snapshot as they are saved', async () => {
    const cluster = await small();
    const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: 한}\n';
    const verbs: string[] = [];
    for (const bytes of savedForms(text)) verbs.push((await cluster.apply(bytes)).results[0]!.verb);
    expect(verbs).toEqual(['created', ...Array<string>(7).fill('unchanged')]);
    const commented = Buffer.concat([cp949('# 한\n'), Buffer.from(text)]);
    expect((await cluster.apply(commented)).results).toMatchObject([{ verb: 'unchanged' }]);
    await expect(cluster.apply(cp949(text))).rejects.toMatchObject({
      code: 'BadArgument',
      message: 'manifest:4: not a text in UTF-8 or UTF-16',
    });
    const [hash, snapshot] = [await cluster.hash(), await cluster.snapshot()];
    await cluster.advance('1s');
    const saved = `\uFEFF${Buffer.from(snapshot).toString()}\n`.replaceAll('\n', '\r\n');
    await cluster.restore(Buffer.from(saved, 'utf16le'));
    expect(await cluster.hash()).toBe(hash);
  });

  it('prints no warning of Node when a command works on many Pods at once', async () => {
    const cluster = await small();
    const warn = vi.spyOn(process, 'emitWarning');
    await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=12');
    await cluster.advance('20s');
    await cluster.kubectl('logs -f -l app=web --max-log-requests=20', { timeout: '2s' });
    const { stdout } = await cluster.kubectl('drain worker-1 --ignore-daemonsets');
    expect(stdout.match(/^pod\/web-.* evicted$/gm)).toHaveLength(12);
    expect(warn).not.toHaveBeenCalled();
  });

  it('rolls out a Deployment and loses its node', async () => {
    expectTypeOf<Fault>().toEqualTypeOf<EngineFault>();
    const cluster = await small();
    await cluster.kubectl('create deployment web --image=nginx:1.27');
    expect(await cluster.kubectl('kubectl rollout status deploy/web')).toMatchObject({
      exitCode: 0,
      stderr: '',
    });
    await cluster.fault({ kind: 'stop', target: 'worker-1', how: 'power' });
    const before = await cluster.now();
    expect(await cluster.advance('1m')).toBe(before + 60_000);
    expect((await cluster.kubectl('get nodes')).stdout).toMatch(/worker-1 +NotReady/);
  });

  it('reports a refused object at its line and applies the others', async () => {
    const cluster = await small();
    const head = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n';
    const { results } = await cluster.apply(`${head}  name: Bad\n---\n${head}  name: good\n`);
    expect(results).toMatchObject([
      { verb: 'failed', status: 422, line: 4 },
      { verb: 'created', key: 'ConfigMap/default/good' },
    ]);
  });

  it('shares no objects with the caller', async () => {
    const cluster = await small();
    const body = map('one');
    const created = await cluster.request<ConfigMap>({ method: 'POST', path: MAPS, body });
    body.data.a = created.body.data['a'] = 'changed';
    const patched = await cluster.request<ConfigMap>({
      method: 'PATCH',
      path: `${MAPS}/one`,
      body: { data: { b: '2' } },
    });
    expect(patched.body.data).toEqual({ a: '1', b: '2' });
    expect((await cluster.request({ path: `${MAPS}/none` })).status).toBe(404);
  });

  it('gives the same hash for the same seed while a listener sends requests', async () => {
    const run = async (seed: number): Promise<string> => {
      const cluster = await small(seed);
      await cluster.watch<ConfigMap>(
        '/api/v1/namespaces/default/pods',
        async ({ type, object }) => {
          if (type === 'ADDED') await cluster.apply(map(object.metadata.name));
        },
      );
      await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
      await cluster.advance('20s');
      expect((await cluster.kubectl('get cm -o name')).stdout.match(/web-/g)).toHaveLength(3);
      return cluster.hash();
    };
    const [other, first] = await Promise.all([run(6), run(7)]);
    // This one loads the state after the last boot.
    expect(await run(7)).toBe(first);
    expect(other).not.toBe(first);
  });

  it('rejects with the error of a listener, and sends no events after stop', async () => {
    const cluster = await small();
    const listener = vi.fn(() => Promise.reject(new Error('mine')));
    const watch = await cluster.watch('/api/v1/namespaces/default/pods', listener);
    await cluster.kubectl('create deployment web --image=nginx:1.27');
    await expect(cluster.advance('5s')).rejects.toThrow('mine');
    watch.stop();
    await watch.closed;
    await cluster.advance('5s');
    expect(listener).toHaveBeenCalledTimes(1);
  });

  it('continues a snapshot equally in another cluster', async () => {
    const [one, two] = await Promise.all([small(1), small(2)]);
    await one.apply([map('a'), map('b')]);
    const watch = await two.watch(MAPS, () => undefined);
    await two.restore(await one.snapshot());
    await Promise.all([watch.closed, one.advance(5000), two.advance('5s')]);
    expect(await two.hash()).toBe(await one.hash());
  });

  it('interrupts a command without an end, also under fake timers', async () => {
    vi.useFakeTimers();
    try {
      const result = await (
        await small()
      ).kubectl('get nodes -w | grep worker', { timeout: '10s' });
      expect(result.exitCode).toBe(124);
      expect(result.stdout).toContain('worker-1');
    } finally {
      vi.useRealTimers();
    }
  });

  it('rejects bad arguments with a code and keeps the cluster', async () => {
    const cluster = await small();
    const hash = await cluster.hash();
    const code = (call: Promise<unknown>) => call.catch((e: { code: string }) => e.code);
    const bad = [
      createCluster({ nodes: -1 }),
      createCluster({ workers: 1 } as never),
      cluster.advance('soon'),
      cluster.advance(-1),
      cluster.apply(''),
      cluster.request({ path: 'pods' }),
      cluster.request({ path: `${MAPS}?watch=true` }),
      cluster.fault({ kind: 'stop', target: 'worker-9' }),
    ];
    expect(await Promise.all(bad.map(code))).toEqual(bad.map(() => 'BadArgument'));
    expect(await code(cluster.restore(new Uint8Array(3)))).toBe('BadSnapshot');
    expect(await cluster.hash()).toBe(hash);
    expect(await code(cluster.watch('/api/v1/nothing', () => undefined))).toBe('NotFound');
    await cluster.fault({ kind: 'stop', target: 'cp-1', how: 'power' });
    expect(await code(cluster.request({ path: MAPS }))).toBe('Unreachable');
  });
});
