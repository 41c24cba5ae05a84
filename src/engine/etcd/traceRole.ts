import type { Actor } from '../sim/Actor.ts';
import { noteAfterFault } from '../sim/noteAfterFault.ts';

/** Traces a member's newest role, if it begins or ends an election or a leadership. */
export function traceRole(
  member: Actor,
  /** The process of each voter; undefined for one that has none. */
  peers: readonly (Actor | undefined)[],
  roles: readonly { readonly role: string; readonly term: number }[],
): void {
  const { role, term } = roles.at(-1)!;
  const note = (verb: string, num: number): void =>
    noteAfterFault(member, { verb, object: '', num });
  if (role === 'leader') note('Elected', term);
  else if (role === 'follower' && roles.at(-2)?.role === 'leader') note('SteppedDown', term);
  else if (role === 'preCandidate') {
    const reached = peers.filter((p) => p?.up && !member.sim.silent(member, p)).length;
    note(reached > peers.length / 2 ? 'Campaigns' : 'NoQuorum', reached);
  }
}
