import type { BrokenApp } from './BrokenApp.ts';
import { edited } from './smallApp.ts';

const DB = 'Deployment/default/db';
const DATA = 'PersistentVolumeClaim/default/data';

const SSD = `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: ssd }
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
`;

/** It names no zone, so both workers can attach it. */
const DISK = `apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  storageClassName: ssd
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  csi: { driver: ebs.csi.aws.com, volumeHandle: vol-1 }
---
`;

const CLAIM = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec:
  storageClassName: ssd
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
`;

const database = (node: string, size = '1Gi'): string => `${CLAIM.replace('1Gi', size)}---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      nodeSelector: { kubernetes.io/hostname: ${node} }
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
      containers: [{ name: db, image: nginx:1.27, volumeMounts: [{ name: data, mountPath: /data }] }]
`;

const mysql = (name: string): string => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
  containers:
    - name: db
      image: mysql:8.4
      env: [{ name: MYSQL_ROOT_PASSWORD, value: x }]
      volumeMounts: [{ name: data, mountPath: /var/lib/mysql }]
`;

const FOLDERS = edited('ebs.csi.aws.com', 'rancher.io/local-path', SSD);
const DELETED_CLAIM = '  claimRef: { namespace: default, name: old, uid: gone }\n  csi:';
const WAS_BOUND =
  "{ name: data, annotations: { pv.kubernetes.io/bind-completed: 'yes' } }\nspec:\n  volumeName: disk";

/** The cases of claims and disks. */
export const STORAGE_APPS: readonly BrokenApp[] = [
  {
    id: 'claim-cannot-bind',
    variant: 'too large',
    object: DATA,
    sentence: 'No available PersistentVolume matches 3Gi, ReadWriteOnce. disk: too small by 2Gi.',
    does: 'edit',
    manifest: DISK + database('worker-1', '3Gi'),
    seconds: 7,
  },
  {
    id: 'claim-cannot-bind',
    variant: 'a Released volume',
    object: DATA,
    sentence:
      'No available PersistentVolume matches 1Gi, ReadWriteOnce. disk: still reserved for a deleted claim.',
    does: 'type',
    manifest: edited('  csi:', DELETED_CLAIM, DISK) + database('worker-1'),
    seconds: 10,
  },
  {
    id: 'claim-cannot-bind',
    variant: 'a ReadWriteMany disk',
    object: DATA,
    sentence:
      'The StorageClass ssd does not support ReadWriteMany. Its disks attach to one node at a time.',
    does: 'edit',
    manifest: SSD + edited('WriteOnce', 'WriteMany', database('worker-1')),
    seconds: 7,
  },
  {
    id: 'ephemeral-claim-fails',
    object: 'Pod/default/job',
    sentence:
      'The ephemeral volume data cannot get its claim. A claim named job-data already exists, and the Pod does not own it. Rename the volume.',
    does: 'line',
    manifest: `${SSD}${edited('name: data', 'name: job-data', CLAIM)}---
apiVersion: v1
kind: Pod
metadata: { name: job }
spec:
  containers: [{ name: job, image: nginx:1.27 }]
  volumes:
    - name: data
      ephemeral:
        volumeClaimTemplate:
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`,
    seconds: 5,
  },
  {
    id: 'claim-lost',
    object: DATA,
    sentence: 'The claim data has lost its volume. The PersistentVolume disk does not exist.',
    does: 'line',
    manifest: edited('{ name: data }\nspec:', WAS_BOUND, database('worker-1')),
    seconds: 6,
  },
  {
    id: 'disk-multi-attach',
    needsSecondWorker: true,
    object: DB,
    sentence:
      'Multi-Attach error: the ReadWriteOnce disk of data is attached to worker-1. The old Pod keeps it until the new Pod is ready.',
    does: 'edit',
    before: DISK + database('worker-1'),
    manifest: database('worker-2'),
    seconds: 12,
  },
  {
    id: 'disk-on-dead-node',
    needsSecondWorker: true,
    object: DB,
    sentence:
      'The disk of data is still attached to worker-1, which is not responding. The old Pod keeps it until that node confirms that the Pod has stopped.',
    does: 'type',
    before: DISK + database('worker-1'),
    manifest: edited(
      '  selector:',
      '  strategy: { rollingUpdate: { maxUnavailable: 1 } }\n  selector:',
      database('worker-2'),
    ),
    fault: { kind: 'stop', target: 'worker-1', how: 'power' },
    seconds: 60,
  },
  {
    id: 'disk-full',
    object: DATA,
    sentence: 'The 1Gi disk of data is full. Writes fail with No space left on device.',
    does: 'edit',
    before: SSD + database('worker-1'),
    manifest: SSD + database('worker-1'),
    kubectl: 'exec deploy/db -- dd if=/dev/zero of=/data/orders bs=1M count=1500',
    seconds: 5,
  },
  {
    id: 'claim-not-growing',
    object: DATA,
    sentence:
      'The claim data requests 2Gi but still has 1Gi. Nothing resizes a folder, and its size is not enforced.',
    does: 'line',
    before: FOLDERS + database('worker-1'),
    manifest: database('worker-1', '2Gi'),
    seconds: 5,
  },
  {
    id: 'data-outside-claim',
    object: DB,
    sentence:
      'The claim data is mounted at /data, but the data is in /var/lib/postgresql/data. It is lost when the container restarts.',
    does: 'edit',
    manifest:
      FOLDERS +
      edited(
        'nginx:1.27',
        'postgres:16, env: [{ name: POSTGRES_PASSWORD, value: x }]',
        database('worker-1'),
      ),
    seconds: 20,
  },
  {
    id: 'data-locked',
    object: 'Pod/default/second',
    sentence:
      'A server of second cannot start: the Pod first has locked /var/lib/mysql. Each server needs its own volume.',
    does: 'line',
    before: `${FOLDERS}${CLAIM}---\n${mysql('first')}`,
    manifest: mysql('second'),
    seconds: 20,
  },
  {
    id: 'no-node-fits',
    variant: 'another zone',
    needsSecondWorker: true,
    object: DB,
    sentence:
      'The disk of data cannot leave the zone zone-a. The Pod’s node selector or affinity excludes worker-1.',
    does: 'why',
    before: SSD + database('worker-1'),
    manifest: database('worker-2'),
    seconds: 5,
  },
];
