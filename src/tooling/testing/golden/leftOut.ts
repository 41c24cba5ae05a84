import type { DaemonSet } from '../../../engine/api/apps/daemonset/fields.ts';
import type { StatefulSet } from '../../../engine/api/apps/statefulset/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { subsetsOf } from '../../../engine/controllers/endpoint/subsets.ts';

/** The Pod label that holds its set's revision. */
const REVISION = 'controller-revision-hash';

/** An object made together with its owner. */
function besides(owner: KubeObject, apiVersion: string, kind: string, name: string): KubeObject {
  const { namespace = '', uid = '', creationTimestamp } = owner.metadata ?? {};
  const own = { apiVersion: owner.apiVersion!, kind: owner.kind!, name: owner.metadata!.name! };
  const ownerReferences = [{ ...own, uid, controller: true, blockOwnerDeletion: true }];
  const metadata = { name, namespace, uid: `${kind}-${uid}`, creationTimestamp, ownerReferences };
  return { apiVersion, kind, metadata } as KubeObject;
}

function endpointsOf(s: Service, pods: readonly Pod[]): KubeObject {
  const selector = Object.entries(s.spec?.selector ?? {});
  const behind = pods.filter(
    (p) =>
      p.metadata?.namespace === s.metadata?.namespace &&
      selector.every(([k, v]) => p.metadata?.labels?.[k] === v),
  );
  const o = besides(s, 'v1', 'Endpoints', s.metadata?.name ?? '');
  const { ownerReferences: _, ...metadata } = o.metadata!;
  return { ...o, metadata, subsets: subsetsOf(s, behind) } as KubeObject;
}

/** Returns a set's revision if all its Pods share one; the order of several is not recorded. */
function revisionsOf(set: DaemonSet | StatefulSet, pods: readonly Pod[]): readonly KubeObject[] {
  const own = pods.filter((p) =>
    p.metadata?.ownerReferences?.some((r) => r.uid === set.metadata?.uid),
  );
  const hashes = new Set(own.map((p) => p.metadata?.labels?.[REVISION] ?? ''));
  if (hashes.size !== 1 || set.metadata?.generation !== 1) return [];
  const name = set.metadata?.name ?? '';
  const hash = [...hashes][0]!.replace(`${name}-`, '');
  const o = besides(set, 'apps/v1', 'ControllerRevision', `${name}-${hash}`);
  const labels = { ...set.spec?.template?.metadata?.labels, [REVISION]: hash };
  const data = { spec: { template: { $patch: 'replace', ...set.spec?.template } } };
  return [{ ...o, metadata: { ...o.metadata, labels }, data, revision: 1 } as KubeObject];
}

/**
 * What controllers keep beside the recorded objects, for kinds that a recording leaves out: the
 * Endpoints of Services, the revisions of sets.
 */
export function leftOut(state: readonly KubeObject[]): readonly KubeObject[] {
  const of = (...kinds: readonly string[]): readonly KubeObject[] =>
    state.filter((o) => kinds.includes(o.kind ?? ''));
  const pods = of('Pod') as readonly Pod[];
  const services = (of('Service') as readonly Service[]).filter((s) => s.spec?.selector);
  const sets = of('DaemonSet', 'StatefulSet') as readonly (DaemonSet | StatefulSet)[];
  return [
    ...(of('Endpoints').length > 0 ? [] : services.map((s) => endpointsOf(s, pods))),
    ...(of('ControllerRevision').length > 0 ? [] : sets.flatMap((s) => revisionsOf(s, pods))),
  ];
}
