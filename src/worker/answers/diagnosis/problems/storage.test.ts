import { PROVISIONER } from '../../../../engine/api/storage/provisioners.ts';
import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import {
  ago,
  condition,
  DELETED,
  event,
  object,
  real,
} from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import { SPEC, workload } from '../../../../tooling/testing/diagnosis/workloads.ts';

const VOLUMES = [
  { name: 'cache', emptyDir: {} },
  { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
];
const user = (shape: Shape = {}) => workload({ spec: { volumes: VOLUMES }, ...shape });
const claim = (spec: object = {}, patch: object = {}, name = 'data') =>
  object(
    'PersistentVolumeClaim',
    name,
    {
      spec: {
        storageClassName: 'fast',
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      },
      status: { phase: 'Pending' },
    },
    { spec },
    patch,
  );
const SIMILAR = 'There is no PersistentVolumeClaim data. Did you mean date?';

describeRule('claim-missing', {
  usual: {
    object: 'Deployment/web',
    field: `${SPEC}.volumes[1].persistentVolumeClaim.claimName`,
    says: 'There is no PersistentVolumeClaim data.',
    other: 'PersistentVolumeClaim/data',
    identity: 'PersistentVolumeClaim/data',
    pods: 'web-0',
  },
  reports: {
    'a missing claim': [user()],
    'a similar name': [
      [user(), claim({}, {}, 'date')],
      { says: SIMILAR, fix: 'Use date: set "date"' },
    ],
    'no fix for a StatefulSet': [
      [user({ kind: 'StatefulSet' }), claim({}, {}, 'date')],
      { object: 'StatefulSet/web', says: SIMILAR },
    ],
  },
  ignores: {
    'an existing claim': [user(), claim()],
    'a workload without Pods': user({ pods: [] }),
    'a volume that a claim template replaces': user({
      kind: 'StatefulSet',
      pods: [
        {
          spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-web-0' } }] },
        },
      ],
    }),
  },
});

const fast = (provisioner: string, volumeBindingMode = 'Immediate') =>
  object('StorageClass', 'fast', { provisioner, volumeBindingMode });
const volume = (name: string, spec: object = {}, phase = 'Available') =>
  object(
    'PersistentVolume',
    name,
    {
      spec: {
        storageClassName: 'fast',
        accessModes: ['ReadWriteOnce'],
        capacity: { storage: '1Gi' },
      },
      status: { phase },
    },
    { spec },
  );
const SMALL = { capacity: { storage: '512Mi' } };
const CLAIMED = { claimRef: { namespace: 'default', name: 'logs', uid: 'logs' } };
const TAKEN = volume('taken', CLAIMED, 'Bound');
const annotated = (key: string, value: string) => ({ metadata: { annotations: { [key]: value } } });
const about = (reason: string, message?: string, patch?: object) =>
  event('PersistentVolumeClaim/data', reason, message, patch);
const asked = (seconds: number) => [
  real(),
  fast('ebs'),
  claim({}, annotated('volume.kubernetes.io/storage-provisioner', 'ebs')),
  about('ExternalProvisioning', '', { firstTimestamp: ago(seconds) }),
];
const unscheduled = (message: string) => ({
  spec: { nodeName: null },
  ...condition('PodScheduled', 'False', { message }),
});
const setWith = (name: string, ...templates: string[]) =>
  object('StatefulSet', name, {
    spec: { volumeClaimTemplates: templates.map((template) => ({ metadata: { name: template } })) },
  });
const DEFAULT = object(
  'StorageClass',
  'standard',
  { provisioner: PROVISIONER },
  annotated('storageclass.kubernetes.io/is-default-class', 'true'),
);
const MANUAL = 'kubernetes.io/no-provisioner';
const LATE = fast('ebs', 'WaitForFirstConsumer');
const NO_VOLUME = {
  field: 'spec.resources',
  says: 'No available PersistentVolume matches 1Gi, ReadWriteOnce.',
  korean: 'PersistentVolume이 없습니다',
};
const NO_PROVISIONER = {
  says: 'The StorageClass fast cannot create volumes without the provisioner ebs.',
};
const USE_DEFAULT = { fix: 'Use the default: remove, recreate' };
const ADD_CLASS = {
  fix: 'Add the class fast: create',
  manifest: {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'fast' },
    provisioner: PROVISIONER,
    volumeBindingMode: 'WaitForFirstConsumer',
  },
};
const USED = { other: 'Deployment/web', pods: 'web-0', breaks: ['Deployment/web'] };
const NOT_PROVISIONED = about(
  'ProvisioningFailed',
  'failed to provision volume with StorageClass "fast": no space',
);
const NOT_FOUND = about('ProvisioningFailed', 'storageclass.storage.k8s.io "fast" not found');

