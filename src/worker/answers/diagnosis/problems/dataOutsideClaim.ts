import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { isMistyped } from '../../../../engine/api/helpers/isSlip.ts';
import { uidOnNode } from '../../../../engine/api/core/pod/mirror.ts';
import { templateOf } from '../../../../engine/api/helpers/podTemplate.ts';
import { kindOfSource } from '../../../../engine/api/helpers/storageKinds.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { absolutePath, isWithin } from '../../../../engine/shell/paths.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { containersOf } from '../../../../engine/kubelet/podSpec.ts';
import type { UnmountedData } from '../../../../engine/runtime/programs/unmountedData.ts';
import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { dataBesideClaim } from '../../storage/storageLines.ts';
import { bindingOf, claimKeyOf } from '../../storage/StorageLookup.ts';
import { useValue } from '../actions.ts';
import type { Action, Fault, Rule } from '../Rule.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';
import { code } from '../wording.ts';
import type { TemplateContainer, WorkloadSubject } from '../WorkloadSubject.ts';

/** Words of a path that name no purpose other than data. */
const GENERAL =
  /^(?:var|lib|opt|usr|share|local|mnt|srv|home|bitnami|data|db|database|storage|\d+)$/;
const DATABASE = /^(?:postgres(?:ql)?|pg(?:sql|data)?|mysql|mariadb|mongo(?:db)?|redis|valkey)$/;
const OF_CLAIM = /^(?:pvc?|claim|vol(?:ume)?|persistent|disk)$/;
const OTHER_PURPOSE =
  /backup|dump|archive|snapshot|restore|import|export|seed|conf|script|plugin|dashboard|shared|\b(?:logs?|wal|init|bak)\b/;

const wordsOf = (path: string): readonly string[] => path.toLowerCase().match(/[a-z\d]+/g) ?? [];

/** Any word that is not about the server or its data, such as `backup`, shows another purpose. */
function isMeantFor({ path, isDatabase }: UnmountedData, mountPath: string): boolean {
  const telling = wordsOf(mountPath).filter((word) => !GENERAL.test(word));
  const isOfServer = (word: string): boolean =>
    (isDatabase && DATABASE.test(word)) || wordsOf(path).some((own) => isMistyped(word, own));
  return (isDatabase || telling.length > 0) && telling.every(isOfServer);
}

function mayBeSecret(
  { isDefault, path }: UnmountedData,
  { container }: TemplateContainer,
): boolean {
  const written = JSON.stringify(container);
  return !isDefault && !written.includes(path) && written.includes('"secret');
}

function moveMount(
  w: WorkloadSubject,
  mount: FieldPath,
  path: string,
  needsSubPath: boolean,
): Action | undefined {
  if (!w.replacesPods && w.kind !== 'StatefulSet') return undefined;
  const action = useValue(w.key, [[...mount, 'mountPath']], path)!;
  if (!needsSubPath || action.remedy.do !== 'edit') return action;
  const subPath = { op: 'set', path: [...mount, 'subPath'], value: 'data' } as const;
  return { ...action, remedy: { ...action.remedy, edits: [...action.remedy.edits, subPath] } };
}

function misplaced(
  claim: string,
  mountPath: string,
  data: UnmountedData,
  isCovered: boolean,
): Worded {
  const en = `The claim ${code(claim)} is mounted at ${code(mountPath)}`;
  const ko = `PVC ${code(claim)}[은/는] ${code(mountPath)}에 마운트되어 있는데`;
  const loss = '컨테이너가 재시작되면 데이터가 사라집니다.';
  return isCovered
    ? {
        en: `**${en}, but the image's own volume covers ${code(data.mountPath)}.** The data is lost when the container restarts.`,
        ko: `**${ko}, 이미지가 선언한 볼륨이 ${code(data.mountPath)}[을/를] 가립니다.** ${loss}`,
      }
    : {
        en: `**${en}, but the data is in ${code(data.path)}.** It is lost when the container restarts.`,
        ko: `**${ko}, 데이터는 ${code(data.path)}에 저장됩니다.** ${loss}`,
      };
}

