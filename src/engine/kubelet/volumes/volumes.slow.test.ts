import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../tooling/testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

const SLEEPER = 'image: busybox:1.36, args: [sleep, 1d]';

/** Starts a Pod with one volume at /v. */
function mount(name: string, source: string, spec = ''): Promise<void> {
  const container = `{ ${SLEEPER}, volumeMounts: [{ name: v, mountPath: /v }] }`;
  return lab.start(name, container, `volumes: [{ name: v, ${source} }], ${spec}`);
}

function claim(name: string, spec: object = {}): Promise<void> {
  const usual = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const metadata = { name };
  return lab.apply({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata,
    spec: { ...usual, ...spec },
  });
}

describe('[KU64] written data', () => {
  it.each([
    ['Delete', ''],
    ['Retain', 'a'],
  ])('outlives its Pod, and its claim by the policy %s', async (policy, left) => {
    const name = policy.toLowerCase();
    const source = `persistentVolumeClaim: { claimName: ${name} }`;
    await claim(name);
    await mount(name, source);
    await lab.sh(name, 'echo kept > /v/a; echo lost > /tmp/a');
    await lab.kubectl(`delete pod ${name}`);
    await mount(name, source);
    expect(await lab.sh(name, 'cat /v/a; ls /tmp')).toBe('kept');
    const node = await lab.field(name, '.spec.nodeName');
    const volume = await lab.kubectl(`get pvc ${name} -o jsonpath='{.spec.volumeName}'`);
    const path = await lab.kubectl(`get pv ${volume} -o jsonpath='{.spec.hostPath.path}'`);
    await lab.kubectl(
      `patch pv ${volume} -p '{"spec":{"persistentVolumeReclaimPolicy":"${policy}"}}'`,
    );
    await lab.kubectl(`delete pod,pvc ${name}`);
    await lab.cluster.advance('20s');
    await mount(name, `hostPath: { path: ${path} }`, `nodeName: ${node}`);
    expect(await lab.sh(name, 'ls /v')).toBe(left);
  });

  it.each([
    ['host', 'hostPath: { path: /data }', ''],
    ['nfs', 'nfs: { server: files, path: /export }', 'a'],
  ])(
    'of a %s volume is on the nodes that share it, also after a power loss',
    async (name, source, elsewhere) => {
      await mount(`${name}-1`, source, 'nodeName: worker-1');
      await lab.sh(`${name}-1`, 'echo x > /v/a');
      await lab.cluster.fault({ kind: 'restart', target: 'worker-1', how: 'power' });
      await lab.cluster.restore(await lab.cluster.snapshot());
      await mount(`${name}-2`, source, 'nodeName: worker-1');
      await mount(`${name}-3`, source, 'nodeName: worker-2');
      expect(await lab.sh(`${name}-2`, 'cat /v/a')).toBe('x');
      expect(await lab.sh(`${name}-3`, 'ls /v')).toBe(elsewhere);
    },
  );

  it.each([
    ['typed', 'hostPath: { path: /nothing, type: Directory }', '/nothing is not a directory'],
    [
      'unbound',
      'persistentVolumeClaim: { claimName: no-class }',
      'PVC default/no-class: PVC is not bound',
    ],
    ['cloud', 'gcePersistentDisk: { pdName: a }', 'no driver for gcePersistentDisk'],
  ])(
    'has no place in the %s volume, and an event gives the reason',
    async (name, source, reason) => {
      await claim('no-class', { storageClassName: '' });
      await mount(name, source, 'nodeName: worker-2');
      expect(await lab.events(name)).toContain(reason);
      expect(await lab.field(name, '.status.phase')).toBe('Pending');
    },
  );
});

