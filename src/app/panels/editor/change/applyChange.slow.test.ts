import { beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import type { ComponentRow } from '../../../../protocol/rows.ts';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { INGRESS_DOCUMENT, NGINX_URL } from '../../../../tooling/testing/ingressAtOnce.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { automation } from '../../../base/session/automation.ts';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import {
  activeFile,
  editorShown,
  setText,
  setVerdicts,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { rejectionsIn } from '../../../base/stores/rejections.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { setPolicy, toggleSecret } from '../../../views/application/image/changeOrigin.ts';
import { applyActive, stopApplying, useApplying } from '../apply/applying.ts';
import { useCommandNote } from '../apply/commandNote.ts';
import { followRejections } from '../apply/followRejections.ts';
import { recreateObject, repairText } from './applyChange.ts';
import { dropResolved } from './dropResolved.ts';
import { addObject, fixObject } from './fixObject.ts';

pageClock.inject(new HandClock());
connectSession(new LessonWorld());

let empty: Uint8Array;
beforeAll(async () => {
  await session.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  await automation.kubectl('create namespace dev');
  empty = await automation.snapshot();
  followRejections();
}, 60_000);
beforeEach(() => automation.restore(empty));

const map = (name: string, more = ''): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata:\n  state: old\n${more}`;
const FROZEN = 'immutable: true\n';
const ADD = [{ op: 'set', path: ['data', 'added'], value: 'x' }] as const;
const shown = () => activeFile(useEditor.getState());
const beginEpoch = (): void => useCluster.setState(({ epoch }) => ({ epoch: epoch + 1 }));
const errors = () => rejectionsIn(useEditor.getState());
const read = async (name: string, path: string): Promise<string> =>
  (await automation.kubectl(`get configmap ${name} -o jsonpath={${path}}`)).stdout;

function open(...documents: readonly string[]): void {
  const files = [{ id: 1, name: 'app.yaml', text: documents.join('---\n') }];
  useEditor.setState({ files, active: 1, verdicts: {} });
}

it('drops each error once the terminal has applied its object', async () => {
  open(map('a', 'wrong: 1\nworse: 1\n'), map('b').replace('Map', 'Mop'));
  await applyActive();
  for (const [typed, meant, left] of [
    ['wrong: 1\nworse: 1\n', '', 1],
    ['Mop', 'Map', 0],
  ] as const) {
    setText(1, shown().text.replace(typed, meant));
    const dropped = new Promise<void>((resolve) => {
      useEditor.subscribe((now, was) => now.verdicts !== was.verdicts && resolve());
    });
    await automation.kubectl(`kubectl apply -f - <<EOF\n${shown().text}EOF`);
    await dropped;
    expect(errors()).toHaveLength(left);
  }
});

it('drops the errors of an outage when the control plane is back, and keeps the others', async () => {
  const row = (binary: string, state: ComponentRow['state']) =>
    [binary, { id: `cp-1/${binary}`, machine: 'cp-1', binary, state, detail: '' }] as const;
  const setEtcd = (state: ComponentRow['state']): void =>
    useCluster.setState({
      components: Object.fromEntries([row('etcd', state), row('kube-apiserver', 'running')]),
    });
  open(map('a', 'wrong: 1\n'));
  await applyActive();
  const rejected = errors();
  setEtcd('candidate');
  const message = 'Error from server: etcdserver: request timed out';
  setVerdicts(1, [...rejected, { ok: false, line: 1, message }]);
  setEtcd('follower');
  await vi.dynamicImportSettled();
  expect(errors()).toHaveLength(2);
  setEtcd('leader');
  await vi.dynamicImportSettled();
  expect(errors()).toEqual(rejected);
});

it('drops the error about an immutable field once its object has been deleted', async () => {
  open(map('a', FROZEN), map('b', 'wrong: 1\n'));
  await applyActive();
  setText(1, shown().text.replace('old', 'new'));
  await applyActive();
  await dropResolved();
  expect(errors()).toHaveLength(2);
  await automation.kubectl('delete configmap a');
  await dropResolved();
  expect(errors()).toMatchObject([{ rejected: 'ConfigMap/default/b' }]);
});

it('keeps the errors of other documents after a fix, at their new lines', async () => {
  open(map('a'), map('b', 'wrong: 1\n'), map('c').replace('Map', 'Mop'));
  await applyActive();
  expect(errors().map(({ line }) => line)).toEqual([12, 15]);
  expect(await fixObject({ object: 'ConfigMap/default/a' }, ADD)).toBe('applied');
  expect(errors().map(({ line }) => line)).toEqual([13, 16]);
});

it('insists on the editor only if a fix is rejected or left unapplied', async () => {
  const target = { object: 'ConfigMap/default/a' };
  open(map('a'));
  await applyActive();
  await fixObject(target, ADD);
  expect(editorShown.getState()).toEqual({ isOptional: true });
  await fixObject(target, [{ op: 'set', path: ['wrong'], value: 1 }]);
  expect(editorShown.getState()).toEqual({ isOptional: false });
  editorShown.setState(undefined, true);
  setText(1, map('a').replace('old', 'new'));
  expect(await fixObject(target, ADD)).toBe('written');
  expect(editorShown.getState()).toEqual({ isOptional: false });
});

it('deletes no object for the repair of a rejected text, and offers to recreate it', async () => {
  open(map('a', FROZEN), map('b', FROZEN));
  await applyActive();
  const text = shown().text.replaceAll('old', 'new');
  setText(1, text.replace('Map', 'Mop'));
  await applyActive();
  await repairText(shown(), text);
  expect([await read('a', '.data.state'), await read('b', '.data.state')]).toEqual(['old', 'old']);
  expect(errors().map(({ recreate }) => recreate)).toEqual(
    ['a', 'b'].map((name) => ({ object: `ConfigMap/default/${name}`, text })),
  );
});

it('recreates an accepted object if the repair itself cannot be applied to it', async () => {
  open(map('a', FROZEN));
  await applyActive();
  await repairText(shown(), shown().text.replace('old', 'new'));
  expect(await read('a', '.data.state')).toBe('new');
});

const PULL_SECRET =
  'kubectl create secret docker-registry key --docker-username=a --docker-password=b';
const originOf = async (kind: string) =>
  (await session.order({ ask: 'imageOrigin', key: `${kind}/default/a` }))!;

it.each([
  ['Pod', 'run'],
  ['Job', 'create job'],
])('recreates a %s for each change from the picture of its image', async (kind, verb) => {
  open('');
  await automation.kubectl(`${PULL_SECRET}; kubectl ${verb} a --image=team/private:v1; sleep 5`);
  for (const [policy, state] of [
    ['Always', 'valid'],
    ['Never', 'none'],
  ] as const) {
    expect(await setPolicy(await originOf(kind), policy)).toBe(true);
    await automation.advance('3s');
    await toggleSecret(await originOf(kind));
    await automation.advance('3s');
    expect(await originOf(kind)).toMatchObject({ policy, secret: { state } });
  }
});

it.each(['generated', 'applied'])('keeps what kubectl changed after a file was %s', async (how) => {
  const create = 'create deploy a --image=nginx:1.27';
  if (how === 'applied') {
    open((await automation.kubectl(`${create} --dry-run=client -o yaml`)).stdout);
    await applyActive();
  } else {
    open('');
    await automation.kubectl(create);
  }
  await setPolicy(await originOf('Deployment'), 'Never');
  const { id } = shown();
  for (const line of [
    'set image deploy/a nginx=nginx:1.28',
    'scale deploy/a --replicas=2',
    'set env deploy/a A=kept',
  ])
    await automation.kubectl(line);
  expect(await setPolicy(await originOf('Deployment'), 'Always')).toBe(true);
  expect(await originOf('Deployment')).toMatchObject({
    image: 'nginx:1.28',
    replicas: 2,
    policy: 'Always',
  });
  expect((await automation.kubectl('get deploy a -o yaml')).stdout).toContain('value: kept');
  expect(shown().id).toBe(id);
});

it('keeps what kubectl changed when a typo is repaired', async () => {
  open(map('a', '  word: tpyo\n'));
  await applyActive();
  await automation.kubectl(`patch configmap a -p '{"data":{"state":"new"}}'`);
  await repairText(shown(), shown().text.replace('tpyo', 'typo'));
  expect(await read('a', '.data')).toBe('{"state":"new","word":"typo"}');
  expect(useCommandNote.getState()?.why).toBe('changeNotes:caughtUp');
});

it('keeps a rejected edit of a generated file', async () => {
  const target = { object: 'ConfigMap/default/a' };
  open('');
  await automation.kubectl('create configmap a');
  await fixObject(target, ADD);
  setText(shown().id, `${shown().text}wrong: 1\n`);
  await applyActive();
  expect(await fixObject(target, ADD)).toBe('written');
  expect(shown().text).toContain('wrong: 1');
});

it('says that an added pull Secret does not reach existing Pods', async () => {
  open('');
  await automation.kubectl(
    `${PULL_SECRET}; kubectl create deploy a --image=team/private:v1; sleep 5; kubectl rollout pause deploy/a`,
  );
  await toggleSecret(await originOf('Deployment'));
  await toggleSecret(await originOf('Deployment'));
  expect(Object.values(useCommandNote.getState()!)).toContain('origin:secret.listed');
});

it.each([
  ['Stop', stopApplying],
  ['another cluster', beginEpoch],
  [
    'the next Apply',
    () => {
      setText(1, map('b'));
      return applyActive();
    },
  ],
])('names an object whose deletion takes a while, until %s ends the wait', async (_, end) => {
  const object = 'ConfigMap/default/a';
  const awaited: string[] = [];
  let ended: unknown;
  // Without frames, the page's clock would never reach the next look at the object.
  useTime.setState({ now: Infinity });
  onTestFinished(() => useTime.setState({ now: 0 }));
  onTestFinished(
    useApplying.subscribe(({ deleting }, was) => {
      if (deleting === was.deleting) return;
      awaited.push(deleting);
      if (deleting) ended = end();
    }),
  );
  open(map('a'));
  await applyActive();
  expect(await recreateObject(map('a'), object)).toBe(true);
  expect(awaited).toEqual([]);
  await automation.kubectl(`patch configmap a -p '{"metadata":{"finalizers":["example.com/a"]}}'`);
  expect(await recreateObject(map('a'), object)).toBe(false);
  await ended;
  expect(awaited).toEqual([object, '']);
  expect(useCommandNote.getState()).toMatchObject({ file: 1, why: 'changeNotes:replace.stopped' });
  expect(errors()).toEqual([]);
});

it.each([
  ['Stop', stopApplying],
  ['another cluster', beginEpoch],
])('names a webhook that does not answer, until %s ends the wait', async (_, end) => {
  await automation.kubectl(`kubectl apply -f ${NGINX_URL}`);
  await automation.kubectl('scale -n ingress-nginx deployment --all --replicas=0');
  await automation.advance('3s');
  const awaited: string[] = [];
  onTestFinished(
    useApplying.subscribe(({ webhook }, was) => {
      if (webhook === was.webhook) return;
      awaited.push(webhook);
      if (webhook) queueMicrotask(end);
    }),
  );
  open(INGRESS_DOCUMENT);
  expect(await applyActive()).toBe(false);
  expect(awaited).toEqual(['validate.nginx.ingress.kubernetes.io', '']);
  expect(errors()).toEqual([]);
});

it('recreates an object although the replay that Apply ends brings a new epoch', async () => {
  open(map('a'));
  await applyActive();
  onTestFinished(useCommandNote.subscribe(() => queueMicrotask(beginEpoch)));
  expect(await recreateObject(map('a'), 'ConfigMap/default/a')).toBe(true);
});

it('names the namespace in the commands for an object outside the current one', async () => {
  const object = 'ConfigMap/dev/a';
  open(map('a'));
  await recreateObject(map('a'), object);
  expect(useCommandNote.getState()?.command).toMatch(/^kubectl replace .* -f app.yaml -n dev$/);
  setText(1, map('a', FROZEN));
  await fixObject({ object }, ADD);
  expect(useCommandNote.getState()?.command).toBe('kubectl apply -f app.yaml -n dev');
});

it('does not apply a source file without its kustomization', async () => {
  const object = 'ConfigMap/default/a';
  open(map('a'));
  await applyActive();
  const text = 'resources: [app.yaml]\ncommonAnnotations: {team: shop}\n';
  useEditor.setState({ files: [shown(), { id: 2, name: 'kustomization.yaml', text }], active: 2 });
  expect(await applyActive()).toBe(true);
  expect(await fixObject({ object }, ADD)).toBe('written');
  expect(useCommandNote.getState()?.command).toBe('kubectl apply -k .');
  await repairText(shown(), shown().text.replace('old', 'new'));
  expect(await read('a', '.metadata.annotations.team')).toBe('shop');
  await addObject({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'b' } }, object);
  expect(shown().name).toBe('b.yaml');
});
