import { takenNames } from '../../../engine/operations/newWorker.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { WhyCell } from '../../../engine/scheduler/why/cell/WhyCell.ts';
import type { Counterfactual } from '../../../engine/scheduler/why/counterfactuals.ts';
import { whyOf } from '../../../engine/scheduler/why/SchedulerWhy.ts';
import type { Moves } from '../../../engine/scheduler/why/whoWouldMove.ts';
import { readConfiguration } from '../../../engine/scheduler/config/readConfiguration.ts';
import type { WhyAnswer, WhySubject } from '../../../protocol/answers.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { ZONE } from '../../rows/nodeRow.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';

function podOf(cluster: Cluster, of: WhySubject): Pod | undefined {
  if ('pod' in of) return of.pod as Pod;
  return newestMember(cluster).state.kvs.get(`/registry/pods/${of.key}`)?.value as Pod | undefined;
}

function keyOf(pod: Pod): string {
  return `${pod.metadata?.namespace ?? 'default'}/${pod.metadata?.name ?? ''}`;
}

/** Handles `why`. */
export function whyAnswer(cluster: Cluster, of: WhySubject): WhyAnswer | undefined {
  const scheduler = schedulerOf(cluster);
  const pod = podOf(cluster, of);
  if (!scheduler || !pod) return undefined;
  const key = keyOf(pod);
  const there = 'key' in of;
  const table = whyOf(scheduler).explain(pod);
  const { kvs } = newestMember(cluster).state;
  const zoneOf = (name: string): string => {
    const node = kvs.get(`/registry/nodes/${name}`)?.value as Pod | undefined;
    return node?.metadata?.labels?.[ZONE] ?? '';
  };
  return {
    decision: there ? scheduler.decision(key) : undefined,
    attempts: there ? scheduler.attempts(key) : [],
    table,
    waiting: there
      ? whyOf(scheduler)
          .waiting()
          .find((q) => q.key === key)
      : undefined,
    zones: table?.nodes.map(zoneOf) ?? [],
  };
}

/** Names one cell of the scheduler's table. */
export interface CellQuestion {
  readonly of: WhySubject;
  readonly node: string;
  readonly plugin: string;
  readonly point: 'filter' | 'score';
}

/** Handles `whyCell`. */
export function whyCell(
  cluster: Cluster,
  { of, node, plugin, point }: CellQuestion,
): WhyCell | undefined {
  const pod = podOf(cluster, of);
  const scheduler = schedulerOf(cluster);
  return pod && scheduler && whyOf(scheduler).cell(pod, { node, plugin, point });
}

/** Handles `whatWouldHelp`. */
export function whatWouldHelp(cluster: Cluster, of: WhySubject): readonly Counterfactual[] {
  const pod = podOf(cluster, of);
  const scheduler = schedulerOf(cluster);
  const found = (pod && scheduler && whyOf(scheduler).counterfactuals(pod)) ?? [];
  const taken = takenNames(cluster);
  return found.filter(({ what, node }) => what !== 'missingNode' || !taken.includes(node));
}

/** Handles `schedulerConfiguration`: returns the configuration in its file format. */
export function schedulerConfiguration(cluster: Cluster): unknown {
  const own = schedulerOf(cluster)?.state.configuration;
  return {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    ...own,
  };
}

/** Errors in a scheduler configuration, or what it would change. */
interface MovesAnswer {
  readonly mistakes: readonly string[];
  readonly moves?: Moves;
}

/** Handles `whoWouldMove`. */
export function movesUnder(cluster: Cluster, value: unknown): MovesAnswer {
  const { configuration, mistakes } = readConfiguration(value);
  const scheduler = schedulerOf(cluster);
  if (!configuration || !scheduler) return { mistakes };
  return { mistakes, moves: whyOf(scheduler).whoWouldMove(configuration) };
}
