import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { applyText } from '../apply/applyText.ts';
import { LAST_APPLIED } from '../../../engine/api/meta/lastApplied.ts';
import type { Transport } from '../client/Transport.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { manifestYaml, objectYaml } from '../../../engine/kubectl/print/objectYaml.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import { bootedCluster } from '../../../tooling/testing/booted.ts';

/** Texts that YAML 1.1 reads as something else where they have no quotes. */
const ODD = ['no', 'on', 'y', 'Yes', '~', '1_000', '0o7', '0x1F', '1:30', '1e3', '.5', '2026-01-02']
  .concat(['=', '<<', '- a', 'a: b', 'a #b', ' a', 'a ', '\ta', '"', "'", '#', '\uFEFF', '\u2028'])
  .concat([
    'a\nb',
    'a\n',
    '\n',
    ' a\n b',
    'a\r\nb',
    '---',
    '...',
    '*a',
    '&a',
    '!a',
    '%a',
    '@a',
    '|',
  ]);

function valueOf(text: string): unknown {
  const [doc] = readManifest(text);
  expect(doc?.mistake).toBeUndefined();
  return doc?.value;
}

describe('YAML that the page writes', () => {
  it('gives any text back, as a value, a key and in a list', () => {
    const text = fc.oneof(fc.string({ unit: 'binary' }), fc.string(), fc.constantFrom(...ODD));
    fc.assert(
      fc.property(text, text, (key, value) => {
        const o = { data: { [`k${key}`]: value }, list: [value, [value]], own: { [value]: 1 } };
        expect(valueOf(objectYaml(o))).toEqual(o);
      }),
      { numRuns: 500 },
    );
  });

  it('keeps long texts on their line, repeats what is shared and hides managedFields', () => {
    const shared = { cpu: '1', note: 'word '.repeat(40).trim() };
    const o = { a: shared, b: shared, metadata: { managedFields: [{}], name: 'x' } };
    const lines = `  cpu: "1"\n  note: ${shared.note}\n`;
    expect(objectYaml(o)).toBe(`a:\n${lines}b:\n${lines}metadata:\n  name: x\n`);
  });
});

/** Returns a transport that runs the cluster until each response. */
function transportTo(cluster: Cluster): Transport {
  return {
    request: async (r) => cluster.kubectl.ask({ ...r, headers: r.headers ?? {} }).response,
    watch: () => Promise.reject(new Error('apply opens no watch')),
    now: () => cluster.sim.now,
    sleep: async (us) => cluster.sim.runUntil(cluster.sim.now + us),
  };
}

/** What a user wrote or a component chose, without what every write changes. */
function lasting(o: KubeObject | undefined): unknown {
  const { status: _, ...rest } = o as KubeObject & { status?: unknown };
  const { annotations, ...metadata } = rest.metadata ?? {};
  const { [LAST_APPLIED]: _a, ...own } = annotations ?? {};
  const changing = { resourceVersion: '', generation: 0, managedFields: [] };
  return { ...rest, metadata: { ...metadata, ...changing, annotations: own } };
}

describe('an object opened in the editor', () => {
  it('is taken by Apply and changes nothing, whatever its kind', async () => {
    const cluster = bootedCluster({ seed: 1, controlPlanes: 1, workers: 1, addons: true });
    const transport = transportTo(cluster);
    const objects = new Map<string, KubeObject>();
    cluster.etcds[0]!.etcd.state.kvs.range('/registry/', '/registry0', ({ value }) => {
      const o = value as KubeObject;
      if (o.kind !== undefined && !objects.has(o.kind)) objects.set(o.kind, o);
    });
    expect(objects.size).toBeGreaterThan(15);
    for (const [kind, o] of objects) {
      const [r] = await applyText(manifestYaml(o), transport, { namespace: 'default' });
      expect([kind, r?.message]).toEqual([kind, expect.stringMatching(/(configured|unchanged)$/)]);
      expect(lasting(r!.after)).toEqual(lasting(r!.before));
    }
  });
});

it('prints a list of 200,000 lines', () => {
  const items = Array.from({ length: 200_000 }, () => 1);
  expect(goYaml({ items })).toBe(`items:\n${'- 1\n'.repeat(items.length)}`);
});
