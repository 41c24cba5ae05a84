import { beforeEach, describe, expect, it } from 'vitest';
import { bootDriver } from '../library/bootDriver.ts';
import { createShell, withTimeout } from '../library/createShell.ts';
import { QUESTIONS } from '../../worker/questions.ts';
import { Run } from '../../worker/run/Run.ts';
import { decodeSnapshot } from '../../worker/run/snapshot.ts';

const driver = bootDriver({ controlPlanes: 1, nodes: 1 });
const booted = QUESTIONS.snapshot(driver.run);
let shell = createShell(driver);

function restore(bytes: Uint8Array): void {
  const snapshot = decodeSnapshot(bytes);
  driver.replace(new Run(snapshot.config, snapshot));
  shell = createShell(driver);
}

async function run(line: string): Promise<string> {
  let output = '';
  const write = (text: string): void => void (output += text);
  const io = {
    out: write,
    err: write,
    clear: () => undefined,
    ask: () => Promise.resolve(undefined),
  };
  await withTimeout(driver, 900e6, io, (signal) => shell.run(line, io, signal));
  return output.trim();
}

const pod = (name: string) => run(`k get po ${name} --no-headers | awk '{print $2, $3, $4}'`);
const create = (spec: string) =>
  run(
    `echo '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {${spec}}}' | k create -f -; sleep 15`,
  );
const get = (path: string, format = '%{http_code}') =>
  run(`k exec a -- curl -s -w '${format}' 'localhost${path}'`);

beforeEach(() => restore(booted));

describe('the command', () => {
  it('hints at the image that was probably meant, but not for a tag that is yet to be deployed', async () => {
    await create('containers: [{name: a, image: "acme/shop:v1"}]');
    for (const option of ['exit=1', 'exit=2'])
      expect(await run(`image set shop:v1 ${option}`)).toContain('Did you mean acme/shop:v1?');
    for (const image of ['acme/shop:v2', 'docker.io/acme/shop:v1', 'cart:v1'])
      expect(await run(`image set ${image} exit=1`)).toBe(`image ${image} described`);
  });

  it('sets, lists and removes under any spelling, and a snapshot keeps the list', async () => {
    await run('image set nginx exit=1');
    expect(
      await run('image set index.docker.io/library/nginx:latest /=200:"Hi all" delay=1s'),
    ).toContain('(was: exit=1)');
    restore(QUESTIONS.snapshot(driver.run));
    expect(await run('image ls')).toBe(
      'IMAGE          DESCRIPTION\nnginx:latest   /=200:"Hi all" delay=1s',
    );
    expect(await run('image unset docker.io/nginx >/dev/null; image ls')).toBe(
      'No descriptions found.',
    );
  });

  it.each([
    ['set a:1 delay=1s exit=256', 'exit must be an exit code from 0 to 255'],
    ['set a:1 strat=1s', 'the options are start,'],
    ['set A:1 exit=1', 'not a valid image name'],
    ['set a:1', 'at least one option'],
    ['set registry.k8s.io/kube-proxy:v1.36.0 exit=1', 'a component of the cluster'],
    ['unset a:1 b:1', 'b:1 has no description'],
    ['build', 'unknown command'],
  ])('refuses "%s" and changes nothing', async (args, error) => {
    await run('image set a:1 exit=3');
    const hash = QUESTIONS.hash(driver.run);
    expect(await run(`image ${args} && echo accepted`)).toMatch(
      new RegExp(`^image: .*${error}.*$`),
    );
    expect(QUESTIONS.hash(driver.run)).toBe(hash);
  });

  it('describes at most 200 images', async () => {
    expect(
      await run('for i in $(seq 201) 200; do image set a:$i exit=1 >/dev/null || echo $i; done'),
    ).toMatch(/^image: at most 200 .*\n201$/);
  });

  it('completes verbs, images and options', async () => {
    await run('image set shop/web:v2 exit=1');
    const lines = ['image u', 'image unset ', 'image set a st', 'image set a stop=i'];
    const found = await Promise.all(lines.map(async (line) => (await shell.complete(line)).words));
    expect(found).toEqual([['unset'], ['shop/web:v2'], ['start=', 'stop='], ['stop=ignore']]);
  });

  it.each(['acme/shop:2', 'jpetazzo/color', 'jenkins/jenkins:lts'])(
    "is offered in kubectl's note on %s",
    async (image) => {
      const [, command = ''] =
        /version fail, run: (.*)/.exec(await run(`k run a --image=${image}`)) ?? [];
      await run(`sleep 30; ${command}; sleep 40`);
      expect(await pod('a')).toMatch(/^0\/1 (Error|CrashLoopBackOff)/);
    },
  );
});

