import { expect, it } from 'vitest';
import type { ProfileRow } from '../../protocol/profiles.ts';
import type { Clusters } from './Clusters.ts';
import { minikube } from './minikube.ts';
import { pageConfig } from './pageConfig.ts';
import { SimulatedServer } from '../../tooling/testing/golden/SimulatedServer.ts';

/** Fake profiles that consist only of rows. */
class Rows implements Clusters {
  rows: ProfileRow[] = [{ name: 'lab', open: true, ...size(3, 3) }];
  list = () => Promise.resolve(this.rows);
  open = (name: string) => {
    this.rows = this.rows.map((p) => ({ ...p, open: p.name === name }));
    return Promise.resolve();
  };
  start = (name: string, s: { controlPlanes: number; workers: number }) => {
    this.rows = [...this.rows, { name, open: false, ...size(s.controlPlanes, s.workers) }];
    return this.open(name);
  };
  hasMachine = () => false;
  renew = () => Promise.resolve();
  order = () => Promise.reject(new Error('no machines'));
  remove = (name: string) => {
    this.rows = this.rows.filter((p) => p.name !== name);
    return Promise.resolve();
  };
}

function size(controlPlanes: number, workers: number) {
  return { controlPlanes, workers, poweredOff: 0, now: 0, namespaces: [] };
}

function readyNode(name: string) {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  return { apiVersion: 'v1', kind: 'Node', metadata: { name }, status };
}

it('[KC15] keeps profiles by minikube, and names what is not there', async () => {
  const clusters = new Rows();
  const said: string[] = [];
  const transport = new SimulatedServer(['cp-1', 'worker-1', 'worker-2'].map(readyNode), 0);
  const env = {
    clusters,
    transport,
    signal: new AbortController().signal,
    config: pageConfig(),
    out: told,
    err: told,
  };
  function told(text: string): void {
    said.push(text);
  }
  const run = async (line: string): Promise<string> => {
    said.length = 0;
    const code = await minikube(line.split(' '), env);
    return `${code} ${said.join('')}`;
  };
  expect(await run('start -p dev --nodes 3')).toContain('1 control-plane, 2 workers');
  expect(await run('profile')).toBe('0 dev\n');
  expect(await run('profile lab')).toContain('successfully set to lab');
  expect(await run('profile list')).toMatch(/│ dev .*│ Paused │ 3 +│ {16}│/);
  expect(await run('start -p alone --nodes 1')).toMatch(/^1 not modelled: 1 nodes/);
  expect(await run('delete')).toContain('Removed all traces of the "lab" cluster');
  expect(await run('delete')).toContain('A new, empty cluster has replaced it');
  expect(await run('mount')).toBe('1 not modelled: minikube mount\n');
  expect(await run('start --foo')).toBe('1 Error: unknown flag: --foo\n');
  expect(await run('strat')).toBe('1 Error: unknown command "strat" for "minikube"\n');
});
