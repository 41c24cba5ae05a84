import { expect, it, vi } from 'vitest';
import type { Effects, EffectsQuestion } from '../../../protocol/effects.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';

vi.setConfig({ testTimeout: 120_000 });

class User extends LessonWorld {
  constructor() {
    super();
    this.boot({ cluster: 'default', seed: 1 });
  }

  async effects(question: EffectsQuestion = {}): Promise<Effects> {
    return (await this.order({ ask: 'effects', ...question }))!;
  }

  async does(line: string, seconds = 15): Promise<Effects> {
    await this.type(line);
    await this.advance(seconds);
    return this.effects();
  }

  applies(manifest: string, seconds?: number): Promise<Effects> {
    this.files.write('own.yaml', manifest);
    return this.does('kubectl apply -f own.yaml', seconds);
  }

  rules() {
    return this.order({ ask: 'rulesInForce' });
  }
}

const pod = (name: string, spec = '', container = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec} containers: [{name: main, image: nginx, ${container}}]}}`;
const deployment = (name: string, replicas: number, spec = '', container = ''): string =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {replicas: ${replicas},
    selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}},
    spec: {${spec} containers: [{name: main, image: nginx, ${container}}]}}}}`;
const cpu = (amount: string): string => `resources: {requests: {cpu: ${amount}}}`;
const workloadsOf = (all: readonly { readonly workload: string }[]) =>
  all.map(({ workload }) => workload.split('/').at(-1));

const WEB = 'Deployment/default/web';

it('[WE1] reports what was created, written and deleted, and no rule for a plain Deployment', async () => {
  const user = new User();
  expect(await user.order({ ask: 'effects' })).toBeUndefined();
  const created = await user.does('kubectl create deploy web --image=nginx:1.27 --replicas=2');
  expect(created).toMatchObject({ targets: [WEB], rulings: [], written: [], deleted: [] });
  expect(created.created.map(({ workload, isDirect }) => [workload, isDirect])).toEqual([
    [WEB, true],
    [WEB, false],
    [WEB, false],
  ]);
  expect(await user.rules()).toEqual({ standing: [], blocking: [] });

  const updated = await user.does(
    'kubectl set image deploy/web nginx=nginx:1.28; kubectl get pods',
    40,
  );
  const path = 'spec.template.spec.containers[nginx].image';
  expect(updated.written).toMatchObject([
    { key: WEB, fields: [{ path, name: 'image', before: 'nginx:1.27', after: 'nginx:1.28' }] },
  ]);
  expect(updated.deleted.map(({ why }) => why)).toEqual(['replaced', 'replaced']);
  expect(updated.created).toHaveLength(2);

  const scaled = await user.does('kubectl scale deploy web --replicas=1');
  expect(scaled.written[0]!.fields).toMatchObject([{ name: 'replicas', before: '2', after: '1' }]);
  expect(scaled.deleted).toMatchObject([{ why: 'scaled', workload: WEB }]);
  expect((await user.effects({ since: updated.at })).written[0]!.fields).toHaveLength(2);
  expect(await user.effects({ until: updated.at })).toEqual(updated);

  await user.does('kubectl exec deploy/web -- true', 1);
  expect(await user.effects({ onlyWrites: true })).toEqual(scaled);
  const deleted = await user.does('kubectl delete deploy web');
  expect(deleted.deleted.map(({ why }) => why)).toEqual(['deleted', 'owner']);
});

it('[WE1] calls a Pod scaled down only if the replicas have changed', async () => {
  const user = new User();
  await user.applies(deployment('web', 1));
  await user.does('kubectl rollout pause deploy web', 1);
  const { written } = await user.applies(
    deployment('web', 1, 'imagePullSecrets: [{name: key}],'),
    1,
  );
  expect(written[0]!.fields).toMatchObject([{ name: 'imagePullSecrets', after: 'key' }]);
  const { deleted } = await user.does('kubectl rollout resume deploy web');
  expect(deleted).toMatchObject([{ why: 'replaced' }]);
});

it('[WE1] never has the value of a Secret', async () => {
  const user = new User();
  await user.applies('{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {word: b2xk}}', 1);
  const effects = await user.applies(
    '{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {word: bmV3}}',
    1,
  );
  expect(effects.written[0]!.fields).toEqual([
    { path: 'data.word', name: 'word', before: '…', after: '…' },
  ]);
  expect(JSON.stringify(effects)).not.toMatch(/b2xk|bmV3/);
});

