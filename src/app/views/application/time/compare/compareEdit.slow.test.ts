import { describe, expect, it, onTestFinished } from 'vitest';
import { applyText } from '../../../../../clients/kubectl/apply/applyText.ts';
import { Comparison } from '../../../../../course/lessons/experiment/Comparison.ts';
import type { Experiment } from '../../../../../course/lessons/experiment/Experiment.ts';
import { runExperiment } from '../../../../../course/lessons/experiment/runExperiment.ts';
import { variantOf } from '../../../../../course/lessons/experiment/variantOf.ts';
import { documentsIn } from '../../../../../course/lessons/experiment/writtenField.ts';
import type { NotedScript } from '../../../../../protocol/Script.ts';
import { scenarioConfig } from '../../../../../course/scenarios/scenarios.ts';
import {
  parseExperiment,
  stateWhen,
  SUPPLIES,
} from '../../../../../tooling/testing/experiments/experimentLab.ts';
import { compareEdit } from '../../../../../tooling/testing/experiments/compareEdit.ts';
import { HostWorker } from '../../../../../tooling/testing/experiments/HostWorker.ts';
import { LessonWorld } from '../../../../../tooling/testing/LessonWorld.ts';
import {
  manifest,
  script,
  web,
  webSpec,
} from '../../../../../tooling/testing/time/timeManifests.ts';
import { hideCauses } from '../../../../base/stores/lessonStore.ts';
import { choiceOf, NO_EDITS } from '../../../../panels/share/Choice.ts';
import { listFiles } from '../../../../panels/share/listFiles.ts';
import type { CompareAction } from './actions.ts';
import { actionsFor, lastActionOf } from './actions.ts';
import { changedLines, changeText } from './changeText.ts';
import { manifestText } from './clusterObjects.ts';
import { comparedExperiment } from './comparedExperiment.ts';
import type { Edit, EditRefusal } from './Edit.ts';
import { experimentText } from './experimentText.ts';
import { PODS_MAX, readEdit } from './readEdit.ts';
import { savedOrigin } from './savedOrigin.ts';
import { steadyLoad } from './steadyLoad.ts';

const WEB = 'Deployment/default/web';
const PRE_STOP = { lifecycle: { preStop: { sleep: { seconds: 5 } } } };
const service = (port = 80) =>
  manifest('v1', 'Service', 'web', {
    spec: { selector: { app: 'web' }, ports: [{ port, targetPort: 80 }] },
  });

function accepted<T extends object>(result: T | EditRefusal): T {
  if ('refused' in result) throw new Error(JSON.stringify(result));
  return result;
}

/** Returns a cluster in which a line has run and a file has been applied. */
async function clusterWith(
  objects: readonly object[],
  { line = 'true', namespace = 'default' } = {},
) {
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: scenarioConfig('lesson', 1), paused: true });
  expect(await world.run(line)).toMatchObject({ ok: true });
  const appliedKeys = (await applyText(manifestText(objects), world.transport, { namespace })).map(
    ({ key }) => key,
  );
  await world.advance(15);
  const fileOf = (edited: readonly object[] | string) => ({
    name: 'web.yaml',
    text: typeof edited === 'string' ? edited : manifestText(edited),
    namespace,
    appliedKeys,
  });
  const read = (edited: readonly object[] | string, shown = WEB) =>
    readEdit(fileOf(edited), shown, world.order, new AbortController().signal);
  return { world, fileOf, read };
}

async function runBoth(experiment: Experiment, snapshot?: Uint8Array) {
  const options = { ...SUPPLIES, worker: new HostWorker(), snapshot };
  return [
    await runExperiment(experiment, {}, options),
    await runExperiment(experiment, experiment.compare!, options),
  ] as const;
}

const runCopies = (edit: Edit, action: CompareAction) =>
  runBoth(accepted(comparedExperiment(edit, action)), edit.snapshot);

async function runSaved(
  edit: Edit,
  action: CompareAction,
  { order }: LessonWorld,
  scripts: NotedScript[] = [],
) {
  const { origin } = await savedOrigin(edit, scripts, order);
  return runBoth(parseExperiment(experimentText(edit, action, origin)));
}

