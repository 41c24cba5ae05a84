import { literals } from '../../../../protocol/markup.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { translate } from '../../../base/kit/translate.ts';
import { isStuck } from '../../../views/application/rollout/isStuck.ts';
import { rolloutBeat } from '../../../views/application/rollout/rolloutBeat.ts';
import { describeProblem } from './describeObjects.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { problemOf } from '../../lastAction/readDetails.ts';

/** Says how far a rollout is, and if it is stuck, why. */
export function describeRollout(rollout: Rollout, details: Details): string {
  const stuck = rollout.endedAt === 0 && isStuck(details.problems, rollout);
  const problem = stuck && problemOf([rollout.key], details);
  const { old } = rollout.columns.at(-1)!;
  if (problem && problem.id !== 'rollout-stuck' && old > 0)
    return `${describeProblem(problem)} ${translate('proposal:rollout.stuck', { count: old })}`;
  const { caption, params } = rolloutBeat(rollout, stuck);
  return translate(caption, literals(params));
}
