import { PROVISIONED_BY } from '../../api/storage/provisioners.ts';
import type { PersistentVolume } from '../../api/core/persistentvolume/fields.ts';
import type { Volume } from '../../api/core/pod/containerFields.ts';
import { quantityValue } from '../../api/quantity.ts';
import { absolutePath } from '../../shell/paths.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { allocatableOf } from '../allocatable.ts';
import type { MachineFacts } from '../MachineFacts.ts';
import { podCgroupOf } from '../podCgroup.ts';
import { referenceKey } from '../references.ts';
import type { ContainerMount } from '../../runtime/files/ContainerMount.ts';
import { AREA } from '../../runtime/files/Disk.ts';
import type { VolumeSources } from './projection.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistentvolumeclaim/fields.ts';
import { claimOf, hasClaims } from '../../api/helpers/podClaims.ts';
import { kindOfSource } from '../../api/helpers/storageKinds.ts';
import { capacityOfClaim } from '../../api/storage/expansion.ts';

/** A Pod with the objects behind its volumes. */
type PodObjects = Pick<VolumeSources, 'pod' | 'fetched'>;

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
export function persistentVolumeOf(
  v: Volume,
  { pod, fetched }: PodObjects,
): PersistentVolume | undefined {
  const name = claimOf(pod, v)?.name ?? '';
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

/** Returns the key of the files of a PersistentVolume with this name, or of a Pod's hostPath or NFS volume. */
export function storageKey(
  source: NonNullable<PersistentVolume['spec']> | Volume,
  name = '',
): string {
  const { hostPath, local, nfs, csi } = source as NonNullable<PersistentVolume['spec']>;
  const folder = hostPath ?? local;
  if (folder) return hostKey(folder.path);
  return AREA.remote + (nfs ? nfs.server + keyPath(nfs.path) : (csi?.volumeHandle ?? name));
}

/** Returns the key in `Fetched` of a disk's claim, whose status has the size of the file system. */
export function diskClaimKey(claim: string | undefined): string {
  return `disk/${claim}`;
}

/** Returns the size of a disk's file system; 0 for other volumes. */
export function diskBytes(v: Volume, { pod, fetched }: PodObjects): number {
  const claim = fetched[diskClaimKey(claimOf(pod, v)?.name)];
  return claim ? quantityValue(capacityOfClaim(claim as PersistentVolumeClaim)) : 0;
}

/** Returns the volumes of a Pod that are disks. */
export function diskVolumesOf(objects: PodObjects): readonly Volume[] {
  if (!hasClaims(objects.pod)) return [];
  return objects.pod.spec!.volumes!.filter(
    (v) => kindOfSource(persistentVolumeOf(v, objects)?.spec) === 'disk',
  );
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

/** Returns whether a disk is formatted with ext2, ext3 or ext4. A provisioner records its choice. */
function hasExtFileSystem(volume: PersistentVolume): boolean {
  const { csi, awsElasticBlockStore, gcePersistentDisk, azureDisk } = volume.spec!;
  const { fsType } = csi ?? awsElasticBlockStore ?? gcePersistentDisk ?? azureDisk ?? {};
  return fsType ? /^ext/i.test(fsType) : !isProvisioned(volume);
}

/** Options of NFS and SMB that keep locks from the server. */
const LOCAL_LOCKS = /nolock|nobrl|local_lock=(?!none)/;

/** Returns where the files of a writable volume are stored. */
export function storageOf(
  v: Volume,
  { pod, fetched, facts }: VolumeSources,
): Omit<ContainerMount, 'path' | 'volume' | 'readOnly'> {
  const volume = persistentVolumeOf(v, { pod, fetched });
  const { spec, metadata } = volume ?? {};
  const { hostPath, nfs } = spec ?? v;
  const fsGroup = pod.spec?.securityContext?.fsGroup;
  const group = fsGroup === undefined ? {} : { group: fsGroup };
  if (hostPath) {
    const path = keyPath(hostPath.path);
    const mode = path === '/tmp' ? 0o1777 : isProvisioned(volume) ? 0o777 : 0o755;
    return { source: hostKey(path), mode, isFile: /^[^D]/.test(hostPath.type ?? '') };
  }
  if (spec || nfs) {
    const kind = kindOfSource(spec ?? v);
    const root = { source: storageKey(spec ?? v, metadata?.name), ...(!nfs && group) };
    if (kind === 'folder') return root;
    if (kind === 'disk') {
      const sizeBytes = diskBytes(v, { pod, fetched });
      const hasLostFound = hasExtFileSystem(volume!);
      return { ...root, ...(sizeBytes && { sizeBytes }), ...(hasLostFound && { hasLostFound }) };
    }
    const sharesLocks = kind === 'server' && !spec?.mountOptions?.some((o) => LOCAL_LOCKS.test(o));
    // Azure Files mounts with mode 0777 (`defaultDirMode`), and EFS uses the identity of its access
    // point (its `docs/parameters.md`).
    return { ...root, mode: 0o777, isOwnerUnknown: true, ...(sharesLocks && { sharesLocks }) };
  }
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
