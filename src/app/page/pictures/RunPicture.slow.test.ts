import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { beforeAll, expect, it, vi } from 'vitest';
import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { runExperiment } from '../../../course/lessons/experiment/runExperiment.ts';
import { drawing } from '../../../course/lessons/lecture/picture.ts';
import { SCENE_NAMES } from '../../../protocol/sceneNames.ts';
import { SUBVIEW_NAMES } from '../../../protocol/subviews.ts';
import { experimentNamed, SUPPLIES } from '../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../tooling/testing/experiments/HostWorker.ts';
import { smallExperiment } from '../../../tooling/testing/experiments/smallExperiment.ts';
import { startI18n } from '../../base/i18n/startI18n.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { loadPicture } from './loadPicture.ts';
import type { Picture } from '../../base/picture/PictureEntry.ts';
import { loadEntry } from './pictureTable.ts';
import { readRunPicture } from './readRunPicture.ts';
import { RunPicture } from './RunPicture.tsx';

// The page is never rendered on a server, so its own subscriptions have no snapshot for that.
vi.mock('react', async (original) => ({
  ...(await original<object>()),
  useSyncExternalStore: (_: unknown, read: () => unknown) => read(),
}));

// The session is not connected, so all that is drawn comes from the run.
const worker = new HostWorker();
const WEB = 'Deployment/default/web';

beforeAll(async () => {
  vi.stubGlobal('document', { documentElement: {} });
  await startI18n('en');
  vi.unstubAllGlobals();
});

async function draw(experiment: Experiment, choices: Choices = {}) {
  const run = await runExperiment(experiment, choices, {
    ...SUPPLIES,
    worker,
    readPicture: readRunPicture,
  });
  const facts = structuredClone(run.picture!);
  await loadPicture(facts.picture);
  const html = renderToStaticMarkup(
    createElement(RunPicture, { facts, box: { width: 940, height: 280 } }),
  );
  return {
    html,
    text: html.replaceAll(/<[^>]*>/g, ' ').replaceAll(/ +/g, ' '),
    values: facts.values,
  };
}

function drawWeb(picture: object, last = 'kubectl get pods') {
  const lines = [
    'kubectl apply -f web.yaml',
    'kubectl expose deploy web --port=80',
    'kubectl rollout status deploy/web',
    'sleep 5',
    last,
  ];
  const action = { label: 'Run', steps: lines.map((run) => ({ run })) };
  return draw(smallExperiment({ picture, action, measure: 'outcome', duration: '2s' }), {
    replicas: '2',
  });
}

it('has a reader for every picture that a slide can name', async () => {
  const pictures = [
    ...drawing.view.wrapped.options.map((view) => ({ view })),
    ...SUBVIEW_NAMES.map((show) => ({ show })),
    ...SCENE_NAMES.map((scene) => ({ scene })),
  ];
  for (const picture of pictures)
    expect(await loadEntry(picture as Picture)).toHaveProperty('read');
});

it.each([
  [{ view: 'application' }, /Pod web-\S+ on worker-\d: Running/],
  [{ view: 'service' }, /2 Pods/],
  [{ view: 'objects' }, /Deployment web .*ReplicaSet/],
  [{ view: 'profiles' }, /default 2 Pods/],
  [{ view: 'terminal' }, /\$ kubectl get pods\s+NAME/],
  [{ inside: 'Pod/default/web' }, /nginx:1.27 Running/],
  [{ show: 'service', subject: 'Service/default/web' }, /ClusterIP 80 port/],
  [{ show: 'image', subject: WEB }, /came from the registry.*docker.io/],
  [{ show: 'matrix', cell: { from: 'others', to: WEB } }, /Other Pods can call web/],
  [{ show: 'access' }, /ClusterRole cluster-admin/],
  [{ inside: 'Pod/default/db' }, /Pod db does not exist/],
  [{ show: 'service', subject: 'Service/default/db' }, /Service db does not exist/],
  [{ show: 'image' }, /needs a subject/],
])('draws %j from the run alone', async (picture, expected) => {
  const { text, html } = await drawWeb(picture);
  expect(text).toMatch(expected);
  expect(html).not.toMatch(/skeleton|\{\{/);
});

it('puts the run’s Pods on the map, and leaves the page’s cluster empty', async () => {
  const { html } = await drawWeb({ view: 'cluster' });
  expect(html.match(/data-id="Pod\/default\/web-/g)).toHaveLength(2);
  expect(readCluster().machines).toEqual([]);
});

it('shows the remarks beside the picks', async () => {
  const picture = { view: 'picks', remarks: { iptables: 'at random' } };
  const { text } = await drawWeb(picture, 'kubectl exec deploy/web -- curl -s web');
  expect(text).toContain('iptables at random');
});

it('reads the route of a request', async () => {
  const { values, text } = await drawWeb({ stop: 99 }, 'kubectl exec deploy/web -- curl -s web');
  expect(values).toMatchObject({ status: 200, good: 1, problem: 'none' });
  expect(text).toContain('200 OK');
});

it.each([
  ['emptyDir', 'restart', /cache gone.*orders.db still there/],
  ['emptyDir', 'delete', /cache gone.*orders.db gone/],
  ['hostPath', 'drain', /worker-2.*orders.db left on worker-1/],
  ['PVC', 'delete', /cache gone.*orders.db still there/],
  ['PVC', 'drain', /^(?!.*gone).*Pending.*On worker-1/],
])('shows what %s keeps after a %s', async (volume, event, expected) => {
  expect((await draw(experimentNamed('volumes'), { volume, event })).text).toMatch(expected);
});

it('marks the same files inside the Pod', async () => {
  const { picture } = smallExperiment({
    picture: { inside: 'Pod/default/shop' },
    measure: 'outcome',
  });
  const { text } = await draw({ ...experimentNamed('volumes'), picture }, { volume: 'PVC' });
  expect(text).toMatch(/cache gone.*orders.db still there.*Stored on a node/);
});

it('does not call a file gone when newer ones push it off the list', async () => {
  const steps = [{ run: 'kubectl exec deploy/shop -- sh -c "sleep 2; cd /data; touch a b c d e"' }];
  const volumes = experimentNamed('volumes');
  const { values } = await draw({
    ...volumes,
    action: smallExperiment({ action: { label: 'Write', steps } }).action,
  });
  expect(values).toMatchObject({ lostFiles: 0, keptFiles: 1 });
});

it.each([
  '--serviceaccount=default:ci',
  '--serviceaccount=default:other',
  '--group=system:serviceaccounts:default',
])('agrees with the API server about a binding with %s', async (flag) => {
  const lines = [
    `kubectl create rolebinding ci --clusterrole=view ${flag}`,
    'kubectl auth can-i list pods --as=system:serviceaccount:default:ci',
  ];
  const action = { label: 'Ask', steps: lines.map((run) => ({ run, mayFail: true })) };
  const drawAs = (picture: object) =>
    draw(smallExperiment({ picture, action, measure: 'outcome' }));
  const { values } = await drawAs({ show: 'access', subject: 'ServiceAccount/default/ci' });
  expect((await drawAs({ view: 'terminal' })).values['lastLine']).toBe(
    values['allowed'] ? 'yes' : 'no',
  );
});
