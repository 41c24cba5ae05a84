import { describe, expect, it } from 'vitest';
import { noteText } from '../../../../protocol/noteText.ts';
import { CONTAINER_TRIALS } from '../../../../tooling/testing/time/containerTrials.ts';
import type { TimeExample, TimeStep } from '../../../../tooling/testing/time/TimeExample.ts';
import { TIME_EXAMPLES } from '../../../../tooling/testing/time/timeExamples.ts';
import { TimeLab } from '../../../../tooling/testing/time/TimeLab.ts';
import {
  apply,
  load,
  manifest,
  script,
  SERVICE_AND_CLIENT,
  web,
  webSpec,
} from '../../../../tooling/testing/time/timeManifests.ts';
import {
  created,
  kubectl,
  OWN_IMAGE as image,
  prepared,
  running,
} from '../../../../tooling/testing/time/ExamplePair.ts';
import type { NoteKind } from './noteTexts.ts';

const STOP = kubectl('scale deployment web --replicas=0');
const failing = (failureThreshold: number) => ({
  exec: { command: ['false'] },
  periodSeconds: 1,
  failureThreshold,
});

async function explained(example: TimeExample) {
  const { recording, explanation } = (await TimeLab.after(example)).view();
  const note = (kind: NoteKind) => explanation.notes.find((each) => each.kind === kind)!;
  return { ...explanation, recording, note, kinds: explanation.notes.map(({ kind }) => kind) };
}