it('[WE2] [WE3] names every user of a quota, and counts the missing Pods', async () => {
  const user = new User();
  await user.applies(`${pod('db')}\n---\n${pod('client')}`);
  await user.does('kubectl create quota team --hard=pods=4,services=5');
  expect((await user.rules()).standing).toMatchObject([
    { rule: 'quota', resource: 'pods', hard: { value: 4 }, total: { value: 2 } },
  ]);
  const { rulings, subject } = await user.applies(deployment('web', 5), 1);
  expect(rulings).toMatchObject([
    {
      rule: 'quota',
      source: 'ResourceQuota/default/team',
      place: 'Namespace/default',
      subject: { key: WEB, count: 3, attempt: 'create' },
      required: { resource: 'pods', hard: { value: 4 } },
      found: { total: { value: 4 }, asked: { value: 1 } },
      outcome: 'refused',
    },
  ]);
  expect(rulings[0]!.rule === 'quota' && workloadsOf(rulings[0]!.found.users)).toEqual([
    'db',
    'client',
    'web',
    'web',
  ]);
  expect(subject).toEqual(expect.arrayContaining([WEB, 'Pod/default/db', 'Pod/default/client']));
  expect((await user.rules()).blocking).toEqual([{ ...rulings[0], action: 0 }]);

  const refused = await user.applies(pod('tool'), 1);
  expect(refused.rulings).toMatchObject([{ rule: 'quota', subject: { key: 'Pod/default/tool' } }]);
  await user.does('kubectl delete deploy web');
  expect((await user.rules()).blocking).toEqual([]);
  user.reload();
  expect((await user.effects({ until: refused.at })).rulings).toEqual(refused.rulings);
});

it('[WE4] has the same effects after a reload, a compaction and Undo, and changes no hash', async () => {
  const user = new User();
  await user.does('kubectl label ns default pod-security.kubernetes.io/enforce=baseline', 1);
  const privileged = pod('tool', '', 'securityContext: {privileged: true}');
  const effects = await user.applies(`${privileged}\n---\n${deployment('web', 1)}`);
  expect(effects.rulings).toHaveLength(1);
  await user.advance(660);
  user.reload();
  const hash = await user.order({ ask: 'hash' });
  expect(await user.effects()).toEqual(effects);
  await user.rules();
  expect(await user.order({ ask: 'hash' })).toBe(hash);
  await user.does('kubectl scale deploy web --replicas=2');
  await user.undo();
  expect(await user.effects()).toEqual(effects);
  expect((await user.does('kubectl delete deploy web')).written).toEqual([]);
});

it('[WE2] has the fields that Pod Security refuses or warns about', async () => {
  const user = new User();
  await user.does('kubectl label ns default pod-security.kubernetes.io/warn=restricted', 1);
  const [warning] = (await user.applies(deployment('web', 1))).rulings;
  expect(warning).toMatchObject({ outcome: 'warned', required: { level: 'restricted' } });
  expect(
    warning!.rule === 'podSecurity' && warning!.found.violations.map(({ field }) => field),
  ).toEqual([
    'allowPrivilegeEscalation',
    'capabilities.drop',
    'runAsNonRoot',
    'seccompProfile.type',
  ]);
  await user.does('kubectl label ns default pod-security.kubernetes.io/enforce=baseline', 1);
  expect((await user.rules()).standing).toMatchObject([{ mode: 'enforce', level: 'baseline' }]);
  const path = 'spec.containers[0].securityContext.privileged';
  expect((await user.does('kubectl run tool --image=nginx --privileged', 1)).rulings).toMatchObject(
    [
      {
        subject: { key: 'Pod/default/tool', attempt: 'create' },
        found: { violations: [{ field: 'privileged', path, allowed: ['false'], value: 'true' }] },
        outcome: 'refused',
      },
    ],
  );
  const host = 'hostPID: true, volumes: [{name: root, hostPath: {path: /}}],';
  const violations = [
    { field: 'hostPID', value: 'true' },
    { field: 'hostPath', value: '/', allowed: [] },
    { field: 'hostPort', value: '80' },
  ];
  const agent = deployment('agent', 2, host, 'ports: [{containerPort: 80, hostPort: 80}]');
  expect((await user.applies(agent, 1)).rulings).toMatchObject([
    { subject: { count: 2 }, found: { violations }, outcome: 'refused' },
  ]);
});

