import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../Cluster.ts';
import { SECOND } from '../../sim/time.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { Run } from '../../../worker/run/Run.ts';
import { decodeSnapshot } from '../../../worker/run/snapshot.ts';

const CLAIMS = '/api/v1/namespaces/default/persistentvolumeclaims';
const PODS = '/api/v1/namespaces/default/pods';

interface Listed {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly volumeName?: string; readonly nodeName?: string };
  readonly status: { readonly phase: string };
}

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function list(c: Cluster, path: string): readonly Listed[] {
  return (c.kubectl.ask({ method: 'GET', path }).response.body as { items: Listed[] }).items;
}

function remove(c: Cluster, path: string): void {
  expect(c.kubectl.ask({ method: 'DELETE', path }).response.code).toBe(200);
}

const DATA = {
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};

describe('[AD23] volumes of the class `standard`', () => {
  it('wait for their first Pod, stay on its node, and go with their claim', () => {
    const c = networked(5);
    post(c, CLAIMS, DATA);
    run(c, 5);
    expect(list(c, CLAIMS)[0]!.status.phase).toBe('Pending');
    const pod = {
      volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }],
      containers: [
        { name: 'c', image: 'nginx', volumeMounts: [{ name: 'v', mountPath: '/data' }] },
      ],
    };
    post(c, PODS, { metadata: { name: 'first' }, spec: pod });
    run(c, 10);
    const [claim] = list(c, CLAIMS);
    expect(claim!.status.phase).toBe('Bound');
    const first = list(c, PODS)[0]!;
    expect(first.status.phase).toBe('Running');
    remove(c, `${PODS}/first`);
    run(c, 5);
    post(c, PODS, { metadata: { name: 'second' }, spec: pod });
    run(c, 10);
    expect(list(c, PODS)[0]!.spec.nodeName).toBe(first.spec.nodeName);
    remove(c, `${PODS}/second`);
    remove(c, `${CLAIMS}/data`);
    run(c, 40);
    expect(list(c, CLAIMS)).toEqual([]);
    expect(list(c, '/api/v1/persistentvolumes')).toEqual([]);
    const keys = c.runtimes.flatMap((r) => r.containerd.state.disk.keys());
    expect(keys.filter((key) => key.includes('local-path'))).toEqual([]);
  });

  it('are made for each Pod of a StatefulSet', () => {
    const c = networked(6);
    const labels = { app: 'db' };
    const containers = [
      { name: 'c', image: 'nginx', volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    ];
    post(c, '/apis/apps/v1/namespaces/default/statefulsets', {
      metadata: { name: 'db' },
      spec: {
        serviceName: 'db',
        replicas: 3,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers } },
        volumeClaimTemplates: [DATA],
      },
    });
    run(c, 40);
    expect(list(c, PODS).map((p) => p.status.phase)).toEqual(['Running', 'Running', 'Running']);
    expect(list(c, CLAIMS).map((p) => p.metadata.name)).toEqual([
      'data-db-0',
      'data-db-1',
      'data-db-2',
    ]);
  });

  it('come from a process of their own, also in a snapshot of the first release', () => {
    const file = new URL(
      '../../../../e2e/recordings/released/14ba4a1.snapshot.gz',
      import.meta.url,
    );
    const snapshot = decodeSnapshot(gunzipSync(readFileSync(file)));
    const c = new Run(snapshot.config, snapshot).cluster;
    c.command({ do: 'addWorker' });
    c.load(c.save());
    const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }];
    const containers = [{ name: 'c', image: 'nginx' }];
    post(c, CLAIMS, DATA);
    post(c, PODS, { metadata: { name: 'a' }, spec: { volumes, containers } });
    c.sim.stop(c.sim.find('client/local-path-provisioner')!, 'term');
    run(c, 20);
    expect(list(c, CLAIMS)[0]!.status.phase).toBe('Pending');
    c.sim.start(c.sim.find('client/local-path-provisioner')!);
    run(c, 10);
    expect(list(c, CLAIMS)[0]!.status.phase).toBe('Bound');
  });
});

it('[AD23] deleting a volume of any CSI driver frees its files, unless it is retained', () => {
  const c = networked(5);
  const policies = { freed: 'Delete', retained: 'Retain' };
  for (const [name, reclaimPolicy] of Object.entries(policies)) {
    const metadata = { name };
    const provisioner = 'block.csi.example.com';
    post(c, '/apis/storage.k8s.io/v1/storageclasses', { metadata, provisioner, reclaimPolicy });
    post(c, CLAIMS, { metadata, spec: { ...DATA.spec, storageClassName: name } });
    const volumes = [{ name, persistentVolumeClaim: { claimName: name } }];
    const volumeMounts = [{ name, mountPath: '/data' }];
    const containers = [
      { name, image: 'busybox', args: ['touch', `/data/${name}.txt`], volumeMounts },
    ];
    post(c, PODS, { metadata, spec: { volumes, containers, restartPolicy: 'Never' } });
  }
  const files = () =>
    c.runtimes
      .flatMap((r) => r.containerd.state.disk.keys())
      .flatMap((key) => /\w+\.txt$/.exec(key) ?? []);
  run(c, 30);
  expect(files().sort()).toEqual(['freed.txt', 'retained.txt']);
  for (const name of Object.keys(policies)) {
    remove(c, `${PODS}/${name}`);
    remove(c, `${CLAIMS}/${name}`);
  }
  run(c, 30);
  expect(files()).toEqual(['retained.txt']);
});
