import type { NodeSelectorTerm, PodSpec } from '../engine/api/core/pod/fields.ts';
import { selectorText } from '../engine/api/helpers/labelSelector.ts';
import type { LabelSelector } from '../engine/api/meta/ObjectMeta.ts';
import type { FindingKind } from '../engine/scheduler/why/Finding.ts';

/** One thing that a Pod's manifest says about its place. */
export interface PlacementRule<Kind extends string = string> {
  readonly kind: Kind;
  /** The labels, port, toleration or PriorityClass that it names. */
  readonly subject: string;
  readonly topologyKey?: string;
}

/** The rules that decide where a Pod may run, and those that give points. */
export interface PlacementRules {
  readonly requires: readonly PlacementRule<FindingKind | 'toleration' | 'priority'>[];
  readonly prefers: readonly PlacementRule<'label' | 'near' | 'away' | 'spread'>[];
}

interface PodTerm {
  readonly labelSelector?: LabelSelector;
  readonly topologyKey?: string;
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
/** Admission and the DaemonSet controller add tolerations of these taints. */
const CONDITION_TAINTS = 'node.kubernetes.io/';

/** Returns one rule that names all subjects, or none without any. */
function listed<Kind extends string>(kind: Kind, subjects: readonly string[], separator = ',') {
  const subject = subjects.filter((text) => text !== '').join(separator);
  return subject === '' ? [] : [{ kind, subject }];
}

function ofPodTerms<Kind extends string>(kind: Kind, terms: readonly PodTerm[] = []) {
  return terms.map(({ labelSelector, topologyKey = '' }) => ({
    kind,
    subject: selectorText(labelSelector) || (labelSelector ? '{}' : 'null'),
    topologyKey,
  }));
}

/** A node has to match only one of the terms. */
function ofNodeTerms<Kind extends string>(kind: Kind, terms: readonly NodeSelectorTerm[] = []) {
  const texts = terms.map(({ matchExpressions = [] }) => selectorText({ matchExpressions }));
  return listed(kind, texts, ' | ');
}

function ownTolerations({ tolerations = [] }: PodSpec): readonly string[] {
  return tolerations
    .filter(({ key }) => !key?.startsWith(CONDITION_TAINTS))
    .map(({ key, value }) => (key && value ? `${key}=${value}` : key || 'operator: Exists'));
}

/** Returns what a Pod's manifest says about its place, whether or not that affects the decision. */
export function placementRules(spec: PodSpec = {}): PlacementRules {
  const { nodeSelector = {}, containers = [], topologySpreadConstraints = [] } = spec;
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec.affinity ?? {};
  const spreads = (when: string) =>
    topologySpreadConstraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === when);
  const preferred = (affinity: typeof podAffinity) =>
    affinity?.[PREFERRED]?.map(({ podAffinityTerm = {} }) => podAffinityTerm);
  const preferences = nodeAffinity?.[PREFERRED]?.map(({ preference = {} }) => preference);
  const hostPorts = containers
    .flatMap(({ ports = [] }) => ports)
    .map(({ hostPort }) => String(hostPort || ''));
  return {
    requires: [
      ...ofPodTerms('antiAffinity', podAntiAffinity?.[REQUIRED]),
      ...ofPodTerms('podAffinity', podAffinity?.[REQUIRED]),
      ...ofPodTerms('spread', spreads('DoNotSchedule')),
      ...listed('selector', [selectorText({ matchLabels: nodeSelector })]),
      ...ofNodeTerms('nodeAffinity', nodeAffinity?.[REQUIRED]?.nodeSelectorTerms),
      ...listed('port', hostPorts),
      ...listed('toleration', ownTolerations(spec)),
      ...listed('priority', [spec.priorityClassName ?? '']),
    ],
    prefers: [
      ...ofNodeTerms('label', preferences),
      ...ofPodTerms('near', preferred(podAffinity)),
      ...ofPodTerms('away', preferred(podAntiAffinity)),
      ...ofPodTerms('spread', spreads('ScheduleAnyway')),
    ],
  };
}
