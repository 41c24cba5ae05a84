import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { selectorText } from '../../../../engine/api/helpers/labelSelector.ts';
import { allowsSeveralNodes } from '../../../../engine/api/helpers/storageKinds.ts';
import type { VolumeTest } from '../../../../engine/api/helpers/volumeFit.ts';
import { classOfClaim } from '../../../../engine/api/helpers/volumeFit.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import type { BoardRow, ClaimBoard, Provisioning } from '../../../../protocol/storage.ts';
import { judgedAs } from '../../rulings/Judged.ts';
import { reportedPlacement } from '../../rulings/messages.ts';
import { claimBoard } from '../../storage/claimBoard.ts';
import { consumerOf } from '../../storage/provisioning.ts';
import { liveUsers, storageClassOf } from '../../storage/StorageLookup.ts';
import type { Action, Rule, Subjects } from '../Rule.ts';
import { affectedBy, claimField } from '../storage/claimField.ts';
import { claimFix } from '../storage/claimFix.ts';
import { timeOf } from '../times.ts';
import { MESSAGE_MAX, code, plain } from '../wording.ts';

type Claim = Subjects['claim'];

/** The time that a provisioner has to report that it works. */
const PROVISIONER_S = 20;

/** A sentence says of this many volumes why they do not fit. */
const VOLUMES_MAX = 4;

const CLASS = ['storageClassName'];

/** The field of a claim's spec behind each test. */
const FIELDS: Readonly<Record<VolumeTest, FieldPath>> = {
  status: ['resources'],
  class: CLASS,
  access: ['accessModes'],
  size: ['resources', 'requests', 'storage'],
  selector: ['selector'],
  volumeMode: ['volumeMode'],
  attributes: ['volumeAttributesClassName'],
  volumeName: ['volumeName'],
  node: CLASS,
};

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
  /** In the claim's spec; the default is `resources`. */
  readonly at?: FieldPath;
  readonly action?: Action | undefined;
}

function noClass(name: string): Reason {
  const says = {
    en: `**There is no StorageClass ${code(name)}.**`,
    ko: `**StorageClass ${code(name)}[이/가] 없습니다.**`,
  };
  return { says, at: CLASS };
}

function noProvisioner(name: string, provisioner: string): Reason {
  const says = {
    en: `**The StorageClass ${code(name)} cannot create volumes** without the provisioner ${code(provisioner)}.`,
    ko: `**${code(name)} 클래스의 볼륨을 만들 수 없습니다.** ${code(provisioner)}[이/가] 필요합니다.`,
  };
  return { says, at: CLASS };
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

/** Returns the volumes that a claim may have been written for. */
function meantRows({ rows, provisioning: { verdict } }: ClaimBoard): readonly BoardRow[] {
  const passes = (row: BoardRow, test: VolumeTest) =>
    row.failures.every((failure) => failure.test !== test);
  const named = rows.filter((row) => passes(row, 'volumeName'));
  if (verdict === 'namesVolume' && named.length > 0) return named;
  const isStatic = ['noClass', 'manualClass', 'namesVolume', 'classMissing', 'selector'].includes(
    verdict,
  );
  const own = rows.filter(
    (row) => passes(row, 'class') && !(row.volume.isProvisioned && row.volume.phase === 'Bound'),
  );
  const isNear = (row: BoardRow): boolean =>
    row.volume.phase !== 'Bound' &&
    (verdict !== 'classMissing' || own.length > 0 || row.failures.length === 1);
  return isStatic ? rows.filter((row) => own.includes(row) || isNear(row)) : [];
}

function misfits(claim: Claim, rows: readonly BoardRow[]): Reason {
  const lead = noVolume(claim);
  const say = (language: keyof Worded, separator: string): string =>
    rows.slice(0, VOLUMES_MAX).reduce((text, { volume, failures }) => {
      const reasons = failures.map(({ says }) => plain(says[language]));
      return `${text} ${code(volume.name)}: ${reasons.join(separator)}.`;
    }, lead[language]);
  return {
    says: { en: say('en', ', '), ko: say('ko', '. ') },
    at: FIELDS[rows[0]?.failures[0]?.test ?? 'status'],
  };
}

/** Returns why a claim's class creates no volume. */
function classReason(claim: Claim, verdict: Provisioning): Reason | undefined {
  const { evidence, object } = claim;
  const name = classOfClaim(object);
  const modes = object.spec?.accessModes?.filter((mode) => allowsSeveralNodes([mode])).join(', ');
  const reason = (at: FieldPath, en: string, ko: string): Reason => ({
    at,
    says: { en: `**The StorageClass ${code(name)} ${en}`, ko: `**${code(name)} 클래스는 ${ko}` },
  });
  switch (verdict) {
    case 'classMissing':
      return noClass(name);
    case 'provisionerMissing':
      return noProvisioner(name, storageClassOf(evidence, object)?.provisioner ?? '');
    case 'accessMode':
      return reason(
        FIELDS.access,
        `does not support ${modes}.** Its disks attach to one node at a time.`,
        `${modes}[을/를] 지원하지 않습니다.** 디스크는 한 번에 한 노드에만 연결됩니다.`,
      );
    case 'selector':
      return reason(
        FIELDS.selector,
        'creates no volume for a claim with a selector.**',
        '셀렉터가 있는 PVC에는 볼륨을 만들어 주지 않습니다.**',
      );
    case 'topology':
      return reason(
        CLASS,
        'creates no volume where the Pod can run.** See its `allowedTopologies`.',
        'Pod가 갈 수 있는 노드에 볼륨을 만들지 못합니다.** `allowedTopologies`를 확인하세요.',
      );
    case 'bypassed':
      return reason(
        CLASS,
        'waits for the scheduler, which the Pod’s `nodeName` skips.** Use a `nodeSelector` instead.',
        '스케줄러를 기다리는데, Pod의 `nodeName`이 스케줄러를 건너뜁니다.** 대신 `nodeSelector`를 쓰세요.',
      );
    case 'failed':
    case 'unknown':
      return reportedReason(claim);
    default:
      return { says: noVolume(claim) };
  }
}

/** Returns whether the scheduler has not come to a claim yet, because its Pods fit nowhere for other reasons. */
function isPremature({ evidence, object }: Claim): boolean {
  const blamesVolumes = (pod: Pod) =>
    reportedPlacement(judgedAs(pod)).refusals.some(({ kind }) => kind === 'noVolume');
  return (
    consumerOf(evidence, object).state === 'present' &&
    !liveUsers(evidence, object).some(blamesVolumes)
  );
}

/** Returns why a waiting claim will not get a volume; undefined if it may still get one. */
function reasonOf(claim: Claim): Reason | undefined {
  const { evidence, object } = claim;
  if (evidence.hides('StorageClass') || evidence.hides('PersistentVolume'))
    return reportedReason(claim);
  const board = claimBoard(evidence, object);
  if (board.state === 'binding' || board.state === 'awaitsPod' || isPremature(claim))
    return undefined;
  const { verdict } = board.provisioning;
  const rows = meantRows(board);
  const reason = rows.length > 0 ? misfits(claim, rows) : classReason(claim, verdict);
  return reason && { ...reason, action: claimFix(claim, rows, verdict) };
}

export const claimCannotBind: Rule<'claim'> = {
  id: 'claim-cannot-bind',
  of: 'claim',
  find(claim) {
    const reason = claim.object.status?.phase === 'Pending' && reasonOf(claim);
    if (!reason) return [];
    const { says, at = ['resources'], action } = reason;
    return [{ ...claimField(claim, at), says, action, ...affectedBy(claim) }];
  },
};
