import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { PMap } from '../../../engine/sim/PMap.ts';
import { PodLab } from '../../../tooling/testing/PodLab.ts';
import { addDiskAndServers } from './addDiskAndServers.ts';

function saved(key: string, value: object): unknown {
  const map = new PMap<string, object>();
  map.set(key, value);
  return map.snap();
}

it('[WO19] the servers in a snapshot of the first release still answer', async () => {
  const lab = await PodLab.create();
  const file = new URL('../../../../e2e/recordings/released/14ba4a1.snapshot.gz', import.meta.url);
  await lab.cluster.restore(gunzipSync(readFileSync(file)));
  await lab.start('client', '{ image: nicolaka/netshoot, args: [sleep, 1d] }');
  expect(await lab.sh('client', 'curl -s web')).toContain('Welcome to nginx!');
});

it('[WO19] written files move to the layer of their container or to their volume', () => {
  const spec = { podUid: 'p', files: {}, shared: { '/data': 'v/' } };
  const state = { specs: saved('c', spec), pods: saved('p', { containers: [{ id: 'c' }] }) };
  const files = saved('c', { '/data/': '', '/data/a': 'one', '/new/b': 'two' });
  const disk = new PMap<string, { readonly text: string }>();
  disk.load(
    addDiskAndServers('containerd', 'containerd', state, { partOf: () => ({ files }) })[
      'disk'
    ] as never,
  );
  expect(disk.keys()).toEqual(['layer:c/new', 'layer:c/new/b', 'pod:p/v', 'pod:p/v/a']);
  expect(disk.values().map((node) => node.text)).toEqual(['', 'two', '', 'one']);
});
