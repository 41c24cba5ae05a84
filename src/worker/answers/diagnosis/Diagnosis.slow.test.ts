import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../engine/sim/time.ts';
import { createCluster } from '../../../clients/library/library.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { callingServices, ownApp } from '../../../tooling/testing/ownApp.ts';
import {
  CALL_API,
  edited,
  HEALTHY_APP,
  ingressTo,
  inNginx,
  ONLY_BACKEND,
  plus,
  script,
  withPolicy,
} from '../../../tooling/testing/smallApp.ts';
import { QUESTIONS } from '../../questions.ts';
import { Run } from '../../run/Run.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { Diagnosis } from './Diagnosis.ts';
import { requestOrder } from './requestOrder.ts';
import { plainProblem } from './wording.ts';

const WRONG_SELECTOR = edited('selector: { app: api }', 'selector: { app: apii }');

async function started(manifest: string, seconds = 12): Promise<DiagnosisLab> {
  const lab = new DiagnosisLab();
  await lab.apply(manifest);
  await lab.run(seconds);
  return lab;
}

describe('the time of a problem', () => {
  it('begins 3 s after the fault, also when it is asked once, and after a restore', async () => {
    const cluster = await createCluster({ controlPlanes: 1, nodes: 2 });
    await cluster.apply(HEALTHY_APP);
    await cluster.advance('20s');
    await cluster.apply(WRONG_SELECTOR);
    await cluster.advance('1900ms');
    const early = await cluster.snapshot();
    await cluster.advance('1200ms');
    const sentence = '0 Pods match app=apii; 1 has app=api.';
    const problems = [{ id: 'selector-matches-nothing', object: 'Service/default/api', sentence }];
    const hash = await cluster.hash();
    expect(await cluster.problems()).toStrictEqual(problems);
    expect(await cluster.hash()).toBe(hash);
    await cluster.restore(early);
    expect(await cluster.problems()).toEqual([]);
    await cluster.advance('1200ms');
    expect(await cluster.problems()).toEqual(problems);
  });

  it('goes on when its object is edited, and does not begin while objects are deleted', async () => {
    const lab = await started(ingressTo('web', 80, '/', WRONG_SELECTOR));
    lab.seen.length = 0;
    await lab.type('kubectl label service api tier=back');
    await lab.type('kubectl delete service web');
    await lab.run(1);
    await lab.type('kubectl expose deploy/web --port=80');
    await lab.run(6);
    expect(new Set(lab.seen.map((all) => all.length))).toEqual(new Set([2]));
  });

  it('is the same after a seek in either direction', async () => {
    const probe = 'readinessProbe: { exec: { command: [cat, /ready] } }';
    const lab = await started(inNginx(probe));
    await lab.apply(withPolicy(ONLY_BACKEND, ''));
    await lab.type(`kubectl ${CALL_API.replace('-m 2', '-m 1')}`);
    const { run } = lab.driver;
    const moments: { moment: ReturnType<Run['moment']>; findings: readonly Finding[] }[] = [];
    for (let i = 0; i < 8; i++) {
      await lab.driver.sleep(i * SECOND * 1.5);
      moments.push({ moment: run.moment(), findings: lab.findings() });
    }
    expect(new Set(moments.map((m) => m.findings.length))).toEqual(new Set([0, 1, 2]));
    for (const { moment, findings } of [7, 3, 0, 6, 2].map((i) => moments[i]!)) {
      run.seek(moment.at, undefined);
      run.goTo(moment, () => false);
      expect(lab.findings()).toEqual(findings);
    }
  });

  it('keeps its cause after the Events have expired', async () => {
    const probe = 'livenessProbe: { exec: { command: [cat, /alive] }, periodSeconds: 20 }';
    const pod = `spec: { containers: [{ name: web, image: nginx:1.27, ${probe} }] }`;
    const lab = await started(plus({ 'v1 Pod web': pod }, ''));
    await lab.run(4800, 60);
    expect(new Set(lab.seen.slice(-75).map((all) => all[0]?.id))).toEqual(
      new Set(['liveness-restarts']),
    );
  });

  it('ends when a crashing container has recovered', async () => {
    const line = 'echo >> /runs/n; [ $(wc -l < /runs/n) -gt 2 ] && sleep 3600';
    const spec = script(line, 'volumes: [{ name: runs, emptyDir: {} }], ');
    const mounted = edited(
      'name: job,',
      'name: job, volumeMounts: [{ name: runs, mountPath: /runs }],',
      spec,
    );
    const lab = await started(plus({ 'v1 Pod late': `spec: ${mounted}` }, ''));
    expect(lab.ids()).toEqual(['container-crashes']);
    await lab.run(30, 5);
    expect(lab.ids()).toEqual([]);
  });
});

