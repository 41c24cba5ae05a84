import { beforeAll, describe, expect, it } from 'vitest';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { createShell } from '../../../clients/library/createShell.ts';
import { Driver } from '../../../clients/library/Driver.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { kindSummary } from '../object/kindSummary.ts';
import type { Origin } from '../../run/Run.ts';
import { Run } from '../../run/Run.ts';
import { podInside } from './podInside.ts';

const FILES = `
apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { PASSWORD: hunter2 }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: app, labels: { app: app } }
spec:
  initContainers:
    - name: prepare
      image: busybox:1.37
      command: [sh, -c, 'echo hello > /cache/a']
      volumeMounts: [{ name: cache, mountPath: /cache }, { name: login, mountPath: /login }]
    - { name: helper, image: 'busybox:1.37', restartPolicy: Always, command: [sleep, 1d] }
  containers:
    - name: web
      image: nginx:1.27
      readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 2 }
      livenessProbe: { exec: { command: [test, '!', -e, /tmp/sick] }, periodSeconds: 5 }
      volumeMounts: [{ name: cache, mountPath: /cache }, { name: data, mountPath: /data }]
  volumes:
    - { name: cache, emptyDir: {} }
    - { name: login, secret: { secretName: login } }
    - { name: data, persistentVolumeClaim: { claimName: data } }
---
apiVersion: v1
kind: Service
metadata: { name: app }
spec: { selector: { app: app }, ports: [{ port: 8080, targetPort: 80 }] }
`;

function world(driver: Driver) {
  const { run } = driver;
  const shell = createShell(driver);
  const io = { out: () => undefined, err: () => undefined, clear: () => undefined };
  const pod = (name = 'app') => podInside(run, { key: `Pod/default/${name}` })!;
  const wait = (seconds: number) => driver.sleep(seconds * 1e6);
  return {
    run,
    pod,
    wait,
    web: () => pod().containers[2]!,
    summary: (kind: string, name: string) =>
      kindSummary(sourceOf(run.cluster), `${kind}/default/${name}`),
    sh: (line: string) => shell.run(line, io, new AbortController().signal),
    async apply(text: string, seconds: number) {
      const results = await applyText(text, driver, { namespace: 'default' });
      expect(results.filter((r) => r.verb === 'failed')).toEqual([]);
      await wait(seconds);
    },
  };
}

let booted: Run;
let origin: Origin;
const fresh = () => world(new Driver(new Run(booted.cluster.config, origin)));
const marks = (results: readonly boolean[]) => results.map((ok) => (ok ? '.' : 'x')).join('');

beforeAll(async () => {
  const w = world(bootDriver({ nodes: 1, controlPlanes: 1 }));
  await w.apply(FILES, 60);
  booted = w.run;
  origin = { cluster: booted.cluster.save(), commands: [] };
});

