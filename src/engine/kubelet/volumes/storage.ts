import { PROVISIONED_BY } from '../../api/storage/provisioners.ts';
import type { PersistentVolume } from '../../api/core/persistentvolume/fields.ts';
import type { Volume } from '../../api/core/pod/containerFields.ts';
import { quantityValue } from '../../api/quantity.ts';
import { absolutePath } from '../../shell/paths.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { allocatableOf } from '../allocatable.ts';
import type { MachineFacts } from '../MachineFacts.ts';
import { podCgroupOf } from '../podCgroup.ts';
import type { Fetched } from '../references.ts';
import { referenceKey } from '../references.ts';
import type { ContainerMount } from '../../runtime/files/ContainerMount.ts';
import { AREA } from '../../runtime/files/Disk.ts';
import type { VolumeSources } from './projection.ts';

/** Sources of volumes that need a storage system with its driver. */
const DRIVERS = new Set(
  `awsElasticBlockStore azureDisk azureFile cephfs cinder csi fc flexVolume flocker gcePersistentDisk
  glusterfs iscsi photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos
  vsphereVolume`.split(/\s+/),
);

/** Returns the name of a volume's source if it needs a driver. */
export function driverOf(source: object | undefined): string | undefined {
  return Object.keys(source ?? {}).find((key) => DRIVERS.has(key));
}

/** Returns the PersistentVolume of a Pod's volume; it is stored under the key of its claim. */
export function persistentVolumeOf(v: Volume, fetched: Fetched): PersistentVolume | undefined {
  const name = v.persistentVolumeClaim?.claimName ?? '';
  return (fetched[referenceKey({ kind: 'persistentvolumeclaim', name })] ??
    undefined) as PersistentVolume;
}

function keyPath(path = ''): string {
  return absolutePath('/', path).replace(/^\/$/, '');
}

/** Returns the key of a node's path on its disk. */
export function hostKey(path: string | undefined): string {
  return AREA.host + keyPath(path);
}

/** Returns whether a provisioner has created a volume, and with it its directory. */
export function isProvisioned(volume: PersistentVolume | undefined): boolean {
  return volume?.metadata?.annotations?.[PROVISIONED_BY] !== undefined;
}

/** Returns the size of an emptyDir in memory. Models: pkg/volume/emptydir calculateEmptyDirMemorySize */
function tmpfsBytes({ emptyDir }: Volume, pod: Pod, facts: MachineFacts): number {
  const limits = [
    emptyDir?.sizeLimit,
    podCgroupOf(pod)?.limits?.['memory'],
    allocatableOf(facts).memory,
  ];
  return Math.min(...limits.map((limit) => quantityValue(limit) || Infinity));
}

/** Returns where the files of a writable volume are stored. */
export function storageOf(
  v: Volume,
  { pod, fetched, facts }: VolumeSources,
): Pick<ContainerMount, 'source' | 'mode' | 'isFile' | 'group' | 'inMemory' | 'sizeBytes'> {
  const volume = persistentVolumeOf(v, fetched);
  const { spec, metadata } = volume ?? {};
  const { hostPath, nfs } = spec ?? v;
  const fsGroup = pod.spec?.securityContext?.fsGroup;
  const group = fsGroup === undefined ? {} : { group: fsGroup };
  if (hostPath) {
    const path = keyPath(hostPath.path);
    const mode = path === '/tmp' ? 0o1777 : isProvisioned(volume) ? 0o777 : 0o755;
    return { source: AREA.host + path, mode, isFile: /^[^D]/.test(hostPath.type ?? '') };
  }
  if (nfs) return { source: AREA.remote + nfs.server + keyPath(nfs.path), mode: 0o777 };
  if (spec?.local) return { source: hostKey(spec.local.path), ...group };
  if (spec) return { source: AREA.remote + (spec.csi?.volumeHandle ?? metadata?.name), ...group };
  const source = `${AREA.pod}${pod.metadata?.uid}/${v.name}`;
  const inMemory = v.emptyDir?.medium === 'Memory';
  const sizeBytes = inMemory && tmpfsBytes(v, pod, facts);
  return {
    source,
    mode: inMemory ? 0o1777 : 0o777,
    inMemory,
    ...(sizeBytes && { sizeBytes }),
    ...group,
  };
}

/** Returns why an `emptyDir` cannot be set up. Nodes have no huge pages, so no Pod on them requests any. */
export function mediumError({ emptyDir }: Volume): string | undefined {
  const medium = emptyDir?.medium;
  if (!medium || medium === 'Memory') return undefined;
  return /^HugePages(-|$)/.test(medium)
    ? `medium ${medium}: hugePages storage requested, but there is no resource request for huge pages`
    : `unknown storage medium "${medium}"`;
}