describe('several faults', () => {
  it('are all reported, as a request meets them', async () => {
    const named = edited(
      'nginx:1.27\n',
      'nginx:1.27\n          env: [{ name: DB_HOST, value: db }]\n',
      WRONG_SELECTOR,
    );
    const db = plus(
      {
        'v1 Service db': 'spec: { selector: { app: db }, ports: [{ port: 6379 }] }',
        'apps/v1 Deployment db': `spec:
  selector: { matchLabels: { app: db } }
  template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: redis, image: redis:7 }] } }`,
      },
      edited('targetPort: 80', 'targetPort: 8080', named),
    );
    const policy = edited('app: api', 'app: db', ONLY_BACKEND);
    const lab = await started(ingressTo('web', 80, '/', withPolicy(policy, db)));
    await lab.type('kubectl exec deploy/web -- curl -m 1 db:6379');
    await lab.run(4);
    const [first, second, ...rest] = lab.ids();
    expect([first, second]).toEqual(['ingress-no-controller', 'target-port-closed']);
    expect(rest.toSorted()).toEqual(['policy-drops-call', 'selector-matches-nothing']);
  });

  it('are ordered along the longest way, also in a cycle', () => {
    const next = {
      'Ingress/in': ['web'],
      web: ['db', 'api'],
      api: ['db', 'web'],
      db: [],
      job: ['db'],
    };
    const order = requestOrder(
      new Map(Object.entries(next).map(([key, list]) => [key, { next: list }])),
    );
    expect([...order.keys()]).toEqual(['Ingress/in', 'web', 'api', 'job', 'db']);
  });

  it('hide a probe that fails because the Service behind it is broken', async () => {
    const probe = 'readinessProbe: { httpGet: { path: /api/, port: 80 } }';
    const lab = await started(inNginx(probe, WRONG_SELECTOR), 50);
    expect(await lab.type('kubectl get deploy/web')).toContain('0/2');
    expect(lab.ids()).toEqual(['selector-matches-nothing']);
  });

  it('blame the target port, not the policy that allows the right one', async () => {
    const policy =
      '{ podSelector: { matchLabels: { app: api } }, ingress: [{ ports: [{ port: 5678 }] }] }';
    const lab = await started(withPolicy(policy, edited('targetPort: 5678', 'targetPort: 80')));
    await lab.type(`kubectl ${CALL_API}`);
    await lab.run(4);
    expect(lab.ids()).toEqual(['target-port-closed']);
  });

  it('are one problem when two workloads miss the same ConfigMap', async () => {
    const lab = await started(HEALTHY_APP.slice(HEALTHY_APP.indexOf('---')));
    expect(lab.findings()).toMatchObject([
      { id: 'config-missing', pods: { length: 3 }, alsoAt: { length: 1 } },
    ]);
  });
});

const WEB = 'Deployment/default/web';
const FENCE = 'NetworkPolicy/default/fence';
const PROBE = 'readinessProbe: { httpGet: { path: /x, port: 80 }, periodSeconds: 2 }';
/** A script that reads `$API`, as a Pod's spec. */
const calling = (line: string, api: string, more = ''): string =>
  edited('name: job,', `name: job, env: [{ name: API, value: '${api}' }],`, script(line, more));
const LOOP = 'while true; do wget -T 1 -O- http://$API:5678; sleep 2; done';
const CALLING_JOB = plus({
  'batch/v1 Job once': `spec:
  backoffLimit: 0
  template:
    metadata: { labels: { app: once } }
    spec: ${calling('sleep 5; wget -T 1 $API', 'http://api:5678', 'restartPolicy: Never, ')}`,
});

