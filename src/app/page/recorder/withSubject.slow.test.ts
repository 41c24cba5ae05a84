import { beforeAll, expect, it } from 'vitest';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { specWith, workloadWith } from '../../../tooling/testing/SchedulingLab.ts';
import { loadStoryTexts, Viewer } from '../../../tooling/testing/Viewer.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import { proposeEvidence } from './evidence/proposeEvidence.ts';
import { calloutsInPicture } from './evidence/SlideEvidence.ts';
import { slidePicture } from './slidePicture.ts';
import { keysInFocus, withSubject } from './withSubject.ts';
import { loadCurrentPicture } from '../lectures/currentPicture.ts';

const MAP = { kind: 'tour' };
const DIAGRAM = { kind: 'tour', view: 'application' };
const keysOf = (...names: string[]) => names.map((name) => `Deployment/default/${name}`);

class Teacher extends Viewer {
  readonly #slides: number[] = [];
  readonly send = ((asked) => Promise.resolve(this.worker.order(asked))) as SendOrder;

  async create(name: string): Promise<void> {
    await this.apply(JSON.stringify(workloadWith(name, 1, specWith({}))));
    await this.watch(30);
    this.worker.order({ ask: 'advance', us: 5e6 });
  }

  async addSlide(picture: Record<string, unknown>) {
    const { now: at } = await this.send({ ask: 'inventory', kinds: [] });
    const pointed = await withSubject(picture, { at, others: this.#slides }, this.send);
    this.#slides.push(at);
    return pointed;
  }
}

beforeAll(loadStoryTexts);

it('points at what was done since the previous slide, once there are more than two workloads', async () => {
  const teacher = new Teacher();
  for (const name of ['one', 'two']) {
    await teacher.create(name);
    expect(await teacher.addSlide(DIAGRAM)).toEqual(DIAGRAM);
  }
  await teacher.create('three');
  await teacher.create('four');
  expect(await teacher.addSlide(DIAGRAM)).toEqual({ ...DIAGRAM, focus: keysOf('four', 'three') });
  expect(await teacher.addSlide(MAP)).toEqual({ ...MAP, focus: keysOf('three', 'four') });
  expect(await teacher.addSlide({ ...DIAGRAM, select: keysOf('one')[0] })).toMatchObject({
    focus: keysOf('one', 'four', 'three'),
  });
  expect(await teacher.addSlide({ ...DIAGRAM, show: 'time' })).not.toHaveProperty('focus');

  await teacher.request('DELETE', '/api/v1/nodes/worker-1');
  await teacher.watch(5);
  expect(await teacher.addSlide(DIAGRAM)).toEqual(DIAGRAM);
  expect(await teacher.addSlide(MAP)).toEqual({ ...MAP, light: ['Node/worker-1'] });
});

it('keeps a rejection on the map, however late the slide is added', async () => {
  const teacher = new Teacher();
  await teacher.request('DELETE', '/api/v1/namespaces/default');
  await teacher.watch(30);
  await loadCurrentPicture();
  expect(slidePicture(readTime().now + 60e6)).toMatchObject({ hop: 'rejection' });
  await teacher.create('web');
  expect(slidePicture(readTime().now + 60e6)).not.toHaveProperty('hop');
});

it('lists the callouts of unrelated workloads only while the slide includes them', async () => {
  const teacher = new Teacher();
  for (const name of ['one', 'two']) await teacher.create(name);
  const problems = keysOf('one', 'two').map((key) => ({ at: key, object: key }) as Finding);
  const listed = async (picture: Record<string, unknown>, whole = false) => {
    const inFocus = await keysInFocus(picture, teacher.send);
    const evidence = proposeEvidence({ actions: [], at: 1, after: 0, picture, problems, inFocus });
    return calloutsInPicture({ ...evidence, fields: { whole } }).map(({ name }) => name);
  };
  const focused = { ...DIAGRAM, focus: keysOf('two') };
  expect(await listed(focused)).toEqual(keysOf('two'));
  expect(await listed(focused, true)).toEqual(keysOf('one', 'two'));
  expect(await listed(DIAGRAM)).toEqual(keysOf('one', 'two'));
});

it('points at a new Service, at configuration, and at the budget that blocks a drain', async () => {
  const teacher = new Teacher();
  const apply = async (manifest: string) => {
    await teacher.apply(manifest);
    await teacher.watch(30);
    teacher.worker.order({ ask: 'advance', us: 70e6 });
  };
  await teacher.create('one');
  await apply('{apiVersion: v1, kind: Service, metadata: {name: one}, spec: {ports: [port: 80]}}');
  expect(await teacher.addSlide(DIAGRAM)).toEqual({ ...DIAGRAM, light: ['Service/default/one'] });

  const container = '{name: a, image: nginx, envFrom: [configMapRef: {name: env}]}';
  await apply('{apiVersion: v1, kind: ConfigMap, metadata: {name: env}}');
  await apply(
    `{apiVersion: v1, kind: Pod, metadata: {name: two, labels: {a: b}}, spec: {nodeName: worker-1, containers: [${container}]}}`,
  );
  const focused = { ...DIAGRAM, focus: ['Pod/default/two'] };
  expect(await teacher.addSlide(DIAGRAM)).toEqual({
    ...DIAGRAM,
    focus: [...focused.focus, 'ConfigMap/default/env'],
  });

  const cordon = (name: string) =>
    apply(`{apiVersion: v1, kind: Node, metadata: {name: ${name}}, spec: {unschedulable: true}}`);
  await apply(
    '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: two}, spec: {minAvailable: 1, selector: {matchLabels: {a: b}}}}',
  );
  await cordon('worker-1');
  expect(await teacher.addSlide(DIAGRAM)).toEqual(focused);
  expect(await teacher.addSlide(MAP)).toEqual({
    ...MAP,
    light: ['Node/worker-1'],
    focus: ['Node/worker-1'],
  });
  await cordon('worker-2');
  expect(await teacher.addSlide(MAP)).toEqual({
    ...MAP,
    light: ['Node/worker-2'],
    focus: ['Node/worker-2'],
  });
});
