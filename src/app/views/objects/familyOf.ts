import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import type { Family } from './ownership.ts';
import { ownershipOf } from './ownership.ts';

/** More rows than this are too small to read. */
const BRANCHES_MAX = 4;

/**
 * Returns the owners and Pods around a subject that the diagram cannot show, because it draws nothing
 * between a workload and its Pods: a Deployment's ReplicaSet, or a CronJob and its Jobs.
 */
export function familyOf(
  subject: ObjectRow,
  objects: readonly ObjectRow[],
  pods: readonly PodRow[],
): Family | undefined {
  const isTop = subject.kind === 'CronJob';
  if (!isTop && subject.kind !== 'ReplicaSet' && subject.kind !== 'Job') return undefined;
  const uid = isTop ? subject.uid : subject.owner;
  const family = ownershipOf(objects, pods).families.find(({ top }) => top?.uid === uid);
  if (!family?.branches[0]?.via) return undefined;
  const newest = family.branches.slice(-BRANCHES_MAX);
  if (isTop || newest.some(({ via }) => via?.uid === subject.uid))
    return { ...family, branches: newest };
  const own = { via: subject, pods: pods.filter(({ owner }) => owner === subject.uid) };
  return { ...family, branches: [own, ...newest.slice(1 - BRANCHES_MAX)] };
}
