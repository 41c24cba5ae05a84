import type { NodeInfo } from '../../../engine/scheduler/framework/NodeInfo.ts';
import type { Finding, FindingKind } from '../../../engine/scheduler/why/Finding.ts';
import type { Findings } from '../../../engine/scheduler/why/Findings.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { Judged } from './Judged.ts';
import { amountField, containersIn, isWritten } from './Judged.ts';

/** With `claim` a claim is missing or unbound, and with `noVolume` no volume matches one that waits for the Pod. */
type Kind = FindingKind | 'claim' | 'noVolume' | 'volumeAffinity' | 'volumeInUse';

/** One reason for which the scheduler refuses some nodes. */
export interface NodeRefusal extends Pick<Finding, 'subject' | 'pods'> {
  readonly kind: Kind;
  readonly count: number;
  /** The field at fault in the Pod's manifest, if there is one. */
  readonly field: FieldPath | undefined;
  /** As the scheduler puts it: `2 Insufficient cpu`. */
  readonly words: string;
  /** A taint or a cordon closes a node that the Pod would select. */
  readonly isSelected?: boolean;
}

/** Why a Pod fits on none of `nodes` nodes. The refusal of the node that comes closest is first. */
export interface Unschedulable {
  readonly nodes: number;
  readonly refusals: readonly NodeRefusal[];
}

/** A refusal with all nodes that have it. */
export interface RefusedNodes extends NodeRefusal {
  /** The scheduler's words without their count. */
  readonly reason: string;
  readonly on: readonly NodeInfo[];
}

/** The result of running the simulated scheduler's filters, with what they have counted. */
export interface Trial extends Unschedulable {
  readonly refusals: readonly RefusedNodes[];
  readonly findings: Findings;
}

/** The refusals of nodes that a Pod may not use at all, the least telling last. */
export const OUT_OF_REACH: readonly Kind[] = [
  'nodeAffinity',
  'selector',
  'cordon',
  'taint',
  'pinned',
];

/** A node that a later filter refuses has come closer. A volume, which is not listed, ties a Pod down most. */
const ORDER: readonly Kind[] = [
  'repelled',
  'antiAffinity',
  'podAffinity',
  'spread',
  'spreadLabel',
  'resources',
  'port',
  ...OUT_OF_REACH,
];

const FIELDS: Partial<Record<Kind, string>> = {
  selector: 'spec.nodeSelector',
  nodeAffinity: 'spec.affinity.nodeAffinity',
  podAffinity: 'spec.affinity.podAffinity',
  antiAffinity: 'spec.affinity.podAntiAffinity',
  repelled: 'metadata.labels',
  spread: 'spec.topologySpreadConstraints',
  spreadLabel: 'spec.topologySpreadConstraints',
  taint: 'spec.tolerations',
};

export function closestFirst<T extends NodeRefusal>(refusals: readonly T[]): readonly T[] {
  const rank = ({ kind, isSelected }: NodeRefusal): number =>
    ORDER.indexOf(kind) + (OUT_OF_REACH.includes(kind) && !isSelected ? ORDER.length : 0);
  return refusals.toSorted((a, b) => rank(a) - rank(b));
}

/** Returns the field behind a kind of refusal. Only the simulated scheduler has `found` the very term or port. */
export function placementField(
  judged: Judged,
  kind: Kind,
  subject: string,
  found?: string,
): FieldPath | undefined {
  if (kind === 'resources')
    return subject === 'pods'
      ? undefined
      : [...judged.at, ...amountField(judged, 'request', subject)];
  // The labels of a selector count together.
  if (found && kind !== 'selector') return [...judged.at, ...fieldPathSteps(found)];
  if (kind === 'port')
    return containersIn(judged).flatMap(({ field, ports = [] }) =>
      ports.flatMap(({ hostPort }, i) =>
        hostPort ? [[...judged.at, ...field, 'ports', i, 'hostPort']] : [],
      ),
    )[0];
  const field = FIELDS[kind]?.split('.');
  return field && isWritten(judged, field) ? [...judged.at, ...field] : undefined;
}