describe('[KU65] projected files', () => {
  it('follow changes at the next sync, except with subPath or when immutable', async () => {
    const write = async (k: string): Promise<void> => {
      await lab.configure('plain', { k });
      await lab.configure('fixed', { k }, { immutable: true });
      await lab.apply(
        { apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, stringData: { k } },
        '1s',
      );
    };
    await write('old ');
    const mounts = ['a', 'b', 'c'].map((name) => `{ name: ${name}, mountPath: /${name} }`);
    await lab.start(
      'files',
      `{ ${SLEEPER}, volumeMounts: [${mounts.join()}, { name: a, mountPath: /etc/k, subPath: k }] }`,
      'volumes: [{ name: a, configMap: { name: plain } }, { name: b, secret: { secretName: s } }, { name: c, configMap: { name: fixed } }]',
    );
    await lab.kubectl('delete configmap fixed');
    await write('새것 ');
    const read = (): Promise<string> => lab.sh('files', 'cat /a/k /b/k /c/k /etc/k');
    expect(await read()).toBe('old old old old');
    await lab.cluster.advance('90s');
    expect(await read()).toBe('새것 새것 old old');
    await lab.kubectl('delete configmap plain');
    await lab.cluster.advance('92s');
    expect(await read()).toBe('새것 새것 old old');
    expect(await lab.events('files')).toContain('configmap "plain" not found');
  });

  it("follow the Pod's labels at once", async () => {
    await mount(
      'labels',
      'downwardAPI: { items: [{ path: l, fieldRef: { fieldPath: metadata.labels } }] }',
    );
    await lab.kubectl('label pod labels zone=b');
    await lab.cluster.advance('2s');
    expect(await lab.sh('labels', 'cat /v/l')).toMatch(/^app="labels"\n.*\nzone="b"$/);
  });

  it("include a token of the Pod's ServiceAccount", async () => {
    await lab.start('token', '{ image: nginx }');
    const token = await lab.sh('token', 'cat /var/run/secrets/kubernetes.io/serviceaccount/token');
    const path = '/apis/authentication.k8s.io/v1/tokenreviews';
    const { body } = await lab.cluster.request({ method: 'POST', path, body: { spec: { token } } });
    expect(body['status']).toMatchObject({
      user: { username: 'system:serviceaccount:default:default' },
    });
  });

  it('let a Pod call the API with the rights of that token, and with no others', async () => {
    const curl = (options: string): Promise<string> =>
      lab.sh(
        'client',
        `cd /var/run/secrets/kubernetes.io/serviceaccount
        curl -sS ${options} https://kubernetes.default.svc/api/v1/namespaces/default/pods?limit=1`,
      );
    const withToken = '--cacert ca.crt -H "Authorization: Bearer $(cat token)"';
    expect(await curl('')).toContain('(60) SSL certificate problem');
    expect(await curl('-k')).toMatch(/system:anonymous.* cannot list/);
    expect(await curl('-k -H "Authorization: Bearer wrong"')).toContain('Unauthorized');
    expect(await curl(withToken)).toMatch(/default:default.* cannot list/);
    await lab.kubectl(
      'create rolebinding view --clusterrole=view --serviceaccount=default:default',
    );
    await lab.cluster.advance('1s');
    expect(JSON.parse(await curl(withToken))).toMatchObject({ kind: 'PodList', items: [{}] });
  });
});

it.each([
  ['empty', '', 'missing value for DIR'],
  ['absolute', '/a', 'must not be an absolute path'],
  ['upward', 'a/..', "must not contain '..'"],
])('refuses a subPathExpr with an %s value', async (name, value, error) => {
  const mounts = 'volumeMounts: [{ name: v, mountPath: /v, subPathExpr: $(DIR) }]';
  await lab.start(
    name,
    `{ ${SLEEPER}, env: [{ name: DIR, value: "${value}" }], ${mounts} }`,
    'volumes: [{ name: v }]',
  );
  expect(await lab.events(name)).toContain(error);
});

describe('[KU80] an image volume', () => {
  it('is pulled, and has the files of the image, read-only', async () => {
    await mount('image', 'image: { reference: "httpd:2.4" }');
    expect(await lab.sh('image', 'cat /v/usr/local/apache2/htdocs/*; touch /v/a')).toMatch(
      /It works!.*Read-only file system/s,
    );
    expect(await lab.events('image')).toMatch(/Pulling image "httpd:2.4".*not modelled/s);
  });

  it('keeps its container waiting when the pull fails', async () => {
    await mount('no-image', 'image: { reference: "httpd:404" }');
    expect(await lab.kubectl('get pod no-image')).toMatch(/ErrImagePull|ImagePullBackOff/);
  });
});

it("gives a Pod on the host network the node's /etc/hosts, as a hostPath does", async () => {
  const aliases = 'hostAliases: [{ ip: 10.1.1.1, hostnames: [a, b] }]';
  await mount('hosts', 'hostPath: { path: /etc/hosts }', `hostNetwork: true, ${aliases}`);
  const ofNode = await lab.sh('hosts', 'cat /v');
  expect(ofNode).toMatch(/^127\.0\.0\.1\tlocalhost\n.*\tworker-\d$/s);
  expect(await lab.sh('hosts', 'cat /etc/hosts')).toBe(
    `# Kubernetes-managed hosts file (host network).\n${ofNode}\n\n# Entries added by HostAliases.\n10.1.1.1\ta\tb`,
  );
});

it("gives a tmpfs the size of the Pod's memory limit, and a user the group of its account", async () => {
  const spec = 'resources: { limits: { memory: 32Mi } }, securityContext: { runAsUser: 65534 }';
  await mount('tmpfs', 'emptyDir: { medium: Memory, sizeLimit: 1Gi }', spec);
  expect(await lab.sh('tmpfs', 'df -m /v; id -g')).toMatch(/tmpfs +32 .*\n65534$/);
});
