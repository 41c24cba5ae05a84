import { containerNamed } from '../../../../engine/kubelet/podSpec.ts';
import { apiVersionOf } from '../../../../engine/api/Kind.ts';
import { KINDS } from '../../../../engine/api/kinds.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { useValue } from '../actions.ts';
import { listedNames } from '../listed.ts';
import type { Fault, Rule, Subjects } from '../Rule.ts';
import { scaleTarget } from '../scaleTarget.ts';
import { similarName } from '../similarName.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';
import { timeOf } from '../times.ts';
import { code, followedBy, MESSAGE_MAX, plain } from '../wording.ts';
import type { WorkloadObject } from '../WorkloadSubject.ts';
import { isReady, WorkloadSubject } from '../WorkloadSubject.ts';
import { METRICS } from './apiServiceUnavailable.ts';
import { hpaNoMetricsServer } from './hpaNoMetricsServer.ts';
import { hpaNoRequest, MEASURED } from './hpaNoRequest.ts';
import { hpaTargetMissing } from './hpaTargetMissing.ts';
import { atReplicas, isScaledDown } from './serviceNoEndpoints.ts';

type Autoscaler = Subjects['autoscaler'];

/** A fault whose `says` is only its cause. */
type Cause = Fault | undefined;

/** New Pods have no metrics at first. */
const FIRST_METRICS_S = 120;

const SCALABLE = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'];

const quoted = (message: string): Worded => {
  const text = plain(message.replace(/^the HPA [^:]*: /, ''), MESSAGE_MAX);
  return { en: `The controller reports: ${text}.`, ko: `컨트롤러의 보고: ${text}` };
};

/** A kind that Kubernetes does not have may be an operator's. */
function wrongReference({ object, key }: Autoscaler): Cause {
  const { kind = '', apiVersion = '' } = object.spec?.scaleTargetRef ?? {};
  const known = KINDS.find((one) => one.kind === kind);
  const meant = known ? undefined : similarName(kind, SCALABLE);
  const field = ['spec', 'scaleTargetRef', 'kind'];
  if (meant && apiVersion === 'apps/v1') {
    const says = {
      en: `There is no kind ${code(kind)}. Did you mean ${code(meant)}?`,
      ko: `${code(kind)} 종류는 없습니다. ${code(meant)}[은/는] 있습니다.`,
    };
    return { field, says, action: useValue(key, [field], meant) };
  }
  if (!known) return undefined;
  if (!SCALABLE.includes(kind)) {
    const says = {
      en: `A ${kind} has no replicas to scale.`,
      ko: `${kind}에는 스케일할 레플리카가 없습니다.`,
    };
    return { field, says };
  }
  const [right, version] = [apiVersionOf(known), ['spec', 'scaleTargetRef', 'apiVersion']];
  if (apiVersion === right) return undefined;
  const says = {
    en: `The \`apiVersion\` of a ${kind} is ${code(right)}.`,
    ko: `${kind}의 \`apiVersion\`은 ${code(right)}입니다.`,
  };
  return { field: version, says, action: useValue(key, [version], right) };
}

function sharedPods(hpa: Autoscaler, message: string): Cause {
  const all = (/\[(.*)\]$/.exec(message)?.[1] ?? '').split(' ').map((key) => key.split('/')[1]);
  const others = hpa
    .namesOf('HorizontalPodAutoscaler')
    .filter((name) => name !== hpa.name && all.includes(name));
  if (others.length === 0) return undefined;
  const keys = others.map((name) => hpa.keyOf('HorizontalPodAutoscaler', name));
  const field = ['spec', 'scaleTargetRef'];
  const { en, ko } = listedNames(others);
  const isSameTarget = keys.every(
    (key) =>
      hpa.evidence.get<Autoscaler['object']>(key)?.spec?.scaleTargetRef?.name ===
      hpa.object.spec?.scaleTargetRef?.name,
  );
  const advice = isSameTarget
    ? { en: 'Use one HPA with all the metrics.', ko: 'HPA 하나에 메트릭을 모두 넣으세요.' }
    : {
        en: 'Give each workload a selector that matches only its own Pods.',
        ko: '워크로드마다 자기 Pod만 고르는 셀렉터를 지정하세요.',
      };
  const lead = {
    en: `Its Pods also belong to the HPA ${en}, and then none of them scales.`,
    ko: `같은 Pod를 HPA ${ko}도 대상으로 하면 어느 쪽도 스케일하지 않습니다.`,
  };
  return {
    field,
    says: followedBy(lead, advice),
    counterparts: keys.map((object) => ({ object, field })),
    identity: [hpa.key, ...keys].sort().join(),
  };
}

