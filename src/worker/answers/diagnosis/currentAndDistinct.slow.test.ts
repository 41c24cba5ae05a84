import { describe, expect, it } from 'vitest';
import { BROKEN_APPS } from '../../../tooling/testing/brokenApps.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { plus, withPolicy } from '../../../tooling/testing/smallApp.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { plainProblem } from './wording.ts';

const SELECTOR = 'selector: { matchLabels: { app: web } }';
const CRASHING = 'image: ubuntu:24.04';
const WORKING = 'image: nginx:1.27';

const template = (container: string, pod = '', app = 'web'): string =>
  `template: { metadata: { labels: { app: ${app} } }, spec: { ${pod} containers: [{ name: web, ${container} }] } }`;
const workload = (kind: string, container: string, more = '', pod = ''): string =>
  plus(
    { [`apps/v1 ${kind} web`]: `spec: { ${more} ${SELECTOR}, ${template(container, pod)} }` },
    '',
  );
const pod = (container: string): string =>
  plus({ 'v1 Pod web': `spec: { containers: [{ name: web, ${container} }] }` }, '');
const cronJob = (container: string): string =>
  plus(
    {
      'batch/v1 CronJob web': `spec: { schedule: '* * * * *', jobTemplate: { spec: { backoffLimit: 0, ${template(container, 'restartPolicy: Never,')} } } }`,
    },
    '',
  );

async function broken(manifest: string, seconds = 25): Promise<DiagnosisLab> {
  const lab = new DiagnosisLab();
  await lab.apply(manifest);
  await lab.run(seconds, 5);
  return lab;
}

const sentences = (lab: DiagnosisLab) => lab.findings().map((f) => plainProblem(f).sentence);

/** Returns the IDs of all problems that are shown at any moment of the next seconds. */
async function shownIn(lab: DiagnosisLab, seconds: number): Promise<readonly string[]> {
  lab.seen.length = 0;
  await lab.run(seconds);
  return [...new Set(lab.seen.flat().map(({ id }) => id))];
}

describe('a problem whose cause is replaced', () => {
  it.each<[string, string, string, number?]>([
    ['a Pod that exits', pod(CRASHING), pod(WORKING)],
    ['a Pod that crashes', pod('image: mysql:8.4'), pod(WORKING)],
    ['a Deployment', workload('Deployment', CRASHING), workload('Deployment', WORKING)],
    ['a DaemonSet', workload('DaemonSet', CRASHING), workload('DaemonSet', WORKING)],
    [
      'a CronJob',
      cronJob("image: busybox:1.36, command: ['false']"),
      cronJob("image: busybox:1.36, command: ['true']"),
      75,
    ],
  ])('ends at once for %s', async (_, before, after, seconds) => {
    const lab = await broken(before, seconds);
    expect(lab.ids()).toHaveLength(1);
    await lab.apply(after);
    expect(await shownIn(lab, 20)).toEqual([]);
  });

  it('ends when a Pod is resized', async () => {
    const lab = new DiagnosisLab();
    await lab.type('image set acme/web:1 memory=100Mi');
    await lab.apply(pod('image: acme/web:1, resources: { limits: { memory: 50Mi } }'));
    await lab.run(25, 5);
    expect(lab.ids()).toEqual(['out-of-memory']);
    const resources = { limits: { memory: '200Mi' }, requests: { memory: '200Mi' } };
    const patch = JSON.stringify({ spec: { containers: [{ name: 'web', resources }] } });
    await lab.type(`kubectl patch pod web --subresource resize -p '${patch}'`);
    expect(await shownIn(lab, 20)).toEqual([]);
  });

  it('returns if the new image crashes too', async () => {
    const lab = await broken(pod(CRASHING));
    await lab.apply(pod('image: mysql:8.4'));
    await lab.run(60, 5);
    expect(sentences(lab)).toEqual([expect.stringContaining('MYSQL_ROOT_PASSWORD')]);
  });

  const ON_DELETE = 'updateStrategy: { type: OnDelete },';
  it.each<[string, string, string, string]>([
    [
      'Delete the Pod',
      workload('ReplicaSet', CRASHING),
      workload('ReplicaSet', WORKING),
      'delete pods --all',
    ],
    [
      'Delete the Pod',
      workload('ReplicaSet', WORKING, '', 'nodeSelector: { disk: none },'),
      workload('ReplicaSet', WORKING),
      'delete pods --all',
    ],
    [
      'Delete the Pod',
      workload('StatefulSet', CRASHING, ON_DELETE),
      workload('StatefulSet', WORKING, ON_DELETE),
      'delete pods --all',
    ],
    [
      'Resume the paused rollout',
      workload('Deployment', CRASHING),
      workload('Deployment', WORKING, 'paused: true,'),
      'rollout resume deploy/web',
    ],
    [
      'Delete its Job',
      cronJob("image: busybox:nosuch, command: ['true']"),
      cronJob("image: busybox:1.36, command: ['true']"),
      'delete jobs --all',
    ],
  ])('gives way to the old Pod that stays: %s', async (advice, before, after, command) => {
    const lab = await broken(before, 75);
    await lab.apply(after);
    expect(await shownIn(lab, 10)).toEqual(['rollout-stuck']);
    expect(sentences(lab)).toEqual([expect.stringContaining(`earlier template of web. ${advice}`)]);
    await lab.type(`kubectl ${command}`);
    await lab.run(10, 5);
    expect(lab.ids()).toEqual([]);
  });

  it('stays as it is when a ReplicaSet is only scaled', async () => {
    const lab = await broken(workload('ReplicaSet', CRASHING));
    await lab.type('kubectl scale rs/web --replicas=2');
    expect(await shownIn(lab, 10)).toEqual(['container-crashes']);
  });
});

