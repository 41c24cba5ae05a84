import type { AppPod, AppService, AppWorkload } from '../../../../protocol/application.ts';
import type { ForkResult } from '../../../../protocol/draft.ts';
import { workloadsOf } from '../diagram/changes/withGonePods.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';

function unplaced(pod: AppPod, { key, kind, name }: AppWorkload, index: number): AppPod {
  const bare = { ...pod, node: '', ip: undefined, address: undefined };
  if (kind === 'Pod' || kind === 'StatefulSet') return bare;
  return { ...bare, name: '', key: `Pod/${namespaceInKey(key)}/${kind}:${name}:${index}` };
}

/**
 * Removes the names, nodes and addresses that the copy has chosen, because Apply may choose others. New Pods are
 * numbered instead, so they have the same keys in every draft.
 */
export function withoutGenerated({ before, facts, problems }: ForkResult) {
  const existing = new Set(workloadsOf(before).flatMap(({ pods }) => pods.map(({ uid }) => uid)));
  const addresses = new Set(
    before.namespaces.flatMap((ns) => ns.services.flatMap((s) => s.outside)),
  );
  const unread = new Set(before.namespaces.flatMap(({ name, complete }) => (complete ? [] : name)));
  const created = new Map(
    workloadsOf(facts).flatMap((w) =>
      w.pods
        .filter(({ uid, key }) => !existing.has(uid) && !unread.has(namespaceInKey(key)))
        .map((pod, i) => [pod.key, unplaced(pod, w, i)] as const),
    ),
  );
  const keyOf = (pod: string): string => created.get(pod)?.key ?? pod;
  const service = (s: AppService): AppService => ({
    ...s,
    endpoints: s.endpoints.map((endpoint) => ({ ...endpoint, pod: keyOf(endpoint.pod) })),
    outside: s.outside.map((address) => (addresses.has(address) ? address : '…')),
  });
  const namespaces = facts.namespaces.map((ns) => ({
    ...ns,
    services: ns.services.map(service),
    workloads: ns.workloads.map((w) => ({
      ...w,
      pods: w.pods.map((pod) => created.get(pod.key) ?? pod),
    })),
  }));
  return {
    facts: { ...facts, namespaces },
    findings: problems.map((problem) => ({ ...problem, pods: problem.pods.map(keyOf) })),
    newPods: [...created.keys()].map(keyOf),
  };
}
