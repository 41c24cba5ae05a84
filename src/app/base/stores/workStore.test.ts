import { afterEach, expect, it } from 'vitest';
import { useOpenItem } from '../item/itemStore.ts';
import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import {
  beginScript,
  forgetWorkIn,
  NO_WORK,
  noteClusterWork,
  noteCommand,
  noteFileWork,
  setWork,
  useWork,
  workIn,
} from './workStore.ts';

afterEach(() => {
  setWork(NO_WORK);
  useOpenItem.setState(useOpenItem.getInitialState());
});

const request = (method: string, path: string, more = {}): ClusterCommand => ({
  do: 'request',
  method,
  path,
  body: { metadata: { name: 'web' } },
  ...more,
});
const PODS = '/api/v1/namespaces/default/pods';

it.each<[string, ClusterCommand, string[] | undefined]>([
  ['a new object', request('POST', PODS), ['web']],
  [
    'the Pod of run -i --rm',
    request('POST', PODS, {
      body: { metadata: { name: 'c' }, spec: { containers: [{ stdinOnce: true }] } },
    }),
    [],
  ],
  ['a changed object', request('PUT', `${PODS}/web`), []],
  ['a fault', { do: 'fault', fault: { kind: 'stop', target: 'worker-1' } }, []],
  ['a read', request('GET', PODS), undefined],
  ['a dry run', request('POST', PODS, { query: { dryRun: 'All' } }), undefined],
  ["the page's own request", request('POST', PODS, { background: true }), undefined],
  ['can-i', request('POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'), undefined],
  ['curl', request('POST', 'network'), undefined],
  ['a load', { do: 'load', command: ['curl', 'web'], perSecond: 1 }, undefined],
])('counts %s as work only if it changes the cluster', (_, command, names) => {
  noteCommand(command);
  expect(workIn('lab')).toEqual(names);
  expect(useWork.getState().at > 0).toBe(names !== undefined);
});

it('counts nothing while a script runs or a lecture shows slides', () => {
  const [endFirst, endSecond] = [beginScript(), beginScript()];
  endFirst();
  endFirst();
  noteFileWork();
  endSecond();
  useOpenItem.setState({ item: 'slides' });
  noteClusterWork('lecture-lab');
  expect(useWork.getState()).toEqual(NO_WORK);
  useOpenItem.setState({ isLive: true });
  noteFileWork();
  expect(useWork.getState().files).toBe(true);
});

it("counts a lesson's files with its cluster, and forgets both together", () => {
  useOpenItem.setState({ item: 'lesson' });
  noteFileWork();
  expect(useWork.getState()).toMatchObject({ files: false, clusters: { 'lesson-lab': [] } });
  forgetWorkIn('lesson-lab');
  expect(useWork.getState()).toEqual(NO_WORK);
});

it('remembers the first three names of each profile, whatever the profile is called', () => {
  expect(workIn('constructor')).toBeUndefined();
  for (const name of 'aabcd') noteClusterWork('constructor', name);
  expect(workIn('constructor')).toEqual(['a', 'b', 'c']);
});