it.each([
  ['EKS', '111122223333.dkr.ecr.ap-northeast-2.amazonaws.com/api:1'],
  ['GKE', 'asia-northeast3-docker.pkg.dev/shop/private/api:1'],
  ['GKE', 'gcr.io/shop-private/api:1'],
  ['AKS', 'shop.azurecr.io/api:1'],
])('offers to assume that the nodes of %s may pull %s', async (cloud, image) => {
  const lab = await broken(workload('Deployment', `image: '${image}'`), 15);
  expect(sentences(lab)).toEqual([expect.stringContaining(`On ${cloud}, nodes can pull`)]);
  const line = `image set ${image} pull=node`;
  expect(lab.findings()[0]!.remedy).toEqual({ do: 'type', line });
  await lab.type(line);
  await lab.run(10, 5);
  expect(lab.ids()).toEqual([]);
  expect(await lab.type('kubectl get deploy/web')).toContain('1/1');
});

describe('the problems of one cluster', () => {
  function expectDistinct({ seen }: DiagnosisLab): void {
    for (const findings of seen)
      for (const language of ['en', 'ko'] as const) {
        const all = findings.map(({ says }) => says[language]);
        expect(all).toEqual([...new Set(all)]);
      }
  }

  it('name the target of each dropped call', async () => {
    const objects = ['a', 'b', 'front'].flatMap((app): [string, string][] => {
      const calls = 'env: [{ name: A_URL, value: "http://a" }, { name: B_URL, value: "http://b" }]';
      const container = app === 'front' ? `image: acme/front:1, ${calls}` : WORKING;
      const own = `selector: { matchLabels: { app: ${app} } }, ${template(container, '', app)}`;
      return [
        [`apps/v1 Deployment ${app}`, `spec: { ${own} }`],
        [`v1 Service ${app}`, `spec: { selector: { app: ${app} }, ports: [{ port: 80 }] }`],
      ];
    });
    const lab = await broken(
      withPolicy('{ podSelector: {} }', plus(Object.fromEntries(objects), '')),
    );
    expect(sentences(lab).map((sentence) => sentence.split(' are ')[0])).toEqual([
      'front’s calls to a:80',
      'front’s calls to b:80',
    ]);
  });

  const PLAIN = BROKEN_APPS.filter(
    (app) => !app.addon && !app.before && !app.kubectl && !app.fault,
  );
  const SAMPLE = PLAIN.filter((_, index) => index % 8 === 0);

  it.each(sweep(PLAIN, SAMPLE))('all differ with $id in two Namespaces', async (app) => {
    const lab = new DiagnosisLab();
    await lab.type('kubectl create namespace copy');
    await lab.type(`kubectl apply -n copy -f - <<'END'\n${app.manifest}\nEND`);
    await lab.apply(app.manifest);
    await lab.run(app.seconds + 5, 5);
    expect(lab.ids()).toContain(app.id);
    expectDistinct(lab);
  });
});
