/** A member's status for display. */
export interface MemberStatus {
  readonly role: 'leader' | 'follower' | 'candidate';
  readonly term: number;
  /** Id of the leader; 0 for none. */
  readonly lead: number;
  readonly commit: number;
  readonly applied: number;
  readonly revision: number;
  readonly quorum: number;
  readonly members: number;
}
