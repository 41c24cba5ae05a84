import type {
  HorizontalPodAutoscaler,
  HPAScalingRules,
} from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import type { SimTime } from '../../sim/time.ts';
import { MINUTE, SECOND } from '../../sim/time.ts';

/** Scale-down stabilization window when no behavior is set. */
const DOWNSCALE_US = 5 * MINUTE;

/** A number of replicas that was recommended or changed, and when. */
interface Stamped {
  readonly replicas: number;
  readonly at: SimTime;
}

/** An autoscaler's history. */
export interface Past {
  readonly recommendations: readonly Stamped[];
  readonly ups: readonly Stamped[];
  readonly downs: readonly Stamped[];
}

/** A replica count, with the reason when a limit has changed it. */
interface Limited {
  readonly replicas: number;
  readonly limit?: string;
}

/** The input of the scaling rules. */
interface Proposal {
  readonly current: number;
  readonly desired: number;
  readonly min: number;
  readonly max: number;
  readonly now: SimTime;
}

/** Models: horizontal.go stabilizeRecommendation */
export function stabilized(past: Past, proposal: Proposal): number {
  const recent = past.recommendations.filter((r) => r.at >= proposal.now - DOWNSCALE_US);
  return Math.max(proposal.desired, ...recent.map((r) => r.replicas));
}

/**
 * Limits a scale-up to twice the current replicas, or to four.
 * Models: convertDesiredReplicasWithRules
 */
export function withinRules(proposal: Proposal): Limited {
  if (proposal.desired < proposal.min) return { replicas: proposal.min, limit: 'TooFewReplicas' };
  return cappedAt(Math.max(2 * proposal.current, 4), proposal);
}

function cappedAt(rateLimit: number, { desired, max }: Proposal): Limited {
  if (desired <= Math.min(max, rateLimit)) return { replicas: desired };
  return max > rateLimit
    ? { replicas: rateLimit, limit: 'ScaleUpLimit' }
    : { replicas: max, limit: 'TooManyReplicas' };
}

type Behavior = NonNullable<NonNullable<HorizontalPodAutoscaler['spec']>['behavior']>;

function windowUs(b: Behavior | undefined, up: boolean): number {
  const seconds = (up ? b?.scaleUp : b?.scaleDown)?.stabilizationWindowSeconds;
  if (seconds !== undefined) return seconds * SECOND;
  return up ? 0 : DOWNSCALE_US;
}

/** Models: stabilizeRecommendationWithBehaviors */
export function stabilizedBy(b: Behavior, past: Past, proposal: Proposal): number {
  const upSince = proposal.now - windowUs(b, true);
  const downSince = proposal.now - windowUs(b, false);
  let up = proposal.desired;
  let most = proposal.desired;
  for (const r of past.recommendations) {
    if (r.at > upSince) up = Math.min(r.replicas, up);
    if (r.at > downSince) most = Math.max(r.replicas, most);
  }
  return Math.min(Math.max(proposal.current, up), most);
}

/** Sums the replicas added or removed within a policy's period. */
function changed(events: readonly Stamped[], seconds: number, now: SimTime): number {
  const since = now - seconds * SECOND;
  return events.reduce((n, e) => n + (e.at > since ? e.replicas : 0), 0);
}

/**
 * Returns the limit that policies set to a change.
 * Models: calculateScaleUpLimitWithScalingRules, …Down…
 */
function limitOf(
  rules: HPAScalingRules | undefined,
  past: Past,
  proposal: Proposal,
  up: boolean,
): number {
  const select = rules?.selectPolicy ?? 'Max';
  if (select === 'Disabled') return proposal.current;
  const limits = (rules?.policies ?? []).map((p) => {
    const seconds = p.periodSeconds ?? 0;
    const start =
      proposal.current -
      changed(past.ups, seconds, proposal.now) +
      changed(past.downs, seconds, proposal.now);
    const by = p.value ?? 0;
    if (p.type === 'Pods') return up ? start + by : start - by;
    return up ? Math.ceil(start * (1 + by / 100)) : Math.trunc(start * (1 - by / 100));
  });
  const largest = (select === 'Max') === up;
  return largest ? Math.max(...limits) : Math.min(...limits);
}

/** Models: convertDesiredReplicasWithBehaviorRate */
export function withinBehavior(b: Behavior, past: Past, proposal: Proposal): Limited {
  if (proposal.desired === proposal.current) return { replicas: proposal.desired };
  if (proposal.desired > proposal.current)
    return cappedAt(Math.max(limitOf(b.scaleUp, past, proposal, true), proposal.current), proposal);
  const down = Math.min(limitOf(b.scaleDown, past, proposal, false), proposal.current);
  if (proposal.desired >= Math.max(down, proposal.min)) return { replicas: proposal.desired };
  return proposal.min < down
    ? { replicas: down, limit: 'ScaleDownLimit' }
    : { replicas: proposal.min, limit: 'TooFewReplicas' };
}

/** Returns the time at which the last recommendation that holds the count at `stable` expires. */
export function heldUntil(
  b: Behavior | undefined,
  past: Past,
  stable: number,
  proposed: number,
): SimTime {
  const up = proposed > stable;
  const holds = (r: Stamped): boolean => (up ? r.replicas <= stable : r.replicas >= stable);
  return past.recommendations.findLast(holds)!.at + windowUs(b, up);
}

/** Adds a recommendation and drops those that are outside of both windows. */
export function withRecommendation(past: Past, b: Behavior | undefined, proposal: Proposal): Past {
  const since = proposal.now - Math.max(windowUs(b, true), windowUs(b, false));
  const recent = past.recommendations.filter((r) => r.at >= since);
  return {
    ...past,
    recommendations: [...recent, { replicas: proposal.desired, at: proposal.now }],
  };
}

/**
 * Records a change of replicas. It replaces one entry that is older than the periods of its own
 * direction, although the other direction's policies may still count it. Models: storeScaleEvent
 */
export function withScaleEvent(
  past: Past,
  b: Behavior | undefined,
  change: number,
  at: SimTime,
): Past {
  if (!b) return past;
  const [field, rules] =
    change > 0 ? (['ups', b.scaleUp] as const) : (['downs', b.scaleDown] as const);
  const seconds = Math.max(0, ...(rules?.policies ?? []).map((p) => p.periodSeconds ?? 0));
  const outdated = past[field].findLastIndex((e) => e.at < at - seconds * SECOND);
  const entry = { replicas: Math.abs(change), at };
  return {
    ...past,
    [field]: outdated < 0 ? [...past[field], entry] : past[field].with(outdated, entry),
  };
}