describe('the inside of a Pod', () => {
  it('has the memory usage and limit, and says that a leak was OOMKilled', async () => {
    const w = fresh();
    await w.sh('image set acme/leak:1 memory=10Mi grow=2Mi/s');
    const container = `{name: a, image: 'acme/leak:1', resources: {limits: {memory: 128Mi}}}`;
    await w.apply(
      `apiVersion: v1\nkind: Pod\nmetadata: {name: leak}\nspec: {containers: [${container}]}`,
      30,
    );
    const leak = () => w.pod('leak').containers[0]!;
    expect(leak()).toMatchObject({ wasOomKilled: false, memory: { limit: '128Mi' } });
    const before = leak().memory!.bytes!;
    await w.wait(10);
    expect((leak().memory!.bytes! - before) / 2 ** 20).toBeCloseTo(20, 0);
    await w.wait(50);
    expect(leak()).toMatchObject({ status: 'Running', restarts: 1, wasOomKilled: true });
    expect(w.web().memory).toBeUndefined();
  });

  it('has its containers in starting order, and counts a sidecar as kubectl does', async () => {
    const w = fresh();
    await w.sh('kubectl debug app --image=busybox:1.37 -c look -- sleep 1d');
    await w.wait(10);
    const { containers, status, ready, wanted } = w.pod();
    expect(containers.map((c) => `${c.role} ${c.name} ${c.status}`)).toEqual([
      'init prepare Completed',
      'sidecar helper Running',
      'main web Running',
      'ephemeral look Running',
    ]);
    expect([status, ready, wanted]).toEqual(['Running', 2, 2]);
    expect(w.web().sockets).toEqual([{ port: 80, loopback: false }]);
  });

  it('names the files of its volumes, and neither the value of a Secret nor its size', () => {
    const pod = fresh().pod();
    expect(pod.volumes.map((v) => [v.kind, v.outlivesPod, v.files.first])).toEqual([
      ['emptyDir', false, [{ path: 'a', bytes: 6 }]],
      ['Secret', true, [{ path: 'PASSWORD', bytes: undefined }]],
      ['PVC', true, []],
    ]);
    expect(JSON.stringify(pod)).not.toMatch(/hunter2|aHVudGVyMg/);
  });

  it('shows the probes that ended a container, and the file that it lost', async () => {
    const w = fresh();
    await w.wait(30);
    await w.sh('kubectl exec app -c web -- touch /tmp/sick /data/b');
    expect(w.web().files.first.map((f) => f.path)).toContain('/tmp/sick');
    await w.wait(35);
    const { probes, endedBy, lost, restarts } = w.web();
    expect(marks(probes[1]!.results)).toMatch(/^(?=.{12}$)\.+xxx\.+$/);
    expect([restarts, endedBy]).toEqual([1, { type: 'liveness', failures: 3 }]);
    expect(lost.first.map((f) => f.path)).toEqual(['/tmp/sick']);
    expect(w.pod().volumes[2]!.files.first).toEqual([{ path: 'b', bytes: 0 }]);
  });

  it('has the same results after a seek, also when the trace has dropped them', async () => {
    const w = fresh();
    await w.wait(30);
    await w.sh('kubectl exec app -c web -- touch /tmp/sick');
    await w.wait(35);
    const { sim } = w.run.cluster;
    const [at, then] = [sim.now, w.web().probes];
    w.run.keep();
    await w.wait(70);
    expect(marks(w.web().probes[1]!.results)).toBe('............');
    const { caused, background } = sim.trace.marks();
    sim.trace.rewind({ caused, background: background + 1e6 });
    w.run.seek(at, undefined);
    expect(sim.trace.oldestBackground()).toBeUndefined();
    expect(w.web().probes).toEqual(then);
  });

  it('is there for a Pod without a node, and gone with the Pod', async () => {
    const w = fresh();
    await w.sh('kubectl cordon worker-1; kubectl run late --image=nginx:1.27');
    const { node, containers } = w.pod('late');
    expect([node, containers[0]!.status, containers[0]!.hasRun]).toEqual(['', 'Waiting', false]);
    await w.sh('kubectl delete pod late');
    expect(w.pod('late')).toBeUndefined();
  });
});

describe("the inspector's summary", () => {
  it("has a Service's selector, matches and ports, and an Ingress's missing backend", async () => {
    const w = fresh();
    await w.sh("kubectl create ingress shop --rule='a.example.com/x*=ap:80'");
    expect(w.summary('Service', 'app')).toMatchObject({
      service: {
        selector: ['app=app'],
        endpoints: [{ pod: 'Pod/default/app', ready: true }],
        ports: [{ port: 8080, targetPort: '80' }],
      },
    });
    expect(w.summary('Ingress', 'shop')).toMatchObject({ missing: ['Service/default/ap'] });
  });

  it('has the keys and users of a Secret and a claim', () => {
    const w = fresh();
    const user = { workload: 'Pod/default/app', how: 'files', path: '/login' };
    expect(w.summary('Secret', 'login')).toEqual({
      of: 'shelf',
      keys: ['PASSWORD'],
      users: [user],
    });
    expect(w.summary('PersistentVolumeClaim', 'data')).toMatchObject({
      users: [{ path: '/data' }],
    });
  });

  it('distinguishes a direction that a policy closes from one that it leaves open', async () => {
    const w = fresh();
    const policy = `{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: deny }, spec: {} }`;
    await w.apply(policy, 0);
    expect(w.summary('NetworkPolicy', 'deny')).toEqual({
      of: 'policy',
      selector: '',
      workloads: ['Pod/default/app'],
      ingress: [],
      egress: undefined,
    });
  });

  it('has old and new Pods in a rollout', async () => {
    const w = fresh();
    await w.sh('kubectl create deployment web --image=nginx:1.27 --replicas=2');
    await w.wait(10);
    await w.sh('kubectl set image deployment/web nginx=nginx:1.277');
    await w.wait(5);
    expect(w.summary('Deployment', 'web')).toMatchObject({
      containers: [{ image: 'nginx:1.277' }],
      versions: [
        { version: '1.277', updated: true, pods: 1, ready: 0 },
        { version: '1.27', updated: false, pods: 2, ready: 2 },
      ],
    });
  });
});