describe('a bad version', () => {
  it.each(['tag=missing', 'exit=1'])(
    'with %s stalls a rollout until it is undone',
    async (word) => {
      const state = () => run(`sleep 40; k get deploy w --no-headers | awk '{print $2, $3}'`);
      await run(
        `image set dockercoins/worker:v0.3 ${word}; k create deploy w --image=dockercoins/worker:v0.1 --replicas 10; sleep 30`,
      );
      await run('k set image deploy w worker=dockercoins/worker:v0.3');
      expect(await state()).toBe('8/10 5');
      await run('k rollout undo deploy w');
      expect(await state()).toBe('10/10 10');
    },
  );

  it('is rolled back by Helm', async () => {
    const chart = 'c ./c --set image.repository=kiamol/ch09-vweb,image.tag';
    await run(
      `image set kiamol/ch09-vweb:v3 exit=1; helm create c; helm install ${chart}=v1 --wait`,
    );
    expect(await run(`helm upgrade ${chart}=v3 --atomic --timeout 30s`)).toContain('rolled back');
    expect(await run('k get deploy c -o wide')).toMatch(/1\/1 .*vweb:v1/);
  });

  it.each(['tag=missing', 'exit=1', 'needs=DB_URL'])(
    'recovers from %s without waiting for its back-off',
    async (word) => {
      await run(
        `image set busybox:1.36 ${word}; k run a --image=busybox:1.36 -- sleep 9999; sleep 200`,
      );
      expect(await pod('a')).toMatch(/^0\/1/);
      await run('image unset busybox:1.36; sleep 5');
      expect(await pod('a')).toMatch(/^1\/1 Running/);
    },
  );
});

describe('[KU150] saving', () => {
  it('restarts the containers of that tag, unless their annotation overrides it', async () => {
    await run(
      'k run a --image=acme/a:1 --restart=Never; k run b --image=acme/a:2; k run c --image=acme/a:1 --annotations=kubarium/stand-in=/=200:own; sleep 15',
    );
    await run('image set acme/a:1 /=500; sleep 5; image set acme/a:1 /=503; sleep 5');
    expect([await pod('a'), await pod('b'), await pod('c')]).toEqual([
      '1/1 Running 2',
      '1/1 Running 0',
      '1/1 Running 0',
    ]);
    await run('image set acme/a:1 /=503 /b=200:shared; sleep 5');
    expect(await run('k exec c -- curl -s localhost; k exec c -- curl -s localhost/b')).toBe(
      'own\nshared',
    );
  });

  it('is undone by a keyframe from a version without descriptions', async () => {
    const old = decodeSnapshot(booted).cluster;
    const { parts } = old.sim.actors[driver.run.cluster.kubectl.id]!.saved!;
    for (const state of parts) Reflect.deleteProperty(state, 'described');
    await run('image set a:1 exit=1');
    driver.run.cluster.load(old);
    expect(await run('image ls')).toBe('No descriptions found.');
  });

  it('restarts init containers and sidecars', async () => {
    await run('image set acme/init after=never');
    await create(
      'initContainers: [{name: s, image: acme/side, restartPolicy: Always}, {name: i, image: acme/init}], containers: [{name: a, image: acme/a}]',
    );
    expect(await pod('a')).toBe('1/2 Init:1/2 0');
    await run('image unset acme/init; sleep 20; image set acme/side delay=1s; sleep 5');
    expect(await pod('a')).toBe('2/2 Running 1');
  });

  it.each(['kubelet', 'containerd'])('reaches a node whose %s is stopped', async (unit) => {
    await run(
      `k run a --image=acme/a:1; sleep 15; ssh worker-1 systemctl stop ${unit}; image set acme/a:1 /=200:new; sleep 3`,
    );
    await run(`ssh worker-1 systemctl start ${unit}; sleep 100`);
    expect(await get('/')).toBe('new\n200');
  });

  it('leaves cached copies of a missing tag running, and makes an unknown tag exist', async () => {
    await run(
      'image set nginx:9.9 tag=exists; k run a --image=nginx:9.9; sleep 15; image set nginx:9.9 tag=missing',
    );
    await run(
      'k run b --image=nginx:9.9; k run c --image=nginx:9.9 --image-pull-policy=Always; sleep 8',
    );
    expect([await pod('a'), await pod('b')]).toEqual(['1/1 Running 0', '1/1 Running 0']);
    expect(await pod('c')).toContain('ImagePull');
    expect(await run('docker pull nginx:9.9')).toContain('not found');
  });
});

