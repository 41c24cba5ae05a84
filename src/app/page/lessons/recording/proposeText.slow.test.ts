import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import type { KubeRequest } from '../../../../kubectl/client/Transport.ts';
import { runCommand } from '../../../../lessons/runCommand.ts';
import { startConfig } from '../../../../lessons/startConfig.ts';
import type { NotedScript } from '../../../../protocol/Script.ts';
import { LessonWorld } from '../../../../testing/LessonWorld.ts';
import { loadStoryTexts } from '../../../../testing/Viewer.ts';
import { mirror, useCluster } from '../../../base/stores/clusterStore.ts';
import { setProblems } from '../../../base/stores/problemStore.ts';
import { showClaim } from '../../../base/stores/sceneStore.ts';
import { drawJourney } from '../../../views/application/request/requestStore.ts';
import { stopBeats } from '../../../views/application/request/stopBeats.ts';
import { proposeText } from './proposeText.ts';

vi.mock('../../../base/session/session.ts', () => ({ session: {} }));
vi.setConfig({ testTimeout: 120_000 });

const MAP = { kind: 'tour' };
const DIAGRAM = { kind: 'tour', view: 'application' };
const LANGUAGES = ['en', 'ko'];

class Teacher {
  readonly world = new LessonWorld();
  readonly #scripts: NotedScript[] = [];
  #previous: Parameters<typeof proposeText>[0] | undefined;

  static async start(): Promise<Teacher> {
    const teacher = new Teacher();
    const config = startConfig({ cluster: 'default', seed: 1 });
    await teacher.world.order({ ask: 'start', config, paused: true });
    useCluster.setState({ epoch: -1 });
    return teacher;
  }

  /** As in the page, the requests of a line are one action. */
  async type(text: string, seconds = 20): Promise<void> {
    const { world } = this;
    const { now: from, order, files } = world;
    let calls = 0;
    const request = (one: KubeRequest) =>
      world.transport.request(Object.assign({ continues: calls++ > 0 }, one));
    const transport = { ...world.transport, request };
    await runCommand(text, { order, files, transport }, new AbortController().signal);
    this.#scripts.push({
      is: 'line',
      text,
      namespace: 'default',
      files: {},
      from,
      until: world.now,
    });
    await world.advance(seconds);
  }

  apply(manifest: string, seconds?: number): Promise<void> {
    this.world.files.write('class.yaml', manifest);
    return this.type('kubectl apply -f class.yaml', seconds);
  }

  async click(command: ClusterCommand, seconds: number): Promise<number> {
    const root = await this.world.order({ ask: 'command', command });
    await this.world.advance(seconds);
    return root;
  }

  /** Sends a request from the browser, and returns the picture of its last stop. */
  async visit(host: string) {
    const { order } = this.world;
    const ip = await order({ ask: 'outsideIP', host });
    const command = ['curl', '--resolve', `${host}:80:${ip}`, `http://${host}/`];
    const root = await this.click({ do: 'traffic', from: { at: 'outside' }, command }, 20);
    const journey = (await order({ ask: 'journey', root }))!;
    const beats = stopBeats(journey, false, () => false);
    drawJourney(journey, beats.length - 1);
    showClaim({ owner: 'request', scene: { kind: 'path', beats }, beat: beats.length - 1 });
    return { ...DIAGRAM, stop: beats.length };
  }

  /** Returns the texts of a slide in both languages, without measured percentages. */
  async slide(picture: Record<string, unknown> = DIAGRAM): Promise<string> {
    const { order, now: at } = this.world;
    mirror(await this.world.frameAt(at));
    setProblems(await order({ ask: 'problems' }));
    const sources = { order, scripts: this.#scripts };
    const texts = [];
    for (const language of LANGUAGES) {
      await i18next.changeLanguage(language);
      const { title, text } = await proposeText(
        { picture, at },
        Promise.resolve(this.#previous),
        sources,
      );
      texts.push(`${title} | ${text}`.trim());
    }
    this.#previous = { picture, at };
    await this.world.advance(1);
    return texts.join('\n').replaceAll('`', '').replace(/\d+%/g, 'N%');
  }
}

beforeAll(async () => {
  await loadStoryTexts();
  const paths = [
    'recording',
    'proposal/proposal',
    '../../frame/undone/undone',
    '../../../views/application/application',
    '../../../views/application/request/request',
  ];
  for (const language of LANGUAGES)
    for (const path of paths) {
      const texts = readFileSync(new URL(`${path}.${language}.json`, import.meta.url), 'utf8');
      i18next.addResourceBundle(language, path.split('/').at(-1)!, JSON.parse(texts));
    }
});
afterEach(() => showClaim());

const pod = (name: string, container: string): string => `---
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: web } }
spec: { containers: [{ name: main, ${container} }] }
`;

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
  const teacher = await Teacher.start();
  await teacher.apply(CONFIGURED);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Creating StatefulSet app and 2 other objects | StatefulSet app uses ConfigMap settings as environment variables and as files in /config. StatefulSet app gets environment variables from Secret db.
    StatefulSet app 외 오브젝트 2개 생성 | StatefulSet app은 ConfigMap settings를 환경 변수와 /config의 파일로 사용합니다. StatefulSet app은 Secret db에서 환경 변수를 가져옵니다."
  `);
  await teacher.type(`kubectl patch cm settings -p '{"data":{"color":"red"}}'`, 90);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Updating ConfigMap settings | 1 Pod still runs with the old value of color.
    ConfigMap settings 변경 | Pod 1개가 아직 이전 color 값으로 실행 중입니다."
  `);
  await teacher.type('kubectl exec app-0 -- cat /config/color', 1);
  expect(await teacher.slide({ ...DIAGRAM, inside: 'Pod/default/app-0' })).toMatchInlineSnapshot(`
    "Running cat /config/color in Pod app-0 | 1 Pod still runs with the old value of color.
    Pod app-0에서 cat /config/color 실행 | Pod 1개가 아직 이전 color 값으로 실행 중입니다."
  `);
});

