import { describe, expect, it, vi } from 'vitest';
import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import { controlPlaneMachine, workerMachine } from '../../../engine/api/machines.ts';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import type { SceneName } from '../../../protocol/sceneNames.ts';
import type { Passage } from '../../../protocol/scenes.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { INSTALL_WEBHOOK, registerWebhooks } from '../../../tooling/testing/agnhostWebhook.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { DEFINE_GREETING, INSTALL_GREETER } from '../../../tooling/testing/greeterExample.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { isPod, machineOf } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { Stories } from '../../base/story/Stories.ts';
import { loadExamples } from './Examples.ts';
import GATES from './gates/gates.en.json' with { type: 'json' };
import { gatesBeats } from './gates/gatesBeats.ts';
import PROBE from './probe/probe.en.json' with { type: 'json' };
import { probeBeats } from './probe/probeBeats.ts';
import RECONCILE from './reconcile/reconcile.en.json' with { type: 'json' };
import { reconcileBeats } from './reconcile/reconcileBeats.ts';
import type { SketchBeat } from './stage/SketchBeat.ts';
import WRITE from './write/write.en.json' with { type: 'json' };
import { writeBeats } from './write/writeBeats.ts';
import type { SceneEntry } from './SceneEntry.ts';
import { ExampleRun } from './ExampleRun.ts';

const ENTRIES = import.meta.glob<SceneEntry>('./*/entry.ts', { import: 'entry', eager: true });
const world = new LessonWorld();
connectSession(world);

vi.setConfig({ testTimeout: 120_000 });

const SEEDS = sweep([1, 2, 3, 4, 5, 6, 7, 8], [1, 4]);
const PAGE = '/usr/share/nginx/html/index.html';
const NGINX = 'kubectl run nginx --image=nginx:1.27';

async function start(seed: number, members = 1, workers = 1, addons = false): Promise<void> {
  const config = {
    seed,
    controlPlanes: Array.from({ length: members }, (_, i) => controlPlaneMachine(i)),
    workers: Array.from({ length: workers }, (_, i) => workerMachine(i)),
    addons,
  };
  await world.order({ ask: 'start', config, paused: true });
  await world.advance(3 + seed / 7);
}

const fault = (f: Fault) => world.order({ ask: 'command', command: { do: 'fault', fault: f } });

/** Runs a command line, sends a request with a token or applies a manifest, waits, and returns the rows and hops of that time. */
async function act(text: string, seconds = 0.01) {
  const [last] = await world.order({ ask: 'trace', limit: 1 });
  if (text.startsWith('kubectl')) await world.run(text);
  else if (text.startsWith('Bearer'))
    await world.transport.request({
      method: 'DELETE',
      path: '/api/v1/nodes/a',
      headers: { authorization: text },
    });
  else await applyText(text, world.transport, { namespace: 'default' });
  await world.advance(seconds);
  const rows = await world.order({ ask: 'trace', since: (last?.n ?? -1) + 1 });
  const stories = new Stories();
  stories.push(rows);
  return { rows, hops: stories.newest?.hops ?? [] };
}

/** Returns the question of the last hop that offers a scene, without asking it. */
function offered(name: SceneName, hops: readonly Hop[], among = hops) {
  const source = among
    .map((hop) => ENTRIES[`./${name}/entry.ts`]!.explain!(hop, hops, () => true))
    .findLast(Boolean);
  const { orders } = connectSession();
  void source?.load();
  connectSession(world);
  const question: unknown = orders().at(-1);
  return question as { row: number; resource: string; name: string; at: number };
}

/** Returns the keys of the beats' captions, each of which must have a text. */
function captions(beats: readonly SketchBeat[], texts: object): string {
  const keys = beats.map(({ step, says }) => `${step}.${says}`);
  expect(keys.filter((key) => !(key in texts || `${key}_other` in texts))).toEqual([]);
  return keys.join(' ');
}

