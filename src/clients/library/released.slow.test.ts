import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { TerminalLab } from '../../tooling/testing/TerminalLab.ts';
import { Run } from '../../worker/run/Run.ts';
import { decodeSnapshot } from '../../worker/run/snapshot.ts';
import { createCluster } from './library.ts';
import { releasedSample } from '../../tooling/testing/releasedSample.ts';
import { readLesson } from '../../course/lessons/readLesson.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';

const SNAPSHOT = new URL('../../../e2e/recordings/released/e13d8b0b.snapshot.gz', import.meta.url);

function labOn(release: string): TerminalLab {
  const lab = new TerminalLab();
  const stored = decodeSnapshot(releasedSample(`${release}.snapshot.gz`));
  lab.driver.replace(new Run(stored.config, stored));
  return lab;
}

it('opens a released kubarium-2 snapshot with its volumes, schemas and controllers', async () => {
  const cluster = await createCluster({ controlPlanes: 1 });
  await cluster.restore(gunzipSync(readFileSync(SNAPSHOT)));
  const output = async (line: string): Promise<string> => {
    const { stdout, stderr } = await cluster.kubectl(line);
    return stdout + stderr;
  };
  expect(await output('get sts db')).toContain('2/2');
  expect(await output('get widget w1 -o jsonpath={.spec}')).toContain('"note":"파랑","size":7');
  const patch = `patch widget w1 --type=merge -p '{"spec":{"size":10}}'`;
  expect(await output(patch)).toContain('less than or equal to 9');
  await output('delete pod db-1');
  await output(
    'run load --image=busybox:1.28 -- sh -c "while sleep 0.01; do wget -qO- php-apache; done"',
  );
  await cluster.advance('100s');
  expect(await output('exec counter -- wget -qO- db-1.db')).toBe('kept-on-db-1\n');
  expect(await output('get hpa php-apache -o jsonpath={.status.desiredReplicas}')).toMatch(
    /^[3-6]$/,
  );
  expect(await output('get pod counter --no-headers')).toMatch(/Running +0 /);
});

it('opens a snapshot of 1.0.0, whose stand-in goes on calling its database', async () => {
  const cluster = await createCluster({ controlPlanes: 1 });
  await cluster.restore(gunzipSync(readFileSync(new URL('1.0.0.snapshot.gz', SNAPSHOT))));
  const call = () => cluster.kubectl('exec client -- wget -qO- api:8000');
  expect((await cluster.kubectl('get cm note -o jsonpath={.data.text}')).stdout).toBe('안녕');
  expect((await call()).exitCode).toBe(0);
  await cluster.kubectl('scale deployment db --replicas=0');
  await cluster.advance('20s');
  expect((await call()).stderr).toContain('502 Bad Gateway');
});

it('opens a snapshot of 1.1.0 with its custom nodes and its stuck rollout', async () => {
  const cluster = await createCluster({ controlPlanes: 1 });
  await cluster.restore(gunzipSync(readFileSync(new URL('1.1.0.snapshot.gz', SNAPSHOT))));
  const output = async (line: string) => (await cluster.kubectl(line)).stdout;
  expect(await output('describe node big')).toMatch(/disktype=ssd[^]*gpu=true:NoSchedule/);
  expect(await output('get node big -o jsonpath={.status.capacity.cpu}')).toBe('8');
  expect(await output('get pods')).toContain('ImagePull');
  await output('rollout undo deployment web');
  await cluster.advance('60s');
  expect(await output('get pods')).not.toContain('ImagePull');
  expect(await output('exec client -- wget -qO- web')).toContain('Welcome to nginx');
});

it('finishes the requests and deletions that were under way in a snapshot of 1.1.0', async () => {
  const lab = labOn('1.1.0-shop');
  await lab.run('sleep 60');
  for (const client of ['to-echo', 'to-ingress'])
    expect(await lab.run(`kubectl logs ${client}`), client).toMatch(/^(200\n){15,}$/);
  // Its CPU limit now makes the readiness probe of `php` time out.
  expect(await lab.run('kubectl logs to-php')).toMatch(/^(200\n)+(000\n)+/);
  expect(await lab.run('kubectl describe pod php')).toMatch(/Readiness probe failed: .*deadline/);
  for (const load of ['load', 'slow-load'])
    expect(await lab.run(`kubectl logs ${load}`)).toMatch(/Code 200 : \d+ \(100.0 %\)/);
  const others = "kubectl get pods --no-headers | grep -vE '1/1 +Running +0 ' | cut -d' ' -f1";
  expect(await lab.run(others)).toBe('load\nphp\nslow-load\n');
  expect(await lab.run('kubectl exec php -- cat /sys/fs/cgroup/cpu.stat')).toMatch(
    /nr_throttled [1-9]/,
  );
});

