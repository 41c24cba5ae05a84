import { beforeAll, expect, it } from 'vitest';
import {
  claim,
  claimSpec,
  on,
  pod,
  StorageLab,
  volume,
} from '../../../../tooling/testing/StorageLab.ts';
import { storageOrder } from '../../../../tooling/testing/storageStates.ts';
import { causeOf } from './facts/causeOf.ts';
import { chooseLanes } from './facts/lanes.ts';
import { countFates } from './facts/withDiskFates.ts';
import { aboutPath, readStorage } from './readStorage.ts';

const lab = new StorageLab();
const order = storageOrder(lab);
const SET = 'StatefulSet/default/db';
const read = async (key: string, path?: string) =>
  (await aboutPath(order, await readStorage(order, key), path))!;

function volumeOn(node: string) {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  return volume(node, { storageClassName: 'manual', hostPath: { path: '/mnt/ssd' }, nodeAffinity });
}

beforeAll(async () => {
  const labels = { app: 'db' };
  const spec = {
    replicas: 2,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pod('', { data: 'data' }).spec },
    volumeClaimTemplates: [
      { metadata: { name: 'data' }, spec: claimSpec({ storageClassName: 'manual' }) },
    ],
  };
  await lab.create(
    [
      ...['worker-1', 'worker-2'].map(volumeOn),
      { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec },
      claim('notes'),
      pod('shop', { notes: 'notes', cache: { emptyDir: { sizeLimit: '1Mi' } } }, on('worker-1')),
    ],
    40,
  );
}, 60_000);

it('does not take separate volumes with the same path for one hostPath', async () => {
  const facts = await read(SET);
  expect([facts.disks.length, causeOf(facts).cause]).toEqual([2, 'node']);
});

it('draws a new replica before an unchanged one', async () => {
  const before = await read(SET);
  await lab.type('kubectl scale sts db --replicas=3; wait 5s');
  const { lanes } = chooseLanes((await readStorage(order, SET, before))!, { most: 2 });
  expect(lanes.map(({ claim: one }) => one?.name)).toContain('data-db-2');
  await lab.type('kubectl scale sts db --replicas=2; kubectl delete pvc data-db-2; wait 5s');
});

it('turns the caption and What if… to the chosen path of a scaled-down StatefulSet', async () => {
  const used = await read(SET, 'data-db-1');
  await lab.type('kubectl scale sts db --replicas=1; wait 5s');
  const [kept, left] = [await read(SET, 'data-db-0'), await read(SET, 'data-db-1')];
  expect([causeOf(kept).cause, causeOf(left).cause]).toEqual(['node', 'unused']);
  expect(used.whatIf[0]!.pod).toBe('Pod/default/db-1');
  expect(left.whatIf).toMatchObject([{ event: 'claim', pod: '', commands: { length: 1 } }]);
});

it('does not call an emptyDir full, and counts all of its lost files', async () => {
  await lab.type(`kubectl exec shop -- touch /cache/a /cache/b /cache/c /cache/d /cache/e
    kubectl exec shop -- dd if=/dev/zero of=/cache/f bs=1M count=1`);
  const before = await read('Pod/default/shop');
  expect(causeOf(before).cause).toBe('places');
  await lab.type('kubectl delete pod shop; wait 2s');
  expect(countFates((await readStorage(order, before.subject, before))!).lostFiles).toBe(6);
});
