import { applicationAnswer } from './answers/application/applicationAnswer.ts';
import { objectFields } from './answers/application/objectFields.ts';
import { obstacles } from './answers/diagnosis/nodeRoom.ts';
import { imageOrigin } from './answers/image/imageOrigin.ts';
import { currentObjects, objectsOfKinds, workloadKey } from './answers/object/currentObjects.ts';
import { kindSummary } from './answers/object/kindSummary.ts';
import { objectAnswer } from './answers/object/objectAnswer.ts';
import { listPage } from './answers/overview/listPage.ts';
import { relatedGroups } from './answers/overview/relatedGroups.ts';
import { oneRollout, rollouts } from './answers/rollout/rollouts.ts';
import { lostFiles } from './answers/storage/lostFiles.ts';
import { storageAnswer } from './answers/storage/storageAnswer.ts';
import { endOverTime, timeAnswer } from './answers/time/timeAnswer.ts';
import type { TimeQuestion } from '../protocol/timeAnswer.ts';
import { serviceSettings } from './answers/service/serviceSettings.ts';
import type { AccessQuestion } from '../protocol/serviceAccess.ts';
import type { Source } from './read/Internals.ts';

/** A question about one object: `Pod/default/web`, `Node/worker-1`. */
export interface OfObject {
  readonly key: string;
}

/** The questions that need only API objects. A simulation and a real cluster both answer them. */
export const SOURCE_QUESTIONS = {
  /** An object and its history. */
  object: (source: Source, q: OfObject) => objectAnswer(source, q.key),
  /** Several objects as they are now. */
  currentObjects: (source: Source, q: { readonly keys: readonly string[] }) =>
    currentObjects(source, q.keys),
  /** The objects that a manifest can refer to. */
  objectsOfKinds,
  /** The key of the workload that owns a Pod. */
  workloadKey: (source: Source, q: OfObject) => workloadKey(source, q.key),
  /** What the inspector shows first of a Service, an Ingress, a policy or a workload. */
  kindSummary: (source: Source, q: OfObject) => kindSummary(source, q.key),
  /** The ways into a Service. A simulation also tests them. */
  serviceAccess: (source: Source, q: AccessQuestion) => serviceSettings(source, q),
  /** Owners, owned, selected objects and endpoints of an object. */
  related: (source: Source, q: OfObject) => relatedGroups(source, q.key),
  /** What keeps a Pod from each node, as far as objects show it. */
  obstacles: (source: Source, q: OfObject) => obstacles(source, q.key),
  /** Where a container's image comes from. */
  imageOrigin,
  /** Where the data of a Pod, a workload, a claim, a volume or a class lives. */
  storage: storageAnswer,
  /** The files that deleting an object would delete. */
  lostFiles,
  /** A part of the objects that match a search. */
  list: listPage,
  /** What the view Application draws, unless the page has it already. */
  application: applicationAnswer,
  /** The fields of some objects, for comparing two moments or runs. */
  objectFields,
  /** The rollouts in the history, and those of workloads that still have old Pods. */
  rollouts: (source: Source, q: { readonly keys: readonly string[] }) => rollouts(source, q.keys),
  /** The rollout of one workload, or the newest. */
  rollout: (source: Source, q: { readonly key: string | undefined }) => oneRollout(source, q.key),
  /** What happened to the Pods of a workload or a node. */
  overTime: (source: Source, q: TimeQuestion) => timeAnswer(source, q),
  endOverTime,
};
