import type { AppNamespace } from '../../../../protocol/application.ts';
import { parseKey } from '../../../../protocol/keys.ts';

/** Returns the key of a Pod's workload. Other keys, and those of unknown Pods, stay as they are. */
export function workloadOf(key: string, namespaces: readonly AppNamespace[] = []): string {
  const { namespace } = parseKey(key);
  const all = namespaces.find((n) => n.name === namespace);
  return all?.workloads.find((w) => w.pods.some((p) => p.key === key))?.key ?? key;
}

/** Returns whether a key is that of a Pod which no longer exists. */
export function isGone(key: string, namespaces: readonly AppNamespace[] = []): boolean {
  const { kind, namespace } = parseKey(key);
  const all = namespaces.find((n) => n.name === namespace);
  if (kind !== 'Pod' || !all?.complete) return false;
  return !all.workloads.some((w) => w.pods.some((p) => p.key === key));
}