it('opens a snapshot of 1.2.0 with its described images, and finishes a slow start', async () => {
  const lab = labOn('1.2.0');
  const request = 'kubectl exec client -- wget -qO- slow';
  expect(await lab.run('image ls')).toMatch(/shop\/web:v2 +exit=3/);
  expect(await lab.run(request)).toContain('Connection refused');
  await lab.run('kubectl rollout undo deployment web; sleep 30');
  expect(await lab.run(request)).toContain('Started');
  expect(await lab.run('kubectl logs client')).toMatch(/^(Hello from v1\n?){20,}$/);
});

it('opens a snapshot of 1.3.0 with its cloud disks, database logins and Helm release', async () => {
  const lab = labOn('1.3.0');
  await lab.run('sleep 15');
  expect(await lab.run('kubectl describe pod waiter')).toMatch(/Pending[^]*Multi-Attach error/);
  expect(await lab.run('helm history web')).toMatch(/nginx-1.0.0[^]*deployed\s+nginx-1.1.0/);
  // The restarted database must keep the password that is on its disk.
  await lab.run('kubectl set env statefulset/db POSTGRES_PASSWORD=second');
  await lab.run('helm rollback web 1; kubectl delete pod holder; sleep 90');
  expect(await lab.run('kubectl exec db-0 -- printenv POSTGRES_PASSWORD')).toBe('second\n');
  expect(await lab.run('kubectl exec client -- wget -qO- right')).toContain('connected');
  expect(await lab.run('kubectl exec client -- wget -qO- wrong')).toContain('500 Internal');
  expect(await lab.run('kubectl exec waiter -- cat /data/note')).toBe('안녕\n');
  expect(await lab.run('kubectl get deployment web-nginx')).toContain('1/1');
  // This expansion was under way.
  expect(await lab.run('kubectl get pvc db -o jsonpath={.status.capacity.storage}')).toBe('2Gi');
});

it('[KU182] keeps the databases of 1.3.0 running, and their files when the Pods are replaced', async () => {
  const lab = labOn('1.3.0-databases');
  const marks = `for d in parent disk stopped; do kubectl exec deploy/$d -- cat /var/lib/postgresql/data/mark; done
kubectl exec deploy/twins -- cat /var/lib/mysql/mark`;
  await lab.run('kubectl scale deployment stopped --replicas=1; sleep 120');
  expect(await lab.run('kubectl get pods --no-headers')).toMatch(/^(.* 1\/1 +Running +0 .*\n){5}$/);
  expect(await lab.run(marks)).toBe('kept\n'.repeat(4));
  await lab.run('kubectl delete pods --all; sleep 40');
  expect(await lab.run(marks)).toBe('kept\n'.repeat(4));
  expect(await lab.run('kubectl logs deploy/parent')).toContain('Skipping initialization');
  expect(await lab.run('kubectl exec deploy/disk -- ls /var/lib/postgresql/data')).not.toContain(
    'lost',
  );
});

it('opens a snapshot of 1.4.0 with the shop, its cart and the blog', async () => {
  const lab = labOn('1.4.0');
  const get = (url: string) => lab.run(`kubectl exec client -- curl -sL ${url}`);
  expect(await get('web/cache/cart')).toBe('책');
  expect(await get('blog')).toContain('Install WordPress');
  await lab.run('kubectl delete pod -l app=cart; sleep 30');
  expect(await get('web/cache/cart')).toBe('책');
});

it('opens a snapshot of 1.5.0, whose controller still watches and whose webhook is still called', async () => {
  const lab = labOn('1.5.0');
  const logs = await lab.run('kubectl logs deploy/greeter');
  // A new watch would list the Greeting again.
  expect(await lab.run('sleep 10; kubectl logs deploy/greeter')).toBe(logs);
  await lab.run(`kubectl patch greeting hello --type=merge -p '{"spec":{"replicas":3}}'; sleep 10`);
  expect(await lab.run('kubectl get greeting hello -o jsonpath={.status.ready}')).toBe('3');
  expect(await lab.run('kubectl get pods -l greeting,added-label=yes -o name | wc -l')).toBe('3\n');
});

