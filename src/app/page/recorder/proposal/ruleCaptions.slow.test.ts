import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import {
  DIAGRAM,
  loadProposalTexts,
  MAP,
  pod,
  Teacher,
  workload,
} from '../../../../tooling/testing/Teacher.ts';
import { hideCauses } from '../../../base/stores/lessonStore.ts';
import { showClaim } from '../../../base/stores/sceneStore.ts';
import { keysInFocus } from '../withSubject.ts';

vi.setConfig({ testTimeout: 120_000 });

beforeAll(loadProposalTexts);
afterEach(() => showClaim());

it('is about permissions and rejections, also long after the response', async () => {
  const teacher = Teacher.start();
  expect(await teacher.slide({ ...DIAGRAM, show: 'access' })).toMatchInlineSnapshot(`
    "Who is allowed to make this API request? |
    이 작업은 누가 할 수 있을까요? |"
  `);
  await teacher.type('kubectl delete deploy php --as=student');
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "The API server refuses to delete Deployment php | student does not have permission, so the API server rejected the request (403).
    API 서버가 Deployment php의 삭제를 거부합니다 | student에게 권한이 없어 API 서버가 요청을 거부했습니다(403)."
  `);
  await teacher.type('kubectl get secrets --as=student');
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "Running kubectl get secrets --as=student | student does not have permission, so the API server rejected the request (403).
    kubectl get secrets --as=student 실행 | student에게 권한이 없어 API 서버가 요청을 거부했습니다(403)."
  `);
  await teacher.apply(pod('bad', 'image: ""'));
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "The API server refuses to create Pod bad | The request failed validation (422).
    API 서버가 Pod bad의 생성을 거부합니다 | 요청이 유효성 검사를 통과하지 못했습니다(422)."
  `);
});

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
  expect((await teacher.propose(shown)).picture).toEqual(MAP);
  expect(await teacher.slide(shown)).toMatchInlineSnapshot(`
    "Pod pay gets a node through preemption | Pod pay (priority 1000) preempted Pod batch-576b6b675b-mdf97 (priority 0) on Node worker-3. The status of Pod pay is Running.
    Pod pay가 우선순위가 낮은 Pod를 선점합니다 | 우선순위가 1000인 Pod pay가 Node worker-3에서 우선순위가 0인 Pod batch-576b6b675b-mdf97을 선점했습니다. Pod pay의 상태는 Running입니다."
  `);
  await teacher.type('kubectl scale deploy batch --replicas=4', 1);
  expect(await teacher.slide(MAP)).toMatchInlineSnapshot(`
    "2 Pods of Deployment batch stay Pending | 2 Pods of Deployment batch cannot be scheduled. Node worker-3 comes closest, but lacks 1.1 of the requested cpu=3.
    Deployment batch의 Pod 2개가 Pending 상태에 머뭅니다 | Deployment batch의 Pod 2개를 배정할 노드가 없습니다. 여유가 가장 많은 Node worker-3에도 요청한 cpu=3 중 1.1이 부족합니다."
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
    "The cluster now has ResourceQuota team | ResourceQuota team allows pods=4, with 2 in use.
    ResourceQuota team이 생성되었습니다 | ResourceQuota team의 한도는 pods=4이고 사용량은 2입니다."
  `);
  await teacher.type('kubectl create deploy shop --image=nginx --replicas=5');
  const kept = [
    ...(await keysInFocus((await teacher.propose(DIAGRAM)).picture, teacher.world.order)),
  ];
  expect(kept).toEqual(
    expect.arrayContaining(['Deployment/default/shop', 'Pod/default/db', 'Pod/default/client']),
  );
  expect(kept).not.toContain('Deployment/other/far');
  showClaim({ owner: 'problem', beat: 0, note: { text: '**The quota allows 4 Pods.**' } });
  expect(await teacher.slide()).toMatchInlineSnapshot(`
    "ResourceQuota team rejects 3 Pods of Deployment shop | 3 Pods of Deployment shop could not be created. ResourceQuota team allows 4 Pods, with 2 taken by Pod db and Pod client.
    ResourceQuota team이 Deployment shop의 Pod 3개를 거부합니다 | Deployment shop의 Pod 3개를 생성하지 못했습니다. ResourceQuota team은 Pod를 4개까지 허용하며, 그중 2개는 Pod db, Pod client가 쓰고 있습니다."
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
    "StatefulSet db runs 3 Pods | StatefulSet db created Pods with numbered names, from db-0 to db-2. StatefulSet db has 3 of 3 Pods ready.
    StatefulSet db가 Pod 3개를 실행합니다 | StatefulSet db가 db-0부터 db-2까지 Pod를 만들었습니다. StatefulSet db의 Pod 3개 중 3개가 준비되었습니다.
    DaemonSet agent runs 3 Pods | DaemonSet agent has a ready Pod on 3 of 3 eligible nodes.
    DaemonSet agent가 Pod 3개를 실행합니다 | DaemonSet agent의 Pod가 대상 노드 3개 중 3개에서 준비되었습니다.
    Service db exposes StatefulSet db | Service db is headless, so its name resolves to the addresses of its 3 Pods. Service db selects 3 ready Pods.
    Service db가 StatefulSet db를 노출합니다 | Service db는 헤드리스이므로 이름을 조회하면 Pod 3개의 주소가 나옵니다. Service db는 준비된 Pod 3개를 선택합니다.
    Pod client finds Service db by its name | Service db is headless, so its name resolves to the addresses of its 3 Pods. Service db selects 3 ready Pods.
    Pod client가 이름으로 Service db를 찾습니다 | Service db는 헤드리스이므로 이름을 조회하면 Pod 3개의 주소가 나옵니다. Service db는 준비된 Pod 3개를 선택합니다.
    StatefulSet db replaces the deleted Pod | StatefulSet db created a new Pod with the same name. The status of Pod db-1 is Running.
    StatefulSet db가 삭제된 Pod 1개를 새 Pod로 대체합니다 | StatefulSet db가 같은 이름으로 새 Pod를 만들었습니다. Pod db-1의 상태는 Running입니다.
    The cluster now has PodDisruptionBudget db | PodDisruptionBudget db requires 3 ready Pods and has 3. It allows no evictions.
    PodDisruptionBudget db가 생성되었습니다 | PodDisruptionBudget db에는 준비된 Pod가 3개 필요하며 지금 3개 있습니다. Pod를 하나도 축출할 수 없습니다.
    PodDisruptionBudget db blocks the drain of Node worker-1 | Pod db-0 could not be evicted. PodDisruptionBudget db requires 3 ready Pods, and the eviction would leave 2.
    PodDisruptionBudget db가 Node worker-1의 드레인을 차단합니다 | Pod db-0을 축출하지 못했습니다. PodDisruptionBudget db에는 준비된 Pod가 3개 필요한데, 축출하면 2개만 남습니다.
    Namespace default enforces baseline | Namespace default enforces the Pod Security level baseline.
    Namespace default가 baseline 수준을 적용합니다 | Namespace default에 Pod Security baseline 수준이 적용됩니다.
    Pod Security rejects Pod tool | Pod tool could not be created. The Pod Security level baseline forbids privileged: true.
    Pod Security가 Pod tool을 거부합니다 | Pod tool을 생성하지 못했습니다. Pod Security baseline 수준은 privileged: true 설정을 금지합니다.
    Namespace default enforces restricted | The API server warned about Pod client. The Pod Security level restricted requires allowPrivilegeEscalation: false. There are 3 more violations. Namespace default enforces the Pod Security level restricted.
    Namespace default가 restricted 수준을 적용합니다 | API 서버가 Pod client에 대해 경고했습니다. Pod Security restricted 수준에는 allowPrivilegeEscalation: false 설정이 필요합니다. 위반이 3건 더 있습니다. Namespace default에 Pod Security restricted 수준이 적용됩니다.
    Pod Security rejects 2 Pods of Deployment web | 2 Pods of Deployment web could not be created. The Pod Security level restricted requires allowPrivilegeEscalation: false. There are 3 more violations.
    Pod Security가 Deployment web의 Pod 2개를 거부합니다 | Deployment web의 Pod 2개를 생성하지 못했습니다. Pod Security restricted 수준에는 allowPrivilegeEscalation: false 설정이 필요합니다. 위반이 3건 더 있습니다."
  `);
});

it('is about the LimitRange, the selector or the taint that has decided', async () => {
  const teacher = Teacher.start();
  const limits = '[{ type: Container, max: { memory: 512Mi }, defaultRequest: { memory: 64Mi } }]';
  await teacher.apply(
    `{ apiVersion: v1, kind: LimitRange, metadata: { name: sizes }, spec: { limits: ${limits} } }`,
    1,
  );
  await teacher.type('kubectl label node worker-2 disk=ssd', 1);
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
  ]) {
    await teacher.apply(manifest, 8);
    texts.push(await teacher.slide(MAP));
  }
  await teacher.type('kubectl taint node worker-1 gpu:NoSchedule', 1);
  await teacher.apply(sized('plain', '64Mi'), 8);
  texts.push(await teacher.slide(MAP));
  expect(texts.join('\n')).toMatchInlineSnapshot(`
    "LimitRange sizes rejects Pod big | Pod big could not be created. limits.memory is 1Gi, but LimitRange sizes allows at most 512Mi.
    LimitRange sizes가 Pod big를 거부합니다 | Pod big를 생성하지 못했습니다. limits.memory 값은 1Gi인데 LimitRange sizes의 최댓값은 512Mi입니다.
    LimitRange sizes sets defaults for Pod app | LimitRange sizes filled in limits.memory=512Mi, requests.memory=64Mi for Pod app. Pod app requests memory=64Mi and is limited to memory=512Mi.
    LimitRange sizes가 Pod app에 기본값을 적용합니다 | LimitRange sizes가 Pod app에 기본값 limits.memory=512Mi, requests.memory=64Mi를 넣었습니다. Pod app의 리소스 요청은 memory=64Mi, 한도는 memory=512Mi입니다.
    Pod fast is ready | The scheduler placed Pod fast on Node worker-2, matching disk=ssd. Pod fast requests memory=64Mi and is limited to memory=64Mi.
    Pod fast가 준비되었습니다 | 스케줄러가 Pod fast를 disk=ssd 조건에 맞는 Node worker-2에 배정했습니다. Pod fast의 리소스 요청은 memory=64Mi, 한도는 memory=64Mi입니다.
    Pod lost stays Pending | Pod lost cannot be scheduled. No worker node matches disk=tape.
    Pod lost가 Pending 상태에 머뭅니다 | Pod lost를 배정할 노드가 없습니다. disk=tape 조건에 맞는 워커 노드가 없습니다.
    Pod plain is ready | Pod plain does not tolerate the taint gpu:NoSchedule of Node worker-1. Pod plain requests memory=64Mi and is limited to memory=64Mi.
    Pod plain이 준비되었습니다 | Pod plain에는 Node worker-1의 테인트 gpu:NoSchedule에 맞는 톨러레이션이 없습니다. Pod plain의 리소스 요청은 memory=64Mi, 한도는 memory=64Mi입니다."
  `);
});