describe('[KU151] a described program', () => {
  it('responds by path and after its delay, and is otherwise itself', async () => {
    await run(
      'image set nginx /api/*=503 /api/v2/*=201:"안녕 v2" /api/v2/x=404:gone delay=300ms; k run a --image=nginx; sleep 15',
    );
    expect(await get('/')).toContain('Welcome to nginx');
    expect(await get('/api/a')).toBe('Status 503 from nginx in Pod a\n503');
    expect(await get('/api/v2/a')).toBe('안녕 v2\n201');
    expect(await get('/api/v2/x?a=1', '%{time_total}')).toMatch(/^gone\n0\.3/);
  });

  it.each(['fail=40s', 'after=40s exit=3'])(
    'with %s works at first, and is then restarted',
    async (words) => {
      await run(`image set nginx ${words}`);
      await create(
        'containers: [{name: a, image: nginx, livenessProbe: {httpGet: {port: 80}, periodSeconds: 2}}]',
      );
      expect(await get('/')).toContain('Welcome to nginx');
      expect(await pod('a')).toBe('1/1 Running 0');
      await run('sleep 55');
      expect(await pod('a')).toBe('1/1 Running 1');
    },
  );

  it('shows its variables as they were at the start, and its files as they are', async () => {
    await run(
      'image set sixeyed/configurable:21.04 /=settings; k create secret generic s --from-literal=KEY=old',
    );
    await create(
      'volumes: [{name: v, secret: {secretName: s}}], containers: [{name: a, image: "sixeyed/configurable:21.04", envFrom: [{secretRef: {name: s}}], volumeMounts: [{name: v, mountPath: /config}]}]',
    );
    await run(`k patch secret s -p '{"stringData": {"KEY": "new"}}'; sleep 100`);
    const page = await get('/');
    expect(page).toMatch(/\nKEY=old\n.*\nFile \/config\/KEY:\nnew\n/s);
    expect(page).not.toContain('ca.crt');
  });

  it('starts slowly, leaks memory and ignores the stop signal', async () => {
    await run('image set acme/a start=20s memory=10Mi grow=2Mi/s stop=ignore');
    await create(
      'containers: [{name: a, image: acme/a, resources: {limits: {memory: 100Mi}}, readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}}]',
    );
    expect(await pod('a')).toBe('0/1 Running 0');
    await run('sleep 15');
    expect(await pod('a')).toBe('1/1 Running 0');
    expect(await run('sleep 30; k describe po a')).toContain('OOMKilled');
    await run('k delete po a --wait=false; sleep 20');
    expect(await pod('a')).toContain('Terminating');
  });

  it('fails a Job, without the warning that its success is assumed', async () => {
    await run('image set python:3.12 exit=3');
    expect(await run('k create job j --image=python:3.12 -- python migrate.py')).toBe(
      'job.batch/j created',
    );
    expect(await run('sleep 30; k get po')).toContain('Error');
  });

  it('is checked when an annotation describes it', async () => {
    const line = 'k run a --image=nginx --dry-run=server --annotations=kubarium/stand-in=start=';
    expect(await run(`${line}soon`)).toContain(
      'Warning: annotation kubarium/stand-in: invalid option "start=soon"',
    );
    expect(await run(`${line}5s`)).not.toContain('Warning');
  });

  it('calls its backends, and a missing one is a problem', async () => {
    await run(
      'image set acme/a listen=80 calls=http://api /=200:ok delay=1s; k run a --image=acme/a; sleep 20',
    );
    expect(await get('/')).toMatch(/502$/);
    expect(QUESTIONS.plainProblems(driver.run)).toMatchObject([{ id: 'name-not-resolved' }]);
    await run('k run api --image=acme/api --port 80 --expose; sleep 45');
    expect(await get('/', '%{http_code} %{time_total}')).toMatch(/^ok\n.*200 1\.0/s);
  });
});