it('has the bound and the defaults of a LimitRange', async () => {
  const user = new User();
  await user.applies(
    '{apiVersion: v1, kind: LimitRange, metadata: {name: sizes}, spec: {limits: [{type: Container, max: {memory: 512Mi}, default: {memory: 256Mi}}]}}',
    1,
  );
  expect((await user.rules()).standing).toMatchObject([
    { rule: 'limitRange', limits: [{ is: 'max' }, { is: 'default' }, { is: 'defaultRequest' }] },
  ]);
  expect(
    (await user.applies(pod('big', '', 'resources: {limits: {memory: 1Gi}}'), 1)).rulings,
  ).toMatchObject([
    {
      rule: 'limitBound',
      required: { bound: 'max', resource: 'memory', of: 'limit', amount: { text: '512Mi' } },
      found: { container: 'main', amount: { text: '1Gi' }, beyond: { text: '512Mi' } },
    },
  ]);
  const defaults = [{ of: 'limit', amount: { text: '256Mi' } }, { of: 'request' }];
  for (const [manifest, count] of [
    [pod('app'), 1],
    [deployment('web', 2), 2],
  ] as const)
    expect((await user.applies(manifest, 1)).rulings).toMatchObject([
      { rule: 'limitDefault', subject: { count }, required: { defaults }, outcome: 'filled' },
    ]);
});

it('compares each node with a selector or a toleration, including the winner', async () => {
  const user = new User();
  await user.does('kubectl label node worker-1 disk=hdd', 1);
  const waiting = await user.applies(pod('fast', 'nodeSelector: {disk: ssd},'), 2);
  expect(waiting.rulings).toMatchObject([{ rule: 'nodeSelector', outcome: 'refused' }]);
  const [chosen] = (await user.does('kubectl label node worker-2 disk=ssd')).rulings;
  expect(chosen).toMatchObject({
    place: 'Node/worker-2',
    required: { labels: ['disk=ssd'] },
    outcome: 'chosen',
  });
  expect(chosen!.rule === 'nodeSelector' && chosen!.found.nodes.slice(0, 2)).toEqual([
    { node: 'Node/worker-2', passes: true, isChosen: true, labels: ['disk=ssd'] },
    { node: 'Node/worker-1', passes: false, isChosen: false, labels: ['disk=hdd'] },
  ]);

  const tainted = await user.does('kubectl taint node --all gpu=true:NoSchedule', 1);
  expect(tainted.written.at(-1)!.fields).toMatchObject([
    { name: 'taints', after: 'gpu=true:NoSchedule' },
  ]);
  expect((await user.applies(pod('plain'), 2)).rulings).toMatchObject([
    { rule: 'taint', found: { tolerations: [] }, outcome: 'refused' },
  ]);
  const [tolerated] = (
    await user.applies(pod('train', 'tolerations: [{key: gpu, operator: Exists}],'))
  ).rulings;
  expect(tolerated).toMatchObject({ found: { tolerations: ['gpu'] }, outcome: 'chosen' });
  expect(tolerated!.rule === 'taint' && tolerated!.required.nodes[0]).toMatchObject({
    taint: 'gpu=true:NoSchedule',
    passes: true,
    isChosen: true,
  });
});

it('[WE2] puts a preemption before the replacement that has no room', async () => {
  const user = new User();
  const workers = (await user.type('kubectl get nodes -o name')).output.match(/worker/g)!.length;
  await user.does('kubectl create priorityclass urgent --value=1000', 1);
  await user.applies(deployment('batch', workers, '', cpu('3')));
  const effects = await user.applies(pod('pay', 'priorityClassName: urgent,', cpu('2')));
  expect(effects.deleted).toMatchObject([
    { why: 'preempted', workload: 'Deployment/default/batch' },
  ]);
  const [priority, room] = effects.rulings;
  expect(priority).toMatchObject({
    rule: 'priority',
    place: effects.deleted[0]!.node,
    subject: { key: 'Pod/default/pay' },
    required: { below: 1000, className: 'urgent' },
    found: { victims: [{ key: effects.deleted[0]!.key, priority: 0 }], others: [] },
  });
  expect(room).toMatchObject({
    place: priority!.place,
    required: { resource: 'cpu', asked: { value: 3 } },
  });
  if (room?.rule !== 'room') throw new Error('no room');
  const { allocatable, requested, short, used } = room.found.nodes[0]!;
  expect(requested.total.value + 3 - allocatable.value).toBeCloseTo(short.value);
  expect(workloadsOf(requested.users)).toContain('pay');
  expect(used!.value).toBeLessThan(1);
  expect((await user.rules()).blocking).toMatchObject([{ rule: 'room' }]);
});

