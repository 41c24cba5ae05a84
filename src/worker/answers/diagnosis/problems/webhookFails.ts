import type { MutatingWebhook } from '../../../../engine/api/admissionregistration/webhookFields.ts';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { kindOfObject } from '../../../../engine/api/kinds.ts';
import { isAbout } from '../../../../engine/apiserver/admission/policyEvaluation.ts';
import type { Environment } from '../../../../engine/apiserver/Task.ts';
import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { typeLine, useValue } from '../actions.ts';
import { lastMessage } from '../refusal.ts';
import type { Action, Fault, Rule, Subjects } from '../Rule.ts';
import { ServiceSubject } from '../ServiceSubject.ts';
import { similarName } from '../similarName.ts';
import { code, followedBy, plain } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { isReady } from '../WorkloadSubject.ts';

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

function serviceMissing(of: Hook): Fault {
  const { evidence, key, name: own, object } = of.configuration;
  const { namespace = '', name = '' } = of.hook.clientConfig?.service ?? {};
  const field = [...of.field, 'clientConfig', 'service', 'name'];
  const names = evidence.list('Service', namespace).map((o) => o.metadata?.name ?? '');
  const service = code(`${namespace}/${name}`);
  const says = because(of, {
    en: `The ${object.kind} ${plain(own)} refers to the Service ${service}, which does not exist.`,
    ko: `${object.kind} ${plain(own)}[이/가] 가리키는 Service ${service}[이/가] 없습니다.`,
  });
  const removal = typeLine(
    { en: 'Delete the configuration', ko: '웹훅 설정 삭제하기' },
    `kubectl delete ${object.kind?.toLowerCase()} ${shellWord(own)}`,
  );
  const action = useValue(key, [field], similarName(name, names)) ?? removal;
  return { field, says, action, identity: `${key} ${namespace}/${name}` };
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

function faultOf(of: Hook): Fault | undefined {
  const { evidence } = of.configuration;
  const { namespace, name } = of.hook.clientConfig?.service ?? {};
  if (!name || of.hook.failurePolicy === 'Ignore' || !of.hook.rules?.length) return undefined;
  const object = evidence.get<Service>(`Service/${namespace}/${name}`);
  if (!object) return serviceMissing(of);
  const service = new ServiceSubject(evidence, object);
  if (service.workloads.some((w) => w.allPods.some(isReady))) return undefined;
  const blocked = service.workloads.find((w) => blocks(of, w));
  return blocked && ownPodBlocked(of, service, blocked);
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
