import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../../../engine/api/admissionregistration/webhookFields.ts';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { kindOfObject } from '../../../../engine/api/kinds.ts';
import { isAbout } from '../../../../engine/apiserver/admission/policyEvaluation.ts';
import type { Environment } from '../../../../engine/apiserver/Task.ts';
import { PATCH_NOT_ALLOWED } from '../../../../engine/apiserver/webhooks/parseAnswer.ts';
import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { webhookReason } from '../../rulings/messages.ts';
import { showObject, showPod, typeLine, useValue } from '../actions.ts';
import type { Evidence } from '../Evidence.ts';
import { isWebhookCalled } from '../isWebhookCalled.ts';
import { lastMessage } from '../refusal.ts';
import type { Action, Fault, Rule, Subjects } from '../Rule.ts';
import { ServiceSubject } from '../ServiceSubject.ts';
import { similarName } from '../similarName.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';
import { timeOf, writtenAt } from '../times.ts';
import { code, followedBy, MESSAGE_MAX, plain } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { conditionOf, isReady, workloadSubjects } from '../WorkloadSubject.ts';
import { atReplicas, stoppedBehind } from './serviceNoEndpoints.ts';

/** The time until the nodes have rules for a new Pod or a changed Service. */
const RULES_US = 2 * SECOND;

/** The cause of a timeout or the like may be gone, and only the next call would tell. */
const FAILURE_LASTS_S = 60;

/** A Pod that shows no error may take this long to become ready. */
const START_S = 60;

const CERTIFICATE_ERROR = /x509|root certificates/;

/** A webhook with its configuration, and its field there. */
interface Hook {
  readonly configuration: Subjects['webhooks'];
  readonly hook: MutatingWebhook;
  readonly field: FieldPath;
}

function because({ hook }: Hook, cause: Worded): Worded {
  const name = code(hook.name ?? '');
  const lead = {
    en: `**The API server cannot call the webhook ${name},** so it rejects the matching requests.`,
    ko: `**API 서버가 웹훅 ${name}[을/를] 호출하지 못해** 대상 요청을 모두 거부합니다.`,
  };
  return followedBy(lead, cause);
}

function removal({ configuration: { object, name } }: Hook): Action | undefined {
  return typeLine(
    { en: 'Delete the configuration', ko: '웹훅 설정 삭제하기' },
    `kubectl delete ${object.kind?.toLowerCase()} ${shellWord(name)}`,
  );
}

function serviceMissing(of: Hook): Fault {
  const { evidence, key, name: own, object } = of.configuration;
  const { namespace = '', name = '' } = of.hook.clientConfig?.service ?? {};
  const names = evidence.list('Service', namespace).map((o) => o.metadata?.name ?? '');
  const homes = evidence.servicesNamed(name).map((o) => o.metadata?.namespace ?? '');
  const meant = similarName(name, names);
  const home = meant ? undefined : similarName(namespace, homes);
  const field = [...of.field, 'clientConfig', 'service', home ? 'namespace' : 'name'];
  const service = code(`${namespace}/${name}`);
  const says = because(of, {
    en: `The ${object.kind} ${plain(own)} refers to the Service ${service}, which does not exist.`,
    ko: `${object.kind} ${plain(own)}[이/가] 가리키는 Service ${service}[이/가] 없습니다.`,
  });
  const action = useValue(key, [field], meant ?? home) ?? removal(of);
  const symptom = `kubectl get service ${shellWord(name)} -n ${shellWord(namespace)}`;
  return { field, says, action, symptom, identity: `${key} ${namespace}/${name}` };
}

/** Returns what all faults behind an existing Service share. Their causes have their own problems. */
function behind(of: Hook, service: ServiceSubject, cause: Worded): Fault {
  const field = [...of.field, 'clientConfig', 'service'];
  return { field, at: service.key, says: because(of, cause), breaks: [] };
}

function nothingSelected(of: Hook, service: ServiceSubject): Fault {
  const name = code(`${service.namespace}/${service.name}`);
  const cause = {
    en: `Its Service ${name} selects no Pods.`,
    ko: `웹훅의 Service ${name}[이/가] 선택하는 Pod가 없습니다.`,
  };
  // If a workload is left, the selector may be the mistake.
  const isLeftOver = workloadSubjects(service.evidence, service.namespace).length === 0;
  return {
    ...behind(of, service, cause),
    action: isLeftOver ? removal(of) : showObject(service.key),
    symptom: kubectlFor(service.key, `describe ${kubectlName(service.key)}`),
  };
}

function readinessChangedAt({ status }: Pod): number {
  return timeOf(status?.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime);
}

/** Returns whether a Pod that is not ready is more than just starting. */
function isStuck(w: WorkloadSubject, pod: Pod): boolean {
  const hasError = w
    .containersIn([pod])
    .some(
      ({ status }) =>
        status.restartCount || /Err|BackOff|Invalid/.test(status.state?.waiting?.reason ?? ''),
    );
  if (hasError || conditionOf(pod, 'PodScheduled', 'False')) return true;
  return (
    pod.status?.startTime !== undefined && w.evidence.hasPassed(readinessChangedAt(pod), START_S)
  );
}

