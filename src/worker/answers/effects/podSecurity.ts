import type { StandingRule } from '../../../protocol/effects.ts';
import { policyIn } from '../rulings/tryAdmission.ts';
import type { Snapshot } from './Snapshot.ts';

/** Returns the level of a Namespace, unless it allows everything. */
export function standingLevel(objects: Snapshot, namespace: string): StandingRule[] {
  const policy = policyIn(objects.server, namespace);
  const mode = policy.enforce.level === 'privileged' ? 'warn' : 'enforce';
  const { level } = policy[mode];
  const key = `Namespace/${namespace}`;
  return level === 'privileged'
    ? []
    : [{ rule: 'podSecurity', source: key, place: key, mode, level }];
}