/** A manifest, and its problems after 20 s as `id object: sentence`. */
const CAUSES: Readonly<Record<string, readonly [manifest: string, ...problems: string[]]>> = {
  'a backend in another Namespace': [
    ingressTo(
      'db',
      80,
      '/',
      plus(
        { 'v1 Namespace data': '', 'v1 Service db data': 'spec: { ports: [{ port: 80 }] }' },
        '',
      ),
    ),
    'ingress-no-controller Ingress/default/shop: No Ingress controller handles the class nginx.',
    'ingress-service-missing Ingress/default/shop: There is no Service db in default. This Ingress cannot use the Service in data.',
  ],
  'a probe of a port on 127.0.0.1': [
    inNginx(PROBE, edited('listen 80', 'listen 127.0.0.1:80')),
    'listens-on-loopback ConfigMap/default/settings: nginx listens on 127.0.0.1, so it is reachable only from its own Pod.',
  ],
  'a wrong probe and a wrong target port': [
    inNginx(PROBE, edited('targetPort: 80', 'targetPort: 81')),
    'target-port-closed Service/default/web: The Service targets port 81, but nginx listens on 80.',
    `readiness-fails ${WEB}: The probe GET /x returns 404, and unready Pods get no new connections.`,
  ],
  'a second container that crashes': [
    edited(
      '      volumes:',
      "        - { name: side, image: busybox:1.36, command: ['false'] }\n      volumes:",
    ),
    `container-crashes ${WEB}: The container side of web keeps crashing (exit code 1, 2 restarts).`,
  ],
  'a quota that needs requests': [
    plus(
      {
        'v1 ResourceQuota cpu': 'spec: { hard: { requests.cpu: 1 } }',
        'batch/v1 Job once': `spec: { template: { spec: ${script('true', 'restartPolicy: Never, ')} } }`,
      },
      '',
    ),
    'pods-refused Job/default/once: The Pods of once cannot be created: the quota cpu requires requests.cpu in the container job.',
  ],
  'a wrong host in a variable of any name': [
    plus({ 'v1 Pod client': `spec: ${calling(LOOP, 'apis')}` }),
    'name-not-resolved Pod/default/client: API refers to apis, but there is no such Service. Did you mean api?',
  ],
  'a dropped call to a host in a variable of any name': [
    withPolicy(
      '{ podSelector: {}, ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: a } } }] }] }',
      plus({ 'v1 Pod client': `spec: ${calling(LOOP, 'api')}` }),
    ),
    `policy-drops-call ${FENCE}: web’s calls to api:5678 are dropped: the policy allows ingress only from Namespaces with team=a.`,
    `policy-drops-call ${FENCE}: client’s calls to api:5678 are dropped: the policy allows ingress only from Namespaces with team=a.`,
  ],
};

it.each(Object.entries(CAUSES))('finds the cause of %s', async (_, [manifest, ...problems]) => {
  const found = (await started(manifest, 20)).findings().map(plainProblem);
  expect(found.map((p) => `${p.id} ${p.object}: ${p.sentence}`)).toEqual(problems);
});

it('blames the policy for a failed Job until it admits the Job’s Pods', async () => {
  const lab = await started(withPolicy(edited('backend', 'web', ONLY_BACKEND), CALLING_JOB), 20);
  expect(lab.ids()).toEqual(['policy-drops-call']);
  await lab.apply(withPolicy(edited('{ app: backend }', '{}', ONLY_BACKEND), ''));
  await lab.run(4);
  expect(lab.ids()).toEqual(['job-failed']);
});

it('follows the requests of a load, the terminal and a Pod through an Ingress', async () => {
  const lab = await started(ingressTo('web', 80, '/api'), 1);
  await lab.type('minikube addons enable ingress');
  await lab.run(20, 5);
  const ip = (await lab.type('minikube ip')).trim();
  const command = ['curl', '-H', 'Host: shop.test', `http://${ip}/api/`];
  lab.driver.command({ do: 'load', command, perSecond: 5 });
  for (const client of ['curl', 'kubectl exec deploy/web -- curl']) {
    await lab.type(`${client} -H 'Host: shop.test' http://${ip}/cart`);
    await lab.run(1);
    expect(lab.ids()).toEqual(['ingress-no-rule']);
    await lab.type(`${client} -H 'Host: shop.test' http://${ip}/api/`);
    expect(lab.ids()).toEqual([]);
  }
  await lab.apply(withPolicy('{ podSelector: { matchLabels: { app: api } }, ingress: [] }', ''));
  await lab.run(4);
  expect(lab.ids()).toEqual(['policy-drops-call']);
});