describeRule('claim-cannot-bind', {
  usual: {
    object: 'PersistentVolumeClaim/data',
    field: 'spec.storageClassName',
    says: 'There is no StorageClass fast.',
    breaks: [],
  },
  reports: {
    'a missing class, with the workloads that use the claim': [
      [
        claim(),
        user(),
        workload({ name: 'api' }),
        volume('disk', { ...SMALL, storageClassName: 'slow' }),
      ],
      USED,
    ],
    'the default class as a fix': [[claim(), DEFAULT], USE_DEFAULT],
    'no fix for a claim with a selector': [[claim({ selector: {} }), DEFAULT]],
    'no fix for a class in the annotation': [
      [
        claim(
          { storageClassName: null },
          annotated('volume.beta.kubernetes.io/storage-class', 'fast'),
        ),
        DEFAULT,
      ],
    ],
    'the template of a StatefulSet': [
      [
        claim({}, {}, 'data-db-10'),
        setWith('cache', 'data'),
        setWith('db', 'data', 'logs'),
        DEFAULT,
      ],
      {
        object: 'StatefulSet/db',
        at: 'PersistentVolumeClaim/data-db-10',
        ...ADD_CLASS,
        field: 'spec.volumeClaimTemplates[0].spec.storageClassName',
      },
    ],
    'why each volume does not fit, with a fix for the closest': [
      [
        claim(),
        TAKEN,
        volume('small', SMALL),
        volume('nfs', { storageClassName: '', accessModes: ['ReadWriteMany'] }),
        DEFAULT,
      ],
      {
        field: 'spec.resources.requests.storage',
        says: `${NO_VOLUME.says} small: too small by 512Mi. taken: already bound to logs. nfs: has no class, does not list ReadWriteOnce.`,
        fix: 'Recreate the claim with 512Mi: set "512Mi", recreate',
      },
    ],
    'the difference between G and Gi': [
      [claim(), volume('disk', { capacity: { storage: '1G' } })],
      {
        field: 'spec.resources.requests.storage',
        says: `${NO_VOLUME.says} disk: too small by 70.3Mi (1G = 953.7Mi).`,
        fix: 'Recreate the claim with 1G: set "1G", recreate',
      },
    ],
    'a volume of another class': [
      [claim(), volume('disk', { storageClassName: 'slow' })],
      {
        says: `${NO_VOLUME.says} disk: has the class slow.`,
        fix: 'Recreate the claim to match disk: set "slow", recreate',
      },
    ],
    'no fix if clearing the claimRef is not enough': [
      [claim(), volume('old', { ...CLAIMED, ...SMALL }, 'Released')],
      {
        ...NO_VOLUME,
        says: `${NO_VOLUME.says} old: still reserved for a deleted claim, too small by 512Mi.`,
      },
    ],
    'a Pod that skips the scheduler': [
      [claim(), LATE, user()],
      {
        ...USED,
        says: 'The StorageClass fast waits for the scheduler, which the Pod’s nodeName skips. Use a nodeSelector instead.',
      },
    ],
    'the template of an ephemeral volume': [
      [
        claim({}, {}, 'web-0-tmp'),
        workload({ spec: { volumes: [{ name: 'tmp', ephemeral: {} }] } }),
        DEFAULT,
      ],
      {
        ...USED,
        object: 'Deployment/web',
        at: 'PersistentVolumeClaim/web-0-tmp',
        ...ADD_CLASS,
        field: `${SPEC}.volumes[0].ephemeral.volumeClaimTemplate.spec.storageClassName`,
      },
    ],
    'a claim without a class': [claim({ storageClassName: '' }), NO_VOLUME],
    'the selector of a claim': [
      [claim({ selector: { matchLabels: { disk: 'ssd' } } }), fast(MANUAL)],
      { ...NO_VOLUME, says: 'No available PersistentVolume matches 1Gi, ReadWriteOnce, disk=ssd.' },
    ],
    'a named volume': [
      [claim({ volumeName: 'disk' }), fast(PROVISIONER)],
      {
        field: 'spec.resources',
        says: 'No available PersistentVolume disk matches 1Gi, ReadWriteOnce.',
      },
    ],
    'a failure of the provisioner': [
      [claim(), fast(PROVISIONER), NOT_PROVISIONED],
      { field: 'spec.resources', says: 'A volume cannot be provisioned for this claim: no space' },
    ],
    'an unknown provisioner': [
      [claim(), fast('ebs'), TAKEN, DEFAULT],
      { ...NO_PROVISIONER, ...USE_DEFAULT },
    ],
    'a late binding with a selected node': [
      [claim({}, annotated('volume.kubernetes.io/selected-node', 'node-1')), LATE],
      NO_PROVISIONER,
    ],
    'a late binding for which a Pod waits': [
      [
        claim(),
        LATE,
        user({ pods: [{}, unscheduled("didn't find available persistent volumes to bind")] }),
        user({ name: 'worker' }),
      ],
      {
        ...NO_PROVISIONER,
        other: 'Deployment/web',
        pods: 'web-0 web-1 worker-0',
        breaks: ['Deployment/web', 'Deployment/worker'],
      },
    ],
    'a real claim without a class, with advice': [
      [real(), claim({ storageClassName: '' })],
      {
        ...NO_VOLUME,
        says: `${NO_VOLUME.says} The claim has no StorageClass, so create the volume manually.`,
        korean: '직접 만드세요',
      },
    ],
    'a real named volume without that advice': [
      [real(), claim({ storageClassName: '', volumeName: 'disk' })],
      {
        field: 'spec.resources',
        says: 'No available PersistentVolume disk matches 1Gi, ReadWriteOnce.',
      },
    ],
    'a real class without a provisioner': [[real(), claim(), fast(MANUAL)], NO_VOLUME],
    'the words of a real provisioner': [
      [real(), claim(), fast('ebs'), NOT_PROVISIONED],
      { field: 'spec.resources', says: 'A volume cannot be provisioned for this claim: no space' },
    ],
    'a real provisioner that is silent for 20 s': [asked(20), NO_PROVISIONER],
    'the Events if classes may not be read': [[real('StorageClass'), claim(), NOT_FOUND]],
    'the Events if volumes may not be read': [
      [real('PersistentVolume'), claim(), about('FailedBinding')],
      NO_VOLUME,
    ],
    'the template of a StatefulSet whose name has a number': [
      [claim({}, {}, 'data-db-2-0'), setWith('db-0', 'data'), setWith('db-2', 'logs', 'data')],
      {
        object: 'StatefulSet/db-2',
        at: 'PersistentVolumeClaim/data-db-2-0',
        field: 'spec.volumeClaimTemplates[1].spec.storageClassName',
      },
    ],
  },
  ignores: {
    'a bound claim': claim({}, { status: { phase: 'Bound' } }),
    'a volume that fits': [claim(), volume('disk'), TAKEN],
    'a provisioner that works': [claim(), fast(PROVISIONER), NOT_FOUND],
    'a late binding without a Pod': [claim(), LATE],
    'a late binding whose Pod waits for something else': [
      claim(),
      LATE,
      user({ pods: [unscheduled('Insufficient cpu')] }),
    ],
    'a real claim without Events': [real(), claim(), fast('ebs')],
    'a real provisioner that is silent for 19 s': asked(19),
    'a real provisioner that has begun': [asked(20), about('Provisioning')],
  },
});

