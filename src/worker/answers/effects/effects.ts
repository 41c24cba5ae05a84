import { isWorkload } from '../../../engine/api/helpers/podTemplate.ts';
import type { Effects, EffectsQuestion, Ruling } from '../../../protocol/effects.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { Diagnosis } from '../diagnosis/Diagnosis.ts';
import type { WorkloadObject } from '../diagnosis/WorkloadSubject.ts';
import { WorkloadSubject } from '../diagnosis/WorkloadSubject.ts';
import { isWrite, selectedActions, targetKey } from './actions.ts';
import { blockingRulings } from './blocking.ts';
import { changedRelease, isHelmRecord } from './helmReleases.ts';
import type { ObjectChange } from './ObjectChange.ts';
import { joinChanges } from './ObjectChange.ts';
import type { Recorded } from './recordOf.ts';
import { recordOf } from './recordOf.ts';
import { Snapshot } from './Snapshot.ts';
import { subjectOf } from './subjectOf.ts';
import { LISTED_MAX, touchedObjects } from './touchedObjects.ts';

/** Returns the rules that still block the Pods of some workloads. */
function stillBlocked(objects: Snapshot, keys: readonly string[]): readonly Ruling[] {
  const workloads = [...new Set(keys)]
    .flatMap((key) => objects.present.get(key) ?? [])
    .filter(isWorkload) as WorkloadObject[];
  const diagnosis = workloads.length > 0 ? Diagnosis.ifCheap(sourceOf(objects.cluster)) : undefined;
  if (!diagnosis) return [];
  const { evidence } = diagnosis.withEvidence();
  return blockingRulings(
    objects,
    workloads.map((one) => new WorkloadSubject(evidence, one)),
  );
}

/** The replacement of a preempted Pod may fit nowhere, but the preemption tells more about the action. */
function rankOf({ rule, outcome }: Ruling): number {
  return rule === 'priority' ? 0 : ['refused', 'filled', 'warned', 'chosen'].indexOf(outcome) + 1;
}

/** Reads the records of some actions, and joins them. */
function readActions(run: Recorded, objects: Snapshot, question: EffectsQuestion) {
  const actions = selectedActions(run.commands, question);
  const changes = new Map<string, ObjectChange>();
  const targets = new Set<string>();
  const refusals = new Map<string, Ruling>();
  const decided = new Map<string, Ruling>();
  let isPending = false;
  for (const action of actions) {
    const record = recordOf(run, objects, action, action === actions.at(-1));
    const dated = (ruling: Ruling): Ruling => ({ ...ruling, action: action[0]!.at });
    for (const [uid, change] of record.log.changes)
      changes.set(uid, joinChanges(changes.get(uid), change));
    for (const key of action.flatMap((command) => targetKey(objects.present, command) ?? [])) {
      refusals.delete(key);
      if (!key.endsWith('/') && !isHelmRecord(key)) targets.add(key);
    }
    for (const [key, ruling] of record.refusals) refusals.set(key, dated(ruling));
    for (const [key, ruling] of record.log.rulings) decided.set(key, dated(ruling));
    const last = action.at(-1)!;
    isPending = last.command.do === 'request' && isWrite(last) && record.awaits(last);
    if (record.path) decided.set('path', dated(record.path));
  }
  return {
    isPending,
    times: actions.map((action) => action[0]!.at),
    changes: [...changes.values()].sort((a, b) => a.from - b.from),
    targets: [...targets].slice(0, LISTED_MAX),
    refusals: [...refusals.values()],
    decided: [...decided.values()],
  };
}

/** Handles `effects`. */
export function effects(run: Recorded, question: EffectsQuestion): Effects | undefined {
  const objects = new Snapshot(run.cluster);
  const { times, isPending, changes, targets, refusals, decided } = readActions(
    run,
    objects,
    question,
  );
  if (times[0] === undefined) return undefined;
  const touched = touchedObjects(objects, changes);
  const changed = [...touched.written, ...touched.created, ...touched.deleted];
  const blocked = stillBlocked(objects, [
    ...targets.filter((key) => !refusals.some(({ subject }) => subject.key === key)),
    ...changed.map(({ workload }) => workload),
  ]).map((ruling) => ({ ...ruling, action: times.at(-1)! }));
  const release = changedRelease(objects, changes);
  // Tools delete what may not exist, Helm creates a Namespace that may exist, and both go on.
  const isHarmless = (one: Ruling): boolean =>
    one.rule === 'other' &&
    (one.required.code === 404
      ? changes.length > 0
      : one.required.reason === 'AlreadyExists' &&
        release !== undefined &&
        release.status !== 'failed');
  const isOutdated = ({ rule, subject }: Ruling): boolean =>
    blocked.some((one) => one.rule === rule && one.subject.workload === subject.workload);
  const rulings = [
    ...refusals.filter((one) => !isHarmless(one)),
    ...[...blocked, ...decided.filter((one) => !isOutdated(one))].sort(
      (a, b) => rankOf(a) - rankOf(b),
    ),
  ].slice(0, LISTED_MAX);
  const facts = { at: times[0], targets, ...touched, rulings, ...(release && { release }) };
  return { ...facts, subject: subjectOf(facts), ...(isPending && { isPending }) };
}
