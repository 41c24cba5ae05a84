import { isServedProvisioner } from '../../../../engine/api/storage/provisioners.ts';
import type { PersistentVolume } from '../../../../engine/api/core/persistentvolume/fields.ts';
import { selectorText } from '../../../../engine/api/helpers/labelSelector.ts';
import { defaultStorageClassOf } from '../../../../engine/api/storage/storageclass/defaultStorageClassOf.ts';
import type { StorageClass } from '../../../../engine/api/storage/storageclass/fields.ts';
import { classOfClaim, classOfVolume } from '../../../../engine/scheduler/framework/claims.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import type { Action, Rule, Subjects } from '../Rule.ts';
import { timeOf, writtenAt } from '../times.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';
import type { WorkloadObject, WorkloadSubject } from '../WorkloadSubject.ts';
import { conditionOf, workloadSubjects } from '../WorkloadSubject.ts';

type Claim = Subjects['claim'];

/** The volume controller looks at waiting claims every 15 s. */
const RESYNC_S = 16;

/** The time that a provisioner has to report that it works. */
const PROVISIONER_S = 20;

const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

function usersOf({ evidence, namespace, key }: Claim): readonly WorkloadSubject[] {
  return workloadSubjects(evidence, namespace).filter((w) => w.claims().includes(key));
}

function noVolume({ object, evidence }: Claim): Worded {
  const { spec } = object;
  const labels = spec?.selector ? [code(selectorText(spec.selector))] : [];
  const wanted = [
    spec?.resources?.requests?.['storage'],
    ...(spec?.accessModes ?? []),
    ...labels,
  ].join(', ');
  const name = spec?.volumeName ? ` ${code(spec.volumeName)}` : '';
  const [en, ko] =
    evidence.isReal && name === '' && classOfClaim(object) === ''
      ? [
          ' The claim has no StorageClass, so create the volume manually.',
          ' StorageClass가 없으면 자동으로 만들어지지 않으니 직접 만드세요.',
        ]
      : ['', ''];
  return {
    en: `**No available PersistentVolume${name} matches** ${wanted}.${en}`,
    ko: `${wanted}에 맞는 **사용 가능한 PersistentVolume${name ? `${name}[이/가]` : '이'} 없습니다.**${ko}`,
  };
}

interface Reason {
  readonly says: Worded;
  readonly ofClass?: true;
}

function noClass(name: string): Reason {
  const says = {
    en: `**There is no StorageClass ${code(name)}.**`,
    ko: `**StorageClass ${code(name)}[이/가] 없습니다.**`,
  };
  return { says, ofClass: true };
}

function noProvisioner(name: string, provisioner: string): Reason {
  const says = {
    en: `**The StorageClass ${code(name)} cannot create volumes** without the provisioner ${code(provisioner)}.`,
    ko: `**${code(name)} 클래스의 볼륨을 만들 수 없습니다.** ${code(provisioner)}[이/가] 필요합니다.`,
  };
  return { says, ofClass: true };
}

/** Returns what the Events of a real cluster say of a waiting claim. */
function reportedReason(claim: Claim): Reason | undefined {
  const { evidence, object } = claim;
  const name = classOfClaim(object);
  const [{ message = '' } = {}] = evidence.events(object, 'ProvisioningFailed');
  if (message.endsWith(`"${name}" not found`)) return noClass(name);
  if (message !== '') {
    const why = plain(message.replace(/^failed to provision volume with [^:]*: /, ''), MESSAGE_MAX);
    return {
      says: {
        en: `**A volume cannot be provisioned for this claim:** ${why}`,
        ko: `**이 클레임의 볼륨을 만들지 못합니다.** ${why}`,
      },
    };
  }
  if (evidence.events(object, 'FailedBinding').length > 0) return { says: noVolume(claim) };
  const [asked] = evidence.events(object, 'ExternalProvisioning');
  if (!asked || evidence.events(object, 'Provisioning').length > 0) return undefined;
  const provisioner = object.metadata?.annotations?.['volume.kubernetes.io/storage-provisioner'];
  const since = timeOf(asked.firstTimestamp ?? asked.metadata?.creationTimestamp);
  return evidence.hasPassed(since, PROVISIONER_S)
    ? noProvisioner(name, provisioner ?? '')
    : undefined;
}

