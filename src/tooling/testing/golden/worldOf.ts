import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { MINUTE, SECOND } from '../../../engine/sim/time.ts';
import { leftOut } from './leftOut.ts';
import { nodeFacts } from './nodeFacts.ts';
import { timeOf } from './SimulatedServer.ts';
import type { Topic } from './Topic.ts';

/** Recordings of one namespace within this time are of one cluster. */
const NEAR_US = 3 * MINUTE;

/**
 * Returns the objects that a topic's commands ran against: those recorded with it and, for other
 * kinds, those of the previous recording, those that controllers maintain, and those that every
 * real cluster has.
 */
export function worldOf(t: Topic, others: readonly Topic[]): readonly KubeObject[] {
  const state = [...t.state, ...borrowed(t, others)];
  const described = t.commands.flatMap((c) => {
    const node = /^kubectl describe nodes? (\S+)$/.exec(c.command)?.[1];
    const at = timeOf(t.stateAt) + Math.round((c.secondsAfterState + c.took) * SECOND);
    return node === undefined ? [] : [{ node, at, text: c.stdout }];
  });
  const all = [...state, ...leftOut(state), ...nodeFacts(state, described)];
  return [...all, ...namespacesOf(t, all), ...accountOf(t, all)];
}

/** Returns the last recorded objects of kinds that this topic omits from its namespace. */
function borrowed(t: Topic, others: readonly Topic[]): readonly KubeObject[] {
  const now = timeOf(t.stateAt);
  const before = others
    .filter((o) => o.namespace === t.namespace)
    .filter((o) => timeOf(o.stateAt) < now && timeOf(o.stateAt) > now - NEAR_US)
    .sort((a, b) => timeOf(b.stateAt) - timeOf(a.stateAt));
  const known = new Set(t.state.map((o) => o.kind));
  return before.flatMap((o) => {
    const more = (o.stateAfter ?? o.state).filter((x) => !known.has(x.kind));
    for (const x of more) known.add(x.kind);
    return more;
  });
}

/** Returns the objects' namespaces where a recording omits them. */
function namespacesOf(t: Topic, state: readonly KubeObject[]): readonly KubeObject[] {
  const named = new Set(state.flatMap((o) => o.metadata?.namespace ?? []));
  named.add(t.namespace);
  for (const o of state) if (o.kind === 'Namespace') named.delete(o.metadata?.name ?? '');
  return [...named].map((name) => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: {
      name,
      uid: `namespace-${name}`,
      creationTimestamp: `${t.stateAt.slice(0, 19)}Z`,
      labels: { 'kubernetes.io/metadata.name': name },
    },
    spec: { finalizers: ['kubernetes'] },
    status: { phase: 'Active' },
  }));
}

/** Every namespace of a real cluster has its default ServiceAccount, also where it is left out. */
function accountOf({ namespace }: Topic, state: readonly KubeObject[]): readonly KubeObject[] {
  const there = state.some(
    (o) =>
      o.kind === 'ServiceAccount' &&
      o.metadata?.name === 'default' &&
      o.metadata.namespace === namespace,
  );
  if (there) return [];
  const metadata = { name: 'default', namespace, uid: `account-${namespace}` };
  return [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata }];
}
