import revision from 'virtual:engine-revision';
import { beforeEach, expect, it, vi } from 'vitest';
import type { Answers } from '../../../tooling/testing/connectSession.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import type { SharedRun } from '../../base/link/shareCode.ts';
import { encodeShare } from '../../base/link/shareCode.ts';
import { useChangedBehavior } from '../../base/stores/changedBehavior.ts';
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
  expect(state).toEqual({ is: 'differs', names, misses: [], cause: 'otherVersion' });
  expect(worker.orders()[0]).toMatchObject({ byTime: true });
  expect(navigate).toHaveBeenCalledWith({ select: 'Pod/default/web-ccccc' });
  expect(navigate).toHaveBeenCalledWith({ show: 'pod', subject: 'Pod/default/web-ccccc' });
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
  ['1.1.0', {}, '1.1', 'v1.36.3'],
  ['1.1.0 in the scenario old', { scenario: 'old' }, '1.1', 'v1.35.7'],
  ['1.4', { strictFrom: 0 }, '1.4', 'v1.36.3'],
  ['1.5 that began in 1.4', { strictFrom: 0, webhooksFrom: 5e6 }, '1.4', 'v1.36.3'],
  ['1.5', { strictFrom: 0, webhooksFrom: 0 }, undefined, 'v1.36.3'],
  ['a later release', { version: 'v1.36.1' }, undefined, 'v1.36.1'],
])('tells the release and the version of a run of %s', async (_, fields, release, version) => {
  await open(fields);
  expect(worker.orders()[0]).toMatchObject({ ask: 'start', release, config: { version } });
});

it('says what may behave differently, until another run is opened', async () => {
  const changed = { containers: false, webhooks: ['policy'] };
  answers.start = () => ({ at: 9e6, hash: 'bb', changed });
  await open({ engine: 'old' });
  expect(useChangedBehavior.getState()).toEqual({ ...changed, profile: 'lab' });
  answers.start = () => ({ at: 9e6, hash: 'aa' });
  await open({});
  expect(useChangedBehavior.getState()).toBeUndefined();
});

it('refuses a version of Kubernetes that it does not have', async () => {
  const state = await open({ version: 'v1.99.0' });
  expect(state).toMatchObject({ is: 'broken', problem: 'version', detail: 'v1.99.0' });
  expect(worker.orders()).toEqual([]);
});

it('no longer says that it replays once another cluster has taken its place', async () => {
  answers.start = () => Promise.reject(Object.assign(new Error('left'), { code: 'Left' }));
  expect(await open({})).toEqual({ is: 'none' });
});
