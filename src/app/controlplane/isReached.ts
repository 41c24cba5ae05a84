import type { ControlPlaneView, MemberRole, MemberView } from '../../protocol/controlPlane.ts';

type Running = MemberView & { readonly role: Exclude<MemberRole, 'stopped'> };

/** Returns whether a member is running and reachable, and so counts for a majority. */
export function isReached(m: MemberView): m is Running {
  return m.role !== 'stopped' && !m.cutOff;
}

/** Returns whether a majority is reachable, which writes and fresh reads require. */
export function hasMajority({ members, quorum }: ControlPlaneView): boolean {
  return members.filter(isReached).length >= quorum;
}
