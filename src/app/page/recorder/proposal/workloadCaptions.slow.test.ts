import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import {
  DIAGRAM,
  loadProposalTexts,
  MAP,
  pod,
  Teacher,
} from '../../../../tooling/testing/Teacher.ts';
import { showClaim } from '../../../base/stores/sceneStore.ts';

vi.setConfig({ testTimeout: 120_000 });

beforeAll(loadProposalTexts);
afterEach(() => showClaim());

const CONFIGURED = `apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
data: { color: blue }
---
apiVersion: v1
kind: Secret
metadata: { name: db }
stringData: { password: a }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: app }
spec:
  selector: { matchLabels: { app: app } }
  template:
    metadata: { labels: { app: app } }
    spec:
      volumes: [{ name: settings, configMap: { name: settings } }]
      containers:
        - name: app
          image: nginx:1.27
          envFrom: [configMapRef: { name: settings }, secretRef: { name: db }]
          volumeMounts: [{ name: settings, mountPath: /config }]
`;

it('is about configuration: its sources, an update, and a file against a variable', async () => {
  const teacher = Teacher.start();
  await teacher.apply(CONFIGURED);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "StatefulSet app uses ConfigMap settings and Secret db | StatefulSet app uses ConfigMap settings as environment variables and as files in /config. StatefulSet app gets environment variables from Secret db.
    StatefulSet app이 ConfigMap settings, Secret db를 사용합니다 | StatefulSet app은 ConfigMap settings를 환경 변수와 /config의 파일로 사용합니다. StatefulSet app은 Secret db에서 환경 변수를 가져옵니다."
  `);
  await teacher.type(`kubectl patch cm settings -p '{"data":{"color":"red"}}'`, 90);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "StatefulSet app still runs with old values | In ConfigMap settings, color changed from blue to red. 1 Pod still runs with the old value of color.
    StatefulSet app이 아직 이전 값으로 실행 중입니다 | ConfigMap settings의 color 값이 blue에서 red로 바뀌었습니다. Pod 1개가 아직 이전 color 값으로 실행 중입니다."
  `);
  await teacher.type('kubectl exec app-0 -- cat /config/color', 1);
  expect(await teacher.slide({ ...DIAGRAM, inside: 'Pod/default/app-0' })).toMatchInlineSnapshot(`
    "StatefulSet app still runs with old values | 1 Pod still runs with the old value of color.
    StatefulSet app이 아직 이전 값으로 실행 중입니다 | Pod 1개가 아직 이전 color 값으로 실행 중입니다."
  `);
  await teacher.type(`kubectl patch cm settings -p '{"data":{"color":"green"}}'`, 5);
  await teacher.type('kubectl exec app-0 -- printenv color', 1);
  expect(await teacher.add(DIAGRAM)).toMatchObject({
    title: 'StatefulSet `app` still runs with old values',
    text: expect.stringContaining('from `red` to `green`'),
    unrelated: [],
  });
  await teacher.type('kubectl create job pi --image=busybox -- true', 5);
  expect((await teacher.add(DIAGRAM)).unrelated).toEqual([expect.stringMatching(/^env-outdated/)]);
  await teacher.type('kubectl expose pod app-0 --port=80', 1);
  await teacher.type('kubectl label pod app-0 app=debug --overwrite', 1);
  expect((await teacher.add(DIAGRAM)).title).toBe('Service `app-0` no longer selects Pod `app-0`');
});