function expectFixed([before, after]: Awaited<ReturnType<typeof runBoth>>, measure: string): void {
  expect(before.values[measure]).toBeGreaterThan(0);
  expect(after.values[measure]).toBe(0);
  expect(after.values['readyPods']).toBeGreaterThan(0);
}

describe('a comparison', () => {
  it('shows on five seeds that a preStop hook saves the requests, and leaves the cluster alone', async () => {
    const { world, read } = await clusterWith([web(2), service()]);
    const hash = await world.order({ ask: 'hash' });
    const edit = accepted(await read([web(2, PRE_STOP), service()]));
    const experiment = accepted(comparedExperiment(edit, 'deploy'));
    const comparison = new Comparison(experiment, {
      ...SUPPLIES,
      snapshot: edit.snapshot,
      startWorker: () => new HostWorker(),
    });
    comparison.show({}, experiment.compare);
    expect(await stateWhen(comparison)).toMatchObject({
      difference: 'clear',
      before: { outcome: { tone: 'bad' } },
      after: { outcome: { tone: 'good' } },
    });
    comparison.close();
    expectFixed(await runSaved(edit, 'deploy', world), 'failedRequests');
    expect(await world.order({ ask: 'hash' })).toBe(hash);
  });

  it('uses the described image, ConfigMap and namespace that only the cluster has, also when saved', async () => {
    const probe = { httpGet: { port: 80 }, periodSeconds: 3 };
    const shop = {
      image: 'example/shop:2',
      envFrom: [{ configMapRef: { name: 'settings' } }],
      livenessProbe: probe,
    };
    const line =
      'image set example/shop:2 start=20s needs=MODE && kubectl create ns shop && kubectl -n shop create cm settings --from-literal=MODE=on && kubectl -n shop create secret generic web --from-literal=a=b';
    const { world, read } = await clusterWith(
      [web(1, shop, { terminationGracePeriodSeconds: 1 })],
      { line, namespace: 'shop' },
    );
    const edit = accepted(
      await read([
        web(
          1,
          { ...shop, startupProbe: { ...probe, failureThreshold: 20 } },
          { terminationGracePeriodSeconds: 1 },
        ),
      ]),
    );
    expect([edit.subject, changeText(edit)]).toEqual(['Deployment/shop/web', '+ startupProbe']);
    expectFixed(await runCopies(edit, 'start'), 'restarts');
    expectFixed(await runSaved(edit, 'start', world), 'restarts');
    expect(await savedOrigin(edit, [], world.order)).toMatchObject({
      hasSecrets: false,
      missing: [],
    });
  });

  it('recreates a bare Pod with a built image, and saves the build or says that it is missing', async () => {
    const files = { Dockerfile: 'FROM busybox:1.36\n' };
    const text = 'docker build -t hello:v1 . && minikube image load hello:v1';
    const pod = (fields: object) =>
      manifest('v1', 'Pod', 'hello', {
        spec: {
          containers: [{ name: 'hello', image: 'hello:v1', imagePullPolicy: 'Never', ...fields }],
        },
      });
    const { world, read } = await clusterWith([pod({})], {
      line: `echo FROM busybox:1.36 > Dockerfile && ${text}`,
    });
    const edit = accepted(await read([pod({ command: ['sleep', '3600'] })]));
    expect(edit.isImmutable).toBe(true);
    expectFixed(await runCopies(edit, 'start'), 'restarts');
    expectFixed(
      await runSaved(edit, 'start', world, [
        { is: 'line', text, files, namespace: 'default', from: 0, ok: true },
      ]),
      'restarts',
    );
    expect((await savedOrigin(edit, [], world.order)).missing).toEqual(['hello']);

    const build = (count: number): NotedScript => {
      const sources = Array.from({ length: count }, (_, i) => [`${i}.txt`, 'a'] as const);
      return {
        is: 'line',
        text,
        files: { ...files, ...Object.fromEntries(sources) },
        namespace: 'default',
        from: 0,
        ok: true,
      };
    };
    const rebuilds = [7, 7, 7].map(build);
    expectFixed(await runSaved(edit, 'start', world, rebuilds), 'restarts');
    expect((await savedOrigin(edit, rebuilds, world.order)).missing).toEqual([]);
    expect((await savedOrigin(edit, [build(16)], world.order)).missing).toEqual([]);
    expect((await savedOrigin(edit, [build(17)], world.order)).missing).toEqual([text]);
  });

  it('knows the files behind the objects that it saves, and can leave these out', async () => {
    const { world, read } = await clusterWith([web(1)]);
    const body = { metadata: { name: 'other', annotations: { key: 'hunter2' } } };
    const command = { do: 'request', method: 'POST', path: '/api/v1/namespaces', body } as const;
    const reads = [{ name: '.env', by: 'sh setup.sh' }];
    await world.order({ ask: 'command', command, reads });
    await world.advance(1);
    const edit = accepted(await read([web(2)]));
    const { origin, bare, history } = await savedOrigin(edit, [], world.order);
    expect(history.reads).toEqual(reads);
    expect(history.required.size).toBe(0);
    expect(experimentText(edit, 'start', origin)).toContain('hunter2');
    expect(experimentText(edit, 'start', bare)).not.toContain('hunter2');
  });

  it('is saved only with the files behind its applied version', async () => {
    const { world, read } = await clusterWith([web(1)]);
    const command = {
      do: 'request',
      method: 'PATCH',
      path: '/apis/apps/v1/namespaces/default/deployments/web',
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { metadata: { annotations: { key: 'hunter2' } } },
    } as const;
    const reads = [{ name: 'db_password.txt', by: 'sh deploy.sh' }];
    await world.order({ ask: 'command', command, reads });
    await world.advance(1);
    const { history } = await savedOrigin(accepted(await read([web(2)])), [], world.order);
    const files = listFiles(['db_password.txt'], new Map([['db_password.txt', 'hunter2']]));
    for (const answer of [undefined, 'without', 'anyway'] as const)
      expect(choiceOf(files, history, { ...NO_EDITS, history: answer })).toMatchObject({
        conflicts: reads,
        canOmit: false,
        history: 'undecided',
      });
    const ticks = new Map([['db_password.txt', true]]);
    expect(choiceOf(files, history, { ticks }).history).toBe('included');
  });

  it('starts, scales and deletes the Pods of a StatefulSet under load, on the port of each version', async () => {
    const set = (replicas: number) =>
      manifest('apps/v1', 'StatefulSet', 'web', { spec: webSpec(replicas) });
    const { read } = await clusterWith([set(1), service()]);
    const edit = accepted(await read([set(2), service(8080)]));
    for (const [action, pods] of [
      ['start', [1, 2]],
      ['scale', [4, 4]],
      ['delete', [2, 3]],
    ] as const) {
      const runs = await runCopies(edit, action);
      expect(
        runs.map(({ time }) => time!.recording!.pods.length),
        action,
      ).toEqual(pods);
      expect(
        runs.map(({ values }) => values['podsReached']),
        action,
      ).toEqual(pods);
    }
  });

  it('powers off a node of the copies, although the user has already done so', async () => {
    const tolerating = (tolerationSeconds: number) => [
      web(
        1,
        {},
        {
          tolerations: [
            {
              key: 'node.kubernetes.io/unreachable',
              operator: 'Exists',
              effect: 'NoExecute',
              tolerationSeconds,
            },
          ],
        },
      ),
      service(),
    ];
    const { world, read } = await clusterWith(tolerating(40));
    const { output: target } = await world.run(
      "kubectl get pods -o jsonpath='{.items[0].spec.nodeName}'",
    );
    await world.order({
      ask: 'command',
      command: { do: 'fault', fault: { kind: 'stop', target, how: 'power' } },
    });
    await world.advance(5);
    const [before, after] = await runCopies(accepted(await read(tolerating(5))), 'powerOff');
    expect(after.values['failedRequests']).toBeLessThan(Number(before.values['failedRequests']));
    expect([before.values['podsReached'], after.values['podsReached']]).toEqual([2, 2]);
  });

  it('judges a Job by its end', async () => {
    const job = (text: string) =>
      manifest('batch/v1', 'Job', 'report', {
        spec: {
          backoffLimit: 1,
          template: { spec: { restartPolicy: 'Never', containers: [script('work', text)] } },
        },
      });
    const { read } = await clusterWith([job('exit 1')]);
    const runs = await runCopies(accepted(await read([job('sleep 2')])), 'start');
    expect(runs.map(({ measure }) => measure.outcome?.tone)).toEqual(['bad', 'good']);
  });

  it('tries a file without a workload on the shown one, and never quotes a Secret', async () => {
    const secret = (MODE: string) => manifest('v1', 'Secret', 'settings', { stringData: { MODE } });
    const { world, read } = await clusterWith([secret('hunter1')]);
    const container = {
      ...script('web', '[ $MODE = hunter2 ] && sleep 3600'),
      envFrom: [{ secretRef: { name: 'settings' } }],
    };
    await applyText(manifestText([web(1, container)]), world.transport, { namespace: 'default' });
    const edit = accepted(await read([secret('hunter2')]));
    expect(changeText(edit)).toBe('MODE');
    expectFixed(await runCopies(edit, 'start'), 'restarts');
    expect((await savedOrigin(edit, [], world.order)).hasSecrets).toBe(true);
    expect(await read([secret('hunter2')], 'Node/worker-1')).toEqual({ refused: 'noWorkload' });
  });
});

