import { selectorText } from '../../../engine/api/helpers/labelSelector.ts';
import { kindOfObject } from '../../../engine/api/kinds.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { CHANGE_CAUSE } from '../../../engine/kubectl/cli/changeCause.ts';
import type { Invocation } from '../cli/Command.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import type { Json } from '../print/read.ts';
import { labelsAt, listAt, mapAt, maybeMap, numberAt } from '../print/read.ts';
import { replicaSetsOf } from './replicaSets.ts';
import { listObjects } from './targets.ts';

const REVISION = 'deployment.kubernetes.io/revision';

/** One revision of a workload. */
export interface Revision {
  readonly number: number;
  readonly cause: string;
  readonly template: Json | undefined;
  /** The ReplicaSet or ControllerRevision. */
  readonly object: KubeObject;
}

const OTHER_WORKLOADS = new Set([
  'Pod',
  'ReplicationController',
  'ReplicaSet.apps',
  'Job.batch',
  'CronJob.batch',
]);

/** Returns whether a kind has a history of revisions. */
export function hasHistory(k: Kind): boolean {
  return k.group === 'apps' && ['Deployment', 'DaemonSet', 'StatefulSet'].includes(k.kind);
}

/** Throws for a kind without revisions. Models: HistoryViewerFor, RollbackerFor */
export function requireHistory(k: Kind, tool: 'history' | 'rollbacker'): void {
  if (hasHistory(k)) return;
  const { kind, group } = k;
  const name = group === '' ? kind : `${kind}.${group}`;
  throw new KubectlError(
    OTHER_WORKLOADS.has(name)
      ? `no ${tool === 'history' ? 'history viewer' : tool} has been implemented for "${name}"`
      : `error retrieving ${tool} for "${name}", no visitor method exists for {${group} ${kind}}`,
  );
}

/**
 * Returns the revisions of a workload, lowest first.
 * Models: kubectl pkg/polymorphichelpers history.go
 */
export async function revisionsOf(
  c: Invocation,
  kind: Kind,
  o: KubeObject,
): Promise<readonly Revision[]> {
  const found =
    kind.kind === 'Deployment' ? await ofReplicaSets(c, o) : await ofControllerRevisions(c, o);
  return found.sort((a, b) => a.number - b.number);
}

async function ofReplicaSets(c: Invocation, o: KubeObject): Promise<Revision[]> {
  const { older, newest } = await replicaSetsOf(c, o);
  return [...older, ...(newest ? [newest] : [])].map((object) => {
    const annotations = object.metadata?.annotations ?? {};
    const template = mapAt(object, 'spec.template');
    const cause =
      annotations[CHANGE_CAUSE] || (labelsAt(template, 'metadata.annotations')[CHANGE_CAUSE] ?? '');
    return { number: Number(annotations[REVISION] ?? 0), cause, template, object };
  });
}

async function ofControllerRevisions(c: Invocation, o: KubeObject): Promise<Revision[]> {
  const kind = kindOfObject('apps/v1', 'ControllerRevision');
  if (!kind) return [];
  const labelSelector = selectorText(maybeMap(o, 'spec.selector'));
  const all = await listObjects(c, kind, o.metadata?.namespace ?? '', { labelSelector });
  const own = all.filter((r) =>
    listAt(r, 'metadata.ownerReferences').some(
      (owner) => owner['controller'] === true && owner['uid'] === o.metadata?.uid,
    ),
  );
  return own.map((object) => ({
    number: numberAt(object, 'revision') ?? 0,
    cause: object.metadata?.annotations?.[CHANGE_CAUSE] ?? '',
    template: maybeMap(object, 'data.spec.template'),
    object,
  }));
}

/** Returns a Pod template without the label that the Deployment controller adds. */
export function withoutHash(template: Json | undefined): Json {
  const { 'pod-template-hash': _, ...labels } = mapAt(template, 'metadata.labels');
  return { ...template, metadata: { ...mapAt(template, 'metadata'), labels } };
}
