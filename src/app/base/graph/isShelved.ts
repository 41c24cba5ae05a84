import type { ObjectRow } from '../../../protocol/rows.ts';

/** Internal kinds, for which the owner or the use is shown instead. */
export const MACHINERY = new Set([
  'APIService',
  'ClusterRole',
  'ClusterRoleBinding',
  'ControllerRevision',
  'CSINode',
  'Endpoints',
  'EndpointSlice',
  'FlowSchema',
  'IPAddress',
  'Lease',
  'PriorityLevelConfiguration',
  'ServiceCIDR',
]);

/** Objects that every cluster or namespace has by default, as `Kind/name`. */
const BUILT_IN = new Set([
  'ConfigMap/kube-root-ca.crt',
  'Namespace/default',
  'Namespace/kube-node-lease',
  'Namespace/kube-public',
  'Namespace/kube-system',
  'PriorityClass/system-cluster-critical',
  'PriorityClass/system-node-critical',
  'Service/kubernetes',
  'ServiceAccount/default',
  'StorageClass/standard',
]);

/** The shelf's filter. */
export interface ShelfFilter {
  /** Only this namespace; '' for all. */
  readonly namespace: string;
  /** Whether a namespace is the cluster's own; they are shown only when `system`. */
  readonly isSystem: (namespace: string) => boolean;
  readonly system: boolean;
  /** uid of the selected thing: what it owns is unfolded below it. */
  readonly selected: string;
}

/** Returns whether an object has a row of its own on the shelf. */
export function isShelved(o: ObjectRow, f: Omit<ShelfFilter, 'selected'>): boolean {
  if (MACHINERY.has(o.kind) || o.owner !== '') return false;
  const own = o.kind === 'Namespace' ? o.name : o.namespace;
  if (f.namespace !== '' && own !== f.namespace) return false;
  if (f.system) return true;
  return !f.isSystem(o.namespace) && !BUILT_IN.has(`${o.kind}/${o.name}`);
}