function stopped(hpa: Autoscaler): Cause {
  const { kind = '', name } = hpa.object.spec?.scaleTargetRef ?? {};
  const object = hpa.evidence.get<WorkloadObject>(hpa.keyOf(kind, name));
  const w = object && new WorkloadSubject(hpa.evidence, object);
  if (!w || !isScaledDown(w)) return undefined;
  const says = {
    en: `The ${w.kind} ${w.name} has 0 replicas, which turns autoscaling off.`,
    ko: `${w.kind} ${w.name}의 레플리카가 0개이면 오토스케일링이 꺼집니다.`,
  };
  return { ...atReplicas(w), at: w.key, says };
}

/** Returns a resource or a container that a metric names, and that has no figures. */
function wrongName({ object, key }: Autoscaler, w: WorkloadSubject, index: number): Cause {
  const { resource, containerResource } = object.spec!.metrics![index]!;
  const above = ['spec', 'metrics', index, resource ? 'resource' : 'containerResource'];
  const { name = 'cpu' } = resource ?? containerResource ?? {};
  if (!MEASURED.has(name)) {
    const says = {
      en: `Only \`cpu\` and \`memory\` are measured, not ${code(name)}.`,
      ko: `측정되는 리소스는 \`cpu\`와 \`memory\`뿐이고 ${code(name)}[은/는] 아닙니다.`,
    };
    const field = [...above, 'name'];
    return { field, says, action: useValue(key, [field], similarName(name, [...MEASURED.keys()])) };
  }
  const { container } = containerResource ?? {};
  if (!container || w.pods.some((pod) => containerNamed(pod, container))) return undefined;
  const says = {
    en: `The Pods of ${w.name} have no container ${code(container)}.`,
    ko: `${w.name}의 Pod에 ${code(container)} 컨테이너가 없습니다.`,
  };
  const [field, names] = [[...above, 'container'], w.containers.map((c) => c.name)];
  return { field, says, action: useValue(key, [field], similarName(container, names)) };
}

function unreadMetric(hpa: Autoscaler, type: string, message: string, since: number): Cause {
  const metrics = hpa.object.spec?.metrics ?? [];
  const index = metrics.findIndex((metric) => metric.type === type);
  const w = scaleTarget(hpa);
  if (index < 0 || !w?.pods.some(isReady) || message.includes('not modelled')) return undefined;
  const [wrong] = metrics.flatMap((_, i) => wrongName(hpa, w, i) ?? []);
  if (wrong) return wrong;
  const field = ['spec', 'metrics', index];
  const api = `${type === 'External' ? 'external' : 'custom'}.metrics.k8s.io`;
  const isServed = (): boolean =>
    hpa.evidence.list('APIService').some(({ metadata }) => metadata?.name?.endsWith(api));
  if (!type.endsWith('Resource') && !isServed()) {
    const says = {
      en: `A metric of the type ${code(type)} needs an adapter that serves ${code(api)}, and none is installed.`,
      ko: `${code(type)} 유형의 메트릭에는 ${code(api)}[을/를] 제공하는 어댑터가 필요한데 설치되어 있지 않습니다.`,
    };
    return { field, says };
  }
  const hasLasted = hpa.evidence.hasPassed(since, FIRST_METRICS_S);
  return hasLasted ? { field, says: quoted(message), dependsOn: [METRICS] } : undefined;
}

function causeOf(hpa: Autoscaler): Cause {
  const failed = hpa.object.status?.conditions?.find(
    ({ type, status }) =>
      status === 'False' && (type === 'AbleToScale' || type === 'ScalingActive'),
  );
  if (!failed) return undefined;
  const { reason = '', message = '', lastTransitionTime } = failed;
  if (reason === 'AmbiguousSelector') return sharedPods(hpa, message);
  if (reason === 'FailedGetScale') return wrongReference(hpa);
  if (reason === 'ScalingDisabled') return stopped(hpa);
  if (reason === 'InvalidSelector')
    return { field: ['spec', 'scaleTargetRef'], says: quoted(message) };
  const type = /^FailedGet(\w+)Metric$/.exec(reason)?.[1];
  const isExplained = (): boolean =>
    [hpaTargetMissing, hpaNoMetricsServer, hpaNoRequest].some((rule) => rule.find(hpa).length > 0);
  if (!type || isExplained()) return undefined;
  return unreadMetric(hpa, type, message, timeOf(lastTransitionTime));
}

/** An autoscaler reports that it does not work, for a reason that has no rule of its own. */
export const hpaCannotScale: Rule<'autoscaler'> = {
  id: 'hpa-cannot-scale',
  of: 'autoscaler',
  tone: 'amber',
  find(hpa) {
    const cause = causeOf(hpa);
    if (!cause) return [];
    const lead = {
      en: `**The HPA ${hpa.name} cannot scale.**`,
      ko: `**HPA ${hpa.name}[이/가] 스케일하지 못합니다.**`,
    };
    return [
      {
        at: scaleTarget(hpa)?.key ?? hpa.key,
        object: hpa.key,
        other: hpa.key,
        symptom: kubectlFor(hpa.key, `describe ${kubectlName(hpa.key)}`),
        ...cause,
        says: followedBy(lead, cause.says),
        breaks: [],
      },
    ];
  },
};
