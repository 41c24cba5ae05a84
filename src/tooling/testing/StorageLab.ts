import { SECOND } from '../../engine/sim/time.ts';
import type { StorageAnswer } from '../../protocol/storage.ts';
import { storageAnswer } from '../../worker/answers/storage/storageAnswer.ts';
import type { Source } from '../../worker/read/Internals.ts';
import { sourceOf } from '../../worker/simulated/sourceOf.ts';
import { DiagnosisLab } from './DiagnosisLab.ts';

const named = (kind: string, name: string, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name },
});

/** Returns the spec of a claim for 1Gi on one node. */
export const claimSpec = (spec: object) => ({
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
  ...spec,
});

/** Returns a claim with that spec. */
export const claim = (name: string, spec: object = {}) => ({
  ...named('PersistentVolumeClaim', name),
  spec: claimSpec(spec),
});

/** Returns a volume of 1Gi for one node. `spec` has its source. */
export const volume = (name: string, spec: object) => ({
  ...named('PersistentVolume', name),
  spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, ...spec },
});

/** Returns a class that waits for its first consumer. */
export const storageClass = (name: string, provisioner: string, fields: object = {}) => ({
  ...named('StorageClass', name, 'storage.k8s.io/v1'),
  provisioner,
  volumeBindingMode: 'WaitForFirstConsumer',
  ...fields,
});

/** Returns a Pod that mounts each volume at `/NAME`. A string is the name of a claim. */
export function pod(
  name: string,
  sources: Readonly<Record<string, object | string>>,
  spec: object = {},
) {
  const volumes = Object.entries(sources).map(([name, source]) => ({
    name,
    ...(typeof source === 'string' ? { persistentVolumeClaim: { claimName: source } } : source),
  }));
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  const containers = [{ name: 'app', image: 'nginx:1.27', volumeMounts }];
  return { ...named('Pod', name), spec: { volumes, containers, ...spec } };
}

/** Returns the part of a Pod's spec that selects a node. */
export const on = (node: string) => ({ nodeSelector: { 'kubernetes.io/hostname': node } });

/** A cluster in which the facts of the storage picture are read. */
export class StorageLab extends DiagnosisLab {
  get source(): Source {
    return sourceOf(this.driver.run.cluster);
  }

  async create(objects: readonly object[], seconds: number): Promise<void> {
    await this.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
    await this.driver.sleep(seconds * SECOND);
  }

  storage(key: string): StorageAnswer {
    return storageAnswer(this.source, { key })!;
  }
}