function misplacedClaims(w: WorkloadSubject, pod: Pod, c: TemplateContainer): readonly Fault[] {
  const { container, name, field } = c;
  const data = dataBesideClaim(w.evidence, pod, name);
  if (!data || mayBeSecret(data, c)) return [];
  return (container.volumeMounts ?? []).flatMap(
    ({ name: volume, mountPath = '', subPath = '', subPathExpr, readOnly }, i) => {
      const source = pod.spec?.volumes?.find((each) => each.name === volume);
      if (!source?.persistentVolumeClaim || source.persistentVolumeClaim.readOnly || readOnly)
        return [];
      const storage = claimKeyOf(pod, source);
      const claim = parseKey(storage).name;
      const uses = containersOf(pod).flatMap(({ volumeMounts = [] }) =>
        volumeMounts.filter((each) => each.name === volume),
      );
      const isCovered = isWithin(data.path, absolutePath('/', mountPath));
      const isMeant = isCovered || (uses.length === 1 && isMeantFor(data, mountPath));
      if (
        !isMeant ||
        !uses.some((use) => use.mountPath === mountPath) ||
        OTHER_PURPOSE.test([volume, claim, subPath, mountPath].join())
      )
        return [];
      const mount = [...field, 'volumeMounts', i];
      // A new database needs an empty directory, without `lost+found` or a former mount point.
      const hasEntries =
        isCovered || kindOfSource(bindingOf(w.evidence, storage).volume?.spec) === 'disk';
      const needsSubPath =
        data.isDatabase && data.path === data.mountPath && hasEntries && !subPath && !subPathExpr;
      return {
        field: [...mount, 'mountPath'],
        value: mountPath,
        says: misplaced(claim, mountPath, data, isCovered),
        action: moveMount(w, mount, data.mountPath, needsSubPath),
        symptom: kubectlFor(
          w.key,
          `exec ${kubectlName(w.key)} -c ${name}`,
          `ls -la ${shellWord(mountPath)}`,
        ),
        other: storage,
        storage,
        breaks: [],
      };
    },
  );
}

/** Returns the claims among a Pod's volumes that none of its containers uses. */
function idleClaims(w: WorkloadSubject, { spec }: Pod): readonly string[] {
  return (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) => {
    const isUsed = ({ container: { volumeMounts = [], volumeDevices = [] } }: TemplateContainer) =>
      [...volumeMounts, ...volumeDevices].some((use) => use.name === name);
    return !persistentVolumeClaim || w.containers.some(isUsed)
      ? []
      : (persistentVolumeClaim.claimName ?? []);
  });
}

/** Returns the claims that nothing refers to, and whose names fit a database. */
function forgottenClaims(w: WorkloadSubject, image = ''): readonly string[] {
  const server = wordsOf(image).find((word) => DATABASE.test(word));
  if (!server || w.isByHand) return [];
  const { evidence, namespace } = w;
  const isOwn = (word: string) => word.startsWith(server) || wordsOf(w.name).includes(word);
  const fits = (claim: string): boolean => {
    const telling = wordsOf(claim).filter((word) => !GENERAL.test(word) && !OF_CLAIM.test(word));
    // A cache often has no volume on purpose, and a StatefulSet leaves its numbered claims behind.
    const mayBeOthers =
      (telling.length === 0 && /redis|valkey/.test(server)) || /-\d+$/.test(claim);
    return !mayBeOthers && telling.every(isOwn);
  };
  const isNamed = (claim: string): boolean =>
    evidence.podsUsing(w.keyOf('PersistentVolumeClaim', claim)).length > 0 ||
    evidence
      .workloads<KubeObject>(namespace)
      .flatMap((other) => templateOf(other)?.spec?.volumes ?? [])
      .some((volume) => volume.persistentVolumeClaim?.claimName === claim);
  return evidence
    .list<KubeObject>('PersistentVolumeClaim', namespace)
    .flatMap(({ metadata }) => (metadata?.deletionTimestamp ? [] : (metadata?.name ?? [])))
    .filter((claim) => fits(claim) && !isNamed(claim));
}

function unmountedClaim(w: WorkloadSubject, pod: Pod, c: TemplateContainer): Fault | [] {
  const claim = [...idleClaims(w, pod), ...forgottenClaims(w, c.container.image)].find(
    (name) => !OTHER_PURPOSE.test(name),
  );
  const node = pod.spec?.nodeName ?? '';
  const data = claim && w.evidence.storageOn(node)?.unmountedData(node, uidOnNode(pod), c.name);
  if (!data || mayBeSecret(data, c)) return [];
  const [storage, path] = [w.keyOf('PersistentVolumeClaim', claim), code(data.path)];
  const [en, ko] =
    w.pods.length > 1
      ? [
          `Each replica has its own data in ${path}, and loses it`,
          `레플리카마다 ${path}에 데이터를 따로 저장하며`,
        ]
      : [`The data in ${path} is lost`, `데이터는 ${path}에 저장되며`];
  return {
    field: [...c.field, 'volumeMounts'],
    says: {
      en: `**${w.name} does not mount the claim ${code(claim)}.** ${en} when the container restarts.`,
      ko: `**${w.name}[이/가] PVC ${code(claim)}[을/를] 마운트하지 않습니다.** ${ko}, 컨테이너가 재시작되면 사라집니다.`,
    },
    symptom: kubectlFor(w.key, `describe ${kubectlName(w.key)}`),
    other: storage,
    storage: w.key,
    breaks: [],
  };
}

export const dataOutsideClaim: Rule<'workload'> = {
  id: 'data-outside-claim',
  of: 'workload',
  tone: 'amber',
  find(w) {
    const pod = !w.isJob && w.pods.find(({ status }) => status?.phase === 'Running');
    return pod
      ? w.containers.flatMap((c) => misplacedClaims(w, pod, c)[0] ?? unmountedClaim(w, pod, c))
      : [];
  },
};
