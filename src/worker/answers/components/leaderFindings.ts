import { kindOfObject } from '../../../engine/api/kinds.ts';
import { isAbout } from '../../../engine/apiserver/admission/policyEvaluation.ts';
import type { LeaderElector } from '../../../engine/client/LeaderElector.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Actor } from '../../../engine/sim/Actor.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Finding, ObjectField, Worded } from '../../../protocol/problems.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { CallLog } from '../../simulated/CallLog.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { setField, typeLine } from '../diagnosis/actions.ts';
import { findingOf } from '../diagnosis/findingOf.ts';
import type { Fault } from '../diagnosis/Rule.ts';
import { editedAt } from '../diagnosis/times.ts';
import { code, followedBy, MESSAGE_MAX, plain } from '../diagnosis/wording.ts';
import { refuserOf, webhooksIn } from './refusers.ts';

type Instance = Actor & { readonly elector: LeaderElector };

/** Why no instance gets its Lease. */
type Cause = ObjectField & Pick<Fault, 'says' | 'action'>;

/** The election of a program whose instances all wait. */
interface Vacancy {
  readonly cluster: Cluster;
  readonly instances: readonly Instance[];
  readonly namespace: string;
  readonly lease: string;
}

/** A client gives up a request for its Lease after this time. */
const LEASE_REQUEST_S = 5;
const SHORT_TIMEOUT_S = 3;

/** A candidate tries every few seconds, so an older failure says nothing about the present. */
const RECENT_US = 30 * SECOND;

/** The identity of an instance is its host and a UUID. */
const OF_INSTANCE = /_[\da-f-]{36}$/;

function refused({ cluster, namespace, lease, instances }: Vacancy): Cause | undefined {
  const leases = `/namespaces/${namespace}/leases`;
  const write = CallLog.of(cluster).failures.writes.find(
    ({ path, program, last }) =>
      (path.endsWith(`${leases}/${lease}`) || path.endsWith(leases)) &&
      instances[0]!.name.endsWith(program) &&
      cluster.sim.now - last < RECENT_US,
  );
  const refuser = write && refuserOf(storedObjects(cluster), write);
  if (!refuser) return undefined;
  const { en, ko } = refuser.name;
  const reason = plain(refuser.reason, MESSAGE_MAX);
  const says = refuser.isUnreached
    ? {
        en: `${en} must admit each write of a Lease, and cannot be called.`,
        ko: `Lease를 쓸 때마다 ${ko}[을/를] 거쳐야 하는데 호출할 수 없습니다.`,
      }
    : {
        en: `${en} rejects each write of a Lease: ${reason}.`,
        ko: `${ko}[이/가] Lease 쓰기를 모두 거부합니다. ${reason}`,
      };
  const advice = {
    en: `Exempt the Namespace ${namespace}.`,
    ko: `${namespace} 네임스페이스를 대상에서 제외하세요.`,
  };
  return { ...refuser, says: followedBy(says, advice) };
}

/** The request ends before the webhook's own timeout, so that its `failurePolicy` comes too late. */
function delayed({ cluster, namespace, lease: name }: Vacancy): Cause | undefined {
  const objects = storedObjects(cluster);
  const object = objects.get(`Lease/${namespace}/${name}`);
  const request = {
    operation: object ? 'UPDATE' : 'CREATE',
    kind: kindOfObject('coordination.k8s.io/v1', 'Lease')!,
    namespace,
    name,
    subresource: '',
    object,
    old: object,
    user: { username: '', groups: [] },
    dryRun: true,
  } as const;
  const get = (_: string, __: string, own: string) => objects.get(`Namespace/${own}`);
  const { webhooks: failed } = CallLog.of(cluster).lastRequests;
  const slow = webhooksIn(objects).find(({ hook, configuration }) => {
    const { at = -Infinity, error = '' } = failed?.[hook.name ?? ''] ?? {};
    return (
      (hook.timeoutSeconds ?? Infinity) >= LEASE_REQUEST_S &&
      error.includes('deadline exceeded') &&
      at > Math.max(cluster.sim.now - RECENT_US, editedAt(configuration)) &&
      isAbout({ ...hook, resourceRules: hook.rules ?? [] }, request, { get })
    );
  });
  if (!slow) return undefined;
  const { hook, configuration } = slow;
  const [key, field] = [objectKey(configuration), [...slow.field, 'timeoutSeconds']];
  const [webhook, seconds] = [code(hook.name ?? ''), hook.timeoutSeconds];
  const button = {
    en: `Set it to ${SHORT_TIMEOUT_S}`,
    ko: `${SHORT_TIMEOUT_S}[으로/로] 바꾸기`,
  };
  return {
    object: key,
    field,
    says: {
      en: `Each write of a Lease waits ${seconds} seconds for the webhook ${webhook}, which does not answer. The request ends before \`failurePolicy\` applies, so lower \`timeoutSeconds\` or exempt the Namespace ${namespace}.`,
      ko: `Lease를 쓸 때마다 응답 없는 웹훅 ${webhook}[을/를] ${seconds}초 동안 기다립니다. \`failurePolicy\`가 적용되기 전에 요청이 끝나므로 \`timeoutSeconds\`를 줄이거나 ${namespace} 네임스페이스를 제외하세요.`,
    },
    action:
      hook.failurePolicy === 'Ignore' ? setField(button, key, field, SHORT_TIMEOUT_S) : undefined,
  };
}

