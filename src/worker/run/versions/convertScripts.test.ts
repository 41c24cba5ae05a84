import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { ApiRequest } from '../../../engine/api/Request.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { Run } from '../Run.ts';
import { decodeSnapshot, encodeSnapshot } from '../snapshot.ts';

/** Written by the first release while six Pods were in the middle of scripts. */
const FILE = join(
  import.meta.dirname,
  '../../../../e2e/recordings/released/14ba4a1-scripts.snapshot.gz',
);

function open(bytes: Uint8Array = gunzipSync(readFileSync(FILE))) {
  const snapshot = decodeSnapshot(bytes);
  const { cluster } = new Run(snapshot.config, snapshot);
  const ask = (method: ApiRequest['method'], path: string, more: Partial<ApiRequest> = {}) =>
    cluster.kubectl.ask({ method, path: `/api/v1/namespaces/default/pods/${path}`, ...more })
      .response;
  const run = (seconds: number): void => {
    cluster.sim.runUntil(cluster.sim.now + seconds * SECOND);
    expect(cluster.sim.faults).toEqual([]);
  };
  return { cluster, ask, run };
}

describe('a snapshot with running scripts', () => {
  it('[WO19] continues loops, conditions, requests and hooks of the first release', () => {
    const { ask, run } = open();
    run(50);
    expect(
      ['loop', 'branch', 'ticker', 'request'].map((pod) => ask('GET', `${pod}/log`).body),
    ).toEqual([
      'woke 1\nwoke 2\nwoke 3\n3\n',
      'then\nend\n',
      'tick\ntick\ntick\n',
      'wget: download timed out\nfailed\n',
    ]);
    const query = { command: ['cat', '/tmp/hook'], stdout: 'true' };
    const headers = { upgrade: 'websocket', connection: 'Upgrade' };
    expect(ask('POST', 'hook/exec', { query, headers }).body).toMatchObject({ stdout: 'done\n' });
  });

  it('[WO19] keeps tools that the state lists as installed, also after a further installation', () => {
    const { cluster, ask } = open();
    const headers = { upgrade: 'websocket', connection: 'Upgrade' };
    const query = { command: ['sh', '-c', 'jq -n 7'], stdout: 'true' };
    const jq = () => ask('POST', 'ticker/exec', { query, headers }).body;
    expect(jq()).toMatchObject({ exitCode: 127 });
    for (const { containerd } of cluster.runtimes) {
      const { systems } = containerd.processes.state;
      for (const id of systems.keys())
        systems.change(id, (s) => ({ ...s, installed: ['jq', 'apk'] }));
    }
    expect(jq()).toMatchObject({ stdout: '7\n' });
    const install = { ...query, command: ['apk', 'add', 'curl'] };
    expect(ask('POST', 'ticker/exec', { query: install, headers }).body).toMatchObject({
      exitCode: 0,
    });
    expect(jq()).toMatchObject({ stdout: '7\n' });
  });

  it('[WO19] keeps the reactions to SIGTERM', () => {
    const { ask, run } = open();
    run(20);
    const pods = ['trap', 'hook', 'ticker'];
    for (const pod of pods) ask('DELETE', pod);
    run(6);
    expect(pods.map((pod) => ask('GET', pod).code)).toEqual([404, 404, 200]);
  });

  it('continues to the same state hash after saving again', () => {
    const first = open();
    first.run(15);
    const { cluster } = first;
    const second = open(
      encodeSnapshot({ config: cluster.config, commands: [], cluster: cluster.save() }),
    );
    for (const { run } of [first, second]) run(60);
    expect(second.cluster.sim.hash()).toBe(cluster.sim.hash());
  });
});