describe('the verdict', () => {
  const blog = (value: string) => [
    {
      ...manifest('v1', 'Pod', 'db', {
        spec: {
          containers: [
            {
              name: 'db',
              image: 'mysql:8.0',
              env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'one' }],
            },
          ],
        },
      }),
      metadata: { name: 'db', labels: { app: 'db' } },
    },
    manifest('v1', 'Service', 'db', { spec: { selector: { app: 'db' }, ports: [{ port: 3306 }] } }),
    web(2, { image: 'example/blog:1', env: [{ name: 'DB_HOST', value }] }),
    service(),
  ];
  const probe = { httpGet: { port: 80 }, periodSeconds: 3 };
  const slow = (more: object) => [
    web(1, { image: 'example/slow:1', livenessProbe: probe, ...more }),
    service(),
  ];

  it.each([
    ['name-not-resolved', 'callFails', blog('mysql'), blog('db')],
    [
      'liveness-restarts',
      'probeKills',
      slow({}),
      slow({ startupProbe: { ...probe, failureThreshold: 20 } }),
    ],
  ])(
    'says that %s is gone, and takes no first start for an outage',
    async (id, note, broken, fixed) => {
      const { world, fileOf } = await clusterWith(broken, {
        line: 'image set example/slow:1 start=20s',
      });
      const { state, ...judgment } = await compareEdit(world.order, fileOf(fixed));
      expect(judgment).toMatchObject({
        verdict: 'better',
        tone: 'good',
        problems: { gone: [{ id }], added: [], remaining: [] },
      });
      expect(state!.before.time!.explanation!.ranking[0]).toBe(note);
      expect(state!.after).toMatchObject({ value: 0, outcome: { tone: 'good' } });
      const { pods, services, zero } = state!.before.time!.recording!;
      expect(
        Math.min(...[...pods, ...services].flatMap(({ requests }) => requests.at)),
      ).toBeGreaterThan(zero);
    },
  );

  it.each(['', 'kubectl exec box -- '])(
    'repeats the request that has revealed a problem: %scurl',
    async (prefix) => {
      const backend = { service: { name: 'web', port: { number: 80 } } };
      const app = (host: string) => [
        web(1),
        service(),
        manifest('networking.k8s.io/v1', 'Ingress', 'web', {
          spec: {
            ingressClassName: 'nginx',
            rules: [{ host, http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }],
          },
        }),
      ];
      const line = 'minikube addons enable ingress; kubectl run box --image=nginx:1.27; sleep 30';
      const { world, fileOf } = await clusterWith(app('shopp.test'), { line });
      const address =
        "kubectl get svc -n ingress-nginx ingress-nginx-controller -o jsonpath='{.spec.ports[0].nodePort}'";
      await world.run(`${prefix}curl -s -H Host:shop.test $(minikube ip):$(${address})/`);
      await world.advance(5);
      expect(await compareEdit(world.order, fileOf(app('shop.test')))).toMatchObject({
        verdict: 'better',
        problems: { gone: [{ id: 'ingress-no-rule' }] },
      });
    },
  );

  it('finds a new problem that shows only after the picture ends, unless causes are hidden', async () => {
    const { world, fileOf, read } = await clusterWith([web(1)]);
    const edited = [web(1, { readinessProbe: { httpGet: { port: 81 } } })];
    expect(await compareEdit(world.order, fileOf(edited))).toMatchObject({
      verdict: 'worse',
      problems: { added: [{ id: 'readiness-fails' }] },
    });
    hideCauses('lesson', true);
    onTestFinished(() => hideCauses('lesson', false));
    expect(await read(edited)).toEqual({ refused: 'hidden' });
  });
});

