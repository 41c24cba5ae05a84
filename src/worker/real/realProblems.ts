import type { Node } from '../../engine/api/core/node/fields.ts';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { josa } from '../../protocol/josa.ts';
import type { Finding, Worded } from '../../protocol/problems.ts';
import { aboutProgram } from '../answers/components/causeWording.ts';
import { Diagnosis } from '../answers/diagnosis/Diagnosis.ts';
import { timeOf } from '../answers/diagnosis/times.ts';
import { code, MESSAGE_MAX, plain } from '../answers/diagnosis/wording.ts';
import type { ObjectSource } from '../read/ObjectSource.ts';
import { objectKey } from '../read/StoredObjects.ts';
import { controlPlanePods } from './machineRows.ts';

/** A node that joins is not ready until its Pod network runs. */
const JOINING_US = 120 * SECOND;

/** The reasons of a container that waits because it has failed. */
const FAILED = /BackOff$|Err/;

const SILENT = { en: 'does not report', ko: '상태를 보고하지 않습니다' };
const UNREADY = { en: 'is not ready', ko: '준비되지 않았습니다' };
const STOPPED = { en: 'is not running', ko: '실행되고 있지 않습니다' };

function finding(at: string, object: string, state: Worded, why: string): Finding {
  const [machine = '', program = ''] = at.split('/');
  const { en, ko } = aboutProgram(program, [machine], state, { en: why, ko: why });
  return {
    id: 'component-fails',
    object,
    field: [],
    says: { en, ko: josa(ko) },
    at,
    other: at,
    pods: object.startsWith('Pod/') ? [object] : [],
    tone: 'red',
    button: { en: 'Show it', ko: '보기' },
    remedy: { do: 'inspect', object },
    component: {},
  };
}

function ofNode(node: Node, now: number): Finding | [] {
  const { status = 'True', message = '' } =
    node.status?.conditions?.find((c) => c.type === 'Ready') ?? {};
  if (status === 'True') return [];
  if (status === 'False' && now - timeOf(node.metadata?.creationTimestamp) < JOINING_US) return [];
  const state = status === 'False' ? UNREADY : SILENT;
  const at = `${node.metadata?.name}/kubelet`;
  return finding(at, objectKey(node), state, plain(message, MESSAGE_MAX));
}

/** During a back-off, a kubelet may leave a container `terminated` and not report `CrashLoopBackOff`. */
function ofProgram(pod: Pod, id: string): Finding | [] {
  const failed = pod.status?.containerStatuses?.find(
    ({ state, lastState }) =>
      FAILED.test(state?.waiting?.reason ?? '') || (state?.terminated && lastState?.terminated),
  );
  if (!failed) return [];
  const { reason = 'Error' } = failed.state!.waiting ?? failed.state!.terminated!;
  const own = finding(id, objectKey(pod), STOPPED, code(reason));
  if (!failed.lastState?.terminated) return own;
  return { ...own, remedy: { do: 'logs', object: own.object, container: failed.name! } };
}

/** Returns the problems of a real cluster: those that the API shows of its own programs, then those of its objects. */
export function realProblems(source: ObjectSource): readonly Finding[] {
  return [
    ...controlPlanePods(source).flatMap(({ pod, id }) => ofProgram(pod, id)),
    ...source.entries('nodes', '').flatMap(({ object }) => ofNode(object as Node, source.now)),
    ...Diagnosis.of(source).findings(),
  ];
}
