import { beforeAll, describe, expect, it } from 'vitest';
import { lookupIn } from '../../../engine/runtime/calls/ObjectLookup.ts';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { createShell } from '../../../clients/library/createShell.ts';
import { Driver } from '../../../clients/library/Driver.ts';
import SHOP from '../../../course/scenarios/templates/shop.yaml?raw';
import { ownApp } from '../../../tooling/testing/ownApp.ts';
import { DEFINE_GREETING } from '../../../tooling/testing/greeterExample.ts';
import { EtcdSource } from '../../simulated/EtcdSource.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Origin } from '../../run/Run.ts';
import { Run } from '../../run/Run.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { applicationAnswer } from './applicationAnswer.ts';
import { CallLog } from '../../simulated/CallLog.ts';
import { namedHosts } from '../../../engine/runtime/calls/namedHosts.ts';
import { calledServices } from './calledServices.ts';

function world(driver: Driver) {
  const { run } = driver;
  const shell = createShell(driver);
  const io = { out: () => undefined, err: () => undefined, clear: () => undefined };
  const facts = (open: string[] = []) => applicationAnswer(sourceOf(run.cluster), { open }).facts!;
  const wait = (seconds: number) => driver.sleep(seconds * 1e6);
  return {
    run,
    facts,
    wait,
    namespace: (name = 'bookshop') => facts().namespaces.find((n) => n.name === name)!,
    sh: (line: string) => shell.run(line, io, new AbortController().signal),
    async apply(text: string, seconds = 20) {
      const results = await applyText(text, driver, { namespace: 'default' });
      expect(results.filter((r) => r.verb === 'failed')).toEqual([]);
      await wait(seconds);
    },
  };
}

let booted: Run;
let origin: Origin;
const shop = () => world(new Driver(new Run(booted.cluster.config, origin)));
const IN_WEB = 'kubectl -n bookshop exec deploy/web --';

beforeAll(async () => {
  const w = world(bootDriver({ nodes: 2, controlPlanes: 1 }));
  await w.sh('minikube addons enable ingress');
  await w.apply(SHOP, 40);
  booted = w.run;
  origin = { cluster: booted.cluster.save(), commands: [] };
});

const POD = `{metadata: {labels: {app: NAME}}, spec: {containers: [{name: c, image: 'nginx:1.27'}]}}`;
const JOB = `{template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [echo]}]}}}`;
const object = (type: string, name: string, rest: string): string => {
  const [kind, version = 'v1'] = type.split(' ');
  return `---\n{apiVersion: ${version}, kind: ${kind}, metadata: {name: ${name}}, ${rest}}\n`;
};
const workload = (type: string, name: string, more = ''): string => {
  const selector = type.includes(' ') ? `selector: {matchLabels: {app: ${name}}},` : '';
  return object(type, name, `spec: {${selector} ${more} template: ${POD.replace('NAME', name)}}`);
};

