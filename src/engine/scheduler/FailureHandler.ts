import type { ApiClient } from '../client/ApiClient.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Decision } from './Decision.ts';
import { truncateNote } from './framework/Diagnosis.ts';
import type { PodInfo } from './framework/PodInfo.ts';
import { changedCondition } from './podConditions.ts';
import { podPath, podReference } from './podReference.ts';
import type { QueuedPod } from './queue/QueuedPod.ts';
import type { SchedulingQueue } from './queue/SchedulingQueue.ts';
import type { SeriesRecorder } from '../client/SeriesRecorder.ts';

/** The handler's dependencies in the scheduler. */
export interface FailureOptions {
  readonly info: (key: string) => PodInfo | undefined;
  readonly queue: SchedulingQueue;
  /** '' takes a nomination away. */
  readonly nominate: (p: PodInfo, node: string) => void;
}

/**
 * Handles a Pod that could not be scheduled: requeues it, records an event, and updates its
 * condition and nomination.
 * Models: schedule_one.go handleSchedulingFailure
 */
export class FailureHandler {
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #events: SeriesRecorder;
  readonly #options: FailureOptions;

  constructor(actor: Actor, api: ApiClient, events: SeriesRecorder, options: FailureOptions) {
    this.#actor = actor;
    this.#api = api;
    this.#events = events;
    this.#options = options;
  }

  /** Handles a Pod that fits no node. `nominate` is a node, '' to clear, or undefined to keep. */
  refused(q: QueuedPod, d: Decision, nominate: string | undefined): void {
    this.#handle(q, d.refusedBy, 'Unschedulable', { message: d.message, nominate });
  }

  /** Handles an internal error of the scheduler. */
  failed(q: QueuedPod, message: string): void {
    this.#handle(q, [], 'SchedulerError', { message, nominate: '' });
  }

  #handle(
    q: QueuedPod,
    refusedBy: readonly string[],
    reason: 'Unschedulable' | 'SchedulerError',
    { message, nominate }: { readonly message: string; readonly nominate: string | undefined },
  ): void {
    const p = this.#options.info(q.key);
    if (!p || p.nodeName !== '' || p.uid !== q.uid) return;
    this.#options.queue.addFailed(q, p, { refusedBy });
    this.#options.nominate(p, nominate ?? p.nominatedNodeName);
    this.warn(p, truncateNote(message));
    this.#patch(p, reason, message, nominate);
  }

  /** Reports FailedScheduling. */
  warn(p: PodInfo, note: string): void {
    this.#events.record({
      regarding: podReference(p.pod),
      type: 'Warning',
      reason: 'FailedScheduling',
      action: 'Scheduling',
      note,
    });
  }

  /** Models: schedule_one.go updatePod */
  #patch(p: PodInfo, reason: string, message: string, nominate: string | undefined): void {
    const wanted = { type: 'PodScheduled', status: 'False', reason, message } as const;
    const condition = changedCondition(p.pod, wanted, this.#actor.now);
    const renominated = nominate !== undefined && nominate !== p.nominatedNodeName;
    if (!condition && !renominated) return;
    const status = {
      ...(condition ? { conditions: [condition] } : {}),
      ...(renominated ? { nominatedNodeName: nominate === '' ? null : nominate } : {}),
    };
    this.#api.strategicPatch(podPath(p.pod, 'status'), { status }, 'binding.told', undefined);
  }
}
