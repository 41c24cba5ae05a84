import { describe, expect, it } from 'vitest';
import type { RequestCommand } from '../../../engine/api/ClusterCommand.ts';
import type { ApiResponse } from '../../../engine/api/Request.ts';
import { controlPlaneMachine, workerMachine } from '../../../engine/api/machines.ts';
import { Run } from '../../run/Run.ts';
import { beginFork, endFork, forkRequest, forkResult, forkRun } from './forks.ts';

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

function pod(name: string): RequestCommand {
  const spec = { containers: [{ name: 'c', image: 'nginx:1.27' }] };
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
    const request = pod('web');
    const { fork, now } = beginFork(run, { purpose: 'draft' });
    expect(answer(run, fork, request).code).toBe(201);
    runUntil(run, fork, now + MINUTE);
    const [ahead] = forkResult(run, { fork })!.facts.namespaces.flatMap((ns) => ns.workloads);
    endFork(run, { fork });
    expect(ahead!.pods[0]).toMatchObject({ status: 'Running', class: 'good', restarts: 0 });
    expect(run.cluster.sim.hash()).toBe(other.cluster.sim.hash());
    for (const r of [run, other]) {
      r.command(request);
      r.cluster.sim.runUntil(now + MINUTE);
    }
    expect(run.cluster.sim.hash()).toBe(other.cluster.sim.hash());
    const kv = run.cluster.etcds[0]!.etcd.state.kvs.get('/registry/pods/default/web');
    expect(kv?.value).toMatchObject({ spec: { nodeName: ahead!.pods[0]!.node } });
    expect(() => forkRun(run, { fork })).toThrow(expect.objectContaining({ code: 'Left' }));
  });
});
