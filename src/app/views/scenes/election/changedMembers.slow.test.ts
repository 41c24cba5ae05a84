import { expect, it } from 'vitest';
import { ETCD_PATH } from '../../../../engine/api/EtcdCall.ts';
import type { MemberChange } from '../../../../engine/etcd/EtcdApi.ts';
import { pass, runOf, workOf } from '../../../../tooling/testing/failover.ts';
import { controlPlaneView } from '../../../../worker/answers/controlplane/controlPlaneView.ts';
import { election } from '../../../../worker/answers/failover/election.ts';
import type { Run } from '../../../../worker/run/Run.ts';
import { electionBeats } from './electionBeats.ts';
import { electionWords } from './electionWords.ts';

function change(run: Run, request: MemberChange): number {
  const body = { machine: 'cp-1', request };
  const root = run.command({ do: 'request', method: 'POST', path: ETCD_PATH, body });
  pass(run, 6);
  return root;
}

/** Returns the scene that the first hop of an election in a command's story opens. */
function sceneOf(run: Run, root: number) {
  const found = election(run, {
    at: workOf(run, root, /^(Campaigns|NoQuorum|SteppedDown)$/)[0]!.at,
  })!;
  return { found, words: electionBeats(found).map((beat) => electionWords(found, beat)) };
}

it('[RA11] shows the unstarted voter for which a cluster of one stops', () => {
  const run = runOf(1, 1);
  const root = change(run, {
    type: 'memberAdd',
    peerUrls: ['https://10.0.0.21:2380'],
    isLearner: false,
  });
  expect(controlPlaneView(run.cluster)).toMatchObject({
    voters: 2,
    quorum: 2,
    before: { voters: 1, quorum: 1 },
    members: [{ role: 'candidate' }, { machine: 'worker-1', role: 'unstarted' }],
  });
  expect(workOf(run, root, /^VoterAdded$/)).toMatchObject([{ num: 2, body: '2' }]);
  const { words } = sceneOf(run, root);
  expect(words[0]!.caption).toBe('election:heartbeats.unstarted');
  expect(words.at(-1)).toMatchObject({
    caption: 'election:stuck.unstarted',
    params: { reached: 1, all: 2, member: 'worker-1' },
  });
});

it('[RA12] shows the election after the removal of a leader, in which it and a learner have no vote', () => {
  const run = runOf(1, 3);
  pass(run, 6);
  change(run, { type: 'memberAdd', peerUrls: ['https://10.0.0.21:2380'], isLearner: true });
  const { key } = controlPlaneView(run.cluster).members.find((m) => m.role === 'leader')!;
  const { found, words } = sceneOf(run, change(run, { type: 'memberRemove', key }));
  expect(words[1]).toMatchObject({
    caption: 'election:silence.removed',
    params: { quorum: 2, all: 2 },
  });
  expect(found.ballots.at(-1)!.replies.toSorted()).toEqual(['none', 'none', 'own', 'yes']);
});
