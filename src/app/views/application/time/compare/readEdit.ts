import { templateOf } from '../../../../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../../../../engine/api/meta/ObjectMeta.ts';
import type { Problem } from '../../../../../clients/kubectl/apply/applyText.ts';
import { applyText } from '../../../../../clients/kubectl/apply/applyText.ts';
import { clusterEdits } from '../../../../../clients/kubectl/apply/clusterEdits.ts';
import {
  editManifest,
  editsBetween,
  valueAt,
} from '../../../../../clients/kubectl/apply/editManifest.ts';
import { writtenObjects } from '../../../../../clients/kubectl/apply/fieldPlace.ts';
import { readableLastApplied } from '../../../../../engine/kubectl/apply/lastApplied.ts';
import { forkTransport } from '../../../../../clients/kubectl/client/forkTransport.ts';
import type { Info } from '../../../../../engine/kubectl/manifest/readObjects.ts';
import type { Inventory } from '../../../../../course/lessons/checks.ts';
import { FILE_MAX } from '../../../../../course/lessons/readDocument.ts';
import type { KubariumError } from '../../../../../protocol/Kubarium.ts';
import type { SendOrder } from '../../../../../protocol/orders.ts';
import { isImmutable } from '../../../../../help/errors/isImmutable.ts';
import { can } from '../../../../base/stores/permissions.ts';
import { isSecret } from '../../../../base/stores/puzzleStore.ts';
import { replicasOf } from './actions.ts';
import {
  imagesOf,
  namesUsed,
  selects,
  storedKey,
  manifestOf,
  manifestText,
  READ_KINDS,
} from './clusterObjects.ts';
import type { Change, Edit, EditedFile, EditRefusal, Version } from './Edit.ts';
import { lastRequestIn } from './lastRequestIn.ts';
import { concernsFile } from './problemChanges.ts';

/** The most Pods in the cluster, or in the file, with which ten runs end in a reasonable time. */
export const PODS_MAX = 300;

/** Applies a file to a copy of the cluster, and returns what was rejected. */
async function rejectionsOf(
  { text, namespace }: EditedFile,
  order: SendOrder,
  signal: AbortSignal,
): Promise<readonly Problem[]> {
  const fork = await order({ ask: 'fork' });
  try {
    const results = await applyText(text, forkTransport({ ...fork, order }, signal), {
      namespace,
      signal,
    });
    return results.flatMap(({ problems }) => problems);
  } finally {
    await order({ ask: 'endFork', fork: fork.fork });
  }
}

/** The replicas that an autoscaler has set are not an edit. */
function withoutAutoscaling(stored: KubeObject, { objects }: Inventory): KubeObject {
  const isScaled = objects.some(
    (each) =>
      each.metadata?.namespace === stored.metadata?.namespace &&
      valueAt(each, ['spec', 'scaleTargetRef', 'name']) === stored.metadata?.name,
  );
  const replicas = valueAt(readableLastApplied(stored), ['spec', 'replicas']);
  if (!isScaled || replicas === undefined) return stored;
  return { ...stored, spec: { ...(valueAt(stored, ['spec']) as object), replicas } } as KubeObject;
}

/** Returns a written object with the values that the cluster has. */
function asInCluster(info: Info, stored: KubeObject): KubeObject {
  const key = storedKey(stored);
  const text = editManifest(manifestText([info.object]), key, clusterEdits(info, stored));
  return writtenObjects(text ?? '', info.namespace).get(key)?.info.object ?? manifestOf(stored);
}

function changesBetween(applied: Version, edited: Version): readonly Change[] {
  return [...new Set([...edited.keys(), ...applied.keys()])].flatMap((object) =>
    editsBetween(applied.get(object), edited.get(object), []).map((edit) => ({ ...edit, object })),
  );
}

/** Returns whether an object exposes or configures a workload. */
function dependsOn(workload: KubeObject, object: KubeObject | undefined): boolean {
  if (!object?.kind || object.metadata?.namespace !== workload.metadata?.namespace) return false;
  if (object.kind === 'Service') return selects(object, workload);
  return namesUsed(workload, object.kind).includes(object.metadata?.name);
}

