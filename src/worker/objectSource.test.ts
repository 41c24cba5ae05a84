import { beforeAll, expect, it } from 'vitest';
import { WATCHED } from '../clients/cli/view/resources.ts';
import SHOP from '../course/scenarios/templates/shop.yaml?raw';
import { DiagnosisLab } from '../tooling/testing/DiagnosisLab.ts';
import { MemorySource } from '../tooling/testing/MemorySource.ts';
import { applicationAnswer } from './answers/application/applicationAnswer.ts';
import { Diagnosis } from './answers/diagnosis/Diagnosis.ts';
import { kindSummary } from './answers/object/kindSummary.ts';
import { objectAnswer } from './answers/object/objectAnswer.ts';
import { listPage } from './answers/overview/listPage.ts';
import { relatedGroups } from './answers/overview/relatedGroups.ts';
import { Directory } from './answers/path/Directory.ts';
import { rollouts } from './answers/rollout/rollouts.ts';
import type { Source } from './read/Internals.ts';
import { sourceOf } from './simulated/sourceOf.ts';

const lab = new DiagnosisLab();
const simulated = sourceOf(lab.driver.run.cluster);
const api = new MemorySource(simulated);
const CATALOG = 'Deployment/bookshop/catalog';

async function run(seconds: number): Promise<void> {
  for (let i = 0; i < seconds; i++) {
    await lab.run(1, 1);
    api.watch();
    Diagnosis.of(api).findings();
  }
}

beforeAll(async () => {
  await lab.type('minikube addons enable ingress');
  await lab.apply(SHOP);
  await run(40);
  await lab.type('kubectl -n bookshop set image deploy/catalog "*=nginx:none"');
  await lab.type('kubectl -n bookshop expose deploy/stock --name=deaf --port=81');
  await run(30);
});

it("[WO90] objects alone give the simulation's problems, less those that need the runtime", () => {
  expect(lab.ids().toSorted()).toEqual([
    'hpa-no-metrics-server',
    'image-not-found',
    'target-port-closed',
  ]);
  // A failed pull is quoted, not looked up in the catalogue.
  const fromApi = lab.findings().filter((f) => f.id !== 'target-port-closed');
  expect(Diagnosis.of(api).findings()).toEqual(
    fromApi.map((f) => (f.id === 'image-not-found' ? { ...f, says: expect.anything() } : f)),
  );
});

it.each(WATCHED.map(({ kind }) => kind))(
  'finds no further problem when it may not read a %s',
  (kind) => {
    const found = (source: Source) =>
      new Diagnosis(source).findings().map((f) => `${f.id} ${f.object}`);
    expect(found(simulated)).toEqual(
      expect.arrayContaining(found(new MemorySource(simulated, [kind]))),
    );
  },
);

it('[WO90] objects alone give the application, without sockets, controllers and observed calls', () => {
  const facts = (source: Source) => applicationAnswer(source, {}).facts!;
  // The API has creation times in whole seconds, so objects of one second may have another order.
  const without = (source: Source): unknown =>
    JSON.parse(JSON.stringify(facts(source).namespaces), (key, value: unknown) => {
      if (['sockets', 'controller', 'unknownKinds'].includes(key)) return undefined;
      return Array.isArray(value) ? value.map((item) => JSON.stringify(item)).toSorted() : value;
    });
  const shop = facts(api).namespaces.find((n) => n.name === 'bookshop')!;
  expect(shop.workloads.map((w) => w.key)).toContain(CATALOG);
  expect(shop.workloads.flatMap((w) => w.pods.flatMap((pod) => pod.sockets))).toEqual([]);
  expect(without(api)).toEqual(without(simulated));
  const named = facts(simulated).calls.filter((call) => call.namedIn !== '');
  expect(named).not.toEqual([]);
  expect(new Set(facts(api).calls)).toEqual(
    new Set(named.map((call) => ({ ...call, first: 0, last: 0 }))),
  );
});

it.each<[string, (source: Source) => unknown]>([
  ['rollouts', (source) => rollouts(source, [])[0]],
  ['summary', (source) => kindSummary(source, CATALOG)],
  ['related objects', (source) => relatedGroups(source, 'Service/bookshop/catalog')[0]],
  ['versions', (source) => objectAnswer(source, CATALOG)?.history.map((v) => v.object)],
  ['list', (source) => listPage(source, { of: 'workloads', search: '', from: 1, count: 3 })],
])('[WO90] objects alone give the same %s', (_, read) => {
  expect(read(api)).toBeDefined();
  expect(read(api)).toEqual(read(simulated));
});

it('a PodDisruptionBudget selects the Pods that its controller counts', async () => {
  const budget = (name: string, selector: string): string =>
    `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: ${name}}, spec: {minAvailable: 1, selector: ${selector}}}`;
  for (const name of ['a', 'b']) await lab.type(`kubectl run ${name} --image=nginx -l app=web`);
  await lab.apply(budget('in', '{matchExpressions: [{key: app, operator: In, values: [web]}]}'));
  await lab.apply(
    budget('tier', '{matchLabels: {app: web}, matchExpressions: [{key: tier, operator: Exists}]}'),
  );
  await lab.run(5);
  expect(await lab.type('kubectl get pdb -o jsonpath={..expectedPods}')).toBe('2 0');
  const keys = (key: string, relation: string) =>
    relatedGroups(simulated, key).find((g) => g.relation === relation)?.keys ?? [];
  expect(keys('PodDisruptionBudget/default/in', 'selects')).toEqual([
    'Pod/default/a',
    'Pod/default/b',
  ]);
  expect(keys('PodDisruptionBudget/default/tier', 'selects')).toEqual([]);
  expect(keys('Pod/default/a', 'selectedBy')).toEqual(['PodDisruptionBudget/default/in']);
});

it("a request's path and the application name the same workload for each Pod", () => {
  const directory = new Directory(lab.driver.run.cluster);
  const { namespaces } = applicationAnswer(simulated, { open: ['kube-system'] }).facts!;
  const pods = namespaces.flatMap(({ name: namespace, workloads }) =>
    workloads.flatMap((w) => w.pods.map((pod) => [`${namespace}/${pod.name}`, w.name] as const)),
  );
  // A static Pod is owned by its Node.
  expect(pods).toContainEqual(['kube-system/etcd-cp-1', 'etcd-cp-1']);
  expect(pods.map(([pod]) => [pod, directory.pod(pod)?.party.workload])).toEqual(pods);
});