const PENDING = { status: { phase: 'Pending' } };
const mounting = (message: string, pod: object = PENDING) => [
  user({ pods: [pod] }),
  event('Pod/web-0', 'FailedMount', message),
];
const setUp = (why: string, name = 'data') =>
  `MountVolume.SetUp failed for volume "${name}" : ${why}`;
const because = (why: string, name = 'data') => ({
  says: `The volume ${name} cannot be mounted: ${why}.`,
});
const NO_PATH = setUp('no such path');

describeRule('volume-cannot-mount', {
  usual: { object: 'Deployment/web', field: `${SPEC}.volumes[1]`, pods: 'web-0' },
  reports: {
    'the reason of the kubelet': [
      mounting(setUp('exit 32\nno such path')),
      because('exit 32 no such path'),
    ],
    'the first volume': [
      mounting(setUp('full', 'cache')),
      { ...because('full', 'cache'), field: `${SPEC}.volumes[0]` },
    ],
    'a volume that the template lacks': [
      mounting(setUp('full', 'pvc')),
      { ...because('full', 'pvc'), field: `${SPEC}.volumes` },
    ],
    'a template without volumes': [
      [workload({ pods: [PENDING] }), event('Pod/web-0', 'FailedMount', NO_PATH)],
      { ...because('no such path'), field: `${SPEC}.volumes` },
    ],
    'a missing driver': [
      mounting('unmounted volumes=[data]: no driver nfs'),
      because('no driver nfs'),
    ],
    'a wrong mode': [
      mounting('unmounted volumes=[data]: it has volumeMode Block'),
      because('it has volumeMode Block'),
    ],
    'the first 120 characters': [mounting(setUp('x'.repeat(121))), because(`${'x'.repeat(119)}…`)],
  },
  ignores: {
    'a Pod without Events': user({ pods: [PENDING] }),
    'a Pod that runs': mounting(NO_PATH, {}),
    'a Pod without a node': mounting(NO_PATH, { ...PENDING, spec: { nodeName: null } }),
    'a Pod that is pulling its image': [mounting(NO_PATH), event('Pod/web-0', 'Pulling')],
    'a Pod that has its image': [mounting(NO_PATH), event('Pod/web-0', 'Pulled')],
    'a timeout': mounting('unmounted volumes=[data]: context deadline exceeded'),
    'a missing ConfigMap': mounting(setUp('configmap "settings" not found')),
    'a missing key': mounting(setUp('references non-existent secret key: password')),
  },
});

