import { beforeAll, expect, it } from 'vitest';
import { MemorySource } from '../../../tooling/testing/MemorySource.ts';
import {
  claim,
  claimSpec,
  on,
  pod,
  storageClass,
  StorageLab,
  volume,
} from '../../../tooling/testing/StorageLab.ts';
import { lostFiles } from './lostFiles.ts';
import { storageAnswer } from './storageAnswer.ts';

const lab = new StorageLab();
const SHOP = 'Pod/default/shop';
const ofClaim = (name: string) => lab.storage(`PersistentVolumeClaim/default/${name}`);
const MANUAL = { storageClassName: 'manual' };

beforeAll(async () => {
  const labels = { app: 'db' };
  const set = {
    replicas: 2,
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: pod('', { data: 'data', cache: { emptyDir: {} } }).spec,
    },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec({}) }],
  };
  await lab.create(
    [
      storageClass('ssd', 'ebs.csi.aws.com', { allowVolumeExpansion: true }),
      storageClass('odd', 'csi.example.com'),
      volume('folder', { ...MANUAL, hostPath: { path: '/mnt/data' } }),
      volume('unused', { nfs: { server: 'nas', path: '/' }, accessModes: ['ReadOnlyMany'] }),
      volume('disk', {
        storageClassName: 'ssd',
        csi: { driver: 'ebs.csi.aws.com', volumeHandle: 'vol-1' },
      }),
      claim('shared', MANUAL),
      claim('index'),
      claim('idle'),
      claim('orders', { storageClassName: 'ssd', volumeName: 'disk' }),
      claim('odd', { storageClassName: 'odd' }),
      pod(
        'shop',
        { odd: 'odd', orders: 'orders', index: 'index', cache: { emptyDir: {} } },
        on('worker-2'),
      ),
      pod('left', { data: 'shared' }, on('worker-1')),
      pod('right', { data: 'shared' }, on('worker-2')),
      pod('typo', { data: 'nothing' }),
      { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec: set },
    ],
    30,
  );
  await lab.type('kubectl exec shop -- touch /tmp/a /cache/b /index/c /orders/d');
  await lab.type('kubectl exec left -- touch /data/note');
});

it('sorts rows by place, and has no verdict for an unknown driver', () => {
  const { rows, disks, whatIf } = lab.storage(SHOP);
  expect(rows.map(({ path }) => path)).toEqual(['/tmp', '/cache', '/index', '/orders', '/odd']);
  expect(disks.map(({ place }) => place)).toEqual(['container', 'pod', 'node', 'zone', 'unknown']);
  expect(disks.map(({ gauge }) => gauge?.sizeBytes ?? 0)).toEqual([0, 0, 0, 2 ** 30, 0]);
  expect(whatIf.map(({ fates }) => Object.keys(fates).length)).toEqual([4, 4, 4, 4]);
});

it('knows no files and sends no commands on a real cluster', () => {
  const { disks, whatIf } = storageAnswer(new MemorySource(lab.source), { key: SHOP })!;
  expect(disks.flatMap(({ files }) => files ?? [])).toEqual([]);
  expect(disks.flatMap(({ attachments }) => attachments)).toEqual([
    { node: 'worker-2', state: 'attached' },
  ]);
  expect(whatIf.flatMap(({ commands }) => commands)).toEqual([]);
  const { volumes } = storageAnswer(new MemorySource(lab.source, ['PersistentVolume']), {
    key: SHOP,
  })!;
  expect(volumes.map(({ phase }) => phase)).toEqual(['Unknown', 'Unknown', 'Unknown']);
});

it('tells a missing claim from one that waits for a Pod', () => {
  expect(ofClaim('nothing')).toMatchObject({
    claims: [{ phase: 'Missing' }],
    rows: [{ isFailing: true }],
  });
  expect(ofClaim('idle')).toMatchObject({
    claims: [{ board: { state: 'awaitsPod' } }],
    rows: [{ pod: '', isFailing: false }],
  });
  expect(ofClaim('unheard-of')).toBeUndefined();
});

it('shows the unused volume beside a claim of the default class', () => {
  expect(ofClaim('index').claims[0]!.passedOver).toMatchObject({
    volume: { name: 'unused' },
    failures: [{ test: 'class' }, { test: 'access' }],
  });
});

it('names the files that a deletion or a fix would delete', async () => {
  const lost = (key: string) => lostFiles(lab.source, { key })?.en;
  expect(lost(SHOP)).toBe('/cache/b, /tmp/a');
  expect(lost('PersistentVolumeClaim/default/index')).toBe('/index/c');
  expect(lost('PersistentVolumeClaim/default/shared')).toBeUndefined();
  await lab.type(`kubectl create configmap mode --from-literal=MODE=a
    kubectl set env sts/db --from=configmap/mode; wait 20s
    kubectl exec db-0 -- touch /cache/page /data/row
    kubectl patch configmap mode -p '{"data":{"MODE":"b"}}'; wait 5s`);
  expect(lab.findings().find(({ id }) => id === 'env-outdated')?.caveat?.en).toBe(
    'This deletes `/cache/page`.',
  );
});

it('keeps the claims that a StatefulSet has left', async () => {
  await lab.type('kubectl scale sts db --replicas=1; wait 5s');
  expect(lab.storage('StatefulSet/default/db').rows.at(-1)).toMatchObject({
    pod: '',
    claim: 'PersistentVolumeClaim/default/data-db-1',
  });
});

it('follows a hostPath volume from two folders to Released', async () => {
  const folders = () =>
    lab
      .storage('PersistentVolume/folder')
      .disks.map(({ node, files }) => `${node} ${files?.count}`);
  expect(folders()).toEqual(['worker-1 1', 'worker-2 0']);
  await lab.type('kubectl delete pod/left pvc/shared --wait=false; wait 5s');
  expect(folders()).toEqual(['worker-2 0', 'worker-1 1']);
  expect(ofClaim('shared').claims[0]!.heldBy).toEqual(['right']);
  await lab.type('kubectl delete pod right; wait 2s');
  await lab.create([claim('shared', MANUAL)], 6);
  expect(ofClaim('shared').claims[0]!.board!.rows[0]).toMatchObject({
    cells: { status: 'Released' },
    files: { count: 1 },
  });
  expect(lab.findings().find(({ id }) => id === 'claim-cannot-bind')?.caveat?.en).toContain(
    '`note`',
  );
});

it('shows growth, and the cable of a dead node with its deadline', async () => {
  await lab.type(
    `kubectl patch pvc orders -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`,
  );
  expect(ofClaim('orders').claims[0]!.growth).toEqual({ from: '1Gi', to: '2Gi', awaits: 'driver' });
  lab.driver.command({ do: 'fault', fault: { kind: 'stop', target: 'worker-2', how: 'power' } });
  await lab.create([pod('next', { orders: 'orders' }, on('worker-1'))], 60);
  expect(ofClaim('orders').disks[0]!.attachments).toEqual([
    { node: 'worker-2', state: 'attached' },
    { node: 'worker-1', state: 'refused' },
  ]);
  await lab.type('kubectl delete pod shop --force; wait 10s');
  const { disks, now } = ofClaim('orders');
  expect((disks[0]!.attachments[0]!.forcedAt! - now) / 1e6).toBeCloseTo(350, -1);
});
