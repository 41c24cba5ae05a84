import type { Node, Taint } from '../../../engine/api/core/node/fields.ts';
import type { NodeSelectorTerm, Pod } from '../../../engine/api/core/pod/fields.ts';
import type { LabelSelector } from '../../../engine/api/meta/ObjectMeta.ts';
import { milliValue, quantityValue } from '../../../engine/api/quantity.ts';

/** A Pod and its node. */
export interface Standing {
  readonly pod: Pod;
  readonly node: Node;
}

/** The plain rules' input: API objects, with nothing precomputed. */
export interface PlainCluster {
  readonly nodes: readonly Node[];
  readonly standing: readonly Standing[];
  /** Labels of a namespace. */
  readonly namespace: (name: string) => Labels;
}

type Labels = Readonly<Record<string, string>>;

interface Expression {
  readonly key?: string;
  readonly operator?: string;
  readonly values?: readonly string[];
}

function expressionHolds({ key = '', operator, values = [] }: Expression, labels: Labels): boolean {
  const value = labels[key];
  if (operator === 'Exists') return value !== undefined;
  if (operator === 'DoesNotExist') return value === undefined;
  if (operator === 'In') return value !== undefined && values.includes(value);
  if (operator === 'NotIn') return value === undefined || !values.includes(value);
  if (value === undefined) return false;
  return operator === 'Gt' ? Number(value) > Number(values[0]) : Number(value) < Number(values[0]);
}

/** Returns whether labels meet a selector; an absent one means nothing, an empty one everything. */
export function selects(s: LabelSelector | undefined, labels: Labels | undefined): boolean {
  if (!s) return false;
  const own = labels ?? {};
  return (
    Object.entries(s.matchLabels ?? {}).every(([k, v]) => own[k] === v) &&
    (s.matchExpressions ?? []).every((e) => expressionHolds(e, own))
  );
}

/** Returns whether a node meets a term of node affinity. */
export function nodeMeets(t: NodeSelectorTerm | undefined, n: Node): boolean {
  const wanted = t?.matchExpressions ?? [];
  return wanted.length > 0 && wanted.every((e) => expressionHolds(e, n.metadata?.labels ?? {}));
}

/** Returns whether a Pod's tolerations cover a taint. */
export function covers(pod: Pod, taint: Taint): boolean {
  return (pod.spec?.tolerations ?? []).some(
    (t) =>
      (!t.effect || t.effect === taint.effect) &&
      (!t.key || t.key === taint.key) &&
      (t.operator === 'Exists' || (t.value ?? '') === (taint.value ?? '')),
  );
}

type Container = NonNullable<NonNullable<Pod['spec']>['containers']>[number];

/** An amount in the unit that is counted: thousandths of CPU, else whole ones. */
export function amount(resource: string, text: string | undefined): number {
  return resource === 'cpu' ? milliValue(text ?? '0') : quantityValue(text);
}

/**
 * Returns a Pod's request for a resource: its containers and sidecars together, or an init
 * container with the sidecars before it if that is more; and its overhead. `missing` replaces an
 * unset request.
 */
export function asks({ spec }: Pod, resource: string, missing = 0): number {
  const of = (c: Container) => {
    const written = c.resources?.requests?.[resource];
    return written === undefined ? missing : amount(resource, written);
  };
  let sidecars = 0;
  let most = 0;
  for (const c of spec?.initContainers ?? []) {
    if (c.restartPolicy === 'Always') sidecars += of(c);
    most = Math.max(most, sidecars + (c.restartPolicy === 'Always' ? 0 : of(c)));
  }
  const running = (spec?.containers ?? []).reduce((sum, c) => sum + of(c), sidecars);
  return Math.max(running, most) + amount(resource, spec?.overhead?.[resource]);
}

/** Returns the Pods on a node. */
export function podsOn(c: PlainCluster, node: Node): readonly Pod[] {
  return c.standing.filter((s) => s.node === node).map((s) => s.pod);
}

/** A value of a node's label. */
export function nodeLabel(node: Node, key: string | undefined): string | undefined {
  return node.metadata?.labels?.[key ?? ''];
}
