import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import type { NotedScript } from '../../../../protocol/Script.ts';
import { LessonWorld } from '../../../../testing/LessonWorld.ts';
import { loadStoryTexts } from '../../../../testing/Viewer.ts';
import { mirror, useCluster } from '../../../base/stores/clusterStore.ts';
import { hideCauses } from '../../../base/stores/lessonStore.ts';
import { setProblems } from '../../../base/stores/problemStore.ts';
import { showClaim } from '../../../base/stores/sceneStore.ts';
import { drawJourney } from '../../../views/application/request/requestStore.ts';
import { stopBeats } from '../../../views/application/request/stopBeats.ts';
import { proposeText } from './proposeText.ts';
import { keysInFocus, withSubject } from './withSubject.ts';

vi.mock('../../../base/session/session.ts', () => ({ session: {} }));
vi.setConfig({ testTimeout: 120_000 });

const MAP = { kind: 'tour' };
const DIAGRAM = { kind: 'tour', view: 'application' };
const LANGUAGES = ['en', 'ko'];

class Teacher {
  readonly world = new LessonWorld();
  readonly #scripts: NotedScript[] = [];
  #previous: Parameters<typeof proposeText>[0] | undefined;

  static start(): Teacher {
    const teacher = new Teacher();
    teacher.world.boot({ cluster: 'default', seed: 1 });
    useCluster.setState({ epoch: -1 });
    return teacher;
  }

  /** As in the page, the requests of a line are one action. */
  async type(text: string, seconds = 20): Promise<void> {
    const { world } = this;
    const from = world.now;
    await world.type(text);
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

  /** Returns the picture of a slide that would be added now. */
  picture(shown: Record<string, unknown>) {
    const { order, now: at } = this.world;
    return withSubject(shown, { at, others: [this.#previous?.at ?? 0] }, order);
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
  const teacher = Teacher.start();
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
  const teacher = Teacher.start();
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
  const teacher = Teacher.start();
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
  const teacher = Teacher.start();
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
  const teacher = Teacher.start();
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
  const teacher = Teacher.start();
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
    Draining Node worker-1 | 1 Pod was evicted. The status of Node worker-1 is Ready,SchedulingDisabled.
    Node worker-1 드레인 | Pod 1개가 축출되었습니다. Node worker-1의 상태는 Ready,SchedulingDisabled입니다.
    Uncordoning Node worker-1 | The status of Node worker-1 is Ready.
    Node worker-1의 스케줄링 재개 | Node worker-1의 상태는 Ready입니다.
    Changing the taints of Node worker-1 | Node worker-1 now has taints: gpu:NoSchedule. The status of Node worker-1 is Ready.
    Node worker-1의 테인트 변경 | Node worker-1에 taints: gpu:NoSchedule가 설정되었습니다. Node worker-1의 상태는 Ready입니다.
    Changing the labels of Node worker-1 | Node worker-1 now has disk: ssd. The status of Node worker-1 is Ready.
    Node worker-1의 레이블 변경 | Node worker-1에 disk: ssd가 설정되었습니다. Node worker-1의 상태는 Ready입니다.
    Running kubectl auth can-i list pods |
    kubectl auth can-i list pods 실행 |
    Creating Secret a |
    Secret a 생성 |
    Stopping worker-1 | The status of Node worker-1 is NotReady.
    worker-1 중지 | Node worker-1의 상태는 NotReady입니다."
  `);
});

it('takes the caption of what the teacher has opened', async () => {
  const teacher = Teacher.start();
  expect(await teacher.slide(MAP)).toBe('The cluster and its nodes |\n클러스터와 노드 |');
  showClaim({ owner: 'problem', beat: 0, note: { text: '**`web` has no Pods.** Fix **this**.' } });
  expect(await teacher.slide()).toContain('web has no Pods. | Fix this.');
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

const workload = (kind: string, name: string, spec: string, container = ''): string => `---
apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name} }
spec:
  ${spec}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, image: nginx, ${container} }] }
`;

it('is about the Pod that preempts, and not about the replacement of its victim', async () => {
  const teacher = Teacher.start();
  await teacher.type('kubectl create priorityclass urgent --value=1000', 1);
  await teacher.apply(
    workload('Deployment', 'batch', 'replicas: 3', 'resources: { requests: { cpu: 3 } }'),
  );
  await teacher.slide(MAP);
  const pay = pod('pay', 'image: nginx, resources: { requests: { cpu: 2 } }');
  await teacher.apply(pay.replace('spec: {', 'spec: { priorityClassName: urgent,'), 8);
  const shown = { ...MAP, hop: 'failure' };
  expect(await teacher.picture(shown)).toEqual(MAP);
  expect(await teacher.slide(shown)).toMatchInlineSnapshot(`
    "Creating Pod pay | Pod pay (priority 1000) preempted Pod batch-576b6b675b-mdf97 (priority 0) on Node worker-3. The status of Pod pay is Running.
    Pod pay 생성 | 우선순위가 1000인 Pod pay가 Node worker-3에서 우선순위가 0인 Pod batch-576b6b675b-mdf97을 선점했습니다. Pod pay의 상태는 Running입니다."
  `);
  await teacher.type('kubectl scale deploy batch --replicas=4', 1);
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "Scaling Deployment batch to 4 replicas | 2 Pods of Deployment batch cannot be scheduled. Node worker-3 comes closest, but lacks 1.1 of the requested cpu=3.
    Deployment batch의 레플리카를 4개로 조정 | Deployment batch의 Pod 2개를 배정할 노드가 없습니다. 여유가 가장 많은 Node worker-3에도 요청한 cpu=3 중 1.1이 부족합니다."
  `);
});