/** Something else keeps renewing the Lease, or has given it a very long duration. */
function held({ cluster, namespace, lease, instances }: Vacancy): Cause | undefined {
  const { observed, observedAt, election } = instances[0]!.elector.state;
  const renewedAt = Math.max(...instances.map(({ elector }) => elector.state.renewedAt));
  const { holderIdentity: holder = '', leaseDurationSeconds: seconds = 0 } = observed?.spec ?? {};
  const object = `Lease/${namespace}/${lease}`;
  const left = observedAt + seconds * SECOND - cluster.sim.now;
  if (holder === '' || left <= 0 || !storedObjects(cluster).get(object)) return undefined;
  const isLong = left > 2 * election.leaseUs;
  const isForeign = !OF_INSTANCE.test(holder);
  if (!isLong && !(isForeign && observedAt - renewedAt > 2 * election.leaseUs)) return undefined;
  return {
    object,
    field: ['spec', isForeign ? 'holderIdentity' : 'leaseDurationSeconds'],
    says: {
      en: `The Lease belongs to ${code(holder)}, and lasts ${seconds} seconds from each renewal.`,
      ko: `Lease는 ${code(holder)}[이/가] 가지고 있고, 갱신할 때마다 ${seconds}초 동안 유효합니다.`,
    },
    action: typeLine(
      { en: 'Delete the Lease', ko: 'Lease 삭제하기' },
      isLong ? `kubectl delete lease ${lease} -n ${namespace}` : undefined,
    ),
  };
}

function causeFor(cluster: Cluster, all: readonly Instance[]): Cause | undefined {
  const instances = all.filter(({ up }) => up);
  if (instances.length === 0 || instances.some(({ elector }) => elector.leading)) return undefined;
  const { namespace, lease } = instances[0]!.elector.state.election;
  const vacancy = { cluster, instances, namespace, lease };
  return delayed(vacancy) ?? refused(vacancy) ?? held(vacancy);
}

const LEADS: Readonly<Record<'managers' | 'schedulers' | 'both', Worded>> = {
  managers: {
    en: '**kube-controller-manager has no leader,** so no controller works.',
    ko: '**kube-controller-manager에 리더가 없어** 컨트롤러가 동작하지 않습니다.',
  },
  schedulers: {
    en: '**kube-scheduler has no leader,** so new Pods stay Pending.',
    ko: '**kube-scheduler에 리더가 없어** 새 Pod가 Pending에 머뭅니다.',
  },
  both: {
    en: '**kube-controller-manager and kube-scheduler have no leader,** so no Pod is created or scheduled.',
    ko: '**kube-controller-manager와 kube-scheduler에 리더가 없어** Pod가 생성되지도 배정되지도 않습니다.',
  },
};

/**
 * Returns the problems of programs that run, but cannot get their Lease because of an object. If
 * they do not reach the API server or lack a permission, that is a problem of a component.
 */
export function leaderFindings(c: Cluster): readonly Finding[] {
  const [managers, schedulers] = [causeFor(c, c.controllerManagers), causeFor(c, c.schedulers)];
  const causes =
    managers?.object === schedulers?.object ? { both: managers } : { managers, schedulers };
  return Object.entries(causes).flatMap(([who, cause]) => {
    if (!cause) return [];
    const says = followedBy(LEADS[who as keyof typeof LEADS], cause.says);
    const symptom = 'kubectl get leases -n kube-system -o yaml';
    return findingOf('no-leader', { ...cause, at: cause.object, says, symptom });
  });
}