it('is about the Pod that fails a probe or terminates, and not about side effects', async () => {
  const teacher = await Teacher.start();
  const probed = `image: busybox, command: [sh, -c, 'touch /tmp/ready /tmp/alive; sleep 9999'],
    readinessProbe: { exec: { command: [cat, /tmp/ready] }, periodSeconds: 2 },
    livenessProbe: { exec: { command: [cat, /tmp/alive] }, periodSeconds: 2 }`;
  const slow = 'image: nginx, lifecycle: { preStop: { sleep: { seconds: 15 } } }';
  await teacher.apply(pod('one', probed) + pod('two', probed) + pod('web', slow));
  await teacher.type('kubectl expose pod web --port=80', 1);
  await teacher.type('kubectl exec one -- rm /tmp/ready');
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Running rm /tmp/ready in Pod one | The probe cat /tmp/ready fails, and unready Pods get no requests.
    Pod one에서 rm /tmp/ready 실행 | 프로브 cat /tmp/ready가 실패합니다. 준비되지 않은 Pod는 요청을 받지 못합니다."
  `);
  await teacher.type('kubectl exec two -- rm /tmp/alive', 45);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Running rm /tmp/alive in Pod two | The liveness probe failed 3 times, so the kubelet restarted main: cat /tmp/alive fails.
    Pod two에서 rm /tmp/alive 실행 | liveness 프로브가 3번 실패해 kubelet이 main을 재시작했습니다. cat /tmp/alive가 실패합니다."
  `);
  await teacher.type('kubectl delete pod web --wait=false', 3);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Deleting Pod web | The Pod is terminating, with a grace period of 30 seconds. It is no longer a ready endpoint of Service web.
    Pod web 삭제 | Pod가 종료되는 중이며 유예 기간은 30초입니다. Service web의 준비된 엔드포인트에서 제외되었습니다."
  `);
  expect(await teacher.slide({ ...DIAGRAM, inside: 'Pod/default/web' })).toMatchInlineSnapshot(`
    "Inside Pod web | The Pod is terminating, with a grace period of 30 seconds. It is no longer a ready endpoint of Service web.
    web Pod의 내부 | Pod가 종료되는 중이며 유예 기간은 30초입니다. Service web의 준비된 엔드포인트에서 제외되었습니다."
  `);
  await teacher.world.advance(30);
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "Deleting Pod web | Pod web does not exist.
    Pod web 삭제 | Pod web은 존재하지 않습니다."
  `);
});

