import { describeCommand } from '../../../engine/api/core/pod/descriptionText.ts';
import { standInText } from '../../../engine/api/core/pod/standIn.ts';
import { cloudOf } from '../../../engine/api/helpers/cloudOf.ts';
import type { OriginComputer, OriginNode, PullSecret } from '../../../protocol/imageOrigin.ts';
import type { Worded } from '../../../protocol/problems.ts';
import type { ImagePlaces } from '../../read/Internals.ts';
import { policyIn } from '../image/podImage.ts';
import type { SecretLookup } from '../image/pullSecret.ts';
import { pullSecretOf, workingSecretOf } from '../image/pullSecret.ts';
import { loadImage, setField, showPod, typeLine, useValue } from './actions.ts';
import type { Action, Fault } from './Rule.ts';
import { code, plain } from './wording.ts';
import type { PodContainer, TemplateContainer, WorkloadSubject } from './WorkloadSubject.ts';
import type { PodSpec } from '../../../engine/api/core/pod/fields.ts';

/** The cause of a failed pull, with its fix if it has one of its own. */
export type PullFault = Pick<Fault, 'says' | 'action' | 'other'>;

/** A container that cannot get its image. */
export interface FailedPull extends PodContainer {
  readonly image: string;
  readonly isNever: boolean;
}

/** Returns the sentence for an image that the node lacks and may not pull. */
export function neverPulled(image: string): Worded {
  return {
    en: `**The image ${code(image)} is not on the node,** and the pull policy is Never.`,
    ko: `**노드에 ${code(image)}[이/가] 없는데** 이미지 풀 정책이 Never입니다.`,
  };
}

function secretError(secret: Exclude<PullSecret, { state: 'none' }>, host: string): Worded {
  const name = `Secret ${code(secret.name)}`;
  switch (secret.state) {
    case 'otherNamespace':
      return {
        en: `The ${name} is in another namespace, ${code(secret.namespace)}.`,
        ko: `${name}[은/는] 다른 네임스페이스인 ${code(secret.namespace)}에 있습니다.`,
      };
    case 'otherRegistry':
      return {
        en: `The ${name} has no credentials for ${code(host)}.`,
        ko: `${name}에는 ${code(host)}의 인증 정보가 없습니다.`,
      };
    case 'wrongType':
      return {
        en: `The ${name} is not a \`docker-registry\` Secret.`,
        ko: `${name}[은/는] \`docker-registry\` 타입이 아닙니다.`,
      };
    default:
      return { en: `The ${name} does not exist.`, ko: `${name}[이/가] 없습니다.` };
  }
}

function secretSentence(image: string, secret: PullSecret, host: string): Worded {
  const name = code(image);
  if (secret.state === 'none') {
    return {
      en: `**${name} cannot be pulled** without a Secret for its registry.`,
      ko: `레지스트리의 Secret이 없어 **${name}[을/를] 가져올 수 없습니다.**`,
    };
  }
  const { en, ko } = secretError(secret, host);
  return {
    en: `**${name} cannot be pulled.** ${en}`,
    ko: `**${name}[을/를] 가져올 수 없습니다.** ${ko}`,
  };
}

function useSecret(w: WorkloadSubject, secret: PullSecret, name: string): Action | undefined {
  if (!w.takesEdits) return undefined;
  const wrong = secret.state === 'misnamed' ? secret.name : undefined;
  const kept = (w.spec.imagePullSecrets ?? []).filter((listed) => listed.name !== wrong);
  const button = { en: `Use the Secret ${plain(name)}`, ko: `Secret ${plain(name)} 사용하기` };
  return setField(button, w.key, [...w.field, 'imagePullSecrets'], [...kept, { name }]);
}

const NODE_IDENTITIES = {
  EKS: { en: 'IAM role', ko: 'IAM 역할로' },
  GKE: { en: 'service account', ko: '서비스 계정으로' },
  AKS: { en: 'managed identity', ko: '관리 ID로' },
};

/** A cloud's registry needs no Secret in the same cloud, so the manifest may be right. */
function cloudFault({ evidence }: WorkloadSubject, image: string): PullFault | undefined {
  const cloud = cloudOf(image);
  if (!cloud) return undefined;
  const { en, ko } = NODE_IDENTITIES[cloud];
  const line = describeCommand(image, `${evidence.describedImage(image) ?? ''} pull=node`);
  const command = `\`${plain(line, Infinity)}\``;
  const says = {
    en: `**These nodes have no access to the registry.** On ${cloud}, nodes can pull with their ${en}, but other clusters need a Secret. To assume ${cloud}, run: ${command}`,
    ko: `**이 클러스터의 노드에는 레지스트리 접근 권한이 없습니다.** ${cloud}에서는 노드의 ${ko} 이미지를 가져올 수 있지만, 다른 클러스터에서는 Secret이 필요합니다. ${cloud} 환경으로 가정하려면 ${command} 명령을 실행하세요.`,
  };
  return {
    says,
    action: typeLine({ en: `Assume ${cloud}`, ko: `${cloud} 환경으로 가정하기` }, line),
  };
}