describe('the scene of a write [WO43]', () => {
  async function write(name: string) {
    const { rows, hops } = await act(`kubectl create namespace ${name}`, 1);
    const hash = await world.order({ ask: 'hash' });
    const facts = (await world.order({ ...offered('write', hops), ask: 'replication' }))!;
    expect(await world.order({ ask: 'hash' })).toBe(hash);
    const beats = writeBeats(facts);
    const machines = facts.members.map((m) => m.machine);
    const followers = machines.filter((_, i) => i !== facts.leader);
    return { rows, facts, beats, machines, followers, said: captions(beats, WRITE) };
  }

  it.each(SEEDS)(
    'has the messages of the trace, and commits at the majority (seed %i)',
    async (seed) => {
      const size = [3, 3, 5, 1, 3, 2, 3, 4][seed - 1]!;
      await start(seed, size);
      const first = await write('first');
      const far = first.followers.find((m) => m !== first.machines[first.facts.asked]);
      if (far && size > 2) await fault({ kind: 'link', target: far, latencyMs: 50 });
      const { rows, facts, beats, machines, said } = await write('team-a');
      const own = rows.filter((r) => r.object === '/registry/namespaces/team-a');
      const ends = (r: TraceRowView): string => `${machineOf(r.from)}>${machineOf(r.to)}`;
      const drawn = (step: string): string[] =>
        beats
          .flatMap((b) => (b.step === step ? b.messages : []))
          .map((m) => `${machines[m.from]}>${machines[m.to]}`)
          .sort();
      expect(machines[facts.asked]).toBe(machineOf(own.find((r) => r.verb === 'put')!.to));
      expect(drawn('log')).toEqual(own.filter((r) => r.verb === 'MsgProp').map(ends));
      const copies = own.filter((r) => r.verb === 'MsgApp');
      expect(drawn('copies')).toEqual(copies.map(ends).sort());
      const acks = rows
        .filter((r) => r.verb === 'MsgAppResp' && r.num === copies[0]?.num)
        .sort((a, b) => a.until - b.until);
      const quorum = Math.floor(size / 2) + 1;
      const majority = beats.find((b) => b.step === 'majority')!;
      expect(majority.confirmed.slice(1).map((i) => machines[i])).toEqual(
        acks.slice(0, quorum - 1).map((r) => machineOf(r.from)),
      );
      expect(majority.confirmed).toHaveLength(quorum);
      expect(beats.map((b) => b.verdict === 'committed')).toEqual(
        beats.map((_, i) => i >= beats.indexOf(majority)),
      );
      expect(facts.answer?.code).toBe(
        rows.find((r) => r.kind === 'response' && r.verb === 'POST')!.num,
      );
      if (size !== 3) return;
      expect(said).toMatch(/^servers.all log.\w+ copies.sent majority.one answer.ok late.one$/);
      expect(majority.cells[machines.indexOf(far!)]).toBe('empty');
      expect(beats.at(-1)!.cells).toEqual(['committed', 'committed', 'committed']);
    },
  );

  it.each(SEEDS.slice(0, 4))('fails when the leader is alone (seed %i)', async (seed) => {
    await start(seed, 3);
    for (const target of (await write('first')).followers)
      await fault({ kind: 'stop', target, how: 'power' });
    const { rows, facts, beats, said } = await write('team-a');
    expect(said).toBe('log.direct copies.both down.alone answer.error');
    expect(beats.map((b) => b.confirmed)).toEqual(beats.map(() => [facts.leader]));
    expect(rows.findLast((r) => r.to === 'client/kubectl')).toMatchObject({
      num: 500,
      note: facts.answer!.message,
    });
  });
});

