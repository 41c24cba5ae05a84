import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { lookupIn } from '../../../../engine/runtime/calls/ObjectLookup.ts';
import type { Cluster } from '../../../../engine/Cluster.ts';
import { serviceNamed } from '../../../../engine/runtime/calls/serviceNamed.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import type { Finding, Worded } from '../../../../protocol/problems.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { CallLog } from '../../../simulated/CallLog.ts';
import { storedObjects } from '../../../simulated/EtcdSource.ts';
import type { FailedCalls } from '../../../simulated/FailureLog.ts';
import { namedCalls, placeOf } from '../calls.ts';
import type { Diagnosis } from '../Diagnosis.ts';
import type { Evidence } from '../Evidence.ts';
import { findingOf } from '../findingOf.ts';
import { atReplicas, hasNoReplicas, stoppedBehind } from '../problems/serviceNoEndpoints.ts';
import type { Fault } from '../Rule.ts';
import { ServiceSubject } from '../ServiceSubject.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';
import { followedBy, withoutLead } from '../wording.ts';
import type { WorkloadObject } from '../WorkloadSubject.ts';
import { isReady, WorkloadSubject } from '../WorkloadSubject.ts';
import { requestPlace } from './requestPlace.ts';
import { requestSentence } from './requestSentence.ts';
import { serviceAt, serviceCause } from './serviceCause.ts';

/** Who fails, and the place to name if the failure has none of its own. */
type Origin = Fault & Pick<Finding, 'object' | 'at'>;

/** Shorter failures belong to a start or a rollout. */
const LASTED_US = 15 * SECOND;

/** A streak has ended when it is silent for twice its longest pause, and this long. */
const SILENT_US = 10 * SECOND;
const RECOVERED_US = 2 * SECOND;

/** Their own rules also decide when such a failure is intended or harmless. */
const JUDGED = new Set(['policy', 'unknownName', 'notHttp', 'loginRejected']);

function isLasting({ first, last, pause, hasSucceeded }: FailedCalls, now: number): boolean {
  const patience = 2 * pause + (hasSucceeded ? RECOVERED_US : SILENT_US);
  return last - first >= LASTED_US && now - last < patience;
}

function isStarting({ workloads, evidence }: ServiceSubject): boolean {
  return workloads.some(
    (w) =>
      w.lacking > 0 ||
      w.pods.some((pod) => !isReady(pod) || evidence.socketsOf(pod).some((s) => !s.isOpen)),
  );
}

function ofCaller(evidence: Evidence, { caller, host, failure }: FailedCalls): Origin | undefined {
  const object = evidence.get<WorkloadObject>(caller!.workload);
  if (!object || JUDGED.has(failure.is)) return undefined;
  const w = new WorkloadSubject(evidence, object);
  const pods = w.pods.filter(({ metadata }) => metadata?.uid === caller!.podUid);
  const callee = serviceNamed(evidence, host, w.namespace);
  const { named, service } = namedCalls(w).find((call) => call.service.key === callee) ?? {};
  if (!named || !service || pods.length === 0 || isStarting(service)) return undefined;
  return {
    ...placeOf(w, named),
    at: w.key,
    other: service.key,
    pods,
    says: {
      en: `**The calls from ${w.name} to ${service.name} keep failing.**`,
      ko: `**${w.name}에서 ${service.name}[으로/로] 가는 호출이 계속 실패합니다.**`,
    },
    symptom: kubectlFor(w.key, `logs ${kubectlName(w.key)}`),
  };
}

function ofUsers(c: Cluster, { ip, port }: FailedCalls): Origin {
  const service = serviceAt(storedObjects(c), ip, port);
  // Without a Service at their address, no object has a part in it.
  const object = service ? objectKey(service) : 'Namespace/default';
  const says = {
    en: '**The users’ requests keep failing.**',
    ko: '**사용자의 요청이 계속 실패합니다.**',
  };
  const symptom = service
    ? kubectlFor(object, `describe ${kubectlName(object)}`)
    : 'kubectl get services -A';
  return { object, at: object, field: service ? ['spec'] : [], says, symptom };
}

/** A load balancer without a healthy node drops a packet before any rule has seen it. */
function balancerCause(evidence: Evidence, { object }: Origin, { failure, ip, port }: FailedCalls) {
  if (failure.is !== 'lost' || failure.node !== '') return undefined;
  const service = evidence.get<Service>(object);
  if (service?.kind !== 'Service')
    return { says: requestSentence({ is: 'noRoute', ip, port }), place: undefined };
  const stopped = stoppedBehind(new ServiceSubject(evidence, service));
  return stopped && { says: hasNoReplicas(stopped), place: atReplicas(stopped) };
}

/** Only one Pod of many may be at fault. */
function reasonOf({ failure }: FailedCalls): Worded {
  if (!('pod' in failure)) return requestSentence(failure);
  const name = failure.pod.split('/')[1];
  const where = {
    en: `The last one reached the Pod ${name}.`,
    ko: `마지막으로 실패한 Pod는 ${name}입니다.`,
  };
  return followedBy(requestSentence(failure), where);
}

/**
 * Returns the users' requests and the configured calls that keep failing, with the reason that the
 * network or a server has recorded. It is for the failures that no rule explains.
 */
export function lastingFailures(c: Cluster, diagnosis: Diagnosis): readonly Finding[] {
  const lasting = CallLog.of(c).failures.calls.filter((calls) => isLasting(calls, c.sim.now));
  if (lasting.length === 0) return [];
  const [objects, evidence] = [storedObjects(c), diagnosis.evidence()];
  const all = lasting.flatMap((calls) => {
    const origin = calls.caller ? ofCaller(evidence, calls) : ofUsers(c, calls);
    if (!origin) return [];
    const cause =
      serviceCause(objects, calls.failure, calls) ?? balancerCause(evidence, origin, calls);
    const place = cause ? cause.place : requestPlace(lookupIn(objects), calls.failure);
    const says = followedBy(origin.says, withoutLead(cause?.says ?? reasonOf(calls)));
    return findingOf('requests-keep-failing', { ...origin, ...place, says });
  });
  // The users' requests fail because a call does.
  const causes = all.some(({ other }) => other) ? all.filter(({ other }) => other) : all;
  return [...new Map(causes.map((one) => [`${one.at} ${one.other}`, one])).values()];
}
