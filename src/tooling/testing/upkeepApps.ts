import type { BrokenApp } from './BrokenApp.ts';
import { edited, inWebPod, plus, script } from './smallApp.ts';

const BUDGET = 'spec: { minAvailable: 2, selector: { matchLabels: { app: web } } }';
const WITH_CLAIM = 'volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }], ';

/** The cases of drains, deletions and nodes. */
export const UPKEEP_APPS: readonly BrokenApp[] = [
  {
    id: 'budget-blocks-drain',
    kubectl: 'cordon worker-1',
    object: 'PodDisruptionBudget/default/web',
    sentence:
      'The disruption budget web blocks evictions from the cordoned node worker-1. The budget requires 2 ready Pods and has 2.',
    does: 'line',
    manifest: plus({ 'policy/v1 PodDisruptionBudget web': BUDGET }, inWebPod('nodeName: worker-1')),
    seconds: 5,
  },
  {
    id: 'finalizer-holds',
    variant: 'without a controller',
    kubectl: 'delete role old --wait=false',
    object: 'Role/default/old',
    sentence:
      'Role old is stuck terminating. The finalizer example.com/audit blocks deletion until a controller removes the finalizer.',
    does: 'type',
    manifest: edited(
      'name: old',
      'name: old, finalizers: [example.com/audit]',
      plus({ 'rbac.authorization.k8s.io/v1 Role old': '' }),
    ),
    seconds: 15,
  },
  {
    id: 'finalizer-holds',
    variant: 'a claim in use',
    kubectl: 'delete pvc data --wait=false',
    object: 'PersistentVolumeClaim/default/data',
    sentence:
      'PersistentVolumeClaim data is stuck terminating. The finalizer kubernetes.io/pvc-protection blocks deletion until Pod user is gone.',
    does: 'inspect',
    manifest: plus(
      {
        'v1 PersistentVolumeClaim data':
          'spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
        'v1 Pod user': `spec: ${script('sleep 3600', WITH_CLAIM)}`,
      },
      '',
    ),
    seconds: 15,
  },
  {
    id: 'overloaded',
    object: 'Pod/default/slow',
    sentence:
      'slow gets more requests than it can serve. They wait for CPU time, so it needs more Pods or more CPU.',
    does: 'line',
    manifest: plus(
      {
        'v1 Pod slow': `spec: { containers: [
  { name: php, image: registry.k8s.io/hpa-example, resources: { limits: { cpu: 10m } } },
  { name: users, image: busybox:1.36, command: [sh, -c, 'while sleep 0.2; do wget -T 1 -O - localhost & done'] } ] }`,
      },
      '',
    ),
    seconds: 20,
  },
  {
    id: 'node-pressure',
    fault: { kind: 'pressure', target: 'worker-1', resource: 'memory', available: '10Mi' },
    object: 'Node/worker-1',
    sentence:
      'worker-1 is low on memory, so its kubelet evicts Pods and rejects some new ones. MemoryPressure',
    does: 'inspect',
    manifest: plus({ 'v1 ConfigMap empty': '' }, ''),
    seconds: 25,
  },
];