const DISK = volume('disk', { csi: { driver: 'ebs.csi.aws.com', volumeHandle: 'vol-1' } }, 'Bound');
const bound = (storage = '1Gi', status: object = {}) => [
  DISK,
  claim({ volumeName: 'disk' }, { status: { phase: 'Bound', capacity: { storage }, ...status } }),
];
const attached = (ready = 'True', spec: object = {}) => [
  bound(),
  object('Node', 'node-1', condition('Ready', ready), {
    spec,
    status: { volumesAttached: [{ name: 'kubernetes.io/csi/ebs.csi.aws.com^vol-1' }] },
  }),
];
const ELSEWHERE = { ...PENDING, spec: { nodeName: 'node-2' } };
const WAITS = {
  object: 'Deployment/web',
  field: `${SPEC}.volumes[1]`,
  other: 'PersistentVolumeClaim/data',
  pods: 'web-0',
};
const MULTI = 'Multi-Attach error: the ReadWriteOnce disk of data is attached to node-1.';

describeRule('disk-multi-attach', {
  usual: WAITS,
  reports: {
    'a second replica': [
      [attached(), user({ pods: [ELSEWHERE, {}] })],
      {
        field: 'spec.replicas',
        says: `${MULTI} Replicas on other nodes need a claim each, as in a StatefulSet, or a file server.`,
      },
    ],
    'another workload': [
      [attached(), user({ pods: [ELSEWHERE] }), user({ name: 'api' })],
      { says: `${MULTI} The Pod api-0 uses it there, and this Pod is on another node.` },
    ],
  },
  ignores: {
    'two Pods on one node': [attached(), user({ pods: [PENDING, {}] })],
    'a handover': [attached(), user({ pods: [ELSEWHERE], oldPods: [DELETED] })],
  },
});

const DEAD = 'The disk of data is still attached to node-1, which is not responding.';
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

describeRule('disk-on-dead-node', {
  usual: {
    ...WAITS,
    field: '',
    fix: `Mark node-1 out of service: type kubectl taint node node-1 ${OUT_OF_SERVICE}=nodeshutdown:NoExecute`,
  },
  reports: {
    'a StatefulSet without a replacement': [
      [attached('Unknown'), user({ kind: 'StatefulSet', pods: [DELETED] })],
      {
        object: 'StatefulSet/web',
        says: `${DEAD} The old Pod keeps it until that node confirms that the Pod has stopped.`,
      },
    ],
    'the timer once the old Pod is gone': [
      [attached('Unknown'), user({ pods: [ELSEWHERE] })],
      { says: `${DEAD} It is detached by force 6 minutes after the old Pod was deleted.` },
    ],
  },
  ignores: {
    'a node that is out of service': [
      attached('Unknown', { taints: [{ key: OUT_OF_SERVICE }] }),
      user({ pods: [ELSEWHERE] }),
    ],
    'a Pod that has not been evicted': [attached('Unknown'), user()],
  },
});

const GROWN = bound('512Mi', condition('FileSystemResizePending', 'True').status);

describeRule('claim-not-growing', {
  usual: {
    object: 'PersistentVolumeClaim/data',
    field: 'spec.resources.requests.storage',
    says: 'The claim data requests 1Gi but still has 512Mi. The disk has grown, but its file system grows only when a Pod mounts it.',
    tone: 'amber',
    breaks: [],
  },
  reports: { 'a disk without a Pod': [GROWN] },
  ignores: {
    'a disk with a Pod': [GROWN, user()],
    'a driver at work': bound('512Mi'),
    'a larger volume': bound('5Gi'),
  },
});