it('is about the Pod that fails a probe or terminates, and not about side effects', async () => {
  const teacher = Teacher.start();
  const probed = `image: busybox, command: [sh, -c, 'touch /tmp/ready /tmp/alive; sleep 9999'],
    readinessProbe: { exec: { command: [cat, /tmp/ready] }, periodSeconds: 2 },
    livenessProbe: { exec: { command: [cat, /tmp/alive] }, periodSeconds: 2 }`;
  const slow = 'image: nginx, lifecycle: { preStop: { sleep: { seconds: 15 } } }';
  await teacher.apply(pod('one', probed) + pod('two', probed) + pod('web', slow));
  await teacher.type('kubectl expose pod web --port=80', 1);
  await teacher.type('kubectl exec one -- rm /tmp/ready');
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Pod one fails its readiness probe | The probe cat /tmp/ready fails, and unready Pods get no new connections.
    Pod one의 readiness 프로브가 실패합니다 | 프로브 cat /tmp/ready가 실패합니다. 준비되지 않은 Pod는 새 연결을 받지 못합니다."
  `);
  await teacher.type('kubectl exec two -- rm /tmp/alive', 45);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Pod two fails its liveness probe | The liveness probe failed 3 times, so the kubelet restarted main: cat /tmp/alive fails.
    Pod two의 liveness 프로브가 실패합니다 | liveness 프로브가 3번 실패해 kubelet이 main을 재시작했습니다. cat /tmp/alive가 실패합니다."
  `);
  await teacher.type('kubectl delete pod web --wait=false', 3);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "The status of Pod web is Terminating | The Pod is terminating, with a grace period of 30 seconds. It is no longer a ready endpoint of Service web.
    Pod web의 상태는 Terminating입니다 | Pod가 종료되는 중이며 유예 기간은 30초입니다. Service web의 준비된 엔드포인트에서 제외되었습니다."
  `);
  expect(await teacher.slide({ ...DIAGRAM, inside: 'Pod/default/web' })).toMatchInlineSnapshot(`
    "Inside Pod web | The Pod is terminating, with a grace period of 30 seconds. It is no longer a ready endpoint of Service web.
    web Pod의 내부 | Pod가 종료되는 중이며 유예 기간은 30초입니다. Service web의 준비된 엔드포인트에서 제외되었습니다."
  `);
  await teacher.world.advance(30);
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "Pod web is deleted | Pod web does not exist.
    Pod web이 삭제되었습니다 | Pod web은 존재하지 않습니다."
  `);
});