it('[WE2] keeps the values of the last attempt for Pods that are refused or Pending', async () => {
  const user = new User();
  const blocking = async () => (await user.rules()).blocking;
  await user.does('kubectl create quota team --hard=pods=2', 1);
  // By then the ReplicaSet waits for 20 s between its attempts.
  await user.applies(deployment('web', 3), 25);
  const refused = await blocking();
  expect(refused).toMatchObject([{ rule: 'quota', required: { hard: { value: 2 } } }]);
  await user.does(`kubectl patch quota team -p '{"spec":{"hard":{"pods":"1"}}}'`, 1);
  await user.does('kubectl label ns default pod-security.kubernetes.io/enforce=restricted', 1);
  expect(await blocking()).toEqual(refused);
  await user.does('kubectl label ns default pod-security.kubernetes.io/enforce-', 1);
  await user.does('kubectl delete quota/team deploy/web', 5);

  await user.does('kubectl label node worker-1 disk=hdd; kubectl cordon worker-2 worker-3', 1);
  const pending = [pod('fast', 'nodeSelector: {disk: ssd},'), pod('huge', '', cpu('5'))];
  await user.type(`echo '${pending.join('\n---\n')}' | kubectl apply -f -`);
  await user.advance(5);
  // Neither change can help, so the scheduler does not try again.
  await user.type('kubectl label node worker-1 disk=tape --overwrite');
  await user.applies(pod('small', '', cpu('1')), 5);
  const [selector, room] = (await blocking()).filter(({ rule }) => rule !== 'taint');
  expect(selector).toMatchObject({ found: { nodes: [{ labels: ['disk=hdd'] }, {}, {}] } });
  if (room?.rule !== 'room') throw new Error('no room');
  expect(room.found.nodes[0]!.requested.total.value).toBeLessThan(1);
});

it('[WE3] has the Pods that a budget has counted when it refused a drain', async () => {
  const user = new User();
  await user.applies(deployment('web', 2, 'nodeName: worker-1,'));
  await user.does('kubectl create pdb web --selector=app=web --min-available=2', 2);
  expect((await user.rules()).standing).toMatchObject([
    { rule: 'budget', place: WEB, required: 2, ready: 2 },
  ]);
  const { rulings, written } = await user.does(
    'kubectl drain worker-1 --ignore-daemonsets --timeout=8s',
  );
  const budget = {
    rule: 'budget',
    place: WEB,
    subject: { attempt: 'evict' },
    required: { ready: 2 },
    found: { ready: 2, node: 'Node/worker-1', pods: [{ workload: WEB }, { workload: WEB }] },
  };
  expect(rulings).toMatchObject([budget, budget]);
  expect(written).toMatchObject([{ key: 'Node/worker-1', fields: [{ name: 'unschedulable' }] }]);
  expect((await user.rules()).blocking).toMatchObject([budget]);
});

it('has the path that matches a request, or the nearest one', async () => {
  const user = new User();
  await user.applies(await user.template('ingress'), 90);
  await user.does('kubectl create ingress api --class=nginx --rule=api.example.com/api=cart:80');
  const ip = await user.order({ ask: 'outsideIP', host: 'api.example.com' });
  for (const [path, outcome] of [
    ['/api', 'chosen'],
    ['/api/items', 'refused'],
  ]) {
    const { rulings } = await user.does(
      `curl --resolve api.example.com:80:${ip} http://api.example.com${path}`,
      1,
    );
    expect(rulings).toMatchObject([
      {
        place: 'Ingress/default/api',
        required: { path: '/api', pathType: 'Exact' },
        found: { path },
        outcome,
      },
    ]);
  }
});

it('has a lost label, a memory limit, and the message of any other refusal', async () => {
  const user = new User();
  await user.does('kubectl run web --image=nginx --port=80 --expose');
  expect((await user.does('kubectl label pod web run-', 1)).rulings).toMatchObject([
    { rule: 'selector', source: 'Service/default/web', found: { before: ['run=web'], labels: [] } },
  ]);
  const greedy = pod(
    'greedy',
    '',
    'command: [stress, --vm, "1", --vm-bytes, 250M], resources: {limits: {memory: 100Mi}}',
  );
  expect((await user.applies(greedy.replace('nginx', 'polinux/stress'), 30)).rulings).toMatchObject(
    [{ rule: 'memoryLimit', required: { limit: { text: '100Mi' } } }],
  );
  expect((await user.does('kubectl delete pod web --as=student', 1)).rulings).toMatchObject([
    {
      rule: 'other',
      subject: { attempt: 'delete' },
      required: { code: 403 },
      found: { message: expect.stringContaining('"student" cannot delete') },
    },
  ]);
});