it('allows a call without opening the other Pods of a default deny', async () => {
  const lab = await started(withPolicy('{ podSelector: {} }'));
  await lab.type(`kubectl ${CALL_API}`);
  await lab.run(4);
  const { remedy } = lab.findings()[0]!;
  const spec = { podSelector: { matchLabels: { app: 'api' } } };
  expect(remedy).toMatchObject({ manifest: { metadata: { name: 'web-to-api' }, spec } });
  await lab.apply(JSON.stringify('manifest' in remedy && remedy.manifest));
  await lab.run(4);
  expect(lab.ids()).toEqual([]);
});

it('never quotes a Secret', async () => {
  const secret = { 'v1 Secret login': 'stringData: { PASSWORD: hunter2, DB_HOST: hunter2 }' };
  const uses = (more: string) => `spec:
  containers: [{ name: app, image: busybox:1.36, envFrom: [{ secretRef: { name: login } }], ${more} }]`;
  const probe =
    "readinessProbe: { exec: { command: [sh, -c, 'echo $PASSWORD; nslookup $DB_HOST; false'] } }";
  const pods = {
    'v1 Pod a': uses("command: ['$(PASSWORD)']"),
    'v1 Pod b': uses(`command: [sleep, '3600'], ${probe}`),
  };
  const lab = await started(plus({ ...secret, ...pods }, ''), 40);
  await lab.apply(plus(secret, '').replaceAll('hunter2', 'hunter3'));
  await lab.run(4);
  expect(lab.ids()).toEqual(['container-cannot-start', 'readiness-fails', 'env-outdated']);
  expect(JSON.stringify(lab.seen)).not.toContain('hunter');
});

it('finds a wrong host and port in a Secret, and repeats neither', async () => {
  const more = { envFrom: [{ secretRef: { name: 'keys' } }] };
  const secret = {
    'v1 Secret keys': "stringData: { A_URL: 'http://cachee:8080', B_URL: 'http://cache:4711' }",
  };
  const lab = await started(plus(secret, ownApp({ api: { more }, cache: {} })));
  expect(lab.ids().toSorted()).toEqual(['name-not-resolved', 'service-port-missing']);
  expect(JSON.stringify(lab.seen)).not.toMatch(/cachee|4711/);
});

describe('visits', () => {
  it('are none on a steady cluster, also with a problem', async () => {
    const lab = await started(WRONG_SELECTOR, 40);
    const { visits } = lab.diagnosis;
    await lab.run(20);
    expect([lab.ids().length, lab.diagnosis.visits - visits]).toEqual([1, 0]);
  });

  it('are none while stand-ins call each other, also with a loose and a grey wire', async () => {
    const env = { DB_HOST: 'app0', MAIL_HOST: 'mail' };
    const policy = '{ podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }] }';
    const lab = await started(
      withPolicy(policy, `${callingServices(3)}---\n${ownApp({ api: { env } })}`),
      20,
    );
    await lab.type(
      'kubectl run load --image=fortio/fortio -- load -qps 20 -t 5m http://app-0:8080',
    );
    await lab.run(25, 5);
    const { visits } = lab.diagnosis;
    await lab.run(10);
    expect([lab.ids(), lab.diagnosis.visits - visits]).toEqual([['name-not-resolved'], 0]);
    expect(await lab.type('kubectl logs -l app=app-2 --tail=1')).toContain('" 200');
  });

  it('are none in a large cluster until its problems are asked for', () => {
    const { config } = new DiagnosisLab().driver.run.cluster;
    const run = new Run({ ...config, workers: [], preset: { nodes: 301, pods: 4, services: 2 } });
    expect(QUESTIONS.followedProblems(run)).toBe('unexamined');
    expect(QUESTIONS.problems(run)).toEqual([]);
    expect(QUESTIONS.followedProblems(run)).toEqual([]);
  });

  it('grow as the objects do', () => {
    const { config } = new DiagnosisLab().driver.run.cluster;
    const [none, some, many] = [0, 1, 10].map((n) => {
      const preset = { nodes: 2 + n, pods: 4 + n * 30, services: 2 + n * 6 };
      const diagnosis = new Diagnosis(
        sourceOf(new Run({ ...config, workers: [], preset }).cluster),
      );
      expect(diagnosis.findings()).toEqual([]);
      return diagnosis.visits;
    });
    expect((many! - none!) / (some! - none!)).toBeCloseTo(10, -0.5);
  });
});