describe('an explanation', () => {
  it('opens a close-up on the first Pod that loses requests, and counts them', async () => {
    const { outcome, kinds, note, closeUp, selected, recording, notes, lanes } = await explained(
      TIME_EXAMPLES.deploy,
    );
    expect(kinds).toEqual(['deleted', 'closesEarly', 'rulesLag']);
    const [first] = recording.pods
      .filter((pod) => pod.requests.failed > 0)
      .sort((a, b) => a.deletedAt! - b.deletedAt!);
    expect([selected, closeUp?.pod]).toEqual([first!.uid, first!.uid]);
    expect(note('closesEarly').says.en).toContain(`${first!.requests.failed} requests`);
    expect(notes.filter(({ anchor: { at } }) => at < closeUp!.from || at > closeUp!.until)).toEqual(
      [],
    );
    expect(lanes.map(({ kind }) => kind)).toEqual(['rules', 'endpoint']);
    expect(note('closesEarly').says.en).toContain('SIGQUIT (the image’s stop signal)');
    expect(note('rulesLag').says.en).toContain('at most once every 1 s');
    expect(outcome.says.en).toMatch(/^\d+ of \d+ requests failed$/);
    expect(noteText(note('rulesLag'), 'en').source).toBe('(kube-proxy setting)');
  });

  it('tells a default from the same value in the manifest, and says what was assumed or described', async () => {
    const source = async (pod: object, description: string) => {
      const { note } = await explained(
        running(web(1, { image }, pod), [STOP, { wait: 5 }], description),
      );
      return noteText(note('exitsInTime'), 'en').source;
    };
    expect(await source({}, '')).toBe('(default; reaction to the signal assumed)');
    expect(await source({ terminationGracePeriodSeconds: 30 }, 'stop=drain')).toBe(
      '(reaction to the signal set for this simulation)',
    );
  });

  it('marks no line whose value the old Pod did not have', async () => {
    const version = (terminationGracePeriodSeconds: number) =>
      web(1, script('web', 'trap "sleep 99" TERM; sleep 999 & wait'), {
        terminationGracePeriodSeconds,
      });
    const { note } = await explained(running(version(4), [apply(version(9)), { wait: 15 }]));
    expect(note('graceOver').field?.text).toBe('terminationGracePeriodSeconds: 4');
    expect(note('graceOver').field?.path).toBeUndefined();
  });

  it('blames process 1, not the grace period, for a Node.js server without a handler', async () => {
    const command = ['node', '-e', "require('http').createServer((q, r) => r.end()).listen(80)"];
    const version = (terminationGracePeriodSeconds: number) =>
      web(1, { image: 'node:22-alpine', command }, { terminationGracePeriodSeconds });
    const { caption, note } = await explained(
      running(version(4), [apply(version(120)), { wait: 20 }]),
    );
    expect(caption.en).toMatch(/Process 1 .* ignores SIGTERM.* handler/);
    expect(note('ignoresSignal').field?.path).toContain('command');
    expect(note('graceOver').field).toBeUndefined();
  });

  it.each([
    ['logsError', { image: 'postgres:16' }, 'POSTGRES_PASSWORD'],
    ['cannotRun', { command: ['ngnix'] }, 'ngnix'],
    ['cannotCreate', { securityContext: { runAsNonRoot: true } }, 'numeric user ID'],
  ] as const)(
    'gives the reason that the runtime has recorded: %s',
    async (kind, container, word) => {
      const { note } = await explained(created(web(1, container), 15));
      expect(note(kind).says.en).toContain(word);
      expect(note(kind).caseOf).toBe(kind === 'logsError' ? 'crashes' : undefined);
    },
  );

  it.each([
    ['pullFails', { image: 'nginx:1.277' }, '레지스트리에', 'image'],
    ['unschedulable', { resources: { requests: { cpu: '64' } } }, 'CPU 64개', 'cpu'],
    ['unschedulable', { ports: [{ containerPort: 80, hostPort: 80 }] }, '호스트 포트', 'ports'],
  ] as const)('words a wait as its problem does: %s %j', async (kind, container, words, field) => {
    const { note } = await explained(created(web(4, container), 12));
    expect(note(kind).says.ko).toContain(words);
    expect(note(kind).field?.path).toContain(field);
  });

  it('gives the cause of a stuck rollout, and what keeps the old Pods', async () => {
    const { kinds, outcome } = await explained(
      running(web(2), [apply(web(2, { image: 'nginx:1.277' })), { wait: 30 }]),
    );
    expect(kinds).toEqual(['pullFails', 'rolloutWaits']);
    expect(outcome.says.en).toBe('0 of 2 updated');
  });

  it('never has the value of a Secret, not even from an error message', async () => {
    const env = [{ name: 'WORD', valueFrom: { secretKeyRef: { name: 'login', key: 'word' } } }];
    const secret = kubectl('create secret generic login --from-literal=word=hunter2');
    const broken = prepared([secret], created(web(1, { env, command: ['$(WORD)'] }), 20));
    const printing = prepared(
      [secret],
      created(web(1, { ...script('web', 'echo error $WORD >&2; exit 1'), env }), 10),
    );
    for (const example of [TIME_EXAMPLES.secret, broken, printing]) {
      const all = await explained(example);
      expect(all.kinds).not.toEqual([]);
      expect(JSON.stringify(all)).not.toContain('hunter2');
    }
  });
});