it('names the other users of a quota, and keeps them in the picture', async () => {
  const teacher = Teacher.start();
  await teacher.type(
    'kubectl create ns other; kubectl create deploy far -n other --image=nginx',
    1,
  );
  await teacher.apply(pod('db', 'image: nginx') + pod('client', 'image: nginx'));
  await teacher.type('kubectl create quota team --hard=pods=4', 2);
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Creating ResourceQuota team | ResourceQuota team allows pods=4, with 2 in use.
    ResourceQuota team 생성 | ResourceQuota team의 한도는 pods=4이고 사용량은 2입니다."
  `);
  await teacher.type('kubectl create deploy shop --image=nginx --replicas=5');
  const kept = [...(await keysInFocus(await teacher.picture(DIAGRAM), teacher.world.order))];
  expect(kept).toEqual(
    expect.arrayContaining(['Deployment/default/shop', 'Pod/default/db', 'Pod/default/client']),
  );
  expect(kept).not.toContain('Deployment/other/far');
  showClaim({ owner: 'problem', beat: 0, note: { text: '**The quota allows 4 Pods.**' } });
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "Creating Deployment shop | 3 Pods of Deployment shop could not be created. ResourceQuota team allows 4 Pods, with 2 taken by Pod db and Pod client.
    Deployment shop 생성 | Deployment shop의 Pod 3개를 생성하지 못했습니다. ResourceQuota team은 Pod를 4개까지 허용하며, 그중 2개는 Pod db, Pod client가 쓰고 있습니다."
  `);
});

