import { computedKey } from '../../../base/kit/translate.ts';
import type { Condition, Takeover, WaitingPod } from '../../../../protocol/failover.ts';
import type { Beat } from '../../../base/stores/Scene.ts';

/** A beat of a takeover: the span of virtual time that it plays, µs. */
export interface LeaseBeat {
  readonly step: 'renewed' | 'silence' | 'released' | 'expired' | 'taken';
  readonly from: number;
  readonly until: number;
}

/** A process at one moment of a beat. */
export interface Contender {
  readonly machine: string;
  readonly role: 'leader' | 'standby' | 'silent' | Exclude<Condition, 'up'>;
  /** The kind of its requests within the beat so far, and their number. */
  readonly says: 'look' | 'renew' | 'release' | 'take' | undefined;
  readonly times: number;
}

/** What is drawn at one moment of a beat. */
export interface LeaseMoment {
  /** The process that the key is at. */
  readonly holder: number;
  readonly state: 'fresh' | 'late' | 'expired' | 'free';
  /** The time since the last renewal, and until the Lease expires, µs. */
  readonly age: number;
  readonly left: number;
  readonly contenders: readonly Contender[];
  readonly pods: readonly WaitingPod[];
}

const SECOND = 1e6;
/** The longest time after the expiry that is played. */
const EXPIRED_MAX_US = 20 * SECOND;

const BEAT_MS = { renewed: 4000, silence: 5500, released: 3500, expired: 4200, taken: 4200 };

/** Returns the beats of a takeover. The silence ends shortly before the Lease expires. */
export function leaseBeats({ renewals, releasedAt, takenAt, durationUs }: Takeover): LeaseBeat[] {
  const last = renewals.at(-1)!;
  const renewed = { step: 'renewed', from: renewals[0]!, until: last } as const;
  const taken = { step: 'taken', from: takenAt, until: takenAt } as const;
  if (releasedAt !== undefined)
    return [renewed, { step: 'released', from: releasedAt, until: takenAt - 1 }, taken];
  const ending = last + durationUs - SECOND;
  return [
    renewed,
    { step: 'silence', from: last + 1, until: ending },
    { step: 'expired', from: Math.max(ending + 1, takenAt - EXPIRED_MAX_US), until: takenAt - 1 },
    taken,
  ];
}

function contenderAt(t: Takeover, beat: LeaseBeat, now: number, i: number): Contender {
  const { step, from } = beat;
  const machine = t.machines[i]!;
  if (step === 'taken' && i === t.to) return { machine, role: 'leader', says: 'take', times: 1 };
  const within = (at: number): boolean => at >= from && at <= now;
  if (step === 'renewed' && i === t.from)
    return { machine, role: 'leader', says: 'renew', times: t.renewals.filter(within).length };
  const phase = step === 'renewed' ? 'before' : step === 'taken' ? 'after' : 'during';
  // The read that finds the Lease free is a part of the takeover.
  const times = t.looks.filter((l) => l.by === i && l.at < t.takenAt && within(l.at)).length;
  // A process that reads the Lease has started again.
  const condition = times > 0 ? 'up' : t.conditions[phase][i]!;
  const isSilent = i === t.from && times === 0 && phase === 'during';
  const role = condition === 'up' ? (isSilent ? 'silent' : 'standby') : condition;
  if (step === 'released' && i === t.from) return { machine, role, says: 'release', times: 1 };
  return { machine, role, says: times > 0 ? 'look' : undefined, times };
}

/** Returns the picture at a time within a beat. */
export function leaseMoment(t: Takeover, beat: LeaseBeat, now: number): LeaseMoment {
  const { step } = beat;
  const renewed = step === 'taken' ? t.takenAt : t.renewals.findLast((at) => at <= now)!;
  const age = now - renewed;
  const left = step === 'released' ? 0 : Math.max(0, t.durationUs - age);
  const late = left === 0 ? 'expired' : 'late';
  return {
    holder: step === 'taken' ? t.to : t.from,
    state: step === 'released' ? 'free' : step === 'renewed' || age <= t.renewUs ? 'fresh' : late,
    age,
    left,
    contenders: t.machines.map((_, i) => contenderAt(t, beat, now, i)),
    pods: step === 'renewed' ? [] : t.waiting.filter((p) => p.createdAt <= now),
  };
}

/** Returns the name, caption and duration of a beat. `other` is a second takeover of the fault. */
export function leaseWords(t: Takeover, { step }: LeaseBeat, other: Takeover | undefined): Beat {
  const variants = {
    renewed: t.lease,
    silence: t.conditions.during[t.from]!,
    released: 'end',
    expired: 'end',
    taken: other ? 'both' : t.lease,
  };
  const params = {
    from: t.machines[t.from]!,
    to: t.machines[t.to]!,
    other: other?.machines[other.to] ?? '',
    renew: t.renewUs / SECOND,
    seconds: t.durationUs / SECOND,
    after: ((t.takenAt - (t.releasedAt ?? t.renewals.at(-1)!)) / SECOND).toFixed(1),
  };
  return {
    name: `lease:${step}`,
    caption: computedKey(`lease:${step}.${variants[step]}`),
    params,
    ms: BEAT_MS[step],
  };
}