describe('the scene of the gates [WO44]', () => {
  async function gates(text: string): Promise<{ facts: Passage; said: string }> {
    const { rows, hops } = await act(text, 1);
    const how = offered('gates', hops);
    const facts = (await world.order({ ...how, ask: 'passage' }))!;
    const { root } = rows.find((r) => r.n === how.row)!;
    const answers = rows.filter(
      (r) => r.root === root && r.kind === 'response' && r.from.endsWith('apiserver'),
    );
    const answer = answers.find((r) => r.n >= how.row)!;
    expect([facts.code, facts.message.slice(0, 100)]).toEqual([
      answer.num,
      answer.note.slice(0, 100),
    ]);
    expect(
      rows.some((r) => r.n <= answer.n && r.kind === 'request' && r.object === facts.key),
    ).toBe(facts.key !== '');
    return { facts, said: captions(gatesBeats(facts), GATES).replace(/who\.\w+ may\.\w+ /, '') };
  }

  it.each(SEEDS.slice(0, 4))(
    'shows the added fields of the stored Pod, and the quota (seed %i)',
    async (seed) => {
      await start(seed, seed % 2 === 0 ? 3 : 1);
      await act('kubectl create quota team --hard=pods=1', 5);
      const { facts, said } = await gates(`${NGINX} --port=80`);
      expect(said).toBe('fill.added valid.all limits.quota stored.key');
      const last = gatesBeats(facts).at(-1)!;
      expect(last.written.map((f) => f.name)).toEqual(['image', 'containerPort']);
      expect(last.added.map((f) => `${f.name} ${f.plugin}`)).toEqual([
        'imagePullPolicy ',
        'protocol ',
        'serviceAccountName ServiceAccount',
        'tolerations DefaultTolerationSeconds',
      ]);
      const scalars = facts.added.filter((f) => f.value !== '[…]');
      const { output } = await world.run(
        `kubectl get pod nginx -o jsonpath='${scalars.map((f) => `{.${f.path}}`).join()}'`,
      );
      expect(output.trim()).toBe(scalars.map((f) => f.value).join());
      const over = await gates('kubectl run more --image=nginx:1.27');
      expect(over.said).toBe('fill.added valid.all refused.quota');
      expect(over.facts.quota?.milli).toEqual({ hard: 1000, used: 1000, asked: 1000 });
    },
  );

  it('has a gate for webhooks, with the patch, the refusal or the failure of each', async () => {
    await start(1, 1, 1, true);
    const register = (...args: Parameters<typeof registerWebhooks>) =>
      world.run(`${registerWebhooks(...args)}\nsleep 1`);
    const resources = ['configmaps'];
    await world.run(INSTALL_WEBHOOK);
    await register(
      'Mutating',
      'label',
      { path: '/add-label', resources },
      { path: '/none', resources, failurePolicy: 'Ignore' },
    );
    await register('Validating', 'check', { path: '/configmaps', resources });
    const passed = 'fill.none mutating.patched mutating.ignored valid.all';

    const stored = await gates('kubectl create configmap a');
    expect(stored.said).toBe(`${passed} validating.allowed limits.none stored.key`);
    const [, , before, patched] = gatesBeats(stored.facts);
    expect(before!.added).toEqual([]);
    expect(patched!.webhook!.name).toBe('label-0.example.com');
    expect(patched!.added.at(-1)).toMatchObject({
      path: 'metadata.labels.added-label',
      value: 'yes',
    });

    const denied = await gates(
      'kubectl create configmap b --from-literal=webhook-e2e-test=webhook-disallow',
    );
    expect(denied.said).toBe(`${passed} refused.denied`);
    const last = gatesBeats(denied.facts).at(-1)!;
    expect(last.gates.slice(-2)).toEqual(['refused', 'shut']);
    expect(last.webhook!.why).toBe('the configmap contains unwanted key and value');

    await world.run('kubectl delete service hook -n hooks');
    const failed = await gates('kubectl create configmap c');
    expect(failed.said).toBe('fill.none refused.failed');
    expect(failed.facts.webhooks).toMatchObject([{ why: 'service "hook" not found' }]);
  });

  it("[WA9] follows a controller's request through a webhook, which is a hop to its Pod", async () => {
    await start(1, 1, 1, true);
    const hook = registerWebhooks('Mutating', 'label', { path: '/add-label', resources: ['pods'] });
    await world.run(`${INSTALL_WEBHOOK}\n${hook}\nsleep 1`);
    const { hops } = await act('kubectl create deployment web --image=nginx:1.27', 1);
    const call = hops.find(({ code }) => code === 'webhook')!;
    expect([call.from, call.to]).toEqual([
      'cp-1/kube-apiserver',
      expect.stringMatching(/^worker-1\/Pod hook-/),
    ]);
    expect(hops[call.n - 2]).toMatchObject({ code: 'request.POST', params: { kind: 'Pod' } });
    expect(hops.filter(({ kind }) => kind === 'packet')).toEqual([]);
    const facts = await world.order({ ...offered('gates', hops, [call]), ask: 'passage' });
    expect(facts).toMatchObject({
      client: 'kube-controller-manager',
      webhooks: [{ result: 'patched' }],
    });
  });

  it("[WA9] leads from a Greeting through its controller's Pod, which is the client at the gates", async () => {
    await start(1, 1, 1, true);
    // This world has no watches, so `kubectl rollout status` does not wait.
    await world.run(`${DEFINE_GREETING}\n${INSTALL_GREETER}; sleep 40`);
    const { hops } = await act('kubectl apply -f greeting.yaml', 1);
    const told = hops
      .filter(({ role, from, to }) => role === 'head' && [from, to].some(isPod))
      .map(({ code, params }) => `${code} ${params['kind']} ${params['name']}`);
    expect(told.slice(0, 2)).toEqual([
      'watch Greeting default/hello',
      'request.POST Deployment default/hello',
    ]);
    expect(hops.filter(({ kind }) => kind === 'packet')).toEqual([]);
    const creates = hops.find(({ from }) => isPod(from))!;
    expect(creates.from).toMatch(/^worker-1\/Pod greeter-/);
    expect(
      await world.order({ ...offered('gates', hops, [creates]), ask: 'passage' }),
    ).toMatchObject({
      client: 'Pod',
      pod: creates.from.split(' ')[1],
      role: 'Role greeter',
      proof: 'token',
      code: 201,
    });
    const reconciled = await world.order({ ...offered('reconcile', hops), ask: 'reconciliation' });
    expect(reconciled).toMatchObject({ workload: 'hello', wanted: 2 });
  });

  it('ends each refusal where the server has refused it', async () => {
    await start(1);
    await act(
      'kubectl create namespace strict; kubectl label namespace strict pod-security.kubernetes.io/enforce=restricted',
      1,
    );
    await act(`kubectl create rolebinding joe --clusterrole=edit --user=joe; ${NGINX}`, 1);
    const unknownField = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndatum: {}\n';
    const cases = [
      [`${NGINX} --as=jane`, 'may', 'who.impersonation refused.may'],
      ['kubectl get secrets --as=jane', 'may', 'who.impersonation refused.may'],
      ['Bearer wrong', 'who', 'refused.who'],
      [unknownField, 'fill', 'refused.unreadable'],
      [`${NGINX} -n none`, 'fill', 'refused.plugin'],
      ['kubectl delete namespace default', 'fill', 'refused.plugin'],
      [`${NGINX} --port=80000`, 'valid', 'fill.added refused.invalid'],
      [
        `kubectl patch pod nginx -p '{"spec":{"restartPolicy":"Never"}}'`,
        'valid',
        'fill.none refused.invalid',
      ],
      [`${NGINX} -n strict`, 'limits', 'fill.added valid.all refused.plugin'],
      [NGINX, 'store', 'fill.added valid.all limits.none refused.exists'],
      ['kubectl delete pod none', 'store', 'refused.missing'],
      ['kubectl label pod nginx a=b', undefined, 'fill.none valid.all limits.none stored.key'],
      ['kubectl delete pod nginx --wait=false', undefined, 'fill.none limits.none stored.deleted'],
    ] as const;
    for (const [text, gate, expected] of cases) {
      const { facts, said } = await gates(text);
      expect([text, facts.refusedAt, said]).toEqual([text, gate, expected]);
    }
    expect((await gates(`${NGINX} --port=80000`)).facts.invalid).toMatchObject([
      { name: 'containerPort', value: '80000', why: 'must be between 1 and 65535, inclusive' },
    ]);
    const secret = await gates('kubectl create secret generic s --from-literal=key=value --as=joe');
    expect(secret.facts).toMatchObject({ user: 'joe', role: 'ClusterRole edit' });
    expect(secret.facts.written).toContainEqual({ path: 'data.key', name: 'key', value: '…' });
    const made = await gates('kubectl create deployment web --image=nginx:1.27 -n strict');
    expect(made.facts).toMatchObject({
      client: 'kube-controller-manager',
      plugin: 'PodSecurity',
      workload: 'web',
      name: expect.stringMatching(/^web-\w+-…$/),
    });
    await act('kubectl create quota q --hard=requests.cpu=1', 5);
    const large = await gates(`apiVersion: v1
kind: Pod
metadata: { name: large }
spec: { containers: [{ name: a, image: a, ports: [{ containerPort: 80 }], resources: { requests: { cpu: 2 } } }] }`);
    const { written, wrong } = gatesBeats(large.facts).at(-1)!;
    expect(written.map((f) => f.name)).toEqual(['image', 'requests.cpu']);
    expect(wrong).toBe(written[1]!.path);
  });
});