describe('the facts of an application', () => {
  it('has no open port while a program starts or drains', async () => {
    const w = shop();
    const pod = () => w.namespace('default').workloads[0]!.pods[0]!;
    await w.sh(
      'kubectl run slow --image=nginx --annotations="kubarium/stand-in=start=20s delay=20s"',
    );
    await w.wait(15);
    expect(pod()).toMatchObject({ status: 'Running', sockets: [] });
    await w.wait(20);
    expect(pod().sockets).toEqual([{ port: 80, loopback: false }]);
    await w.sh('kubectl exec slow -- curl -m 1 localhost; kubectl delete pod slow --wait=false');
    await w.wait(5);
    expect(pod()).toMatchObject({ status: 'Terminating', sockets: [] });
  });

  it('[WA1] has the shop in the order of its file', () => {
    const { namespace, facts } = shop();
    const { entrances, services, workloads, shelf } = namespace();
    const [web, catalog] = workloads;
    expect(entrances).toMatchObject([
      {
        controller: 'ingress-nginx-controller',
        routes: [{ host: 'books.example.com', service: 'Service/bookshop/web', port: '80' }],
      },
    ]);
    expect(services[0]).toMatchObject({
      workloads: [web!.key],
      endpoints: web!.pods.map((p) => ({ pod: p.key, ready: true, ports: [80] })),
    });
    expect(workloads.map((w) => `${w.name} ${w.ready} ${w.pods[0]!.sockets[0]!.port}`)).toEqual([
      'web 2 80',
      'catalog 2 5678',
      'stock 1 6379',
    ]);
    expect(catalog).toMatchObject({
      uses: [{ object: 'ConfigMap/bookshop/settings', how: 'env' }, { how: 'env' }],
      gauge: { metric: 'CPU', current: '', target: '50%' },
      ingress: { rules: [{ peers: [{ workloads: [web!.key], text: 'app=web' }] }] },
    });
    expect(shelf.map((s) => s.name)).toEqual(['settings', 'stock-login', 'stock-data']);
    expect(facts().calls.map((c) => `${c.service} ${c.namedIn} ${c.first}`)).toEqual([
      'Service/bookshop/catalog site.conf 0',
      'Service/bookshop/stock STOCK_HOST 0',
    ]);
    expect(JSON.stringify(facts())).not.toMatch(/not-a-real-one|bm90LWEt/);
  });

  it('[WA2] folds system Namespaces until they are asked for, and leaves out empty ones', () => {
    const { facts } = shop();
    const complete = (open: string[]) => facts(open).namespaces.map((n) => [n.name, n.complete]);
    expect(complete([])).toEqual([
      ['kube-system', false],
      ['ingress-nginx', false],
      ['bookshop', true],
    ]);
    expect(complete(['kube-system'])[0]).toEqual(['kube-system', true]);
  });

  it('[WA2] names the owner of a workload, and counts that workload in a folded Namespace', async () => {
    const w = shop();
    await w.sh(`${DEFINE_GREETING}; kubectl apply -f greeting.yaml
kubectl get greeting hello -o json | jq -f deployment.jq | kubectl apply -f -; sleep 1`);
    expect(w.namespace('default').workloads).toMatchObject([{ owner: 'Greeting hello' }]);
    const large = Object.defineProperty(new EtcdSource(w.run.cluster), 'isLarge', { value: true });
    const { namespaces } = applicationAnswer(large, {}).facts!;
    expect(namespaces.find(({ name }) => name === 'default')).toMatchObject({
      complete: false,
      names: ['hello'],
    });
  });

  it('[WA3] sends nothing while nothing changes', async () => {
    const { run, wait } = shop();
    const { version } = applicationAnswer(sourceOf(run.cluster), {});
    await wait(20);
    expect(applicationAnswer(sourceOf(run.cluster), { known: version })).toEqual({ version });
  });

  it('[WA3] sends only the calls when nothing else has changed', async () => {
    const { run, sh, facts } = shop();
    const { version: known } = applicationAnswer(sourceOf(run.cluster), {});
    await sh(`${IN_WEB} curl localhost/books/`);
    const { version, ...sent } = applicationAnswer(sourceOf(run.cluster), { known });
    expect(sent).toEqual({ calls: facts().calls });
    expect(
      applicationAnswer(sourceOf(run.cluster), { known: version, open: ['kube-system'] }).facts,
    ).toBeDefined();
  });

  it('has no call for an address that only a browser gets', async () => {
    const { apply, facts } = shop();
    await apply(
      ownApp({
        api: {},
        front: { env: { REACT_APP_API_URL: 'http://api:8080' } },
        back: { env: { API_URL: 'http://api:8080' } },
      }),
    );
    const toApi = facts().calls.filter(({ service }) => service.endsWith('/api'));
    expect(toApi.map(({ namedIn }) => namedIn)).toEqual(['API_URL']);
  });

  it('[WA1] has every kind of workload and Service', async () => {
    const { apply, namespace } = shop();
    const claim = `{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
    const service = (name: string, spec: string) =>
      object('Service', name, `spec: {ports: [{port: 80}], ${spec}}`);
    await apply(
      [
        workload('StatefulSet apps/v1', 'db', `serviceName: db, volumeClaimTemplates: [${claim}],`),
        workload('DaemonSet apps/v1', 'agent'),
        workload('ReplicaSet apps/v1', 'set'),
        workload('ReplicationController', 'old'),
        object('Job batch/v1', 'once', `spec: ${JOB}`),
        object(
          'CronJob batch/v1',
          'often',
          `spec: {schedule: '* * * * *', jobTemplate: {spec: ${JOB}}}`,
        ),
        object('Pod', 'bare', `spec: {containers: [{name: c, image: 'nginx:1.27'}]}`),
        service('db', 'clusterIP: None, selector: {app: db}'),
        service('port', 'type: NodePort, selector: {app: set}'),
        service('far', 'type: ExternalName, externalName: example.com'),
      ].join(''),
      90,
    );
    const { workloads, services } = namespace('default');
    expect(workloads.map((w) => `${w.kind} ${w.ready}/${w.wanted} ${w.pods.length > 0}`)).toEqual([
      'StatefulSet 1/1 true',
      'DaemonSet 2/2 true',
      'ReplicaSet 1/1 true',
      'ReplicationController 1/1 true',
      'Job 1/1 true',
      'CronJob 0/0 true',
      'Pod 1/1 true',
    ]);
    expect(workloads[0]!.pods[0]).toMatchObject({
      updated: true,
      claims: ['PersistentVolumeClaim/default/data-db-0'],
    });
    expect(services).toMatchObject([
      { type: 'Headless', endpoints: [{ pod: 'Pod/default/db-0', ready: true }] },
      { type: 'NodePort', outside: [expect.stringMatching(/:3\d{4}$/)] },
      { type: 'ExternalName', elsewhere: ['example.com'] },
    ]);
  });

  it('knows that a deleted claim is terminating while a Pod uses it', async () => {
    const w = shop();
    const claim = `{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
    await w.apply(workload('StatefulSet apps/v1', 'db', `volumeClaimTemplates: [${claim}],`));
    expect(w.namespace('default').shelf[0]).not.toHaveProperty('isTerminating');
    await w.sh('kubectl delete pvc data-db-0 --wait=false');
    expect(w.namespace('default').shelf).toMatchObject([{ phase: 'Bound', isTerminating: true }]);
  });

  it('gives the Pods of a rollout their versions, and those of a deleted Deployment their card', async () => {
    const { sh, wait, namespace } = shop();
    const web = () => namespace().workloads.find((w) => w.name === 'web');
    await sh('kubectl -n bookshop set image deploy/web nginx=nginx:1.277');
    await wait(3);
    const versions = web()!.pods.map((p) => `${p.version} ${p.updated}`);
    expect(versions).toEqual(['1.27 false', '1.27 false', '1.277 true']);
    await sh('kubectl -n bookshop delete deploy/web --wait=false');
    await wait(0.2);
    expect(web()).toMatchObject({ kind: 'Deployment', wanted: 0 });
  });

  it('[WA5] finds the field that names a host, also without a Service', () => {
    const { objects } = ClusterIndex.of(sourceOf(shop().run.cluster));
    const env = [
      { name: 'DB_HOST', value: 'db' },
      { name: 'DB_PORT', value: '5432' },
      { name: 'SHOP', value: 'http://web.bookshop.svc/' },
      { name: 'DOCS', value: 'https://example.com/' },
    ];
    expect(
      namedHosts(lookupIn(objects), 'default', { spec: { containers: [{ name: 'c', env }] } }),
    ).toMatchObject([
      { host: 'db', port: 5432, service: '', field: ['containers', 0, 'env', 0, 'value'] },
      { where: 'SHOP', port: 80, service: 'Service/bookshop/web' },
    ]);
  });
});

describe('observed calls', () => {
  it('[WA4] records the end of each connection and lookup', async () => {
    const { sh, run, apply, wait } = shop();
    const curl = (host: string) => sh(`${IN_WEB} curl -m 2 ${host}`);
    const latest = (): string[] => {
      const serviceOf = calledServices(ClusterIndex.of(sourceOf(run.cluster)).objects);
      const calls = CallLog.of(run.cluster).all();
      return calls
        .filter((c) => c.latest && c.end !== 'resolved' && c.workload.endsWith('/web'))
        .sort((a, b) => a.last - b.last)
        .map((c) => `${serviceOf(c).split('/')[2] ?? c.host}:${c.port} ${c.end}`);
    };
    await sh('kubectl -n bookshop create service clusterip none --tcp=80');
    await sh('kubectl -n bookshop expose deploy/stock --name=deaf --port=81');
    await wait(3);
    for (const host of ['catalog:5678', 'catalog:80', 'none', 'deaf:81', 'db']) await curl(host);
    expect(latest()).toEqual([
      'catalog:5678 accepted',
      'catalog:80 lost',
      'none:80 rejected',
      'deaf:81 refused',
      'db:0 unresolved',
    ]);
    await sh('kubectl -n bookshop patch netpol only-web -p \'{"spec":{"ingress":[]}}\'');
    await wait(3);
    await curl('catalog:5678');
    expect(latest().at(-1)).toBe('catalog:5678 ingress');
    const closed = object(
      'NetworkPolicy networking.k8s.io/v1',
      'closed, namespace: bookshop',
      'spec: {policyTypes: [Egress]}',
    );
    await apply(closed, 3);
    await curl('localhost/books/');
    await curl('stock');
    expect(latest().slice(-2).sort()).toEqual(['catalog:5678 egress', 'stock:0 dns dropped']);
  });

  it('[WA6] knows that a policy would drop a call before one is sent', async () => {
    const { sh, apply, facts, wait, namespace } = shop();
    const drops = () => facts().calls.map((c) => c.dropped);
    expect(drops()).toEqual([undefined, undefined]);
    const from = '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"x"}}}]}]}}';
    await sh(`kubectl -n bookshop patch netpol only-web --type=merge -p '${from}'`);
    expect(namespace().workloads[1]!.ingress?.rules[0]?.peers).toMatchObject([{ unmatched: true }]);
    await wait(3);
    expect(drops()).toEqual(['ingress', undefined]);
    const noDns = 'spec: {policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]}';
    await apply(object('NetworkPolicy networking.k8s.io/v1', 'own, namespace: bookshop', noDns), 3);
    expect(drops()).toEqual(['egress', 'egress']);
  });

  it('[WA4] makes a wire solid, and follows a seek in both directions', async () => {
    const { sh, run, facts, wait } = shop();
    const start = run.cluster.sim.now;
    await sh(`${IN_WEB} curl localhost/books/`);
    const { calls } = facts();
    expect(calls[0]!.first).toBeGreaterThan(start);
    await wait(1);
    const end = run.cluster.sim.now;
    run.seek(start, undefined);
    expect(facts().calls[0]!.first).toBe(0);
    while (run.step(end));
    expect(facts().calls).toEqual(calls);
    run.seek(end, undefined);
    expect(facts().calls).toEqual(calls);
  });

  it('keeps the calls in the record of a run, from which a stored cluster is opened', async () => {
    const { sh, run, facts } = shop();
    await sh(`${IN_WEB} curl localhost/books/`);
    const { calls } = facts();
    const opened = Run.from(structuredClone(run.record(() => false)));
    expect(calls[0]!.first).toBeGreaterThan(0);
    expect(world(new Driver(opened)).facts().calls).toEqual(calls);
  });

  it('has the time of the last call, and does not count a repeated one as a change', async () => {
    const { sh, run, facts, wait } = shop();
    const curl = () => sh(`${IN_WEB} curl localhost/books/`);
    await curl();
    const { changes } = CallLog.of(run.cluster);
    const [before] = facts().calls;
    await wait(2);
    await curl();
    const [after] = facts().calls;
    expect(after!.first).toBe(before!.first);
    expect(after!.last - before!.last).toBeGreaterThan(2e6);
    expect(CallLog.of(run.cluster).changes).toBe(changes);
  });
});