function secretFault(
  w: WorkloadSubject,
  { image, pod }: Pick<FailedPull, 'image' | 'pod'>,
  host: string,
) {
  const { evidence, namespace } = w;
  const secrets: SecretLookup = {
    namespace,
    own: evidence.list('Secret', namespace),
    named: (name) => evidence.tagged(`secret ${name}`),
  };
  const secret = pullSecretOf(image, pod.spec!, secrets);
  if (secret.state === 'valid') return undefined;
  const ofCloud = secret.state === 'none' && !secret.usable && cloudFault(w, image);
  if (ofCloud) return ofCloud;
  const { name, create } = workingSecretOf(image, secret, secrets);
  const action =
    typeLine({ en: 'Create a Secret', ko: 'Secret 만들기' }, create) ?? useSecret(w, secret, name);
  const isAbsent = ['missing', 'misnamed', 'otherNamespace'].includes(secret.state);
  const other = isAbsent && 'name' in secret ? w.keyOf('Secret', secret.name) : '';
  return { says: secretSentence(image, secret, host), action, other };
}

function publish(computer: OriginComputer | undefined): Action | undefined {
  const button = { en: 'Push the image', ko: '이미지 푸시하기' };
  return typeLine(button, computer?.commands.push) ?? loadImage(computer);
}

function missingFault(image: string, { computer, registry }: ImagePlaces): PullFault {
  const name = code(image);
  if (registry.state === 'unreachable') {
    const says = {
      en: `**${name} cannot be pulled** because no registry is running at ${code(registry.host)}.`,
      ko: `${code(registry.host)}에서 실행 중인 레지스트리가 없어 **${name}[을/를] 가져올 수 없습니다.**`,
    };
    return { says, action: loadImage(computer) };
  }
  if (computer?.digest && registry.state === 'missing' && !image.includes('@')) {
    const says = {
      en: `**The image ${name} is on your computer, but not in the registry.**`,
      ko: `**${name}[은/는] 내 컴퓨터에는 있지만 레지스트리에는 없습니다.**`,
    };
    return { says, action: publish(computer) };
  }
  if (computer && registry.state === 'missing' && !image.includes('@')) {
    const line = code(`image set ${image} tag=exists`);
    const says = {
      en: `**The image ${name} is not in the registry** or on your computer. Build it, or run ${line} for a stand-in.`,
      ko: `**레지스트리에도 내 컴퓨터에도 ${name}[이/가] 없습니다.** 빌드하거나, ${line} 명령으로 대체 프로그램을 쓰세요.`,
    };
    return { says };
  }
  const says = {
    en: `**The image ${name} is not in the registry.**`,
    ko: `**레지스트리에 ${name}[이/가] 없습니다.**`,
  };
  return { says };
}

function alwaysFault(
  w: WorkloadSubject,
  { image, field }: Pick<FailedPull, 'image' | 'field'>,
): PullFault {
  const says = {
    en: `**The node has ${code(image)}, but the pull policy is Always,** and the registry does not have it.`,
    ko: `**노드에 ${code(image)}[이/가] 있지만 이미지 풀 정책이 Always이고,** 레지스트리에는 이 이미지가 없습니다.`,
  };
  const policy = w.takesEdits ? 'IfNotPresent' : undefined;
  return { says, action: useValue(w.key, [[...field, 'imagePullPolicy']], policy) };
}

function waitingFault({ image, pod }: FailedPull): PullFault {
  const says = {
    en: `**The image ${code(image)} is available now.** The kubelet is waiting to try again.`,
    ko: `**이제 ${code(image)}[을/를] 사용할 수 있습니다.** kubelet이 다음 시도를 기다리고 있습니다.`,
  };
  return { says, action: showPod(pod) };
}

/** Returns what keeps a Pod from an image. `cache` is the copy on its node. */
function obstacle(
  w: WorkloadSubject,
  pull: Omit<FailedPull, 'status'>,
  cache: OriginNode['cache'],
): PullFault | undefined {
  const { image, pod, name, isNever } = pull;
  const places = w.evidence.imagePlaces(image, standInText(pod.metadata?.annotations, name));
  if (!places) return undefined;
  const { registry, computer } = places;
  const isAlways = policyIn(pod, name) === 'Always';
  if (isNever && !cache) return { says: neverPulled(image), action: loadImage(computer) };
  if (!registry.digest && cache?.isLoaded && isAlways) return alwaysFault(w, pull);
  if (!registry.digest && (!cache || isAlways)) return missingFault(image, places);
  const needsSecret = registry.isPrivate && (isAlways || !cache?.isLoaded);
  return needsSecret ? secretFault(w, pull, registry.host) : undefined;
}

/** Returns what keeps a simulated node from an image now, which its Events do not always tell. */
export function pullFault(w: WorkloadSubject, failed: FailedPull): PullFault | undefined {
  const { image, pod } = failed;
  const fault = obstacle(w, failed, w.evidence.cachedImage(pod, image));
  return fault ?? (w.evidence.isPullExplained(pod, image) ? waitingFault(failed) : undefined);
}

/** Returns what would keep a workload's next Pod from an image on every node. */
export function nextPullFault(w: WorkloadSubject, c: TemplateContainer): PullFault | undefined {
  const { evidence, spec } = w;
  const { image = '', imagePullPolicy } = c.container;
  // Admission gives a Pod without pull Secrets those of its ServiceAccount.
  const { imagePullSecrets = [] } = spec.imagePullSecrets?.length
    ? spec
    : (evidence.get<Pick<PodSpec, 'imagePullSecrets'>>(w.account) ?? {});
  const pod = { ...w.nextPod, spec: { ...spec, imagePullSecrets } };
  const pull = { ...c, pod, image, isNever: imagePullPolicy === 'Never' };
  if (!obstacle(w, pull, undefined)) return undefined;
  const copies = evidence
    .nodes()
    .flatMap(
      (node) => evidence.cachedImage({ spec: { nodeName: node.metadata!.name! } }, image) ?? [],
    );
  return obstacle(w, pull, copies.find((copy) => copy.isLoaded) ?? copies[0]);
}
