import i18next from 'i18next';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import {
  DIAGRAM,
  loadProposalTexts,
  MAP,
  pod,
  Teacher,
  workload,
} from '../../../../tooling/testing/Teacher.ts';
import { showClaim } from '../../../base/stores/sceneStore.ts';

vi.setConfig({ testTimeout: 120_000 });

beforeAll(loadProposalTexts);
afterEach(() => showClaim());

it('is about the rule that routes a request, and the policy that blocks it', async () => {
  const teacher = Teacher.start();
  await teacher.apply(await teacher.world.template('ingress'), 90);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Ingress shop routes to Service front and Service cart | Requests for shop.example.com/ go to Service front. Requests for shop.example.com/cart go to Service cart.
    Ingress shop이 Service front, Service cart로 라우팅합니다 | shop.example.com/ 요청은 Service front에 전달됩니다. shop.example.com/cart 요청은 Service cart에 전달됩니다."
  `);
  expect(await teacher.slide(await teacher.visit('shop.example.com'))).toMatchInlineSnapshot(`
    "shop.example.com/ returns 200 | The Ingress shop has a rule for shop.example.com/. The rule routes to port 80 of the Service front.
    shop.example.com/의 응답은 200입니다 | Ingress shop에 shop.example.com/ 규칙이 있습니다. 이 규칙은 Service front의 80 포트를 가리킵니다."
  `);
  showClaim();
  await teacher.apply(
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: deny }\nspec: { podSelector: {} }',
    2,
  );
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "NetworkPolicy deny controls incoming traffic | Traffic to Deployment front and Deployment cart is dropped unless a NetworkPolicy allows it.
    NetworkPolicy deny가 들어오는 트래픽을 제어합니다 | Deployment front, Deployment cart에 들어오는 트래픽은 NetworkPolicy가 허용해야만 통과합니다."
  `);
  expect(await teacher.slide(await teacher.visit('shop.example.com'))).toMatchInlineSnapshot(`
    "A NetworkPolicy drops the request. | No rule in deny allows traffic from ingress-nginx-controller on port 80.
    NetworkPolicy가 요청을 버립니다. | deny에 ingress-nginx-controller의 80 포트 접속을 허용하는 규칙이 없습니다."
  `);
  expect(await teacher.slide({ ...DIAGRAM, show: 'matrix' })).toMatchInlineSnapshot(`
    "Which Pods can connect to each other? |
    어떤 Pod끼리 통신할 수 있을까요? |"
  `);
});

it('takes the caption of what the teacher has opened', async () => {
  const teacher = Teacher.start();
  expect(await teacher.slide(MAP)).toBe('The cluster and its nodes |\n클러스터와 노드 |');
  showClaim({ owner: 'problem', beat: 0, note: { text: '**`web` has no Pods.** Fix **this**.' } });
  expect(await teacher.slide()).toContain('web has no Pods. | Fix this.');
});

it('does not translate a caption whose texts are loaded only in the language of the page', async () => {
  const teacher = Teacher.start();
  i18next.addResourceBundle('en', 'overTime', { caption: 'It restarted twice.' });
  const beat = { name: 'overTime:name', caption: 'overTime:caption', params: {}, ms: 0 } as const;
  showClaim({
    owner: 'time',
    scene: { kind: 'time', beats: [beat] },
    beat: 0,
  });
  const { text, translations } = await teacher.propose(DIAGRAM);
  expect([text, translations]).toEqual(['It restarted twice.', undefined]);
});

it('does not say that a suspended CronJob creates Jobs', async () => {
  const teacher = Teacher.start();
  await teacher.type(`kubectl create cronjob tick --image=busybox --schedule='0 3 * * *'`, 1);
  expect(await teacher.slide()).toContain('CronJob tick creates a Job on the schedule');
  await teacher.type(`kubectl patch cronjob tick -p '{"spec":{"suspend":true}}'`, 1);
  expect(await teacher.slide()).toContain('CronJob tick is suspended, so it creates no new Jobs.');
});

it('agrees with its title while a change or a view is unfinished', async () => {
  const teacher = Teacher.start();
  await teacher.type(
    'kubectl create deploy web --image=nginx; kubectl scale deploy web --replicas=3',
  );
  const beat = {
    name: 'overTime:name',
    caption: 'overTime:caption',
    params: {},
    ms: 0,
    result: 'progress',
  } as const;
  showClaim({ owner: 'time', scene: { kind: 'time', beats: [beat] }, beat: 0 });
  expect(await teacher.slide()).toContain('Deployment web runs 3 Pods | Deployment web has 3 of 3');
  showClaim();
  await teacher.type('kubectl scale deploy web --replicas=1', 0);
  expect(await teacher.slide()).toContain('still has 3 ready Pods, and the desired number is 1.');
  await teacher.type('kubectl create cm settings --from-literal=A=b', 1);
  await teacher.type('kubectl set env deploy/web --from=cm/settings');
  expect(await teacher.slide()).toContain('gets environment variables from ConfigMap settings.');
  const path = '/apis/apps/v1/namespaces/default/deployments/web';
  await teacher.click({ do: 'request', method: 'DELETE', path }, 0.0001);
  expect(await teacher.slide()).toContain(
    'Deleting Deployment web | The API server has not responded yet.',
  );
});

it('says what the teacher has set up to be compared', async () => {
  const teacher = Teacher.start();
  await teacher.type('kubectl get nodes', 1);
  expect(await teacher.slide(MAP)).toMatch(/\| The cluster has (\d) of \1 nodes ready\./);
  await teacher.type('kubectl create deploy web --image=nginx');
  const clicked = { before: MAP, isClicked: true };
  expect((await teacher.propose(DIAGRAM, clicked)).picture).toEqual(DIAGRAM);
  await teacher.type('kubectl get deploy,rs,pods', 1);
  expect((await teacher.add(DIAGRAM, clicked)).picture['light']).toEqual([
    expect.stringMatching(/^ReplicaSet\/default\/web-/),
  ]);
  await teacher.type('kubectl expose deploy web --port=80', 2);
  await teacher.type('kubectl run other --image=nginx --labels=app=other');
  expect(await teacher.slide()).toContain('selects app=web, which Pod other does not match.');
  await teacher.apply(pod('api', 'image: nginx, readinessProbe: { exec: { command: [cat, /a] } }'));
  await teacher.type('kubectl exec api -- touch /a');
  expect(await teacher.slide()).toContain(
    'Pod api passes its readiness probe. It is a ready endpoint of Service web.',
  );
  await teacher.apply(
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: deny }\nspec: { podSelector: {} }',
    2,
  );
  expect(await teacher.slide({ ...DIAGRAM, show: 'matrix' })).toContain(
    'NetworkPolicy deny controls incoming traffic | Traffic to',
  );
});

it('names the Pod that a drain has left without a node', async () => {
  const teacher = Teacher.start();
  const claim = `{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }`;
  await teacher.apply(workload('StatefulSet', 'db', `volumeClaimTemplates: [${claim}]`), 40);
  await teacher.type(
    `kubectl drain $(kubectl get pod db-0 -o jsonpath='{.spec.nodeName}') --ignore-daemonsets`,
  );
  expect(await teacher.slide(MAP)).toMatch(
    /\| Draining Node worker-\d evicted 1 Pod\. Pod db-0 cannot be scheduled\./,
  );
});
