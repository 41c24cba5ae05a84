import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { PodInfo } from '../../../engine/scheduler/framework/PodInfo.ts';
import { shortResource } from '../../../engine/scheduler/why/Findings.ts';
import { whyOf } from '../../../engine/scheduler/why/SchedulerWhy.ts';
import type { Ruling } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { statusOf } from '../../rows/nodeRow.ts';
import type { Run } from '../../run/Run.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';
import { candidatesOf, selectorRuling, taintRuling } from './placement.ts';
import { Snapshot } from './Snapshot.ts';
import { roomRuling, withUsage } from './unschedulable.ts';

const nameOf = (node: Node): string => node.metadata?.name ?? '';

/**
 * Handles `presentRefusals`. The scheduler does not try again after a change that cannot help, so its
 * last attempt may describe nodes that have changed since.
 */
export function presentRefusals(
  { cluster }: Run,
  { key }: { readonly key: string },
): readonly Ruling[] {
  const objects = new Snapshot(cluster);
  const scheduler = schedulerOf(cluster);
  const pod = objects.present.get(key) as Pod | undefined;
  if (!scheduler || !pod || pod.spec?.nodeName || pod.status?.nominatedNodeName) return [];
  const table = whyOf(scheduler).explain(pod);
  if (!table || table.gate || table.feasible.length > 0) return [];
  const subject = { ...objects.named(pod as Stored), count: 1, attempt: 'schedule' } as const;
  const placing = { pod, subject, nodes: objects.nodes(), chosen: new Set<string>() };
  const refusalOf = (node: Node) => table.first[table.nodes.indexOf(nameOf(node))];
  // A node that is not Ready is drawn as such.
  const ready = candidatesOf(placing).filter((node) => statusOf(node) === 'Ready');
  const by = (plugin: string) => ready.filter((node) => refusalOf(node)?.plugin === plugin);
  const full = by('NodeResourcesFit');
  const resource = full[0] && shortResource(refusalOf(full[0])!.reasons[0] ?? '');
  const shortage = { pod: new PodInfo(pod), at: cluster.sim.now, nodes: full.map(nameOf) };
  const room = resource && roomRuling(objects, scheduler, { ...shortage, resource }, subject);
  return [
    ...by('TaintToleration').flatMap((node) => taintRuling({ ...placing, nodes: [node] }) ?? []),
    ...by('NodeAffinity').flatMap((node) => selectorRuling({ ...placing, nodes: [node] }) ?? []),
    ...(room ? [withUsage(objects, room)] : []),
  ];
}