it('opens a snapshot of 1.5.1, whose webhook has no replicas and still refuses', async () => {
  const lab = labOn('1.5.1');
  expect(await lab.run('kubectl run a --image=nginx')).toContain('failed calling webhook');
  expect(await lab.run('kubectl exec client -- wget -qO- web')).toContain('Welcome to nginx');
});

it.each([
  '14ba4a1',
  '14ba4a1-scripts',
  'e13d8b0b',
  'b1485f92',
  '1.0.0',
  '1.1.0',
  '1.1.0-shop',
  '1.2.0',
  '1.3.0',
  '1.4.0',
  '1.4.1',
  '1.5.0',
  '1.5.1',
])('runs the containers in the snapshot %s on, and stops them, without an error', async (name) => {
  const lab = labOn(name);
  const { sim } = lab.driver.run.cluster;
  sim.runUntil(sim.now + 20e6);
  expect(sim.faults).toEqual([]);
  await lab.run('kubectl delete pods --all --wait=false');
  sim.runUntil(sim.now + 40e6);
  expect(sim.faults).toEqual([]);
});

it('accepts the solutions of a lesson that was written for 1.1.0', async () => {
  const read = readLesson(String(releasedSample('1.1.0-shop.lesson.yaml')));
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  for (const [index, { solution }] of read.value.tasks.entries()) {
    const attempt = await new LessonWorld().open(read.value, index);
    expect((await attempt.check()).phase).not.toBe('done');
    await attempt.solve(solution);
    expect((await attempt.fastForward()).phase).toBe('done');
  }
});

it('gives a script the output that it had with 1.1.0', async () => {
  const { script } = (await import(new URL('1.1.0-shop.script.mjs', SNAPSHOT).href)) as {
    script: (create: typeof createCluster) => Promise<string>;
  };
  expect(await script(createCluster)).toBe(String(releasedSample('1.1.0-shop.script.txt')));
});

it.each(['14ba4a1', 'e13d8b0b'])(
  '[BO4] gives the nodes of release %s their files',
  async (name) => {
    const lab = labOn(name);
    const files = '/var/lib/kubelet/config.yaml /usr/lib/systemd/system/kubelet.service.d/*';
    expect(await lab.run(`ssh worker-1 'cat ${files} /etc/kubernetes/kubelet.conf'`)).toMatch(
      /healthzPort: 10248[^]*KUBELET_EXTRA_ARGS[^]*system:node:worker-1/,
    );
  },
);

/** `~/.kube/config` as the releases up to b1485f92 wrote it, after `kubectl config` has added a context. */
const OLD_KUBECONFIG = `apiVersion: v1
clusters:
- cluster:
    server: https://10.0.0.10:6443
  name: lab
contexts:
- context: {cluster: lab, namespace: default, user: kubernetes-admin}
  name: lab
- context: {cluster: lab, namespace: kube-public, user: robot}
  name: robot
current-context: lab
kind: Config
users:
- name: kubernetes-admin
  user: {}
- name: robot
  user: {token: TOKEN}
`;

it.each(['14ba4a1', 'e13d8b0b', 'b1485f92'])(
  '[KC16] gives release %s the one authority, and reads its kubeconfigs',
  async (name) => {
    const lab = labOn(name);
    const published = String.raw`kubectl get cm kube-root-ca.crt -o jsonpath='{.data.ca\.crt}'`;
    expect(await lab.run(published)).toBe(await lab.run('ssh cp-1 cat /etc/kubernetes/pki/ca.crt'));
    await lab.run(`echo '${OLD_KUBECONFIG}' | sed s/TOKEN/$(kubectl create token default)/ > old`);
    const user = 'auth whoami -o jsonpath={.status.userInfo.username}';
    expect(await lab.run(`kubectl --kubeconfig old ${user}`)).toBe('kubernetes-admin');
    expect(
      await lab.run(`scp old cp-1:.kube/config; ssh cp-1 kubectl --context robot ${user}`),
    ).toBe('system:serviceaccount:default:default');
    const empty = btoa('-----BEGIN CERTIFICATE-----\nS3ViYXJpdW0=\n-----END CERTIFICATE-----\n');
    await lab.run(`sed -i 's/authority-data: .*/authority-data: ${empty}/' ~/.kube/config`);
    expect(await lab.run('kubectl get ns default -o name')).toBe('namespace/default\n');
    const back =
      'scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config; kubectl get ns default -o name';
    expect(await lab.run(back)).toBe('namespace/default\n');
    const info = 'kubectl get cm -n kube-public cluster-info -o jsonpath={.data.kubeconfig}';
    expect(await lab.run(info)).toContain(btoa(await lab.run(published)));
  },
);