describe('the scene of a controller [WO45]', () => {
  async function reconcile(text: string, seconds = 20) {
    const { rows, hops } = await act(text, seconds);
    const all = await Promise.all(
      hops.flatMap((hop) => {
        const how = offered('reconcile', hops, [hop]);
        return how ? world.order({ ...how, ask: 'reconciliation' }) : [];
      }),
    );
    const facts = all[0]!;
    const beats = reconcileBeats(facts);
    const said = captions(beats, RECONCILE);
    const puts = rows.filter((r) => r.verb === 'put' && r.object.startsWith('/registry/pods/'));
    const posts = new Set(
      rows.filter((r) => r.verb === 'POST' && r.object.endsWith('/pods')).map((r) => r.id),
    );
    expect(facts.created.map((p) => p.name).sort()).toEqual(
      puts
        .filter((r) => posts.has(r.cause))
        .map((r) => r.object.split('/').at(-1)!)
        .sort(),
    );
    for (const { uid, name } of facts.created) {
      const binding = rows.find((r) => r.verb === 'POST' && r.object.endsWith(`/${name}/binding`));
      expect(facts.settled.find((p) => p.uid === uid)!.node).toBe(binding?.note ?? '');
    }
    return { facts, all, beats, said, counts: beats.map((b) => b.actual) };
  }

  it('counts the Pods of the old ReplicaSet during a rollout', async () => {
    await start(1);
    const made = await reconcile('kubectl create deployment web --image=nginx:1.27 --replicas=4');
    expect(made.beats.flatMap((beat) => beat.otherSets)).toEqual([]);
    const { hops } = await act('kubectl set image deployment/web nginx=nginx:1.28', 20);
    const first = offered('reconcile', hops, hops.toReversed());
    const beats = reconcileBeats((await world.order({ ...first, ask: 'reconciliation' }))!);
    expect([beats[0]!.otherSets, beats.at(-1)!.otherSets]).toEqual([[4], [3]]);
  });

  it.each(SEEDS)('has the Pods and Bindings of the trace (seed %i)', async (seed) => {
    await start(seed, seed % 4 === 0 ? 3 : 1, 3);
    const n = 2 + (seed % 5);
    const made = await reconcile(
      `kubectl create deployment web --image=nginx:1.27 --replicas=${n}`,
    );
    expect(made.said).toBe('owner.created compare.none create.unbound run.all');
    expect(made.counts).toEqual([0, 0, n, n]);
    expect(made.facts.created.map((p) => p.node + p.status)).toEqual(Array(n).fill('Pending'));
    expect(new Set(made.all.map((facts) => JSON.stringify(facts))).size).toBe(1);
    const { name } = made.facts.created[0]!;
    const replaced = await reconcile(`kubectl delete pod ${name} --wait=false`);
    expect(replaced.said).toBe('delete.one replace.new run.all');
    expect(replaced.counts).toEqual([n - 1, n, n]);
    expect(replaced.beats[0]!.lines[0]).toMatchObject({
      is: 'gone',
      how: 'kubectl',
      pod: { name },
    });
    expect(replaced.beats[0]!.lines.at(-1)).toEqual({ is: 'missing' });
    const shrunk = await reconcile('kubectl scale deployment web --replicas=1', 1);
    expect(shrunk.said).toBe('owner.scaled compare.some remove.some');
    expect(shrunk.counts).toEqual([n, n, 1]);
    expect(shrunk.beats.at(-1)!.lines.at(-1)!.is).toBe('gone');
  });

  it('shows other controllers, and Pods that find no node or are refused', async () => {
    await start(1, 1, 2);
    const workload = (kind: string, spec: string, pod = ''): string => `apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${kind.toLowerCase()} }
spec: { ${spec} selector: { matchLabels: { app: ${kind} } }, template: { metadata: { labels: { app: ${kind} } },
  spec: { ${pod} containers: [{ name: web, image: "nginx:1.27" }] } } }`;
    const cases = [
      [workload('StatefulSet', 'replicas: 2,'), 2, 'compare.none create.inTurn run.all'],
      ['kubectl delete pod statefulset-0 --wait=false', 2, 'delete.one replace.same run.all'],
      [workload('DaemonSet', ''), 2, 'compare.none create.unbound run.all'],
      [
        'kubectl create job once --image=busybox:1.36 -- sleep 100',
        1,
        'compare.none create.unbound run.all',
      ],
      [
        workload('ReplicaSet', '', 'nodeSelector: { a: b },'),
        1,
        'compare.none create.unbound run.pending',
      ],
      [
        workload('Deployment', '', 'serviceAccountName: none,'),
        1,
        'owner.created compare.none stuck.refused',
      ],
    ] as const;
    for (const [text, wanted, expected] of cases) {
      const { facts, said } = await reconcile(text, 30);
      expect([text, facts.wanted, said]).toEqual([text, wanted, expected]);
    }
    await act('kubectl create quota q --hard=requests.cpu=1', 5);
    const { all, said } = await reconcile('kubectl delete pod statefulset-1 --wait=false');
    expect(said).toBe('delete.one stuck.refused');
    expect(all.length).toBeGreaterThan(1);
    expect(all.map((r) => r?.refusal)).toEqual(
      all.map(() => expect.stringMatching(/^failed quota/)),
    );
  });
});