it('is about resources, OOMKilled and a Job, although an earlier Pod is still selected', async () => {
  const teacher = Teacher.start();
  const selected = { ...DIAGRAM, select: 'Pod/default/modest' };
  await teacher.apply(
    pod('modest', 'image: nginx, resources: { requests: { cpu: 250m }, limits: { cpu: 1 } }'),
  );
  expect(await teacher.slide(selected)).toMatchInlineSnapshot(`
    "Pod modest is ready | Pod modest requests cpu=250m and is limited to cpu=1. The status of Pod modest is Running.
    Pod modest가 준비되었습니다 | Pod modest의 리소스 요청은 cpu=250m, 한도는 cpu=1입니다. Pod modest의 상태는 Running입니다."
  `);
  const stress = 'image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 250M]';
  await teacher.apply(pod('greedy', `${stress}, resources: { limits: { memory: 100Mi } }`));
  expect(await teacher.slide(selected)).toMatchInlineSnapshot(`
    "Pod greedy runs out of memory | main exceeded its memory limit of 100Mi and was killed.
    Pod greedy의 메모리가 부족합니다 | main이 메모리 한도 100Mi를 넘어 종료되었습니다."
  `);
  await teacher.type('kubectl create job pi --image=busybox -- true');
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Job pi runs to completion | Job pi is complete.
    Job pi가 완료되었습니다 | Job pi가 완료되었습니다."
  `);
  expect(await teacher.slide(selected)).toMatchInlineSnapshot(`
    "Pod modest is ready | Pod modest requests cpu=250m and is limited to cpu=1. The status of Pod modest is Running.
    Pod modest가 준비되었습니다 | Pod modest의 리소스 요청은 cpu=250m, 한도는 cpu=1입니다. Pod modest의 상태는 Running입니다."
  `);
});

it('is about the replicas of an autoscaler under load, and not about response times', async () => {
  const teacher = Teacher.start();
  await teacher.apply(await teacher.world.template('autoscaling'), 1);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "An autoscaler manages Deployment php-apache | The HPA keeps Deployment php-apache between 1 and 10 replicas. Deployment php-apache has no ready Pods.
    오토스케일러가 Deployment php-apache를 관리합니다 | HPA가 Deployment php-apache의 레플리카를 1~10개 사이에서 조정합니다. Deployment php-apache에는 준비된 Pod가 없습니다."
  `);
  await teacher.type('kubectl run client --image=nicolaka/netshoot -- sleep infinity', 60);
  const command = ['curl', 'http://php-apache'];
  await teacher.click({ do: 'load', command, perSecond: 8, pod: 'default/client' }, 90);
  showClaim({ owner: 'load', beat: 0, note: { text: 'The median is 20 ms. Switch modes.' } });
  expect(await teacher.slide({ ...MAP, view: 'load' })).toMatchInlineSnapshot(`
    "Deployment php-apache has scaled up to 2 Pods | The HPA measures CPU at N% against a target of N%. Deployment php-apache has 2 replicas.
    Deployment php-apache의 Pod가 2개로 늘었습니다 | HPA가 측정한 CPU 값은 N%, 목표는 N%입니다. Deployment php-apache의 레플리카는 2개입니다."
  `);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Deployment php-apache has scaled up to 2 Pods | The HPA measures CPU at N% against a target of N%. Deployment php-apache has 2 replicas.
    Deployment php-apache의 Pod가 2개로 늘었습니다 | HPA가 측정한 CPU 값은 N%, 목표는 N%입니다. Deployment php-apache의 레플리카는 2개입니다."
  `);
});

it('names everyday changes by what they do', async () => {
  const teacher = Teacher.start();
  const texts = [];
  for (const line of [
    'create deploy web --image=nginx:1.27',
    'expose deploy web --port=80',
    'scale deploy web --replicas=3; kubectl get pods',
    'get deploy web',
    'set image deploy/web nginx=nginx:1.28',
    'rollout undo deploy/web',
    'rollout restart deploy/web',
    'drain worker-1 --ignore-daemonsets',
    'uncordon worker-1',
    'taint node worker-1 gpu:NoSchedule',
    'label node worker-1 disk=ssd',
    'auth can-i list pods',
    'create secret generic a --from-literal=b=c',
  ]) {
    await teacher.type(`kubectl ${line}`);
    texts.push(await teacher.slide(MAP));
  }
  await teacher.click({ do: 'fault', fault: { kind: 'stop', target: 'worker-1' } }, 70);
  expect([...texts, await teacher.slide(MAP)].join('\n')).toMatchInlineSnapshot(`
    "Deployment web runs 1 Pod | Deployment web has 1 of 1 Pod ready.
    Deployment web이 Pod 1개를 실행합니다 | Deployment web의 Pod 1개 중 1개가 준비되었습니다.
    Service web exposes Deployment web | Service web selects 1 ready Pod.
    Service web이 Deployment web을 노출합니다 | Service web은 준비된 Pod 1개를 선택합니다.
    Deployment web runs 3 Pods | In Deployment web, replicas changed from 1 to 3. Deployment web has 3 of 3 Pods ready.
    Deployment web이 Pod 3개를 실행합니다 | Deployment web의 replicas 값이 1에서 3으로 바뀌었습니다. Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Deployment web runs 3 Pods | Deployment web has 3 of 3 Pods ready.
    Deployment web이 Pod 3개를 실행합니다 | Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Deployment web runs 3 Pods | In Deployment web, image changed from nginx:1.27 to nginx:1.28. Deployment web has 3 of 3 Pods ready.
    Deployment web이 Pod 3개를 실행합니다 | Deployment web의 image 값이 nginx:1.27에서 nginx:1.28로 바뀌었습니다. Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Deployment web runs 3 Pods | In Deployment web, image changed from nginx:1.28 to nginx:1.27. Deployment web has 3 of 3 Pods ready.
    Deployment web이 Pod 3개를 실행합니다 | Deployment web의 image 값이 nginx:1.28에서 nginx:1.27로 바뀌었습니다. Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Deployment web runs 3 Pods | Deployment web has 3 of 3 Pods ready.
    Deployment web이 Pod 3개를 실행합니다 | Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    1 Pod is evicted from Node worker-1 | Draining Node worker-1 evicted 1 Pod. The status of Node worker-1 is Ready,SchedulingDisabled.
    Node worker-1에서 Pod 1개가 축출되었습니다 | Node worker-1을 드레인해 Pod 1개가 축출되었습니다. Node worker-1의 상태는 Ready,SchedulingDisabled입니다.
    Node worker-1 is ready | The status of Node worker-1 is Ready.
    Node worker-1이 준비되었습니다 | Node worker-1의 상태는 Ready입니다.
    Node worker-1 has the taint gpu:NoSchedule | Node worker-1 now has taints: gpu:NoSchedule. The status of Node worker-1 is Ready.
    Node worker-1에 테인트 gpu:NoSchedule이 있습니다 | Node worker-1에 taints: gpu:NoSchedule이 설정되었습니다. Node worker-1의 상태는 Ready입니다.
    Node worker-1 has the label disk=ssd | Node worker-1 now has disk: ssd. The status of Node worker-1 is Ready.
    Node worker-1에 레이블 disk=ssd가 있습니다 | Node worker-1에 disk: ssd가 설정되었습니다. Node worker-1의 상태는 Ready입니다.
    Running kubectl auth can-i list pods |
    kubectl auth can-i list pods 실행 |
    The cluster now has Secret a |
    Secret a가 생성되었습니다 |
    Node worker-1 is not ready | The status of Node worker-1 is NotReady.
    Node worker-1이 준비되지 않았습니다 | Node worker-1의 상태는 NotReady입니다."
  `);
});

it('names a Helm release, its revision and what changed', async () => {
  const teacher = Teacher.start();
  await teacher.type('helm create shop', 0);
  const texts = [];
  for (const line of [
    'install shop ./shop --set image.tag=1.27',
    'upgrade shop ./shop --set image.tag=1.28',
    'upgrade shop ./shop --set image.tag=1.28',
    'rollback shop 1',
    'uninstall shop',
  ]) {
    await teacher.type(`helm ${line}`);
    texts.push(await teacher.slide());
  }
  expect(texts.join('\n')).toMatchInlineSnapshot(`
    "Helm release shop is at revision 1 | Helm created Deployment shop and 2 other objects.
    Helm 릴리스 shop의 현재 리비전은 1입니다 | Helm이 Deployment shop 외 오브젝트 2개를 생성했습니다.
    Helm release shop is at revision 2 | In Deployment shop, image changed from nginx:1.27 to nginx:1.28.
    Helm 릴리스 shop의 현재 리비전은 2입니다 | Deployment shop의 image 값이 nginx:1.27에서 nginx:1.28로 바뀌었습니다.
    Helm release shop is at revision 3 | None of its objects changed.
    Helm 릴리스 shop의 현재 리비전은 3입니다 | 릴리스의 오브젝트는 바뀌지 않았습니다.
    Helm release shop is at revision 4 | In Deployment shop, image changed from nginx:1.28 to nginx:1.27.
    Helm 릴리스 shop의 현재 리비전은 4입니다 | Deployment shop의 image 값이 nginx:1.28에서 nginx:1.27로 바뀌었습니다.
    Helm release shop is uninstalled | Helm deleted Deployment shop and 2 other objects.
    Helm 릴리스 shop이 삭제되었습니다 | Helm이 Deployment shop 외 오브젝트 2개를 삭제했습니다."
  `);
});