describe('a note', () => {
  const httpGet = { port: 80 };

  it('is not about a probe that passes at once, or a harmless estimate', async () => {
    const container = {
      image,
      readinessProbe: { httpGet },
      resources: { requests: { memory: '1Mi' } },
    };
    expect((await explained(created(web(1, container), 15))).kinds).toEqual([]);
  });

  it('is about the container that delays readiness', async () => {
    const containers = [
      script('helper', 'sleep 99'),
      { name: 'web', image, readinessProbe: { httpGet, initialDelaySeconds: 3 } },
    ];
    const { notes } = await explained(
      created(manifest('v1', 'Pod', 'web', { spec: { containers } }), 25),
    );
    expect(notes.map(({ kind, basis }) => [kind, basis])).toEqual([['becomesReady', undefined]]);
  });

  it('does not call an exit timely after the hook has used up the grace period', async () => {
    const lifecycle = { preStop: { exec: { command: ['sleep', '8'] } } };
    const workload = web(1, { lifecycle }, { terminationGracePeriodSeconds: 3 });
    expect((await explained(running(workload, [STOP, { wait: 9 }]))).kinds).toEqual([
      'hookOverdue',
    ]);
  });

  it('does not promise a pull that the policy forbids', async () => {
    const { note, caption } = await explained(
      created(web(1, { image, imagePullPolicy: 'Never' }), 9),
    );
    expect(note('pullFails').field?.text).toBe('imagePullPolicy: Never');
    expect(caption.en).not.toContain('retries');
  });

  it('does not promise an update from a deleted ConfigMap', async () => {
    const volumes = [{ name: 'files', configMap: { name: 'files' } }];
    const workload = web(
      1,
      { volumeMounts: [{ name: 'files', mountPath: '/files' }] },
      { volumes },
    );
    const { kinds } = await explained(
      prepared(
        [kubectl('create configmap files --from-literal=a=1')],
        running(workload, [kubectl('delete configmap files'), { wait: 100 }]),
      ),
    );
    expect(kinds).not.toContain('staleFile');
    expect(kinds).not.toContain('cannotCreate');
  });

  it('does not say when a port opens that is still closed', async () => {
    const { note } = await explained(
      running(web(1, { image }), [load(2), { wait: 3 }], 'start=90s'),
    );
    expect(note('notListening').says.en).toContain('at least');
  });

  it('does not expect the eviction of a Pod that tolerates a silent node forever', async () => {
    const power = (kind: 'stop' | 'start'): TimeStep => ({
      command: { do: 'fault', fault: { kind, target: 'worker-2', how: 'power' } },
    });
    const workload = web(1, {}, { nodeName: 'worker-2', tolerations: [{ operator: 'Exists' }] });
    const { kinds, caption } = await explained(
      running(workload, [power('stop'), { wait: 9 }, power('start'), { wait: 20 }]),
    );
    expect(kinds).not.toContain('nodeReturns');
    expect(caption.en).toContain('not evicted');
  });

  it('does not blame a Job’s parallelism for the Pod that follows a suspension', async () => {
    const spec = {
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 1,
      containers: [script('web', 'sleep 99')],
    };
    const job = (suspend: boolean) =>
      manifest('batch/v1', 'Job', 'web', { spec: { suspend, template: { spec } } });
    const { kinds } = await explained(
      running(job(false), [apply(job(true)), { wait: 5 }, apply(job(false)), { wait: 5 }]),
    );
    expect(kinds).not.toContain('jobParallel');
  });
});

