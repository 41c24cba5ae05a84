import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import { isTerminalPhase } from '../../../engine/kubelet/podSpec.ts';
import type { Ruling, RulingOf } from '../../../protocol/effects.ts';
import { isSystemNamespace } from '../../../protocol/isSystemNamespace.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { fullNameOf, objectKey } from '../../read/StoredObjects.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';
import { CELLS_MAX } from '../rulings/amounts.ts';
import { filledDefaults, rangesIn } from './limitRanges.ts';
import { selectorRuling, taintRuling } from './placement.ts';
import type { Snapshot } from './Snapshot.ts';

/** Returns the defaults that a new Pod has got. `asked` is the Pod as it was sent. */
export function defaultRuling(objects: Snapshot, pod: Stored, asked: Pod): Ruling | undefined {
  const { namespace } = pod.metadata ?? {};
  const filled = filledDefaults(rangesIn(objects, namespace), asked);
  const subject = { ...objects.named(pod), count: 1, attempt: 'create' } as const;
  return (
    filled && { ...filled, place: `Namespace/${namespace}`, subject, outcome: 'filled', action: 0 }
  );
}

/** Returns the selector and the taints that have decided where the Pods of a workload run. */
export function placedRulings(objects: Snapshot, pods: readonly Pod[]): readonly Ruling[] {
  const pod = pods[0]!;
  const placing = {
    pod,
    subject: { ...objects.named(pod as Stored), count: pods.length, attempt: 'schedule' as const },
    nodes: objects.nodes(),
    chosen: new Set(pods.map(({ spec }) => spec?.nodeName ?? '')),
  };
  return [selectorRuling(placing), taintRuling(placing)].filter((ruling) => ruling !== undefined);
}

/** Returns the preemption that a Pod has begun. `objects` is from before its victims were deleted. */
export function priorityRuling(objects: Snapshot, pod: Pod): RulingOf<'priority'> | undefined {
  const attempts = schedulerOf(objects.cluster)?.attempts(fullNameOf(pod)) ?? [];
  const { nominated, victims: names = [] } =
    attempts.findLast(({ preemption }) => preemption?.victims.length)?.preemption ?? {};
  const onNode = (objects.cluster.machines.length > CELLS_MAX ? [] : objects.list('pods')).filter(
    (one) => one.spec?.nodeName === nominated && !names.includes(fullNameOf(one)),
  );
  const stays = (one: Pod): boolean =>
    !isSystemNamespace(one.metadata?.namespace ?? '') &&
    !isTerminalPhase(one.status?.phase) &&
    !one.metadata?.deletionTimestamp;
  const ranked = (one: Stored) => ({
    ...objects.named(one),
    priority: (one as Pod).spec?.priority ?? 0,
  });
  const victims = names.slice(0, CELLS_MAX).flatMap((name) => objects.get('pods', name) ?? []);
  if (victims.length === 0) return undefined;
  const others = onNode.filter((one) => stays(one as Pod)).slice(0, CELLS_MAX);
  const { priority = 0, priorityClassName: className = '' } = pod.spec ?? {};
  return {
    rule: 'priority',
    source: className && `PriorityClass/${className}`,
    place: `Node/${nominated}`,
    subject: { ...objects.named(pod as Stored), count: 1, attempt: 'schedule' },
    required: { below: priority, className },
    found: { victims: victims.map(ranked), others: others.map(ranked) },
    outcome: 'chosen',
    action: 0,
  };
}

/** Returns the first Service that has lost a Pod because the Pod's labels have changed. */
export function leftServiceRuling(objects: Snapshot, old: Stored, pod: Stored): Ruling | undefined {
  const [before = {}, after = {}] = [old.metadata?.labels, pod.metadata?.labels];
  const services = objects.list('services', pod.metadata?.namespace) as readonly Service[];
  const service = services.find(
    ({ spec: { selector } = {} }) =>
      selector && hasLabels(selector, before) && !hasLabels(selector, after),
  );
  if (!service) return undefined;
  const selector = service.spec!.selector!;
  const texts = (labels: Readonly<Record<string, string>>): string[] =>
    Object.keys(selector).flatMap((key) => (key in labels ? `${key}=${labels[key]}` : []));
  return {
    rule: 'selector',
    source: objectKey(service),
    place: objectKey(pod),
    subject: { ...objects.named(pod), count: 1, attempt: 'update' },
    required: { labels: texts(selector) },
    found: { before: texts(before), labels: texts(after) },
    outcome: 'chosen',
    action: 0,
  };
}
