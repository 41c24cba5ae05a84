import type { Application, AppNamespace } from '../../../../../protocol/application.ts';
import type { Effects } from '../../../../../protocol/effects.ts';
import { isSystemNamespace } from '../../../../../protocol/isSystemNamespace.ts';
import type { LastAction } from '../../../../base/stores/applicationStore.ts';
import type { ObjectChange } from '../layout/Changes.ts';
import { namespaceInKey } from '../layout/keys.ts';
import { changesBetween } from './changesBetween.ts';

/** Returns a Namespace without the objects that an action has created. */
function withoutCreated(ns: AppNamespace, { created }: Effects): AppNamespace {
  const uids = new Set(created.map(({ uid }) => uid));
  const old = <T extends { readonly uid: string }>(all: readonly T[]): T[] =>
    all.filter(({ uid }) => !uids.has(uid));
  const { gatewayApi: api } = ns;
  return {
    ...ns,
    entrances: old(ns.entrances),
    services: old(ns.services),
    workloads: old(ns.workloads).map((w) => ({ ...w, pods: old(w.pods) })),
    shelf: old(ns.shelf),
    ...(api && { gatewayApi: { ...api, gateways: old(api.gateways), routes: old(api.routes) } }),
  };
}

/** Returns what has changed since the moment before an action. Where the view did not see that moment, the effects tell it. */
export function changesSince(
  { effects, before }: LastAction,
  facts: Application,
): Map<string, ObjectChange> {
  const seen = before?.namespaces.filter(({ complete }) => complete) ?? [];
  const unseen = facts.namespaces.filter((ns) => !seen.some(({ name }) => name === ns.name));
  const namespaces = [...seen, ...unseen.map((ns) => withoutCreated(ns, effects))];
  const deletedNamespaces = effects.deleted.flatMap(({ key }) =>
    key.startsWith('Namespace/') ? namespaceInKey(key) : [],
  );
  const comparison = { of: 'moments', ...effects, deletedNamespaces } as const;
  return changesBetween({ namespaces, calls: [] }, facts, comparison);
}

/** Returns the keys that must be in view after an action. An add-on that is only installed stays folded. */
export function subjectOf({ subject, written, deleted }: Effects): string[] {
  const edited = new Set(
    [...written, ...deleted].flatMap(({ key, isDirect }) => (isDirect ? namespaceInKey(key) : [])),
  );
  return subject.filter((key) => {
    const namespace = namespaceInKey(key);
    return namespace !== '' && (edited.has(namespace) || !isSystemNamespace(namespace));
  });
}
