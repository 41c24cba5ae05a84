import { describe, expect, it } from 'vitest';
import { Prng } from '../../sim/Prng.ts';
import { post } from './post.ts';
import { Raft } from './Raft.ts';
import { newRaftState } from './RaftState.ts';

const PEERS = [1, 2, 3];

function member(): Raft {
  const unused = (): never => {
    throw new Error('an election needs no store');
  };
  const host = { snapshot: unused, restore: unused, readReady: unused, leaderChanged: () => {} };
  return new Raft(newRaftState(1, PEERS), {
    ...host,
    isConfChange: unused,
    lostLog: unused,
    prng: new Prng(1),
  });
}

/** Asks for the vote in the name of a candidate with an empty log. */
function grantsVote(raft: Raft, candidate: number, term: number): boolean {
  raft.step(post({ ...newRaftState(candidate, PEERS), term }, raft.state.id, 'MsgVote'));
  const answer = raft.state.outbox.at(-1)!;
  expect(answer).toMatchObject({ type: 'MsgVoteResp', to: candidate });
  return !answer.reject;
}

function save(raft: Raft): void {
  raft.saved(0, 0, raft.state.term, raft.state.vote);
}

describe('a member that restarts', () => {
  it('[RA3] votes for one candidate only in each term', () => {
    const raft = member();
    expect(grantsVote(raft, 2, 5)).toBe(true);
    save(raft);
    raft.restart();
    expect(grantsVote(raft, 3, 5)).toBe(false);
    expect(grantsVote(raft, 2, 5)).toBe(true);
    expect(grantsVote(raft, 3, 6)).toBe(true);
  });

  it('[RA3] has the term and the vote of its disk, and sends nothing that was not saved', () => {
    const raft = member();
    grantsVote(raft, 2, 5);
    save(raft);
    grantsVote(raft, 3, 6);
    raft.restart();
    expect(raft.state).toMatchObject({ role: 'follower', term: 5, vote: 2, outbox: [] });
  });
});
