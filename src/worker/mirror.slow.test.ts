import { expect, it } from 'vitest';
import { mirror, readCluster } from '../app/base/stores/clusterStore.ts';
import type { Frame } from '../protocol/messages.ts';
import { HostPage, POD, PODS } from '../tooling/testing/HostPage.ts';

const NODE = '/api/v1/nodes/worker-1';

/** What the page's own store holds after some frames. */
function mirrored(frames: readonly Frame[]): unknown {
  frames.forEach(mirror);
  const { nodes, components, pods, objects, events, podsOn } = readCluster();
  const byName = [...pods.values()].sort((x, y) => (x.uid < y.uid ? -1 : 1));
  const on = Object.entries(podsOn).filter(([, uids]) => uids.length > 0);
  const placed = Object.fromEntries(on.map(([node, uids]) => [node, uids.toSorted()]));
  return structuredClone({ nodes, components, pods: byName, objects, events, placed });
}

it('[WO1] the page holds after a base and its frames what a base made now has', () => {
  const page = new HostPage();
  page.frames();
  const patch = (path: string, body: object): void => {
    const headers = { 'content-type': 'application/merge-patch+json' };
    page.call('PATCH', path, body, headers);
    page.order({ ask: 'advance', us: 2_000_000 });
    page.frames();
  };
  page.call('POST', PODS, { ...POD, metadata: { name: 'ubuntu', labels: { a: '1', b: '2' } } });
  const taint = { key: 'dedicated', value: 'x', effect: 'NoSchedule' };
  patch(NODE, { spec: { taints: [taint, { ...taint, key: 'other' }] } });
  patch(NODE, { spec: { taints: [taint] } });
  patch(NODE, { spec: { taints: null } });
  patch(`${PODS}/ubuntu`, { metadata: { labels: { b: null } } });
  const after = mirrored(page.frames());
  expect(readCluster().nodes['worker-1']?.taints).toEqual([]);
  page.send({ type: 'base' });
  expect(after).toEqual(mirrored([page.frames().at(-1)!]));
});

it.each([
  ['within the history', 20],
  ['after a compaction', 700],
])('[WO1] one frame replaces objects that were deleted and created again, %s', (_, seconds) => {
  const page = new HostPage();
  const maps = '/api/v1/namespaces/default/configmaps';
  const create = (): void => {
    page.call('POST', PODS, POD);
    page.call('POST', maps, { metadata: { name: 'again' } });
  };
  create();
  page.call('POST', maps, { metadata: { name: 'once' } });
  page.frames();
  page.call('DELETE', `${PODS}/ubuntu`, { gracePeriodSeconds: 0 });
  page.call('DELETE', `${maps}/again`);
  page.call('DELETE', `${maps}/once`);
  create();
  page.order({ ask: 'advance', us: seconds * 1e6 });
  const frames = page.frames();
  expect(frames.filter((f) => f.base)).toHaveLength(1);
  const after = mirrored(frames);
  page.send({ type: 'base' });
  expect(after).toEqual(mirrored([page.frames().at(-1)!]));
});
