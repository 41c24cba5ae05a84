import type { MemberRole, MemberView } from '../../../protocol/controlPlane.ts';
import { componentMark } from '../../base/graph/componentMark.ts';
import type { MarkName } from '../../base/kit/marks.ts';

/** Returns the mark of a member's role. */
export function memberMark({ role, isLearner }: MemberView): MarkName {
  if (role === 'unstarted') return 'e-new';
  if (role === 'stopped') return 'c-down';
  return isLearner ? 'e-learn' : componentMark('etcd', role);
}

/** Returns the key of a role's text. */
export function roleName({ isLearner }: MemberView, role: MemberRole): MemberRole | 'learner' {
  return isLearner && role === 'follower' ? 'learner' : role;
}