it('reports a Helm release in place of its Secrets', async () => {
  const user = new User();
  await user.type('helm create shop');
  const installed = await user.does('helm install shop ./shop --set image.tag=1.27');
  expect(installed.release).toMatchObject({ name: 'shop', did: 'install', before: 0, revision: 1 });
  const upgraded = await user.does('helm upgrade shop ./shop --set image.tag=1.28', 30);
  const members = [
    'Deployment/default/shop',
    'Service/default/shop',
    'ServiceAccount/default/shop',
  ];
  expect(upgraded.release).toMatchObject({
    did: 'upgrade',
    before: 1,
    revision: 2,
    status: 'deployed',
  });
  expect(upgraded.release!.members.toSorted()).toEqual(members);
  expect(upgraded.written).toMatchObject([
    { key: members[0], fields: [{ name: 'image', after: 'nginx:1.28' }] },
  ]);
  expect(JSON.stringify(upgraded)).not.toContain('Secret');
  expect((await user.rules()).standing).toMatchObject([
    { rule: 'helm', place: members[0], revision: 2 },
  ]);
  expect((await user.does('helm rollback shop 1')).release).toMatchObject({
    did: 'rollback',
    revision: 3,
  });
  const { release } = await user.does('helm uninstall shop');
  expect(release).toMatchObject({ did: 'uninstall', revision: 3 });
  expect(release!.members.toSorted()).toEqual(members);
});

it('takes neither an existing Namespace for a refusal of Helm, nor its deletion for an uninstall', async () => {
  const user = new User();
  await user.type('helm create shop; kubectl create ns team');
  const installed = await user.does('helm install shop ./shop -n team --create-namespace', 5);
  expect(installed).toMatchObject({ release: { did: 'install' }, rulings: [] });
  const { deleted, release } = await user.does('kubectl delete ns team --wait=false');
  expect(deleted.map(({ key }) => key)).toContain('Deployment/team/shop');
  expect(release).toBeUndefined();
});

it('[WE1] joins the requests that a drain or Helm sends after a wait', async () => {
  const user = new User();
  await user.type('helm create shop');
  await user.does('helm install shop ./shop');
  const { at } = await user.effects();
  const path = '/api/v1/namespaces/default/secrets/sh.helm.release.v1.shop.v1';
  const headers = { 'content-type': 'application/merge-patch+json' };
  const patch = (to: string, continues: boolean) =>
    user.transport.request(
      Object.assign({ continues }, { method: 'PATCH' as const, path: to, headers, body: {} }),
    );
  await patch(path, false);
  await patch('/api/v1/namespaces/default/services/shop', true);
  await user.advance(20);
  await patch(path, false);
  expect(await user.effects()).toMatchObject({ targets: ['Service/default/shop'] });
  expect((await user.effects()).at).toBeGreaterThan(at);

  await user.applies(
    pod('kept', 'nodeName: worker-2,').replace('name: kept', 'name: kept, labels: {a: b}'),
  );
  await user.does('kubectl create pdb kept --selector=a=b --min-available=1', 2);
  await user.does(
    'kubectl drain worker-2 --ignore-daemonsets --force --pod-selector=a=b --timeout=1s',
    0,
  );
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'kept' } };
  await user.transport.request({
    method: 'POST',
    path: '/api/v1/namespaces/default/pods/kept/eviction',
    body,
  });
  expect(await user.effects()).toMatchObject({
    targets: ['Node/worker-2', 'Pod/default/kept'],
    rulings: [{ rule: 'budget', code: 429 }],
  });
});

it('shows a variable that has moved to a ConfigMap or Secret as kept or changed, and not as lost', async () => {
  const user = new User();
  const names = ['SAME', 'CHANGED', 'HIDDEN', 'REFERRED', 'LOST'];
  const env = names.map((name) => `{name: ${name}, value: old}`);
  await user.does(
    'kubectl create configmap a --from-literal=SAME=old --from-literal=CHANGED=new',
    1,
  );
  await user.does('kubectl create secret generic b --from-literal=DEN=secret', 1);
  await user.applies(deployment('web', 0, '', `env: [${env.join()}]`), 1);
  const moved = `envFrom: [{configMapRef: {name: a}}, {prefix: HID, secretRef: {name: b}}],
    env: [{name: REFERRED, valueFrom: {configMapKeyRef: {name: a, key: SAME}}}]`;
  const { written } = await user.applies(deployment('web', 0, '', moved), 1);
  const { fields } = written.find(({ key }) => key === WEB)!;
  expect(fields.filter(({ before }) => before).map(({ name, after }) => [name, after])).toEqual([
    ['CHANGED', 'new'],
    ['HIDDEN', '…'],
    ['LOST', undefined],
  ]);
});