it('is about the rule that routes a request, and the policy that blocks it', async () => {
  const teacher = await Teacher.start();
  await teacher.apply(await teacher.world.template('ingress'), 90);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Creating Ingress shop and 11 other objects | Requests for shop.example.com/ go to Service front. Requests for shop.example.com/cart go to Service cart.
    Ingress shop 외 오브젝트 11개 생성 | shop.example.com/ 요청은 Service front에 전달됩니다. shop.example.com/cart 요청은 Service cart에 전달됩니다."
  `);
  expect(await teacher.slide(await teacher.visit('shop.example.com'))).toMatchInlineSnapshot(`
    "Sending a request to shop.example.com/ | The Ingress shop has a rule for shop.example.com/. The rule routes to port 80 of the Service front.
    shop.example.com/에 요청 보내기 | Ingress shop에 shop.example.com/ 규칙이 있습니다. 이 규칙은 Service front의 80 포트를 가리킵니다."
  `);
  showClaim();
  await teacher.apply(
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: deny }\nspec: { podSelector: {} }',
    2,
  );
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Creating NetworkPolicy deny | Traffic to Deployment front and Deployment cart is dropped unless a NetworkPolicy allows it.
    NetworkPolicy deny 생성 | Deployment front, Deployment cart에 들어오는 트래픽은 NetworkPolicy가 허용해야만 통과합니다."
  `);
  expect(await teacher.slide(await teacher.visit('shop.example.com'))).toMatchInlineSnapshot(`
    "Sending a request to shop.example.com/ | A NetworkPolicy drops the request. No rule in deny allows traffic from ingress-nginx-controller on port 80.
    shop.example.com/에 요청 보내기 | NetworkPolicy가 요청을 버립니다. deny에 ingress-nginx-controller의 80 포트 접속을 허용하는 규칙이 없습니다."
  `);
  expect(await teacher.slide({ ...DIAGRAM, show: 'matrix' })).toMatchInlineSnapshot(`
    "Which Pods can connect to each other? |
    어떤 Pod끼리 통신할 수 있을까요? |"
  `);
});

it('is about permissions and rejections, also long after the response', async () => {
  const teacher = await Teacher.start();
  expect(await teacher.slide({ ...DIAGRAM, show: 'access' })).toMatchInlineSnapshot(`
    "Who is allowed to make this API request? |
    이 작업은 누가 할 수 있을까요? |"
  `);
  await teacher.type('kubectl delete deploy php --as=student');
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "Trying to delete Deployment php | student does not have permission, so the API server rejected the request (403).
    Deployment php 삭제 시도 | student에게 권한이 없어 API 서버가 요청을 거부했습니다(403)."
  `);
  await teacher.type('kubectl get secrets --as=student');
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "Running kubectl get secrets --as=student | student does not have permission, so the API server rejected the request (403).
    kubectl get secrets --as=student 실행 | student에게 권한이 없어 API 서버가 요청을 거부했습니다(403)."
  `);
  await teacher.apply(pod('bad', 'image: ""'));
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "Trying to create Pod bad | The request failed validation (422).
    Pod bad 생성 시도 | 요청이 유효성 검사를 통과하지 못했습니다(422)."
  `);
});

it('is about resources, OOMKilled and a Job, although an earlier Pod is still selected', async () => {
  const teacher = await Teacher.start();
  const selected = { ...DIAGRAM, select: 'Pod/default/modest' };
  await teacher.apply(
    pod('modest', 'image: nginx, resources: { requests: { cpu: 250m }, limits: { cpu: 1 } }'),
  );
  expect(await teacher.slide(selected)).toMatchInlineSnapshot(`
    "Creating Pod modest | Pod modest requests cpu=250m and is limited to cpu=1. The status of Pod modest is Running.
    Pod modest 생성 | Pod modest의 리소스 요청은 cpu=250m, 한도는 cpu=1입니다. Pod modest의 상태는 Running입니다."
  `);
  const stress = 'image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 250M]';
  await teacher.apply(pod('greedy', `${stress}, resources: { limits: { memory: 100Mi } }`));
  expect(await teacher.slide(selected)).toMatchInlineSnapshot(`
    "Creating Pod greedy | main exceeded its memory limit of 100Mi and was killed.
    Pod greedy 생성 | main이 메모리 한도 100Mi를 넘어 종료되었습니다."
  `);
  await teacher.type('kubectl create job pi --image=busybox -- true');
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Creating Job pi | Job pi is complete.
    Job pi 생성 | Job pi가 완료되었습니다."
  `);
  expect(await teacher.slide(selected)).toMatchInlineSnapshot(`
    "Pod modest | Pod modest requests cpu=250m and is limited to cpu=1. The status of Pod modest is Running.
    Pod modest | Pod modest의 리소스 요청은 cpu=250m, 한도는 cpu=1입니다. Pod modest의 상태는 Running입니다."
  `);
});