/** Returns why a waiting claim will not get a volume; undefined if it may still get one. */
function reasonOf(claim: Claim): Reason | undefined {
  const { evidence, object } = claim;
  if (evidence.hides('StorageClass') || evidence.hides('PersistentVolume'))
    return reportedReason(claim);
  const name = classOfClaim(object);
  const storageClass = evidence.get<StorageClass>(`StorageClass/${name}`);
  const { provisioner = '', volumeBindingMode } = storageClass ?? {};
  const volumes = evidence
    .list<PersistentVolume>('PersistentVolume')
    .filter((v) => classOfVolume(v) === name);
  if (
    volumes.some((v) => v.status?.phase !== 'Bound' && !evidence.hasPassed(writtenAt(v), RESYNC_S))
  )
    return undefined;
  if (object.spec?.volumeName || name === '' || (!storageClass && volumes.length > 0))
    return { says: noVolume(claim) };
  if (!storageClass) return noClass(name);
  if (evidence.isReal && provisioner !== NO_PROVISIONER) return reportedReason(claim);
  if (isServedProvisioner(provisioner)) {
    const failed = evidence.events(object, 'ProvisioningFailed');
    return failed.some((e) => e.message?.startsWith('failed to provision'))
      ? { says: noVolume(claim) }
      : undefined;
  }
  const isSelected =
    object.metadata?.annotations?.['volume.kubernetes.io/selected-node'] !== undefined;
  const isAwaited = (): boolean =>
    usersOf(claim).some((w) =>
      w.pods.some((p) =>
        conditionOf(p, 'PodScheduled', 'False')?.message?.includes('volumes to bind'),
      ),
    );
  if (volumeBindingMode === 'WaitForFirstConsumer' && !isSelected && !isAwaited()) return undefined;
  return provisioner === NO_PROVISIONER
    ? { says: noVolume(claim) }
    : noProvisioner(name, provisioner);
}

function useDefault({ evidence, key, object }: Claim, path: FieldPath): Action | undefined {
  const isInField = object.spec?.storageClassName === classOfClaim(object);
  if (evidence.hides('StorageClass')) return undefined;
  if (!isInField || object.spec?.selector || !defaultStorageClassOf(evidence.list('StorageClass')))
    return undefined;
  const remedy = {
    do: 'edit',
    object: key,
    edits: [{ op: 'remove', path }],
    recreate: true,
  } as const;
  return { button: { en: 'Use the default', ko: '기본값 사용하기' }, remedy };
}

/** Returns the StatefulSet that has made a claim, and the index of its template. */
function templateOf({ evidence, namespace, name }: Claim) {
  type StatefulSet = WorkloadObject & { spec?: { volumeClaimTemplates?: WorkloadObject[] } };
  for (const set of evidence.list<StatefulSet>('StatefulSet', namespace)) {
    const index = (set.spec?.volumeClaimTemplates ?? []).findIndex(
      (t) => `${t.metadata?.name}-${set.metadata?.name}` === name.replace(/-\d+$/, ''),
    );
    if (index >= 0) return { object: objectKey(set), at: ['spec', 'volumeClaimTemplates', index] };
  }
  return undefined;
}

export const claimCannotBind: Rule<'claim'> = {
  id: 'claim-cannot-bind',
  of: 'claim',
  find(claim) {
    const { says, ofClass } = (claim.object.status?.phase === 'Pending' && reasonOf(claim)) || {};
    if (!says) return [];
    const users = usersOf(claim);
    const { object = claim.key, at = [] } = templateOf(claim) ?? {};
    const field = [...at, 'spec', ofClass ? 'storageClassName' : 'resources'];
    const action = ofClass && object === claim.key ? useDefault(claim, field) : undefined;
    const [pods, breaks] = [users.flatMap((w) => w.pods), users.map((w) => w.key)];
    return [{ object, field, says, action, other: users[0]?.key ?? '', pods, breaks }];
  },
};
