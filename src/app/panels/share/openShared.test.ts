import revision from 'virtual:engine-revision';
import { beforeEach, expect, it, vi } from 'vitest';
import type { Answers } from '../../../tooling/testing/connectSession.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import type { SharedRun } from '../../base/link/shareCode.ts';
import { encodeShare } from '../../base/link/shareCode.ts';
import { openShared } from './openShared.ts';
import type { ShareState } from './shareStore.ts';
import { useShare } from './shareStore.ts';
import { navigate } from '../../base/screen/navigate.ts';

vi.mock('../keep/setAside.ts', () => ({ setClusterAside: () => () => undefined }));
vi.mock('../keep/OpenVisit.ts', () => ({ OpenVisit: {} }));
vi.mock('./sharedFiles.ts', () => ({ showRunFiles: () => '' }));
vi.mock('../../base/link/selection.ts', () => ({ writeSelection: () => undefined }));
vi.mock('../../base/screen/navigate.ts', () => ({ navigate: vi.fn() }));
vi.mock('../../base/link/screenUrl.ts', () => ({
  screenOfUrl: () => ({ show: 'pod', subject: 'Pod/default/web-bbbbb' }),
}));
vi.stubGlobal('window', {});

const RUN: SharedRun = {
  format: 1,
  engine: revision,
  scenario: 'small',
  seed: 3,
  commands: [],
  until: { at: 9e6, seq: 1, step: 1 },
  hash: 'aa',
  selected: '',
  file: { name: 'a.yaml', text: '' },
};

let answers: Answers;
let worker: ReturnType<typeof connectSession>;

beforeEach(() => {
  answers = {
    counterparts: () => ({}),
    missedCommands: () => [],
    start: () => ({ at: 9e6, hash: 'aa' }),
  };
  worker = connectSession(undefined, answers);
  worker.reportTime(1);
});

/** Opens a run and returns the status after its replay. */
async function open(changes: Partial<SharedRun>): Promise<ShareState> {
  const ended = new Promise<ShareState>((resolve) => {
    useShare.subscribe(({ state }) => state.is !== 'repeating' && resolve(state));
  });
  await openShared(await encodeShare({ ...RUN, ...changes }));
  return ended;
}

it('says that a replay with the same hash is the shared moment', async () => {
  expect(await open({})).toEqual({ is: 'same', at: 9e6 });
  expect(worker.orders()[0]).toMatchObject({ ask: 'start', config: { seed: 3 }, byTime: false });
});

it("replays another engine's run by time, and shows the corresponding Pod", async () => {
  const names = { 'web-bbbbb': 'web-ccccc' };
  answers.counterparts = () => names;
  const state = await open({ engine: 'old', hash: 'bb', selected: 'Pod/default/web-bbbbb' });
  expect(state).toEqual({ is: 'differs', names, misses: [], cause: 'lenient' });
  expect(worker.orders()[0]).toMatchObject({ byTime: true, config: { strictFrom: 9e6 + 1 } });
  expect(navigate).toHaveBeenCalledWith({ select: 'Pod/default/web-ccccc' });
  expect(navigate).toHaveBeenCalledWith({ show: 'pod', subject: 'Pod/default/web-ccccc' });
});

it('spares no container of a run that says it is strict', async () => {
  await open({ strictFrom: 0 });
  expect(worker.orders()[0]).not.toHaveProperty('config.strictFrom');
});

it('does not count another generated name as a difference', async () => {
  const pods = {
    'default/web-bbbbb': 'worker-1, Running',
    'default/web-ccccc': 'worker-2, Running',
  };
  answers.podOutline = () => ({
    'default/web-ddddd': 'worker-2, Running',
    'default/web-fffff': 'Pending',
  });
  expect(await open({ engine: 'old', hash: 'bb', pods })).toMatchObject({
    pods: [{ pod: 'default/web-bbbbb', original: 'worker-1, Running', replayed: 'Pending' }],
  });
});

it('names the Pods that differ, or says that none does', async () => {
  const pods = { 'default/a': 'worker-1, Running', 'default/b': 'Pending' };
  answers.podOutline = () => pods;
  expect(await open({ engine: 'old', hash: 'bb', pods })).toMatchObject({ pods: [] });
  answers.podOutline = () => ({ 'default/a': 'worker-2, Running' });
  expect(await open({ engine: 'old', hash: 'bb', pods })).toMatchObject({
    pods: [
      { pod: 'default/a', original: 'worker-1, Running', replayed: 'worker-2, Running' },
      { pod: 'default/b', original: 'Pending', replayed: undefined },
    ],
  });
});

it('blames nothing if the same engine ends elsewhere', async () => {
  expect(await open({ hash: 'bb' })).toMatchObject({ is: 'differs', cause: 'unknown' });
});

it('says where a replay was stopped', async () => {
  answers.start = () => ({ at: 5e6, hash: 'cc' });
  expect(await open({})).toEqual({ is: 'stopped', at: 5e6, until: 9e6 });
});

it('leaves the cluster alone for an unknown scenario or a damaged code', async () => {
  const state = await open({ scenario: 'none' });
  expect(state).toEqual({ is: 'broken', problem: 'scenario', detail: 'none', stays: true });
  expect(await openShared('1.abcdefg')).toBe(false);
  expect(useShare.getState().state).toMatchObject({ is: 'broken', problem: 'damaged' });
  expect(worker.orders()).toEqual([]);
});

it.each([
  ['1.4', {}, 9e6],
  ['a later release', { webhooksFrom: 0 }, undefined],
])('calls the webhooks of a run of %s from then on', async (_, fields, webhooksFrom) => {
  await open(fields);
  const [start] = worker.orders();
  if (start?.ask !== 'start') throw new Error('the link has started no cluster');
  expect(start.config.webhooksFrom).toBe(webhooksFrom);
});

it('no longer says that it replays once another cluster has taken its place', async () => {
  answers.start = () => Promise.reject(Object.assign(new Error('left'), { code: 'Left' }));
  expect(await open({})).toEqual({ is: 'none' });
});
