import { describe, expect, it } from 'vitest';
import type { ListQuestion } from '../../../protocol/overview.ts';
import { CELL, CELL_BYTES } from '../../../protocol/overview.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { bootedRun } from '../../../tooling/testing/booted.ts';
import { Observer } from '../../Observer.ts';
import type { Run } from '../../run/Run.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { whyAnswer } from '../scheduling/why.ts';
import { listPage } from './listPage.ts';
import { nodeField } from './nodeField.ts';
import { overview } from './overview.ts';
import { relatedGroups } from './relatedGroups.ts';

const WEB = 'Deployment/default/web';
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';

function deployment(image: string, replicas = 12) {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image }] } };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
}

function advance({ cluster: { sim } }: Run, seconds: number): void {
  sim.runUntil(sim.now + seconds * 1e6);
}

/** Returns a cluster with 12 Pods in three zones. With `indexed`, the index exists before the Pods. */
function start(indexed = true): Run {
  const run = bootedRun(scenarioConfig('lesson', 1));
  if (indexed) overview(run.cluster, []);
  run.command({ do: 'request', method: 'POST', path: DEPLOYMENTS, body: deployment('nginx:1.27') });
  advance(run, 30);
  return run;
}

function list({ cluster }: Run, of: ListQuestion['of'], search: string, from = 0) {
  return listPage(sourceOf(cluster), { of, search, from, count: 5 });
}

/** Compares the index with the rows of a small cluster, which are read from the whole store. */
function expectSameAsRows({ cluster }: Run): void {
  const { pods } = new Observer(cluster).base();
  const counted = overview(cluster, []).totals.pods.flatMap((s) =>
    Array<string>(s.count).fill(s.status),
  );
  expect(counted.toSorted()).toEqual(pods.map((p) => p.status).toSorted());
  const { names, cells } = nodeField(cluster, '');
  names.split(' ').forEach((node, i) => {
    const own = pods.filter((p) => p.node === node);
    expect(overview(cluster, [`Node/${node}`]).pods).toEqual(own);
    const counts = cells.subarray(i * CELL_BYTES + CELL.failed, i * CELL_BYTES + CELL.primary);
    expect(counts.reduce((a, b) => a + b)).toBe(own.length);
  });
}

describe('the overview of a cluster', () => {
  const still = start();
  const pod = list(still, 'pods', 'web').rows[0]!.pod!;
  const key = `Pod/default/${pod.name}`;

  it('does not change the state', () => {
    expect(still.cluster.sim.hash()).toBe(start(false).cluster.sim.hash());
  });

  it('has only the requested rows, with their owners, nodes and events', () => {
    expect(new Observer(still.cluster, true).base()).toMatchObject({ pods: [], objects: [] });
    expect(overview(still.cluster, ['Pod/no/such', 'Node/none', '']).pods).toEqual([]);
    const { pods, objects, nodes, events } = overview(still.cluster, [key]);
    expect(pods).toEqual([pod]);
    expect(objects.map((o) => o.kind)).toEqual(['ReplicaSet', 'Deployment']);
    expect(nodes.map((n) => n.name)).toContain(pod.node);
    expect(events.filter((e) => e.about === key).map((e) => e.reason)).toContain('Scheduled');
  });

  it('searches by name, kind, status, node and zone, and returns one part', () => {
    const total = (search: string): number => list(still, 'all', search).total;
    const searches = [
      'pods web running',
      'web zone-b',
      'WEB worker-1',
      'deployment web',
      key,
      '.*',
    ];
    expect(searches.map(total)).toEqual([12, 4, 4, 1, 1, 0]);
    expect(list(still, 'pods', 'web', 10).rows).toHaveLength(2);
    expect(list(still, 'workloads', '').rows[0]).toMatchObject({ name: 'web', byZone: [4, 4, 4] });
  });

  it('relates a Pod to its owner, selectors, node and the nodes examined for it', () => {
    expect(relatedGroups(sourceOf(still.cluster), key)).toMatchObject([
      { relation: 'owner', count: 1 },
      { relation: 'selectedBy', keys: [WEB] },
      { relation: 'on', keys: [`Node/${pod.node}`] },
    ]);
    expect(nodeField(still.cluster, key).highlight).toEqual({
      of: 'placement',
      primary: 1,
      secondary: 4,
    });
    expect(whyAnswer(still.cluster, { key: `default/${pod.name}` })?.zones).toContain('zone-b');
  });

  it('sends the newest row of a chain, for which Story waits, when it omits others', () => {
    const run = bootedRun(scenarioConfig('lesson', 1));
    const observer = new Observer(run.cluster, true);
    run.command({
      do: 'request',
      method: 'POST',
      path: DEPLOYMENTS,
      body: deployment('nginx:1.27', 50),
    });
    advance(run, 30);
    const frames = Array.from({ length: 10 }, () => observer.changes());
    expect(frames.some((f) => f.omitted)).toBe(true);
    expect(frames.flatMap((f) => f.trace).at(-1)?.n).toBe(run.cluster.sim.trace.marks().caused - 1);
  });

  it('follows a failing rollout, a lost zone and a seek', () => {
    const run = start();
    expectSameAsRows(run);
    run.command({
      do: 'request',
      method: 'PUT',
      path: `${DEPLOYMENTS}/web`,
      body: deployment('nginx:no-such-tag'),
    });
    advance(run, 30);
    expectSameAsRows(run);
    expect(nodeField(run.cluster, WEB).highlight).toEqual({ of: 'pods', primary: 0, secondary: 9 });
    expect(list(run, 'pods', '').rows[0]?.pod?.class).toBe('failed');
    run.command({ do: 'fault', fault: { kind: 'stop', target: 'zone=zone-b', how: 'power' } });
    advance(run, 60);
    expectSameAsRows(run);
    expect(nodeField(run.cluster, '').zones[1]).toEqual({
      name: 'zone-b',
      nodes: 1,
      notReady: 1,
      poweredOff: 1,
    });
    const lost = overview(run.cluster, []).totals.pods.find((s) => s.class === 'unknown');
    expect(list(run, 'pods', 'Running NotReady').total).toBe(lost?.count);
    run.seek(run.past().from, undefined);
    expectSameAsRows(run);
    expect(list(run, 'pods', 'web').total).toBe(0);
  });
});
