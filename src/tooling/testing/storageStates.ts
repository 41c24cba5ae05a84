import type { StorageFacts } from '../../app/views/application/storage/facts/StorageFacts.ts';
import { readStorage } from '../../app/views/application/storage/readStorage.ts';
import type { SendOrder } from '../../protocol/orders.ts';
import type { StorageQuestion } from '../../protocol/storage.ts';
import { storageAnswer } from '../../worker/answers/storage/storageAnswer.ts';
import { sourceOf } from '../../worker/simulated/sourceOf.ts';
import { DiagnosisLab } from './DiagnosisLab.ts';

const object = (kind: string, name: string, spec: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  spec,
});
const accessModes = ['ReadWriteOnce'];
const uses = (claimName: string) => ({ persistentVolumeClaim: { claimName } });

function claim(name: string, storageClassName?: string, storage = '1Gi', more = {}) {
  return object('PersistentVolumeClaim', name, {
    storageClassName,
    accessModes,
    resources: { requests: { storage } },
    ...more,
  });
}

function volume(
  name: string,
  storageClassName: string,
  source: object = { hostPath: { path: `/mnt/${name}` } },
) {
  return object('PersistentVolume', name, {
    storageClassName,
    accessModes,
    capacity: { storage: '5Gi' },
    ...source,
  });
}

/** Each container mounts each volume at its name, unless it has other settings. */
function pod(
  name: string,
  worker: number,
  volumes: Record<string, object>,
  mounts: Record<string, object> = { app: {} },
) {
  return object('Pod', name, {
    nodeSelector: { 'kubernetes.io/hostname': `worker-${worker}` },
    terminationGracePeriodSeconds: 1,
    volumes: Object.entries(volumes).map(([name, source]) => ({ name, ...source })),
    containers: Object.entries(mounts).map(([name, mount]) => ({
      name,
      image: 'busybox:1.36',
      command: ['sleep', '1d'],
      volumeMounts: Object.keys(volumes).map((name) => ({ name, mountPath: `/${name}`, ...mount })),
    })),
  });
}

const OBJECTS = [
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'gp3' },
    provisioner: 'ebs.csi.aws.com',
    volumeBindingMode: 'WaitForFirstConsumer',
    allowVolumeExpansion: true,
  },
  volume('photos', 'nfs', { nfs: { server: 'nas', path: '/photos' } }),
  volume('host', 'host'),
  volume('odd', 'odd', { csi: { driver: 'csi.example.com', volumeHandle: 'odd' } }),
  claim('index', 'standard'),
  claim('data', 'gp3', '10Gi'),
  claim('db', 'gp3'),
  claim('uploads', 'nfs'),
  claim('host', 'host'),
  claim('odd', 'odd'),
  claim('big', 'manual', '8Gi'),
  claim('later', 'gp3'),
  claim('picky', 'manual', '8Gi', {
    volumeMode: 'Block',
    selector: { matchLabels: { tier: 'gold' } },
  }),
  pod('shop', 1, {
    cache: { emptyDir: {} },
    index: uses('index'),
    data: uses('data'),
    uploads: uses('uploads'),
  }),
  pod('first', 1, { db: uses('db'), host: uses('host') }),
  pod('waiting', 1, { data: uses('big') }),
  pod('typo', 1, { data: uses('absent') }),
  pod(
    'pair',
    2,
    { logs: { emptyDir: {} } },
    {
      app: {},
      shipper: { mountPath: '/var/lib/log-shipper/incoming/today', subPath: 'app', readOnly: true },
    },
  ),
  pod('many', 2, Object.fromEntries(Array.from('abcdefg', (name) => [name, { emptyDir: {} }]))),
];

/** Answers the picture's questions from a lab's cluster. */
export function storageOrder(lab: DiagnosisLab): SendOrder {
  return (async (question: StorageQuestion) =>
    storageAnswer(sourceOf(lab.driver.run.cluster), question)) as unknown as SendOrder;
}

/** Takes one cluster through the situations that the storage picture draws, and returns their facts. */
export async function storageStates(): Promise<Readonly<Record<string, StorageFacts>>> {
  const lab = new DiagnosisLab();
  const states: Record<string, StorageFacts> = {};
  const order = storageOrder(lab);
  const read = async (subjects: Record<string, string>, before?: StorageFacts) => {
    for (const [name, short] of Object.entries(subjects)) {
      const key = short
        .replace('pod/', 'Pod/default/')
        .replace('pvc/', 'PersistentVolumeClaim/default/');
      states[name] = (await readStorage(order, key, before))!;
    }
  };
  const apply = async (...objects: object[]) => {
    await lab.apply(objects.map((each) => JSON.stringify(each)).join('\n---\n'));
    await lab.run(30, 30);
  };
  const kubectl = (...lines: string[]) =>
    lab.type(lines.map((line) => `kubectl ${line}; wait 1s`).join('; '));

  await kubectl('label node worker-2 topology.kubernetes.io/zone=zone-a --overwrite');
  await apply(...OBJECTS);
  await kubectl(
    'exec shop -- touch /tmp/session /cache/page.html /index/search.idx /data/orders.db /uploads/cat.jpg',
    'exec first -- touch /db/a /db/b /db/c /db/d /db/e /host/orders.db',
  );
  await read({
    places: 'pod/shop',
    oneDisk: 'pvc/data',
    containers: 'pod/pair',
    many: 'pod/many',
    missing: 'pod/typo',
    unknown: 'pvc/odd',
    later: 'pvc/later',
    picky: 'pvc/picky',
  });
  await apply(
    pod('second', 2, { db: uses('db'), host: uses('host') }),
    volume('a-volume-with-a-very-long-name-indeed', 'manual'),
    claim('plain'),
    pod('plain', 2, { data: uses('plain') }),
  );
  await read({
    attach: 'pvc/db',
    split: 'pvc/host',
    twoClaims: 'pod/second',
    wholeClass: 'StorageClass/gp3',
    passedOver: 'pvc/plain',
  });
  await kubectl(
    `patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"20Gi"}}}}'`,
    'delete pvc uploads --wait=false',
  );
  await read({ growing: 'pvc/data', held: 'pvc/uploads' });
  await kubectl('delete pod shop', 'exec first -- dd if=/dev/zero of=/db/big bs=1M count=2000');
  await read({ deleted: 'pod/shop' }, states['places']);
  await read({ released: 'PersistentVolume/photos', board: 'pod/waiting' });
  lab.driver.command({ do: 'fault', fault: { kind: 'stop', target: 'worker-1', how: 'power' } });
  await lab.run(70, 70);
  await read({ dead: 'pvc/db' });
  await kubectl('delete pod first --force');
  await read({ countdown: 'pvc/db' });
  return states;
}
