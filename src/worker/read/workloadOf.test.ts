import { describe, expect, it } from 'vitest';
import type { PodRow } from '../../protocol/rows.ts';
import { SchedulingLab, specWith, workloadWith } from '../../tooling/testing/SchedulingLab.ts';
import { applicationAnswer } from '../answers/application/applicationAnswer.ts';
import { listPage } from '../answers/overview/listPage.ts';
import { Observer } from '../Observer.ts';
import { SourceFrames } from '../real/SourceFrames.ts';
import { WatchedSource } from '../real/WatchedSource.ts';
import { storedObjects } from '../simulated/EtcdSource.ts';
import { sourceOf } from '../simulated/sourceOf.ts';
import type { Stored } from './ObjectSource.ts';

const APPS = '/apis/apps/v1/namespaces/default';
const SPEC = specWith({ cpu: '100m' });
const DEFINITION = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'shops.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Shop', plural: 'shops' },
    versions: [
      { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
    ],
  },
};

function request({ run }: SchedulingLab, method: 'POST' | 'DELETE', path: string, body: object) {
  run.command({ do: 'request', method, path, body });
  run.cluster.sim.runUntil(run.cluster.sim.now + 5e6);
}

const workloadsOf = (pods: readonly PodRow[]): readonly string[] =>
  pods.filter((pod) => pod.namespace === 'default').map((pod) => pod.workload);

describe('[WO110] the workload of a Pod in a simulated cluster', () => {
  it('is its StatefulSet in every view, also when a custom resource controls that', () => {
    const lab = new SchedulingLab();
    const { cluster } = lab.run;
    const shop = { apiVersion: 'example.com/v1', kind: 'Shop' };
    request(lab, 'POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', DEFINITION);
    request(lab, 'POST', '/apis/example.com/v1/namespaces/default/shops', {
      ...shop,
      metadata: { name: 'orders' },
    });
    const { uid } = storedObjects(cluster).get('Shop/default/orders')!.metadata!;
    const ownerReferences = [{ ...shop, name: 'orders', uid, controller: true }];
    const redis = workloadWith('redis', 1, SPEC, 'StatefulSet');
    const scene = lab.ask(lab.create({ ...redis, metadata: { name: 'redis', ownerReferences } }));
    const source = sourceOf(cluster);
    const { namespaces } = applicationAnswer(source, {}).facts!;
    const listed = listPage(source, { of: 'pods', search: 'redis', from: 0, count: 5 });
    expect({
      application: namespaces.flatMap((each) => each.workloads.map(({ name }) => name)),
      map: workloadsOf(new Observer(cluster).base().pods),
      largeMap: workloadsOf(listed.rows.map((row) => row.pod!)),
      scheduling: [scene.first.pod.workload],
    }).toEqual({
      application: ['redis'],
      map: ['redis'],
      largeMap: ['redis'],
      scheduling: ['redis'],
    });
  });

  it('follows a ReplicaSet that loses its Deployment and is adopted by another', () => {
    const lab = new SchedulingLab();
    const web = workloadWith('web', 2, SPEC);
    request(lab, 'POST', `${APPS}/deployments`, web);
    const observer = new Observer(lab.run.cluster);
    const { pods, objects } = observer.base();
    expect(workloadsOf(pods)).toEqual(['web', 'web']);
    const { name } = objects.find((row) => row.kind === 'ReplicaSet')!;
    request(lab, 'DELETE', `${APPS}/deployments/web`, { propagationPolicy: 'Orphan' });
    expect(workloadsOf(observer.changes().pods)).toEqual([name, name]);
    request(lab, 'POST', `${APPS}/deployments`, { ...web, metadata: { name: 'shop' } });
    expect(workloadsOf(observer.changes().pods)).toEqual(['shop', 'shop']);
  });
});

it('[WO110] the workload of a Pod in a real cluster follows a Job that is listed after it', () => {
  const owned = (kind: string, name: string, ownerKind: string, owner: string): Stored => {
    const ownerReferences = [
      { apiVersion: 'batch/v1', kind: ownerKind, name: owner, uid: owner, controller: true },
    ];
    return { kind, metadata: { namespace: 'default', name, uid: name, ownerReferences } };
  };
  const source = new WatchedSource({ kinds: [{ kind: 'Job', resource: 'jobs' }], now: () => 0 });
  const frames = new SourceFrames(source, 1);
  const job = owned('Job', 'backup-1', 'CronJob', 'backup');
  source.replace('pods', [owned('Pod', 'backup-1-x', 'Job', 'backup-1')]);
  expect(workloadsOf(frames.next().pods)).toEqual(['backup-1']);
  source.replace('jobs', [job]);
  expect(workloadsOf(frames.next().pods)).toEqual(['backup']);
  source.take('jobs', { ...job }, false);
  expect(frames.next().pods).toEqual([]);
  source.take('jobs', job, true);
  expect(workloadsOf(frames.next().pods)).toEqual(['backup-1']);
});