it('is about the replicas of an autoscaler under load, and not about response times', async () => {
  const teacher = await Teacher.start();
  await teacher.apply(await teacher.world.template('autoscaling'), 1);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Creating HorizontalPodAutoscaler php-apache and 5 other objects | The HPA keeps Deployment php-apache between 1 and 10 replicas. Deployment php-apache has no ready Pods.
    HorizontalPodAutoscaler php-apache 외 오브젝트 5개 생성 | HPA가 Deployment php-apache의 레플리카를 1~10개 사이에서 조정합니다. Deployment php-apache에는 준비된 Pod가 없습니다."
  `);
  await teacher.type('kubectl run client --image=nicolaka/netshoot -- sleep infinity', 60);
  const command = ['curl', 'http://php-apache'];
  await teacher.click({ do: 'load', command, perSecond: 8, pod: 'default/client' }, 90);
  showClaim({ owner: 'load', beat: 0, note: { text: 'The median is 20 ms. Switch modes.' } });
  expect(await teacher.slide({ ...MAP, view: 'load' })).toMatchInlineSnapshot(`
    "Sending 8 requests per second to http://php-apache | The HPA measures CPU at N% against a target of N%. Deployment php-apache has 2 replicas.
    http://php-apache에 초당 요청 8개 보내기 | HPA가 측정한 CPU 값은 N%, 목표는 N%입니다. Deployment php-apache의 레플리카는 2개입니다."
  `);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Sending 8 requests per second to http://php-apache | The HPA measures CPU at N% against a target of N%. Deployment php-apache has 2 replicas.
    http://php-apache에 초당 요청 8개 보내기 | HPA가 측정한 CPU 값은 N%, 목표는 N%입니다. Deployment php-apache의 레플리카는 2개입니다."
  `);
});

it('names everyday changes by what they do', async () => {
  const teacher = await Teacher.start();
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
    "Creating Deployment web | Deployment web has 1 of 1 Pod ready.
    Deployment web 생성 | Deployment web의 Pod 1개 중 1개가 준비되었습니다.
    Creating Service web | Service web selects 1 ready Pod.
    Service web 생성 | Service web은 준비된 Pod 1개를 선택합니다.
    Scaling Deployment web to 3 replicas | Deployment web has 3 of 3 Pods ready.
    Deployment web의 레플리카를 3개로 조정 | Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Running kubectl get deploy web | Deployment web has 3 of 3 Pods ready.
    kubectl get deploy web 실행 | Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Updating Deployment web to nginx:1.28 | Deployment web has 3 of 3 Pods ready.
    Deployment web의 이미지를 nginx:1.28로 변경 | Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Rolling back Deployment web | Deployment web has 3 of 3 Pods ready.
    Deployment web 롤백 | Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Restarting Deployment web | Deployment web has 3 of 3 Pods ready.
    Deployment web 재시작 | Deployment web의 Pod 3개 중 3개가 준비되었습니다.
    Draining Node worker-1 | The status of Node worker-1 is Ready,SchedulingDisabled.
    Node worker-1 드레인 | Node worker-1의 상태는 Ready,SchedulingDisabled입니다.
    Uncordoning Node worker-1 | The status of Node worker-1 is Ready.
    Node worker-1의 스케줄링 재개 | Node worker-1의 상태는 Ready입니다.
    Changing the taints of Node worker-1 | The status of Node worker-1 is Ready.
    Node worker-1의 테인트 변경 | Node worker-1의 상태는 Ready입니다.
    Changing the labels of Node worker-1 | The status of Node worker-1 is Ready.
    Node worker-1의 레이블 변경 | Node worker-1의 상태는 Ready입니다.
    Running kubectl auth can-i list pods |
    kubectl auth can-i list pods 실행 |
    Creating Secret a |
    Secret a 생성 |
    Stopping worker-1 | The status of Node worker-1 is NotReady.
    worker-1 중지 | Node worker-1의 상태는 NotReady입니다."
  `);
});

it('takes the caption of what the teacher has opened', async () => {
  const teacher = await Teacher.start();
  expect(await teacher.slide(MAP)).toBe('The cluster and its nodes |\n클러스터와 노드 |');
  showClaim({ owner: 'problem', beat: 0, note: { text: '**`web` has no Pods.** Fix **this**.' } });
  expect(await teacher.slide()).toContain('web has no Pods. | Fix this.');
});

it('agrees with its title while a change or a view is unfinished', async () => {
  const teacher = await Teacher.start();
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
  expect(await teacher.slide()).toContain('Creating Deployment web | Deployment web has 3 of 3');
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