function podsStuck(of: Hook, service: ServiceSubject): Fault | undefined {
  const w = service.workloads.find((one) => one.pods.some((pod) => isStuck(one, pod)));
  if (!w) return undefined;
  const name = code(`${service.namespace}/${service.name}`);
  const cause = {
    en: `Its Service ${name} has no ready Pods.`,
    ko: `웹훅의 Service ${name}에 준비된 Pod가 없습니다.`,
  };
  const action = showPod(w.pods.find((pod) => isStuck(w, pod))!);
  return { ...behind(of, service, cause), action, symptom: kubectlFor(w.key, 'get pods') };
}

/** Returns whether a webhook has failed for a workload's Pod, and would be asked about the next one. */
function blocks({ hook }: Hook, w: WorkloadSubject): boolean {
  if (!lastMessage(w).includes(`failed calling webhook "${hook.name}"`)) return false;
  const request = {
    operation: 'CREATE',
    kind: kindOfObject('v1', 'Pod')!,
    namespace: w.namespace,
    name: '',
    subresource: '',
    object: w.nextPod,
    old: undefined,
    user: { username: '', groups: [] },
    dryRun: true,
  } as const;
  const get: Environment['get'] = (_, __, name) => w.evidence.get(`Namespace/${name}`);
  return isAbout({ ...hook, resourceRules: hook.rules ?? [] }, request, { get });
}

/** Excludes a webhook's Namespace, or only its Pods if they run among the user's own. */
function exclusion(of: Hook, service: ServiceSubject, w: WorkloadSubject) {
  const isShared = w.namespace === 'default';
  const [key, value] = isShared
    ? Object.entries(service.selector)[0]!
    : ['kubernetes.io/metadata.name', w.namespace];
  const selector = isShared ? 'objectSelector' : 'namespaceSelector';
  const others = of.hook[selector]?.matchExpressions ?? [];
  const field = [...of.field, selector];
  const edit = {
    op: 'set',
    path: [...field, 'matchExpressions'],
    value: [...others, { key, operator: 'NotIn', values: [value] }],
  } as const;
  const action: Action = {
    button: isShared
      ? { en: 'Exclude its Pods', ko: '웹훅의 Pod 제외하기' }
      : { en: 'Exclude its Namespace', ko: '웹훅의 네임스페이스 제외하기' },
    remedy: { do: 'edit', object: of.configuration.key, edits: [edit], restart: w.key },
  };
  return { field, action };
}

function ownPodBlocked(of: Hook, service: ServiceSubject, w: WorkloadSubject): Fault {
  const name = code(of.hook.name ?? '');
  const says = {
    en: `**The webhook ${name} blocks its own Pod.** The API server must call it to create a Pod of ${w.name}, but no such Pod is running to answer.`,
    ko: `**웹훅 ${name}[이/가] 자기 Pod의 생성을 막고 있습니다.** ${w.name}의 Pod를 만들려면 이 웹훅을 호출해야 하는데, 응답할 Pod가 없습니다.`,
  };
  return { ...exclusion(of, service, w), at: w.key, says };
}

function scaledToZero(of: Hook, w: WorkloadSubject): Fault {
  const says = because(of, {
    en: `The ${w.kind} ${w.name} behind its Service has 0 replicas.`,
    ko: `웹훅을 실행하는 ${w.kind} ${w.name}의 레플리카가 0개입니다.`,
  });
  const symptom = kubectlFor(w.key, `get ${kubectlName(w.key)}`);
  return { ...atReplicas(w), at: w.key, says, symptom };
}

const readyPods = (service: ServiceSubject): readonly Pod[] =>
  service.workloads.flatMap((w) => w.allPods).filter(isReady);

/** Returns whether a Service has a ready Pod, or endpoints that do not come from a workload. */
function mayAnswer(service: ServiceSubject): boolean {
  if (service.workloads.length === 0) return !service.selectsNothing;
  return readyPods(service).length > 0;
}

/** Returns the last call if it has failed although it might have been answered, and nothing has been changed since. */
function failedCall(hook: MutatingWebhook, service: ServiceSubject) {
  const { name = '' } = hook;
  const { evidence } = service;
  const failed = evidence.ask(`webhook ${name}`, (d) => d.lastRequests().webhooks?.[name]);
  if (!failed || !equalJson(failed.hook, hook) || !evidence.hasPassed(failed.at)) return undefined;
  const [readyAt = 0] = readyPods(service)
    .map(readinessChangedAt)
    .sort((a, b) => a - b);
  if (Math.max(readyAt, writtenAt(service.object)) + RULES_US > failed.at) return undefined;
  const isCertificate = CERTIFICATE_ERROR.test(failed.error);
  const isPatch = failed.error.endsWith(PATCH_NOT_ALLOWED);
  const isOld = !isCertificate && !isPatch && evidence.hasPassed(failed.at, FAILURE_LASTS_S);
  return { error: failed.error, isCertificate, isPatch, isOld };
}

