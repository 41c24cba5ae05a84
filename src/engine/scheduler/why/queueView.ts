import { eventLabel } from '../framework/ClusterEvent.ts';
import type { QueueingHints } from '../queue/hints.ts';
import type { Place, QueuedPod } from '../queue/QueuedPod.ts';

/** An event that may wake a Pod. */
export interface WakingEventView {
  readonly plugin: string;
  /** `NodeAdd`, `PodDelete`. */
  readonly event: string;
  /** True when a hint function checks the changed object first. */
  readonly hinted: boolean;
}

/** A Pod that waits, as the page shows it. */
export interface QueuedPodView {
  readonly key: string;
  readonly place: Place;
  readonly priority: number;
  readonly attempts: number;
  /** Label of the event that moved it there. */
  readonly by: string;
  /** When its back-off ends, µs; backoffQ's head goes earlier when activeQ is empty. */
  readonly backoffUntil: number;
  readonly refusedBy: readonly string[];
  readonly gatedBy: string;
  readonly wakes: readonly WakingEventView[];
}

/** Lists the waiting Pods by queue, activeQ first. */
export function queueView(
  pods: readonly QueuedPod[],
  hints: QueueingHints,
): readonly QueuedPodView[] {
  const places: readonly Place[] = ['activeQ', 'backoffQ', 'errorBackoffQ', 'unschedulablePods'];
  return pods
    .toSorted((a, b) => places.indexOf(a.place) - places.indexOf(b.place) || a.order - b.order)
    .map((q) => ({
      key: q.key,
      place: q.place,
      priority: q.priority,
      attempts: q.attempts,
      by: q.by,
      backoffUntil: q.backoffUntil,
      refusedBy: q.refusedBy,
      gatedBy: q.gatedBy,
      wakes: hints.wakingEvents(q.schedulerName, q.refusedBy).map((w) => ({
        plugin: w.plugin,
        event: eventLabel(w.event),
        hinted: w.hinted,
      })),
    }));
}