describe('an edit', () => {
  it('of one field is saved as a control on its line, below a comment', async () => {
    const base = { workingDir: '/tmp', env: [{ name: 'MODE', value: 'on' }] };
    const { read, world } = await clusterWith([web(2, base), service()]);
    for (const [edited, line] of [
      [web(3, base), 'replicas:'],
      [web(2, { ...base, ...PRE_STOP }), 'lifecycle:'],
      [web(2, { env: base.env }), 'workingDir:'],
      [web(2, { ...base, env: [{ name: 'MODE', value: 'off' }] }), 'value:'],
      [web(3, PRE_STOP), undefined],
    ] as const) {
      const edit = accepted(await read([edited, service()]));
      const { origin } = await savedOrigin(edit, [], world.order);
      const text = experimentText(edit, 'start', origin, 'One\nTwo');
      expect(text).toMatch(/^# One\n# Two\nid: /);
      const experiment = parseExperiment(text);
      expect(experiment.controls[0]!.label).not.toBe('web.yaml');
      for (const fileVersion of ['applied', 'edited'] as const) {
        const { files, places } = variantOf(experiment, { fileVersion });
        expect(places['fileVersion']?.before.trim()).toBe(line);
        expect(documentsIn(files['web.yaml']!).map(({ value }) => value)).toEqual([
          ...edit[fileVersion].values(),
        ]);
      }
    }
  });

  it('is refused with its reason, and an error with its line', async () => {
    const { read } = await clusterWith([web(2)]);
    const text = manifestText([web(2)]);
    expect(await read(`# A comment\n${text}`)).toEqual({ refused: 'unchanged' });
    for (const wrong of ['replicas: -1', 'replica: 2', 'replicas: a: b'])
      expect(await read(text.replace('replicas: 2', wrong))).toMatchObject({
        refused: 'rejected',
        line: 6,
      });
    expect(await read(text.replace('name: web', 'name: other'))).toEqual({ refused: 'noWorkload' });
    expect(await read([web(PODS_MAX + 1)])).toEqual({ refused: 'largeCluster' });
    expect(await read(text.repeat(1000))).toEqual({ refused: 'largeFile' });
  });

  it('lists several changes with their lines, and gets no load without a Service in both versions', async () => {
    const { read, fileOf } = await clusterWith([web(2), service()]);
    const edited = [web(3, PRE_STOP)];
    const edit = accepted(await read(edited));
    expect(changeText(edit)).toBe('replicas: 2 → 3, + lifecycle.preStop, − Service web');
    expect(changedLines(edit, fileOf(edited))).toEqual([6, 20, 21, 22, 23]);
    expect(steadyLoad(edit, 10)).toBeUndefined();
  });

  it('gets the last action that its workload supports', () => {
    const done = [
      { at: 1, kind: 'restart', target: WEB },
      { at: 2, kind: 'scale', target: WEB },
      { at: 3, kind: 'load', target: '' },
    ] as const;
    expect(
      [WEB, 'DaemonSet/default/web', 'Pod/default/web'].map((key) => lastActionOf(done, key)),
    ).toEqual(['scale', 'deploy', 'start']);
    expect(actionsFor('Job/default/report')).toEqual(['start', 'delete', 'powerOff']);
  });
});
