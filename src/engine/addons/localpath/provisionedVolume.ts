import type { Node } from '../../api/core/node/fields.ts';
import type { PersistentVolume } from '../../api/core/persistentvolume/fields.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistentvolumeclaim/fields.ts';
import { kindOfProvisioner, servingProvisioner } from '../../api/helpers/storageKinds.ts';
import { sizeOfClaim } from '../../api/helpers/volumeFit.ts';
import { ZONE_LABEL } from '../../api/machines.ts';
import { HOSTNAME_LABEL } from '../../api/nodes/wantedNode.ts';
import {
  isRemoteProvisioner,
  isStorageDriver,
  PROVISIONED_BY,
  PROVISIONER,
} from '../../api/storage/provisioners.ts';
import type { StorageClass } from '../../api/storage/storageclass/fields.ts';

const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

/** A real nfs-subdir provisioner reads its server from the environment of its Pod. */
const NFS_SERVER = 'nfs.kubarium.internal';

function onlyOn(key: string, value: string | undefined) {
  if (value === undefined) return {};
  const matchExpressions = [{ key, operator: 'In', values: [value] }];
  return { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } };
}

/** Returns the zone of the node that the scheduler chose, or else any that the class allows. */
function zoneFor(
  claim: PersistentVolumeClaim,
  { allowedTopologies = [] }: StorageClass,
  nodes: readonly Node[],
): string | undefined {
  const { annotations, uid = '' } = claim.metadata ?? {};
  const selected = nodes.find((node) => node.metadata?.name === annotations?.[SELECTED_NODE]);
  if (selected) return selected.metadata?.labels?.[ZONE_LABEL];
  const present = nodes
    .filter(
      ({ metadata }) => metadata?.labels?.['node-role.kubernetes.io/control-plane'] === undefined,
    )
    .flatMap(({ metadata }) => metadata?.labels?.[ZONE_LABEL] ?? []);
  const allowed = allowedTopologies
    .flatMap((term) => term.matchLabelExpressions ?? [])
    .flatMap(({ key, values = [] }) => (key?.endsWith('/zone') ? values : []));
  const zones = [...new Set(allowed.length > 0 ? allowed : present)];
  return zones[Number.parseInt(uid.slice(0, 8), 16) % zones.length];
}

/**
 * Older classes name the parameter `fsType`, in any case. The EBS driver formats with ext4 by default
 * (its `docs/parameters.md`), and the other disk drivers are assumed to.
 */
function fileSystemOf({ parameters = {} }: StorageClass): string {
  const name = Object.keys(parameters).find((key) => /(?:^|\/)fstype$/i.test(key));
  return parameters[name ?? ''] || 'ext4';
}

function sourceFor(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  nodes: readonly Node[],
) {
  const { name, namespace, uid, annotations } = claim.metadata ?? {};
  const driver = servingProvisioner(storageClass.provisioner ?? '');
  const kind = kindOfProvisioner(driver);
  if (isStorageDriver(driver)) {
    const zone = kind === 'disk' ? zoneFor(claim, storageClass, nodes) : undefined;
    const isFormatted = kind === 'disk' && claim.spec?.volumeMode !== 'Block';
    const format = isFormatted && { fsType: fileSystemOf(storageClass) };
    return { csi: { driver, ...format, volumeHandle: `pvc-${uid}` }, ...onlyOn(ZONE_LABEL, zone) };
  }
  if (kind === 'server')
    return { nfs: { server: NFS_SERVER, path: `/export/${namespace}-${name}-pvc-${uid}` } };
  const path = `/var/lib/local-path/pvc-${uid}_${namespace}_${name}`;
  return {
    hostPath: { path, type: 'DirectoryOrCreate' },
    ...onlyOn(HOSTNAME_LABEL, annotations?.[SELECTED_NODE]),
  };
}

/** Returns the name under which the provisioner works for a class, in Events and annotations. */
export function actingName(provisioner = ''): string {
  return isRemoteProvisioner(provisioner) ? servingProvisioner(provisioner) : PROVISIONER;
}

/** Returns the volume that a class creates for a claim. Only a disk depends on `nodes`. */
export function provisionedVolume(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  nodes: readonly Node[],
): PersistentVolume {
  const { name = '', namespace = '', uid = '' } = claim.metadata ?? {};
  const { provisioner = '', mountOptions } = storageClass;
  const annotations = { [PROVISIONED_BY]: actingName(provisioner) };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `pvc-${uid}`, annotations },
    spec: {
      accessModes: claim.spec?.accessModes ?? [],
      capacity: { storage: sizeOfClaim(claim) },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
      ...sourceFor(claim, storageClass, nodes),
      ...(mountOptions && isRemoteProvisioner(provisioner) && { mountOptions }),
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata?.name ?? '',
      volumeMode: claim.spec?.volumeMode ?? 'Filesystem',
    },
  } as PersistentVolume;
}