describe('what is said', () => {
  const OFF: TimeStep = {
    command: { do: 'fault', fault: { kind: 'stop', target: 'worker-2', how: 'power' } },
  };
  const onNode = { nodeName: 'worker-2' };
  const spec = { ...onNode, restartPolicy: 'Never', containers: [script('web', 'sleep 1')] };
  const job = manifest('batch/v1', 'Job', 'web', { spec: { template: { spec } } });

  it('of an autoscaler at its maximum is not that it waits', async () => {
    const workload = web(1, { image, resources: { requests: { cpu: '100m' } } });
    const lab = await TimeLab.after(
      prepared(
        [{ run: 'minikube addons enable metrics-server' }],
        running(
          workload,
          [kubectl('autoscale deploy web --max=3 --cpu=60%'), { wait: 45 }],
          'cpu=120ms',
        ),
      ),
    );
    const since = lab.driver.run.cluster.sim.now;
    await lab.take(load(5), { wait: 60 }, { command: { do: 'stopLoad' } }, load(3), { wait: 75 });
    const { recording, explanation } = lab.view({ since });
    const { notes, outcome } = explanation;
    expect(notes.map(({ kind }) => kind)).toEqual(['scalesUp', 'scaleCapped']);
    expect([outcome.tone, outcome.says.en]).toEqual(['warning', 'Pods: 1 → 3, at the maximum']);
    expect(noteText(notes[0]!, 'en').source).toBe('(CPU per request set for this simulation)');
    expect(recording.autoscaler!.decisions.at(-1)).toHaveProperty('heldUntil');
  });

  it('of a refused probe has the open port, and why only some restarts wait', async () => {
    const livenessProbe = { tcpSocket: { port: 6380 }, periodSeconds: 4 };
    const { kinds, note, recording } = await explained(
      created(web(1, { image: 'redis:7', livenessProbe }), 120),
    );
    expect(kinds).toEqual(['probeKills', 'probeBackOff']);
    expect(note('probeKills').says.en).toContain('it listens on 6379');
    const { from, until } = note('probeBackOff').anchor.span!;
    const before = recording.pods[0]!.containers[0]!.runs.findLast((run) => run.until! < from)!;
    expect(from - before.until!).toBeLessThan(until - from);
  });

  it('of a changed value names its uses', async () => {
    expect((await explained(TIME_EXAMPLES.secret)).outcome.says).toEqual({
      en: 'File updated, variable and subPath still old',
      ko: '파일 갱신됨, 환경 변수·subPath 파일은 이전 값',
    });
    const restarted = await explained(CONTAINER_TRIALS.freshConfig.examples[0]);
    expect(restarted.outcome.says.en).toBe('Variable new after a restart');
  });

  it('of forced kills is not green, and has no field for the last 2 s', async () => {
    const lifecycle = { preStop: { exec: { command: ['sleep', '40'] } } };
    const workload = web(
      3,
      { ...script('web', 'sleep 999'), lifecycle },
      { terminationGracePeriodSeconds: 5 },
    );
    const { outcome, note } = await explained(
      running(workload, [kubectl('scale deployment web --replicas=1'), { wait: 12 }]),
    );
    expect([outcome.tone, outcome.says.en]).toEqual(['warning', '1 of 1 ready, 2 Pods killed']);
    expect(note('minimumGrace').field).toBeUndefined();
  });

  it.each([
    ['force-deleted', manifest('apps/v1', 'StatefulSet', 'web', { spec: webSpec(1, {}, onNode) })],
    [
      'not replaced',
      manifest('v1', 'Pod', 'web', { spec: { ...onNode, containers: [{ name: 'web', image }] } }),
    ],
  ])('of a silent node promises no replacement: %s', async (text, workload) => {
    expect((await explained(running(workload, [OFF, { wait: 5 }]))).caption.en).toContain(text);
  });

  it('of a silent node leaves out finished Pods', async () => {
    const example = prepared([apply(job)], running(web(1, {}, onNode), [OFF, { wait: 5 }]));
    const { outcome } = await explained({ ...example, subject: 'Node/worker-2' });
    expect(outcome.says.en).toBe('1 Pod on a silent node');
  });

  it('of a recreated Job leaves out its predecessor’s Pod', async () => {
    const { kinds, recording } = await explained(
      running(job, [kubectl('delete job web'), apply(job), { wait: 10 }]),
    );
    expect(recording.pods).toHaveLength(2);
    expect(kinds).toEqual(['jobCompletes']);
  });

  it('in the mode ebpf tells a Local policy from a Service that no agent has written', async () => {
    const ebpf = [{ command: { do: 'proxyMode', mode: 'ebpf' } }, { wait: 10 }] as const;
    const failsAfter = async (...steps: readonly TimeStep[]) => {
      const { setup, ...example } = running(web(1, {}, onNode), [load(2), { wait: 12 }]);
      const { note } = await explained({ ...example, setup: [...setup, ...ebpf, ...steps] });
      return note('requestFails');
    };
    const local = kubectl(`patch service web -p '{"spec":{"internalTrafficPolicy":"Local"}}'`);
    const elsewhere = await failsAfter(local, { wait: 2 });
    expect(elsewhere.says.en).toContain('no ready endpoint on this node');
    expect(elsewhere.field?.text).toBe('internalTrafficPolicy');
    const unwritten = await failsAfter(
      kubectl('delete service web'),
      { wait: 2 },
      kubectl('delete daemonset -n kube-system ebpf-agent'),
      { wait: 5 },
      apply(SERVICE_AND_CLIENT[0]!),
    );
    expect(unwritten.says.en).toContain('no rule or map entry for the Service');
    expect(unwritten.field).toBeUndefined();
  });

  it('of a slow start leaves out the requests that a NetworkPolicy drops', async () => {
    const policy = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', {
      spec: { podSelector: {} },
    });
    const { kinds, outcome } = await explained(
      prepared([apply(policy)], running(web(1, { image }), [load(2), { wait: 12 }], 'start=90s')),
    );
    expect([outcome.tone, kinds]).toEqual(['bad', ['requestFails']]);
  });

  it.each([
    ['evicted', 'requests.memory: 1Gi'],
    ['overStorage', 'limits.ephemeral-storage: 1Mi'],
  ] as const)('of an eviction marks a field: %s', async (kind, text) => {
    const { field } = (await explained(CONTAINER_TRIALS[kind].examples[0])).note(kind);
    expect(field?.text).toBe(text);
    expect(field?.path).toBeDefined();
  });

  it('of a replacement is not about a later scale-up', async () => {
    const steps = [
      kubectl('create quota none --hard=pods=0'),
      { wait: 1 },
      kubectl('drain worker-2 --ignore-daemonsets'),
      STOP,
      kubectl('delete quota none'),
      { wait: 1 },
      kubectl('scale deployment web --replicas=1'),
      { wait: 5 },
    ];
    const { kinds, recording } = await explained({
      ...running(web(1, {}, onNode), steps),
      subject: 'Node/worker-2',
    });
    expect(recording.pods).toHaveLength(2);
    expect(kinds).toContain('drained');
    expect(kinds).not.toContain('replaced');
  });
});