async function readVersions(
  file: EditedFile,
  shown: string,
  order: SendOrder,
  inventory: Inventory,
) {
  const written = writtenObjects(file.text, file.namespace);
  const keys = [...new Set([...written.keys(), ...file.appliedKeys])];
  const stored = await order({ ask: 'currentObjects', keys: [...keys, shown] });
  const edited = new Map([...written].map(([key, { info }]) => [key, info.object]));
  const applied = new Map<string, KubeObject>();
  for (const key of keys) {
    const [live, info] = [stored[key], written.get(key)?.info];
    if (live)
      applied.set(
        key,
        info ? asInCluster(info, withoutAutoscaling(live, inventory)) : manifestOf(live),
      );
  }
  const changes = changesBetween(applied, edited);
  const workloads = keys.filter((key) => applied.has(key) && templateOf(edited.get(key) ?? {}));
  const changed = workloads.filter((key) => changes.some(({ object }) => object === key));
  // A file with only a ConfigMap or a Service is compared by its effect on the shown workload.
  if (
    workloads.length === 0 &&
    !keys.includes(shown) &&
    stored[shown] &&
    templateOf(stored[shown])
  ) {
    for (const version of [applied, edited]) version.set(shown, manifestOf(stored[shown]));
    workloads.push(shown);
  }
  const affected = workloads.filter((key) =>
    [applied, edited].some((version) =>
      changes.some(({ object }) => dependsOn(version.get(key)!, version.get(object))),
    ),
  );
  const candidates = [changed, affected].find(({ length }) => length > 0) ?? workloads;
  return { applied, edited, changes, subject: candidates.includes(shown) ? shown : candidates[0] };
}

/**
 * Reads both versions of a file, and copies the cluster without changing it. The subject is the `shown`
 * workload, unless the edit affects only others.
 */
export async function readEdit(
  file: EditedFile,
  shown: string,
  order: SendOrder,
  signal: AbortSignal,
): Promise<Edit | EditRefusal> {
  if (2 * file.text.length > FILE_MAX) return { refused: 'largeFile' };
  try {
    if (!can('seeCauses') || isSecret(await order({ ask: 'puzzle' }))) return { refused: 'hidden' };
    const snapshot = await order({ ask: 'snapshot' });
    const inventory = await order({ ask: 'inventory', kinds: READ_KINDS });
    const pods = inventory.objects.filter(({ kind }) => kind === 'Pod').length;
    const wanted = [...writtenObjects(file.text, file.namespace).values()]
      .filter(({ info }) => templateOf(info.object))
      .reduce((sum, { info }) => sum + replicasOf(info.object), 0);
    if (pods > PODS_MAX || wanted > PODS_MAX) return { refused: 'largeCluster' };
    const rejections = await rejectionsOf(file, order, signal);
    // The copies recreate the objects, so an immutable field can change.
    const mistake = rejections.find(({ message }) => !isImmutable(message));
    if (mistake) return { refused: 'rejected', line: mistake.line, message: mistake.message };
    const { subject, ...versions } = await readVersions(file, shown, order, inventory);
    if (versions.changes.length === 0) return { refused: 'unchanged' };
    if (!subject) return { refused: 'noWorkload' };
    const images = imagesOf([...inventory.objects, ...versions.edited.values()]);
    const described = (await order({ ask: 'imageEntries', images })).filter(
      (each) => each.description,
    );
    const problems = await order({ ask: 'problems' });
    const isBroken = problems.some((each) => concernsFile(each, versions));
    return {
      ...versions,
      fileName: file.name,
      subject,
      isImmutable: rejections.length > 0,
      snapshot,
      inventory,
      problems,
      lastRequest: isBroken ? lastRequestIn((await order({ ask: 'input' })).commands) : undefined,
      described,
    };
  } catch (error) {
    const { code, message } = error as KubariumError;
    return code === 'TooLarge' ? { refused: 'largeCluster' } : { refused: 'unread', message };
  }
}