describe('the scene of a probe [WO46]', () => {
  const pod = (name: string, probe: string): string => `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: web } }
spec: { containers: [{ name: web, image: "nginx:1.27", ${probe} }] }\n`;

  /** Returns the scene of the newest failure, whose probes must be those of the trace. */
  async function probe(question: object = {}) {
    const facts = (await world.order({ ...question, ask: 'probing' }))!;
    const rows = await world.order({ ask: 'trace', background: true, kinds: ['work'] });
    const uid = (
      await world.run(`kubectl get pod ${facts.pod} -o jsonpath={.metadata.uid}`)
    ).output.trim();
    const probes = facts.events
      .filter((e) => e.what === 'probed')
      .filter((e) => e.at <= rows.at(-1)!.at);
    const traced = rows.filter(
      (r) =>
        r.verb === 'Probed' &&
        r.object === uid &&
        r.at >= probes[0]!.at &&
        r.at <= probes.at(-1)!.at,
    );
    expect(probes.map((e) => [e.at, e.passed])).toEqual(traced.map((r) => [r.at, r.num === 1]));
    const beats = probeBeats(facts);
    return { facts, beats, said: captions(beats, PROBE) };
  }

  it.each(SEEDS)('kills at the threshold, and waits when it recurs (seed %i)', async (seed) => {
    await start(seed);
    const [period, threshold] = [1 + (seed % 3), 2 + (seed % 3)];
    await act(
      pod(
        'app',
        `livenessProbe: { httpGet: { port: 80 }, periodSeconds: ${period}, failureThreshold: ${threshold} }`,
      ),
      25,
    );
    const { rows } = await act(`kubectl exec app -- rm ${PAGE}`, 25);
    const { facts, beats, said } = await probe();
    expect(said).toBe('probe.passes failure.one kill.failures restart.same report.restarts');
    expect(beats.map((b) => [b.failures, b.knock?.answer])).toEqual([
      [0, '200'],
      [1, '403'],
      [threshold, undefined],
      [threshold, undefined],
      [threshold, '200'],
    ]);
    expect(beats.map((b) => b.status!.restarts)).toEqual([0, 0, 0, 0, 1]);
    expect(beats.at(-1)!.recorded).toBe(threshold);
    const timeOf = (what: string): number => facts.events.findLast((e) => e.what === what)!.at;
    const order = [
      facts.events[facts.first]!.at,
      rows.find((r) => r.verb === 'StopContainer')!.at,
      timeOf('killed'),
      rows.find((r) => r.verb === 'StartContainer')!.at,
      timeOf('started'),
    ];
    expect(order).toEqual(order.toSorted((a, b) => a - b));
    const waits = [];
    for (let again = 0; again < 4; again++) {
      const { rows: own } = await act(
        `kubectl exec app -- rm ${PAGE}`,
        period * (threshold + 1) + 1,
      );
      const isHeld = own.some((r) => r.note.startsWith('Warning BackOff'));
      const waitUs = (await probe()).beats.find((b) => b.step === 'backoff')?.waitUs;
      waits.push([waitUs !== undefined, isHeld]);
      if (isHeld) break;
    }
    expect(waits).toEqual(waits.map((_, i) => Array(2).fill(i === waits.length - 1)));
  });

  it.each(SEEDS.slice(0, 4))(
    'takes an unready Pod out of its Service and back (seed %i)',
    async (seed) => {
      await start(seed);
      const ready = `readinessProbe: { httpGet: { port: 80 }, periodSeconds: ${1 + seed} }`;
      await act(`${pod('web-1', ready)}---\n${pod('web-2', ready)}`);
      await act('kubectl expose pod web-1 --name=web --port=80', 30);
      await act(`kubectl exec web-1 -- mv ${PAGE} /tmp/page`, 20 * seed);
      expect((await probe()).said).toBe('probe.passes failure.unready report.unready out.service');
      await act(`kubectl exec web-1 -- mv /tmp/page ${PAGE}`, 10);
      const { beats } = await probe();
      expect(beats.map((b) => [b.status!.ready, b.membership!.isIn])).toEqual([
        [1, true],
        [1, true],
        [0, true],
        [0, false],
        [1, true],
      ]);
      expect(beats.map((b) => [b.status!.restarts, b.membership!.others])).toEqual(
        beats.map(() => [0, 1]),
      );
    },
  );

  it('shows a Pod that never becomes ready as kubectl does, however long ago it began', async () => {
    await start(1);
    await act(pod('never', 'readinessProbe: { tcpSocket: { port: 81 }, periodSeconds: 4 }'), 40);
    for (const seconds of [0.01, 1200]) {
      await world.advance(seconds);
      const beats = probeBeats((await world.order({ ask: 'probing', event: 'default/never.' }))!);
      expect(captions(beats, PROBE)).toBe('failure.start report.never');
      expect(beats.map(({ status }) => `${status!.status} ${status!.ready}`)).toEqual([
        'Running 0',
        'Running 0',
      ]);
      expect(beats[1]!.failures).toBeGreaterThan(3);
    }
  });

  it('opens at the failure and at the restart of a probe that never passes, and blames it for no deletion or crash', async () => {
    await start(1);
    const { hops } = await act(
      pod('wrong', 'livenessProbe: { tcpSocket: { port: 81 }, periodSeconds: 2 }'),
      20,
    );
    for (const hop of [
      hops.find((h) => h.code === 'event')!,
      hops.find((h) => h.verb === 'CreateContainer' && h.num === 1)!,
    ]) {
      const { beats, said } = await probe(offered('probe', hops, [hop]));
      expect(said).toBe('failure.one kill.failures restart.same report.restarts');
      expect(beats[0]!.knock).toMatchObject({ passed: false, answer: 'refused' });
    }
    await act(pod('slow', 'livenessProbe: { tcpSocket: { port: 81 }, periodSeconds: 20 }'), 25);
    const slow = await world.order({ ask: 'probing', event: 'default/slow.' });
    await act('kubectl delete pod slow --wait=false');
    const { at } = slow!.events[slow!.first]!;
    const deleted = await world.order({ ask: 'probing', event: 'default/slow.', at });
    expect(deleted!.events.some((e) => e.what === 'killed')).toBe(true);
    expect(captions(probeBeats(deleted!), PROBE)).toBe('failure.one');
    const crash = await act('kubectl run crash --image=busybox:1.36 -- false', 20);
    expect(crash.hops.some((h) => h.verb === 'CreateContainer' && h.num > 0)).toBe(true);
    expect(offered('probe', crash.hops)).toBeUndefined();
  });
});

describe('the blocks', () => {
  it.each([
    ['write', ['servers log copies majority answer late', 'log copies down answer']],
    [
      'gates',
      [
        'who may fill valid limits stored',
        'who refused',
        'who may fill refused',
        'who may fill valid refused',
      ],
    ],
    ['reconcile', ['owner compare create run delete replace', 'owner compare remove']],
    ['probe', ['probe failure kill restart report backoff', 'probe failure report out back']],
  ] as const)('%s has the beats of each variant', async (name, expected) => {
    const found = [];
    const { scenario, steps, variants } = await loadExamples(name);
    for (const run of Object.values(variants)) {
      await world.order({ ask: 'start', config: scenarioConfig(scenario, 1), paused: true });
      for (const step of steps)
        await (step.name === 'wait' ? world.advance(parseInt(step.value)) : act(step.value, 0));
      const presses = await run(new ExampleRun(name));
      found.push(presses.map(({ scene, beat }) => scene.beats[beat]!.name.split(':')[1]).join(' '));
    }
    expect(found).toEqual(expected);
  });
});