describe('when two unrelated things coincide', () => {
  it('does not blame a failing liveness probe or the memory limit for an exit with 137', async () => {
    const container = {
      ...script('web', 'sleep 5; exit 137'),
      livenessProbe: failing(99),
      resources: { limits: { memory: '32Mi' } },
    };
    expect((await explained(created(web(1, container), 25))).kinds).toEqual(['crashes', 'backOff']);
  });

  it('does not blame a failing liveness probe for a deletion', async () => {
    const { kinds } = await explained(
      running(web(1, { livenessProbe: failing(28) }), [STOP, { wait: 10 }]),
    );
    expect(kinds).toEqual(['exitsInTime']);
  });

  it('does not blame the grace period for running out of memory during it', async () => {
    const workload = web(
      1,
      { image, resources: { limits: { memory: '80Mi' } } },
      { terminationGracePeriodSeconds: 12 },
    );
    const { kinds } = await explained(
      running(workload, [STOP, { wait: 20 }], 'stop=ignore memory=50Mi grow=1Mi/s'),
    );
    expect(kinds).toEqual(['overLimit']);
  });

  it('does not blame a rollout for the requests that a NetworkPolicy drops', async () => {
    const policy = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', {
      spec: { podSelector: {} },
    });
    const steps = [load(10), { wait: 3 }, kubectl('rollout restart deployment web'), { wait: 30 }];
    const { kinds, outcome } = await explained(prepared([apply(policy)], running(web(2), steps)));
    expect(outcome.tone).toBe('bad');
    expect(kinds).toEqual(['requestFails']);
  });

  it('does not blame another node or an unused ConfigMap for a crash', async () => {
    const off: TimeStep = {
      command: { do: 'fault', fault: { kind: 'stop', target: 'worker-3', how: 'power' } },
    };
    const workload = web(1, script('web', 'sleep 24; exit 1'), { nodeName: 'worker-2' });
    const { kinds } = await explained(
      running(workload, [off, kubectl('create configmap web'), { wait: 10 }]),
    );
    expect(kinds).toEqual(['crashes']);
  });

  it('[WE6] names the field for which a Pod is refused', async () => {
    const rejected = await explained(created(web(1, {}, { runtimeClassName: 'gvisor' }), 10));
    expect(rejected.note('podsRejected').field?.text).toBe('runtimeClassName: gvisor');
    const large = await explained(created(web(1, { resources: { limits: { cpu: '9' } } }), 10));
    expect(large.note('unschedulable').field?.text).toBe('limits.cpu: 9');
  });

  it('gives each of two failing containers its own cause', async () => {
    const containers = [
      script('worker', 'sleep 3; exit 2'),
      { name: 'web', image: 'nginx:1.27', livenessProbe: failing(3) },
    ];
    const { note } = await explained(
      created(manifest('v1', 'Pod', 'web', { spec: { containers } }), 25),
    );
    expect(note('crashes').anchor.lane).toEqual({ kind: 'container', name: 'worker' });
    expect(note('probeKills').anchor.lane).toEqual({ kind: 'liveness', name: 'web' });
  });
});