it('asks for all capabilities to be dropped, and names no rule or field while causes are hidden', async () => {
  const teacher = Teacher.start();
  await teacher.type('kubectl create configmap settings --from-literal=host=web', 1);
  await teacher.type('kubectl label ns default pod-security.kubernetes.io/enforce=restricted', 1);
  const context = '{ allowPrivilegeEscalation: false, capabilities: { drop: [NET_RAW] } }';
  await teacher.apply(pod('tool', `image: nginx, securityContext: ${context}`), 1);
  expect(await teacher.slide()).toContain('requires capabilities.drop: ALL.');
  await teacher.type(`kubectl patch configmap settings -p '{"data":{"host":"typo"}}'`, 1);
  expect(await teacher.slide()).toContain('changed from web to typo');
  onTestFinished(() => hideCauses('puzzle', false));
  hideCauses('puzzle', true);
  expect(await teacher.slide()).not.toContain('typo');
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
    "Installing Helm release shop | Helm created Service shop and Deployment shop.
    Helm 릴리스 shop 설치 | Helm이 Service shop, Deployment shop을 생성했습니다.
    Upgrading Helm release shop to revision 2 | In Deployment shop, image changed from nginx:1.27 to nginx:1.28.
    Helm 릴리스 shop을 리비전 2로 업그레이드 | Deployment shop의 image 값이 nginx:1.27에서 nginx:1.28로 바뀌었습니다.
    Upgrading Helm release shop to revision 3 | None of its objects changed.
    Helm 릴리스 shop을 리비전 3으로 업그레이드 | 릴리스의 오브젝트는 바뀌지 않았습니다.
    Rolling back Helm release shop (new revision 4) | In Deployment shop, image changed from nginx:1.28 to nginx:1.27.
    Helm 릴리스 shop 롤백(새 리비전 4) | Deployment shop의 image 값이 nginx:1.28에서 nginx:1.27로 바뀌었습니다.
    Uninstalling Helm release shop | Helm deleted Deployment shop and Service shop.
    Helm 릴리스 shop 삭제 | Helm이 Deployment shop, Service shop을 삭제했습니다."
  `);
});

it('is about a StatefulSet, headless DNS, a DaemonSet, a blocked drain and Pod Security', async () => {
  const teacher = Teacher.start();
  await teacher.type('kubectl run client --image=busybox -- sleep 9999', 1);
  await teacher.apply(workload('StatefulSet', 'db', 'replicas: 3\n  serviceName: db'), 40);
  const texts = [await teacher.slide()];
  await teacher.apply(workload('DaemonSet', 'agent', ''));
  texts.push(await teacher.slide(MAP));
  for (const line of [
    'expose pod db-0 --name=db --selector=app=db --port=80 --cluster-ip=None',
    'exec client -- nslookup db.default.svc.cluster.local',
    'delete pod db-1',
    'create pdb db --selector=app=db --min-available=3',
    'drain worker-1 --ignore-daemonsets --pod-selector=app=db --timeout=12s',
    'label ns default pod-security.kubernetes.io/enforce=baseline',
    'run tool --image=nginx --privileged',
    'label ns default pod-security.kubernetes.io/enforce=restricted --overwrite',
    'create deploy web --image=nginx --replicas=2',
  ]) {
    await teacher.type(`kubectl ${line}`, 10);
    texts.push(await teacher.slide());
  }
  expect(texts.join('\n')).toMatchInlineSnapshot(`
    "Creating StatefulSet db | StatefulSet db created the Pods db-0 to db-2. StatefulSet db has 3 of 3 Pods ready.
    StatefulSet db 생성 | StatefulSet db가 db-0부터 db-2까지 Pod를 만들었습니다. StatefulSet db의 Pod 3개 중 3개가 준비되었습니다.
    Creating DaemonSet agent | DaemonSet agent has a ready Pod on 3 of 3 eligible nodes.
    DaemonSet agent 생성 | DaemonSet agent의 Pod가 대상 노드 3개 중 3개에서 준비되었습니다.
    Creating Service db | Service db is headless, so its name resolves to the addresses of its 3 Pods. Service db selects 3 ready Pods.
    Service db 생성 | Service db는 헤드리스이므로 이름을 조회하면 Pod 3개의 주소가 나옵니다. Service db는 준비된 Pod 3개를 선택합니다.
    Running nslookup db.default.svc.cluster.local in Pod client | Service db is headless, so its name resolves to the addresses of its 3 Pods. Service db selects 3 ready Pods.
    Pod client에서 nslookup db.default.svc.cluster.local 실행 | Service db는 헤드리스이므로 이름을 조회하면 Pod 3개의 주소가 나옵니다. Service db는 준비된 Pod 3개를 선택합니다.
    Deleting Pod db-1 | StatefulSet db created a new Pod with the same name. The status of Pod db-1 is Running.
    Pod db-1 삭제 | StatefulSet db가 같은 이름으로 새 Pod를 만들었습니다. Pod db-1의 상태는 Running입니다.
    Creating PodDisruptionBudget db | PodDisruptionBudget db requires 3 ready Pods and has 3.
    PodDisruptionBudget db 생성 | PodDisruptionBudget db에는 준비된 Pod가 3개 필요하며 지금 3개 있습니다.
    Draining Node worker-1 | Pod db-0 could not be evicted. PodDisruptionBudget db requires 3 ready Pods and has 3.
    Node worker-1 드레인 | Pod db-0을 축출하지 못했습니다. PodDisruptionBudget db에는 준비된 Pod가 3개 필요하며 지금 3개 있습니다.
    Changing the labels of Namespace default | Namespace default enforces the Pod Security level baseline.
    Namespace default의 레이블 변경 | Namespace default에 Pod Security baseline 수준이 적용됩니다.
    Trying to create Pod tool | Pod tool could not be created. The Pod Security level baseline forbids privileged: true.
    Pod tool 생성 시도 | Pod tool을 생성하지 못했습니다. Pod Security baseline 수준은 privileged: true 설정을 금지합니다.
    Changing the labels of Namespace default | The API server warned about Pod client. The Pod Security level restricted requires allowPrivilegeEscalation: false. There are 3 more violations. Namespace default enforces the Pod Security level restricted.
    Namespace default의 레이블 변경 | API 서버가 Pod client에 대해 경고했습니다. Pod Security restricted 수준에는 allowPrivilegeEscalation: false 설정이 필요합니다. 위반이 3건 더 있습니다. Namespace default에 Pod Security restricted 수준이 적용됩니다.
    Creating Deployment web | 2 Pods of Deployment web could not be created. The Pod Security level restricted requires allowPrivilegeEscalation: false. There are 3 more violations.
    Deployment web 생성 | Deployment web의 Pod 2개를 생성하지 못했습니다. Pod Security restricted 수준에는 allowPrivilegeEscalation: false 설정이 필요합니다. 위반이 3건 더 있습니다."
  `);
});

it('is about the LimitRange, the selector or the taint that has decided', async () => {
  const teacher = Teacher.start();
  const limits = '[{ type: Container, max: { memory: 512Mi }, defaultRequest: { memory: 64Mi } }]';
  await teacher.apply(
    `{ apiVersion: v1, kind: LimitRange, metadata: { name: sizes }, spec: { limits: ${limits} } }`,
    1,
  );
  await teacher.type(
    'kubectl label node worker-2 disk=ssd; kubectl taint node worker-1 gpu:NoSchedule',
    1,
  );
  const sized = (name: string, memory: string, spec = '') =>
    pod(name, `image: nginx, resources: { limits: { memory: ${memory} } }`).replace(
      'spec: {',
      `spec: { ${spec}`,
    );
  const texts = [];
  for (const manifest of [
    sized('big', '1Gi'),
    pod('app', 'image: nginx'),
    sized('fast', '64Mi', 'nodeSelector: { disk: ssd },'),
    sized('lost', '64Mi', 'nodeSelector: { disk: tape },'),
    sized('plain', '64Mi'),
  ]) {
    await teacher.apply(manifest, 8);
    texts.push(await teacher.slide(MAP));
  }
  expect(texts.join('\n')).toMatchInlineSnapshot(`
    "Trying to create Pod big | Pod big could not be created. limits.memory is 1Gi, but LimitRange sizes allows at most 512Mi.
    Pod big 생성 시도 | Pod big를 생성하지 못했습니다. limits.memory 값은 1Gi인데 LimitRange sizes의 최댓값은 512Mi입니다.
    Creating Pod app | LimitRange sizes filled in limits.memory=512Mi, requests.memory=64Mi for Pod app. Pod app requests memory=64Mi and is limited to memory=512Mi.
    Pod app 생성 | LimitRange sizes가 Pod app에 기본값 limits.memory=512Mi, requests.memory=64Mi를 넣었습니다. Pod app의 리소스 요청은 memory=64Mi, 한도는 memory=512Mi입니다.
    Creating Pod fast | The scheduler placed Pod fast on Node worker-2, matching disk=ssd. Pod fast requests memory=64Mi and is limited to memory=64Mi.
    Pod fast 생성 | 스케줄러가 Pod fast를 disk=ssd 조건에 맞는 Node worker-2에 배정했습니다. Pod fast의 리소스 요청은 memory=64Mi, 한도는 memory=64Mi입니다.
    Creating Pod lost | Pod lost cannot be scheduled. No worker node matches disk=tape.
    Pod lost 생성 | Pod lost를 배정할 노드가 없습니다. disk=tape 조건에 맞는 워커 노드가 없습니다.
    Creating Pod plain | Pod plain does not tolerate the taint gpu:NoSchedule of Node worker-1. Pod plain requests memory=64Mi and is limited to memory=64Mi.
    Pod plain 생성 | Pod plain에는 Node worker-1의 테인트 gpu:NoSchedule에 맞는 톨러레이션이 없습니다. Pod plain의 리소스 요청은 memory=64Mi, 한도는 memory=64Mi입니다."
  `);
});
