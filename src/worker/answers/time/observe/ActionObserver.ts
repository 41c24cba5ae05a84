import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { TimeAction } from '../../../../protocol/overTime.ts';
import type { Change } from '../../../read/ObjectSource.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { attemptOf, editOf } from '../record/actions.ts';
import type { TimeLog } from '../record/TimeLog.ts';

/** An attempt that has had no effect after this time has failed, or concerns other Pods. */
export const EFFECT_US = 4 * SECOND;

interface Attempt {
  readonly action: TimeAction;
  readonly quietFrom: number;
}

/** Records those of the user's commands that turn out to concern the Pods. */
export class ActionObserver {
  /** The time of the last such command. */
  lastAt = 0;
  readonly #log: TimeLog;
  /** The requests whose write has not been seen yet, by the key of their object. */
  readonly #writes = new Map<string, Attempt>();
  #load: Attempt | undefined;
  #loadedAt = 0;

  constructor(log: TimeLog) {
    this.#log = log;
  }

  /** Takes a command that is about to run. */
  takeCommand(command: ClusterCommand): void {
    const { subject, now, podChangedAt, all } = this.#log.pods;
    const found = attemptOf(command, subject);
    if (!found) return;
    for (const [key, { action }] of this.#writes)
      if (now - action.at > EFFECT_US) this.#writes.delete(key);
    const attempt = { action: { at: now, ...found }, quietFrom: podChangedAt };
    const { kind, target } = found;
    if (kind === 'load') this.#load = attempt;
    else if (kind === 'drain') {
      // An eviction counts even if a PodDisruptionBudget refuses it.
      const pod = all.findLast(({ facts }) => facts.key === target);
      if (pod) this.#confirm(attempt, { target: `Node/${pod.facts.node}` });
    } else if (command.do === 'request') this.#writes.set(target, attempt);
    else if (kind === 'stopLoad' ? now - this.#loadedAt < EFFECT_US : this.#concerns(target))
      this.#confirm(attempt);
  }

  /** Takes the change of an API object, before the recording does. */
  takeChange({ old, object }: Change): void {
    const key = objectKey((object ?? old)!);
    const attempt = this.#writes.get(key);
    if (!attempt) return;
    const { kind } = attempt.action;
    const { subject } = this.#log.pods;
    const isDeleted =
      !object || (object.metadata?.deletionTimestamp !== undefined && kind === 'delete');
    const effect = isDeleted
      ? { kind: 'delete' as const }
      : old
        ? editOf(old, object, subject)
        : { kind: 'create' as const };
    if (!effect) return;
    this.#writes.delete(key);
    if (
      this.#concerns(key) ||
      [old, object].some((version) => version && subject.involves(version))
    )
      this.#confirm(attempt, kind === 'edit' ? effect : {});
  }

  /** Notes that a request of a load has reached the Pods or their Service. */
  takeLoad(): void {
    this.#loadedAt = this.#log.pods.now;
    if (this.#load) this.#confirm(this.#load);
    this.#load = undefined;
  }

  #concerns(target: string): boolean {
    const { pods, nodes } = this.#log;
    const { kind, name } = parseKey(target);
    if (target === '' || target === pods.subject.key) return true;
    // Any node may be the one that an unscheduled Pod waits for.
    if (kind === 'Node')
      return nodes.isUsed(name) || pods.all.some((pod) => pod.isWaiting && !pod.facts.node);
    return pods.all.some(({ facts }) => facts.key === target);
  }

  #confirm({ action, quietFrom }: Attempt, effect: Partial<TimeAction> = {}): void {
    if (this.#log.pods.now - action.at > EFFECT_US) return;
    this.lastAt = Math.max(this.lastAt, action.at);
    this.#log.act({ ...action, ...effect }, quietFrom);
  }
}
