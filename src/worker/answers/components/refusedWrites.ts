import { requestInfo } from '../../../engine/apiserver/requestInfo.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Finding, Worded } from '../../../protocol/problems.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { workloadOf } from '../../read/workloadOf.ts';
import { CallLog } from '../../simulated/CallLog.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import type { RefusedWrite } from '../../simulated/FailureLog.ts';
import { findingOf } from '../diagnosis/findingOf.ts';
import { editedAt } from '../diagnosis/times.ts';
import { MESSAGE_MAX, plain } from '../diagnosis/wording.ts';
import { refuserOf } from './refusers.ts';

const LASTED_US = 3 * SECOND;

/** Their creation is the subject of `pods-refused` and the problems of claims. */
const OF_TEMPLATES = /\/(?:pods|persistentvolumeclaims)$/;

const VERBS: Readonly<Record<string, Worded>> = {
  POST: { en: 'create', ko: '생성' },
  DELETE: { en: 'delete', ko: '삭제' },
  PUT: { en: 'update', ko: '변경' },
  PATCH: { en: 'update', ko: '변경' },
};

/** Returns the owner of the written object, or else that object. */
function concerned(objects: StoredObjects, { path, owner }: RefusedWrite): Stored | undefined {
  const { kind, namespace, name } = requestInfo(path);
  const key = owner ? [owner.kind, namespace, owner.name] : [kind?.kind, namespace, name];
  const object = objects.get(key.filter(Boolean).join('/'));
  return object && workloadOf(objects, object);
}

function findingFor(objects: StoredObjects, write: RefusedWrite): Finding | [] {
  const { program, verb, path, first, last } = write;
  if (last - first < LASTED_US || OF_TEMPLATES.test(path)) return [];
  const refuser = refuserOf(objects, write);
  const target = refuser && !refuser.isUnreached && concerned(objects, write);
  // After an edit, the write may no longer be wanted.
  if (!target || editedAt(target) > last) return [];
  const { resource, subresource } = requestInfo(path);
  const what = [resource, subresource].filter(Boolean).join('/');
  const whose = `${target.kind} ${plain(target.metadata?.name ?? '')}`;
  const [action, reason] = [VERBS[verb]!, plain(refuser.reason, MESSAGE_MAX)];
  const says = {
    en: `**${refuser.name.en} does not let ${program} ${action.en} \`${what}\` for the ${whose}:** ${reason}.`,
    ko: `**${refuser.name.ko} 때문에 ${program}[이/가] ${whose}의 \`${what}\`[을/를] ${action.ko}하지 못합니다.** ${reason}`,
  };
  const symptom = 'kubectl get events -A --field-selector type=Warning';
  return findingOf('write-refused', { ...refuser, at: objectKey(target), says, symptom });
}

/** Returns a problem for each webhook, policy or quota that keeps refusing the cluster's own programs. */
export function refusedWrites(c: Cluster, explained: readonly Finding[]): readonly Finding[] {
  const { writes } = CallLog.of(c).failures;
  if (writes.length === 0) return [];
  const objects = storedObjects(c);
  const all = writes
    .toSorted((a, b) => a.first - b.first)
    .flatMap((write) => findingFor(objects, write))
    .filter(({ object }) => !explained.some((other) => other.object === object));
  return all.filter(({ object }, i) => all.findIndex((other) => other.object === object) === i);
}
