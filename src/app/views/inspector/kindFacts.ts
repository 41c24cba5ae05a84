import type { Fact } from '../../base/kit/Facts.tsx';

/** The most informative fields of each kind, apart from its counts. */
const TELLING: Readonly<Record<string, readonly string[]>> = {
  CronJob: ['spec.schedule', 'spec.suspend', 'status.lastScheduleTime'],
  Deployment: ['spec.strategy.type'],
  HorizontalPodAutoscaler: ['status.currentReplicas'],
  Ingress: ['spec.ingressClassName'],
  Lease: ['spec.holderIdentity', 'spec.renewTime'],
  PersistentVolume: [
    'status.phase',
    'spec.capacity.storage',
    'spec.accessModes',
    'spec.claimRef.name',
    'spec.storageClassName',
    'spec.persistentVolumeReclaimPolicy',
  ],
  PersistentVolumeClaim: [
    'status.phase',
    'spec.volumeName',
    'status.capacity.storage',
    'spec.accessModes',
    'spec.storageClassName',
  ],
  PodDisruptionBudget: ['spec.minAvailable', 'spec.maxUnavailable', 'status.disruptionsAllowed'],
  Secret: ['type'],
  Service: ['spec.type', 'spec.clusterIP'],
  StorageClass: ['provisioner', 'volumeBindingMode', 'reclaimPolicy'],
};

function valueAt(o: unknown, path: string): unknown {
  return path.split('.').reduce((v, name) => (v as Record<string, unknown> | null)?.[name], o);
}

/** Returns an object's key fields, named without `spec` and `status`. Omits unset ones. */
export function kindFacts(kind: string, object: unknown): readonly Fact[] {
  return (TELLING[kind] ?? []).flatMap((path): readonly Fact[] => {
    const value = valueAt(object, path);
    const name = path.replace(/^(spec|status)\./, '');
    if (Array.isArray(value)) return [[name, value.join(', '), 'mono']];
    if (typeof value === 'boolean') return [[name, value ? 'true' : 'false', 'mono']];
    const isShown = typeof value === 'number' || (typeof value === 'string' && value !== '');
    return isShown ? [[name, value, 'mono']] : [];
  });
}
