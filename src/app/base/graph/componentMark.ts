import type { ComponentRow } from '../../../protocol/rows.ts';
import type { MarkName } from '../kit/marks.ts';

const ETCD: Readonly<Partial<Record<ComponentRow['state'], MarkName>>> = {
  leader: 'e-lead',
  follower: 'e-follow',
  candidate: 'e-cand',
  running: 'c-up',
  down: 'c-down',
};
const OTHER: Readonly<Partial<Record<ComponentRow['state'], MarkName>>> = {
  leader: 'c-lead',
  standby: 'c-stand',
  running: 'c-up',
  down: 'c-down',
};

type Components = Readonly<Record<string, ComponentRow>>;
type Quorum = Readonly<Record<'up' | 'members' | 'quorum', number>>;

const known = new WeakMap<Components, Quorum>();

/** Voters of etcd that run and are connected, how many there are, and how many make a majority. */
export function quorumOf(components: Components): Quorum {
  let found = known.get(components);
  if (!found) known.set(components, (found = countMembers(components)));
  return found;
}

function countMembers(components: Components): Quorum {
  let up = 0;
  let members = 0;
  let quorum = 0;
  for (const id in components) {
    const { raft, state } = components[id]!;
    if (!raft) continue;
    ({ members, quorum } = raft);
    if (state !== 'down' && raft.standing === 'voter' && !raft.cutOff) up++;
  }
  return { up, members, quorum };
}

/** Returns whether too few members of etcd are left to commit anything. */
export function withoutQuorum(components: Components): boolean {
  const { up, quorum } = quorumOf(components);
  return up < quorum;
}

/** Returns the mark that a component's state is drawn with. */
export function componentMark(binary: string, state: ComponentRow['state']): MarkName {
  return (binary === 'etcd' ? ETCD[state] : OTHER[state]) ?? 'c-stand';
}
