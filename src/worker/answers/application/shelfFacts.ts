import { ROOT_CA } from '../../../engine/runtime/calls/podSources.ts';
import type { AppShelfItem } from '../../../protocol/application.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { inOrder, named } from '../../read/Workload.ts';

interface Item extends Omit<Stored, 'spec'> {
  readonly type?: string;
  readonly data?: object;
  readonly binaryData?: object;
  readonly spec?: { readonly resources?: { readonly requests?: { readonly storage?: string } } };
  readonly status?: { readonly phase?: string; readonly capacity?: { readonly storage?: string } };
}

/** Types of Secrets that the cluster and helm keep for themselves. */
const INTERNAL = new Set(['kubernetes.io/service-account-token', 'helm.sh/release.v1']);

/** Returns the ConfigMaps, Secrets and claims of a Namespace. */
export function shelfFacts(objects: StoredObjects, namespace: string): readonly AppShelfItem[] {
  return inOrder<Item>(objects, namespace, 'configmaps', 'secrets', 'persistentvolumeclaims')
    .filter((o) => o.metadata?.name !== ROOT_CA && !INTERNAL.has(o.type ?? ''))
    .map((o) => ({
      ...named(o as Stored),
      kind: o.kind ?? '',
      keys: Object.keys({ ...o.data, ...o.binaryData }),
      size: o.status?.capacity?.storage ?? o.spec?.resources?.requests?.storage ?? '',
      phase: o.status?.phase ?? '',
      ...(o.metadata?.deletionTimestamp && { isTerminating: true }),
    }));
}
