import type { AppNamespace } from '../../../../../protocol/application.ts';
import { WORKLOADS_MAX } from '../../applicationStatus.ts';
import { namespaceInKey } from '../../diagram/layout/keys.ts';

/**
 * Returns the Namespaces that are open unless the user folds them: those of `keys`, and all of the user's
 * own while they are few. One of the user's own is always open, except in a large cluster.
 */
export function openByThemselves(all: readonly AppNamespace[], keys: readonly string[]): string[] {
  const own = all.filter((ns) => !ns.system);
  const areFew = own.reduce((n, ns) => n + ns.totals.workloads, 0) <= WORKLOADS_MAX;
  const named = new Set(keys.map((key) => namespaceInKey(key)));
  const open = own.filter((ns) => areFew || named.has(ns.name));
  return (open.length > 0 ? open : own.slice(0, 1)).flatMap((ns) => (ns.complete ? ns.name : []));
}