function patchRefused({ hook }: Hook): Pick<Fault, 'field' | 'says'> {
  const name = code(hook.name ?? '');
  const says = {
    en: `**The validating webhook ${name} returns a patch,** so the API server rejects the request. Only a mutating webhook may change an object. Move it to a MutatingWebhookConfiguration.`,
    ko: `**검증 웹훅 ${name}[이/가] 패치를 돌려주어** API 서버가 요청을 거부합니다. 오브젝트는 변형 웹훅만 고칠 수 있습니다. 이 웹훅을 MutatingWebhookConfiguration으로 옮기세요.`,
  };
  return { field: ['kind'], says };
}

function lastFailure(of: Hook, service: ServiceSubject): Fault | undefined {
  const failed = failedCall(of.hook, service);
  if (!failed || failed.isOld) return undefined;
  const { isCertificate } = failed;
  const error = plain(webhookReason(failed.error), MESSAGE_MAX);
  const isAboutPods = of.hook.rules?.some(({ resources }) => resources?.includes('pods'));
  const cause = isCertificate
    ? {
        en: `Its \`caBundle\` does not verify the certificate of its Pod: ${error}.`,
        ko: `\`caBundle\`로 웹훅 Pod의 인증서를 검증할 수 없습니다. ${error}`,
      }
    : { en: `The last call failed: ${error}.`, ko: `마지막 호출이 실패했습니다. ${error}` };
  return {
    ...behind(of, service, cause),
    ...(isCertificate && { field: [...of.field, 'clientConfig', 'caBundle'] }),
    ...(failed.isPatch && patchRefused(of)),
    symptom: isAboutPods
      ? 'kubectl get events -A --field-selector reason=FailedCreate'
      : `kubectl describe ${kubectlName(of.configuration.key)}`,
    dependsOn: [service.key],
  };
}

function faultOf(of: Hook): Fault | undefined {
  const {
    hook,
    configuration: { evidence, object: configuration },
  } = of;
  const { namespace, name } = hook.clientConfig?.service ?? {};
  if (!name || hook.failurePolicy === 'Ignore' || !hook.rules?.length) return undefined;
  if (!isWebhookCalled(evidence, hook, configuration)) return undefined;
  const object = evidence.get<Service>(`Service/${namespace}/${name}`);
  if (!object) return serviceMissing(of);
  const service = new ServiceSubject(evidence, object);
  if (mayAnswer(service)) return lastFailure(of, service);
  if (service.selectsNothing) return nothingSelected(of, service);
  const blocked = service.workloads.find((w) => blocks(of, w));
  if (blocked) return ownPodBlocked(of, service, blocked);
  const stopped = stoppedBehind(service);
  return stopped ? scaledToZero(of, stopped) : podsStuck(of, service);
}

function failingIn(message: string): string | undefined {
  return /failed calling webhook "([^"]+)"/.exec(message)?.[1];
}

function webhookNamed(evidence: Evidence, name: string | undefined): MutatingWebhook | undefined {
  return ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']
    .flatMap((kind) => evidence.list<MutatingWebhookConfiguration>(kind))
    .flatMap(({ webhooks }) => webhooks ?? [])
    .find((hook) => hook.name === name);
}

function serviceKey({ clientConfig }: MutatingWebhook): string | undefined {
  const service = clientConfig?.service;
  return service && `Service/${service.namespace}/${service.name}`;
}

/**
 * Returns whether a refusal is left to `webhook-fails`, which names its cause and ends with it. That
 * says nothing of a real cluster, a URL, an old failure, or Pods that another webhook blocks.
 */
export function isLeftToWebhookFails(evidence: Evidence, message: string): boolean {
  const name = failingIn(message);
  if (!name || evidence.isReal) return false;
  const hook = webhookNamed(evidence, name);
  if (!hook) return true;
  const key = serviceKey(hook);
  if (!key) return false;
  const object = evidence.get<Service>(key);
  if (!object) return true;
  const service = new ServiceSubject(evidence, object);
  if (mayAnswer(service)) return !failedCall(hook, service)?.isOld;
  return service.workloads.every((w) => {
    const blocker = webhookNamed(evidence, failingIn(lastMessage(w)));
    return !blocker || serviceKey(blocker) === key;
  });
}

/** Explains `failed calling webhook`. A webhook with the failure policy `Ignore` refuses nothing. */
export const webhookFails: Rule<'webhooks'> = {
  id: 'webhook-fails',
  of: 'webhooks',
  find: (configuration) =>
    (configuration.object.webhooks ?? []).flatMap(
      (hook, i) => faultOf({ configuration, hook, field: ['webhooks', i] }) ?? [],
    ),
};
