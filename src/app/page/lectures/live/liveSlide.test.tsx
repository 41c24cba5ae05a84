import { expect, it } from 'vitest';
import { clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage, reloadPage } from '../../../../tooling/testing/page/openPage.ts';
import { byId, bySelector, only } from '../../../../tooling/testing/page/queries.ts';
import {
  enterCommand,
  expectOutput,
  PLAIN_TERMINAL,
} from '../../../../tooling/testing/page/terminal.ts';
import type { PictureExample } from '../../../../tooling/testing/pictureExamples.ts';
import { exampleLecture, PICTURE_EXAMPLES } from '../../../../tooling/testing/pictureExamples.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';

const MAP: PictureExample = { picture: { view: 'cluster' }, shows: 'zeta' };
const picture = bySelector('.lecture-stage .run-picture');
const liveTools = bySelector('.live-tools[aria-busy="false"]');

async function goLive(lecture: string) {
  const page = await openPage('/?lang=en&lecture=one.yaml', {
    stored: PLAIN_TERMINAL,
    serve: (url) => (url.endsWith('one.yaml') ? lecture : undefined),
  });
  await expectCount(bySelector('[data-step][aria-busy="false"]'), 1);
  await page.user.keyboard('{Escape}');
  await expectCount(liveTools, 1);
  return page;
}

const DELETIONS = [
  'pods --all --force',
  'all,pvc --all --wait=false',
  'node worker-1',
  'namespace other --wait=false',
];

// An error on the console fails the test.
it.each(sweep([MAP, ...PICTURE_EXAMPLES], [MAP]))(
  'the live picture $picture outlives its subject',
  async (example) => {
    const { kubarium } = await goLive(exampleLecture([example]));
    await enterCommand('kubectl create ns other; kubectl -n other run guest --image=nginx:1.27');
    for (const [index, what] of DELETIONS.entries()) {
      await enterCommand(`kubectl delete ${what}; echo done-$((${index}))`);
      await expectOutput(`done-${index}`);
      await kubarium.advance('45s');
    }
    await expectId('live/caption').toHaveTextContent('Namespace other is deleted.');
    await expectCount(picture, 1);
  },
);

it('says what a command has led to, and that a machine is no longer a Node', async () => {
  const { kubarium, user } = await goLive(exampleLecture([MAP]));
  await enterCommand('minikube node stop worker-1');
  await expectId('live/caption').toHaveTextContent(/worker-1 is off/);
  await enterCommand('kubectl delete node worker-1');
  await expectId('live/caption').toHaveTextContent(/worker-1 is no longer in the cluster/);
  const machine = byId('Node/worker-1', picture);
  await expectOne(machine).toHaveTextContent(/not a Node.*zeta/);
  await kubarium.advance('65s');
  await expectOne(machine).not.toHaveTextContent('zeta');

  await enterCommand('kubectl get pods -A -w');
  await expectOutput('kube-system');
  expect(only(bySelector('.live-console')).style.getPropertyValue('--output')).toBe('0px');
  await user.keyboard('{Control>}c{/Control}{PageDown}');
  await expectCount(bySelector('.live-slide'), 0);
  await user.keyboard('{Escape}');
  await expectOne(bySelector('.live-mark')).toHaveTextContent('Demo resumed');
});

const WEB = [
  { run: 'kubectl create deployment web --image=nginx:1.27 --replicas=2' },
  { run: 'kubectl expose deployment web --port=80' },
  { run: 'kubectl run client --image=nicolaka/netshoot -- sleep infinity' },
  { wait: '20s' },
];

function oneStep(step: object, setUp: readonly object[] = []): string {
  const steps = [{ id: 'one', text: 'One', ...step }];
  const chapters = [{ title: 'One', start: { steps: setUp }, steps }];
  return JSON.stringify({ id: 'one', title: 'One', chapters });
}

it('keeps to the rules of a Service after the scene of a request, and leads on from a dead node', async () => {
  const request = { run: 'kubectl exec client -- curl -s web' };
  const { kubarium } = await goLive(
    oneStep({ kind: 'scene', scene: 'request', do: [request] }, WEB),
  );
  await enterCommand('kubectl scale deployment web --replicas=5');
  await kubarium.advance('20s');
  await expectOne(bySelector('.node-rules', picture)).toHaveTextContent(
    /kube-proxy, iptables.*probability 0\.2000/,
  );

  await enterCommand('minikube node stop worker-2');
  await clickId('what-if/wait');
  await expectId('what-if/wait').toHaveTextContent('you wait for the eviction');
  await clickId('what-if/wait');
  await expectCount(byId('what-if/wait'), 0);
  await expectId('live/caption').toHaveTextContent(/evicted from Node worker-2/);
});

it('keeps a binding in the picture when its Role is deleted', async () => {
  const access = { verb: 'list', resource: 'pods' };
  const step = { kind: 'tour', view: 'application', show: 'access', subject: 'User/ann', access };
  await goLive(
    oneStep(step, [
      { run: 'kubectl create role reader --verb=list --resource=pods' },
      { run: 'kubectl create rolebinding team --role=reader --user=ann' },
    ]),
  );
  await enterCommand('kubectl delete role reader');
  await expectOne(bySelector('.permission-chain', picture)).toHaveTextContent(
    /RoleBinding team.*Role reader does not exist/,
  );
});

it('shows the countdown of a machine that a slide has powered off, and none of its programs', async () => {
  const fault = { kind: 'stop', target: 'worker-1', how: 'power' };
  await goLive(oneStep({ kind: 'tour', hop: 'fault', do: [{ fault }, { wait: '1s' }] }));
  await expectOne(byId('Node/worker-1', picture)).toHaveTextContent('NotReady in');
  await expectCount(bySelector('.part-remarks', picture), 0);
});

async function lendFile() {
  const files = { lent: 'apiVersion: v1\nkind: Namespace\nmetadata: { name: lent }\n' };
  const lecture = JSON.parse(exampleLecture([{ ...MAP, do: [{ apply: 'lent' }] }])) as object;
  await goLive(JSON.stringify({ ...lecture, files }));
  await clickId('live/editor');
  await expectOne(bySelector('.file-tab.chosen')).toHaveTextContent('lent.yaml');
}

it('does not keep the file of a slide over a reload', async () => {
  await lendFile();
  await reloadPage();
  const { useEditor } = await import('../../../base/stores/editorStore.ts');
  expect(useEditor.getState().files.map(({ name }) => name)).toEqual(['nginx.yaml', 'ubuntu.yaml']);
});

it('keeps the file of a slide once it has been changed', async () => {
  await lendFile();
  const { setText, useEditor } = await import('../../../base/stores/editorStore.ts');
  setText(useEditor.getState().active, '# mine');
  await reloadPage();
  const { files } = (await import('../../../base/stores/editorStore.ts')).useEditor.getState();
  expect(files.at(-1)).toMatchObject({ name: 'lent.yaml', text: '# mine' });
});
