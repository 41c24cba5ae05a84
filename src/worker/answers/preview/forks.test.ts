import { describe, expect, it } from 'vitest';
import type { RequestCommand } from '../../../engine/api/ClusterCommand.ts';
import type { ApiResponse } from '../../../engine/api/Request.ts';
import { controlPlaneMachine, workerMachine } from '../../../engine/api/machines.ts';
import { Run } from '../../run/Run.ts';
import { beginFork, endFork, forkOutlook, forkRequest, forkRun } from './forks.ts';

const CONFIG = {
  seed: 7,
  controlPlanes: [controlPlaneMachine(0)],
  workers: [workerMachine(0), workerMachine(1)],
  addons: false,
};
const MINUTE = 60e6;

function post(path: string, body: object): RequestCommand {
  const headers = { 'content-type': 'application/json' };
  return { do: 'request', method: 'POST', path, headers, body };
}

function pod(name: string, more: object): RequestCommand {
  const spec = { containers: [{ name: 'c', image: 'nginx:1.27', ...more }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec };
  return post('/api/v1/namespaces/default/pods', body);
}

/** Sends a request to a fork and requests slices until it is answered. */
function answer(run: Run, fork: number, request: RequestCommand): ApiResponse {
  let a = forkRequest(run, { fork, request });
  while (!a.response) a = forkRun(run, { fork, ticket: a.ticket });
  return a.response;
}

function runUntil(run: Run, fork: number, until: number): void {
  while (forkRun(run, { fork, until }).now < until);
}

describe('a fork of the cluster', () => {
  it('leaves the cluster as it is, and what it shows then happens', () => {
    const run = new Run(CONFIG);
    const other = new Run(CONFIG);
    const request = pod('web', {});
    const { fork, now } = beginFork(run, {});
    expect(answer(run, fork, request).code).toBe(201);
    runUntil(run, fork, now + MINUTE);
    const [ahead] = forkOutlook(run, { fork, keys: ['Pod/default/web'] }).objects;
    endFork(run, { fork });
    expect(ahead!.pods[0]).toMatchObject({ status: 'Running', class: 'good', restarts: 0 });
    expect(ahead!.pods[0]!.readyAfter).toBeGreaterThan(0);
    expect(run.cluster.sim.hash()).toBe(other.cluster.sim.hash());
    for (const r of [run, other]) {
      r.command(request);
      r.cluster.sim.runUntil(now + MINUTE);
    }
    expect(run.cluster.sim.hash()).toBe(other.cluster.sim.hash());
    const kv = run.cluster.etcds[0]!.etcd.state.kvs.get('/registry/pods/default/web');
    expect(kv?.value).toMatchObject({ spec: { nodeName: ahead!.pods[0]!.node } });
    expect(() => forkRun(run, { fork })).toThrow('has ended');
  });

  it('says what the cluster makes of objects, with reasons', () => {
    const run = new Run(CONFIG);
    const { fork, now } = beginFork(run, {});
    const labels = { app: 'web' };
    const spec = { containers: [{ name: 'c', image: 'nginx:1.27' }] };
    const template = { metadata: { labels }, spec };
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: { replicas: 12, selector: { matchLabels: labels }, template },
    };
    answer(run, fork, post('/apis/apps/v1/namespaces/default/deployments', deployment));
    answer(run, fork, pod('huge', { resources: { requests: { cpu: '400' } } }));
    answer(run, fork, pod('typo', { image: 'ngnix:1.27' }));
    answer(run, fork, pod('short', { image: 'ubuntu:20.04' }));
    runUntil(run, fork, now + MINUTE);
    const keys = ['Deployment/default/web', 'Pod/default/huge', 'Pod/default/typo'];
    const { objects } = forkOutlook(run, { fork, keys: [...keys, 'Pod/default/short'] });
    const [web, huge, typo, short] = objects;
    expect(web).toMatchObject({ podCount: 12, podsGood: 12, warnings: [] });
    expect(web!.pods).toHaveLength(10);
    expect(web!.state).toEqual({ what: 'rollout', done: true, ready: 12, wanted: 12 });
    expect(huge!.pods[0]).toMatchObject({ node: '', class: 'waiting' });
    expect(huge!.warnings[0]).toMatchObject({
      reason: 'FailedScheduling',
      message: expect.stringContaining('Insufficient cpu') as string,
    });
    expect(typo!.pods[0]!.class).toBe('failed');
    expect(typo!.warnings.map((w) => w.reason)).toContain('Failed');
    expect(short).toMatchObject({ podsGood: 0, pods: [{ class: 'failed' }] });
  });
});
