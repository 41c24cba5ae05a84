import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { typeLine } from '../actions.ts';
import type { Fault, Rule, Subjects } from '../Rule.ts';
import { ServiceSubject } from '../ServiceSubject.ts';
import { kubectlName } from '../symptomOf.ts';
import { timeOf } from '../times.ts';
import { code, followedBy, MESSAGE_MAX, plain } from '../wording.ts';
import { conditionOf } from '../WorkloadSubject.ts';
import { atReplicas, hasNoReplicas, stoppedBehind } from './serviceNoEndpoints.ts';

/** The Pod of a server that has just been installed may take this long to become ready. */
const START_S = 60;

/** What this problem breaks for autoscalers. */
export const METRICS = 'metrics';

const FIELD = ['spec', 'service'];

/** Returns a fault whose `says` is only its cause. The simulated status changes only when a client reads it. */
function causeOf(
  { evidence, object, name }: Subjects['apiService'],
  other: string,
): Fault | undefined {
  const found = evidence.get<Service>(other);
  const own = code(other.replace('Service/', ''));
  if (!found) {
    const says = {
      en: `Its Service ${own} does not exist.`,
      ko: `Service ${own}[이/가] 없습니다.`,
    };
    const button = { en: 'Delete the APIService', ko: 'APIService 삭제하기' };
    const action = typeLine(button, `kubectl delete apiservice ${shellWord(name)}`);
    return { field: FIELD, says, action };
  }
  const service = new ServiceSubject(evidence, found);
  const stopped = stoppedBehind(service);
  if (stopped) return { ...atReplicas(stopped), says: hasNoReplicas(stopped) };
  const { port = 443 } = object.spec!.service!;
  if (service.spec.type === 'ClusterIP' && !service.spec.ports?.some((p) => p.port === port)) {
    const says = {
      en: `Its Service ${own} has no port ${port}.`,
      ko: `Service ${own}에 ${port} 포트가 없습니다.`,
    };
    return { field: [...FIELD, 'port'], says };
  }
  const failed = evidence.isReal ? conditionOf(object, 'Available', 'False') : undefined;
  if (!failed || !evidence.hasPassed(timeOf(failed.lastTransitionTime), START_S)) return undefined;
  const why = plain(failed.message ?? '', MESSAGE_MAX);
  const dependsOn = [other, ...service.workloads.map(({ key }) => key)];
  return { field: FIELD, says: { en: `${why}.`, ko: why }, dependsOn };
}

/** An APIService has no server behind it, so its condition `Available` is false. */
export const apiServiceUnavailable: Rule<'apiService'> = {
  id: 'api-service-unavailable',
  of: 'apiService',
  tone: 'amber',
  find(subject) {
    const { object, name, key } = subject;
    const { namespace, name: server } = object.spec?.service ?? {};
    const other = `Service/${namespace}/${server}`;
    const cause = server === undefined ? undefined : causeOf(subject, other);
    if (!cause) return [];
    const lead: Worded = {
      en: `**The API ${name} is unavailable,** so its requests fail and no Namespace can finish terminating.`,
      ko: `**API ${name}[을/를] 쓸 수 없어** 이 API의 요청이 실패하고 네임스페이스 삭제도 끝나지 않습니다.`,
    };
    const [says, symptom] = [followedBy(lead, cause.says), `kubectl get ${kubectlName(key)}`];
    return [{ ...cause, says, other, symptom, breaks: [METRICS] }];
  },
};
