import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../tooling/testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

const mount = (path: string): string => `volumeMounts: [{ name: site, mountPath: ${path} }]`;
const WEB = `image: nginx, ${mount('/usr/share/nginx/html')}`;
const EMPTY = 'volumes: [{ name: site, emptyDir: {} }]';
const NOTE = 'not modelled: the files that acme/writer would write to the volume "site"';

describe('[KU102] a volume that a stand-in could have written', () => {
  it('is named where a file is missing, and passes probes as assumed', async () => {
    const probe = 'readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }';
    const writer = `{ name: writer, image: acme/writer, ${mount('/out')} }`;
    await lab.start('site', `{ ${WEB}, ${probe} }, ${writer}`, EMPTY);
    expect(await lab.get('site')).toMatch(new RegExp(`^403 .*${NOTE}`, 's'));
    expect(await lab.sh('site', 'cat /usr/share/nginx/html/index.html')).toContain(NOTE);
    expect(await lab.sh('site', 'ls /usr/share/nginx/html')).toContain(NOTE);
    expect(await lab.sh('site', 'cat /etc/missing')).not.toContain('not modelled');
    expect(await lab.kubectl('get pod site')).toContain('2/2');
    expect(await lab.events('site')).toContain('the probe is assumed to pass');
  });

  it('is found through a claim', async () => {
    await lab.apply(`apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: site }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`);
    const claim = 'volumes: [{ name: site, persistentVolumeClaim: { claimName: site } }]';
    await lab.start('maker', `{ image: acme/writer, ${mount('/out')} }`, claim);
    await lab.start('reader', `{ ${WEB} }`, claim);
    expect(await lab.get('reader', '/a.html')).toMatch(new RegExp(`^404 .*${NOTE}`, 's'));
  });

  it('can be the folder of an NFS server', async () => {
    await lab.start(
      'nfs',
      `{ ${WEB} }`,
      'volumes: [{ name: site, nfs: { server: nas, path: /a } }]',
    );
    expect(await lab.get('nfs')).toMatch(/^403 .*not modelled: .* on its server/s);
  });

  it('is not blamed for a script that has run', async () => {
    const script = "command: [sh, -c, 'echo hi > /out/indx.html; sleep 1d']";
    const writer = `{ name: writer, image: acme/writer, ${script}, ${mount('/out')} }`;
    await lab.start('typo', `{ ${WEB} }, ${writer}`, EMPTY);
    expect(await lab.get('typo')).toMatch(/^403 (?!.*not modelled)/s);
  });
});

describe('[KU170] a file that the real image may have', () => {
  const script = (image: string, text: string): string =>
    `{ name: setup, image: ${image}, command: [bash, -ec, '${text}'], ${mount('/out')} }`;

  it.each(['acme/writer', 'bitnami/nginx', 'bitnami/redis'])(
    'does not fail a script in %s',
    async (image) => {
      const name = image.replace('/', '-');
      const text =
        '. /opt/lib.sh; announce start; cp -r /opt/site /etc/passwd /out; chmod 700 /out/site; ls /out';
      const probe = 'readinessProbe: { httpGet: { port: 80, path: /passwd }, periodSeconds: 1 }';
      await lab.start(
        name,
        `{ ${WEB}, ${probe} }`,
        `${EMPTY}, initContainers: [${script(image, text)}]`,
      );
      expect(await lab.kubectl(`get pod ${name}`)).toContain('1/1');
      expect(await lab.events(name)).toContain(`/opt/lib.sh, which ${image} may provide`);
    },
  );

  it('is named where its copy is missing', async () => {
    expect(await lab.get('acme-writer', '/site/a.html')).toContain(NOTE);
  });

  it.each([
    ['known-image', 'debian', '. /opt/lib.sh'],
    ['volume', 'acme/writer', '. /out/lib.sh'],
    ['no-library', 'bitnami/nginx', 'announce start'],
    ['own-failure', 'bitnami/nginx', '. /opt/lib.sh; grep nothing /etc/passwd'],
  ])('excuses no certain failure: %s', async (name, image, text) => {
    await lab.start(name, script(image, text), `${EMPTY}, restartPolicy: Never`);
    expect(await lab.field(name, '.status.phase')).toBe('Failed');
  });
});

describe('[KU171] what charts ask of programs that are not modelled', () => {
  it('an init container runs a tool of its image, and copies the program of the next container', async () => {
    const init = `{ name: setup, image: jenkins/jenkins, command: [sh, -ec, 'add-plugins; cp /usr/bin/agent /out'], ${mount('/out')} }`;
    const main = `{ image: grafana/grafana, command: [/shared/agent], ${mount('/shared')} }`;
    await lab.start('copied', main, `${EMPTY}, initContainers: [${init}]`);
    expect(await lab.kubectl('get pod copied')).toContain('1/1');
  });

  it('a database answers its probe and a ping, and refuses queries by name', async () => {
    const probe =
      'readinessProbe: { exec: { command: [pg_isready, -d, dbname=a] }, periodSeconds: 1 }';
    await lab.start(
      'db',
      `{ image: bitnami/postgresql, env: [{ name: POSTGRES_PASSWORD, value: a }], ${probe} }`,
    );
    expect(await lab.kubectl('get pod db')).toContain('1/1');
    expect(await lab.sh('db', 'pg_isready; psql -l')).toMatch(
      /accepting connections.*not modelled: the logins/s,
    );
  });

  it("the Pod of a hook ends, and Argo CD's creates its Secret", async () => {
    const hook =
      '--image=quay.io/argoproj/argocd --restart=Never --annotations=helm.sh/hook=pre-install';
    await lab.kubectl(
      'create rolebinding edit --clusterrole=edit --serviceaccount=default:default',
    );
    await lab.kubectl(`run plain ${hook}`);
    await lab.kubectl(`run secret ${hook} --command -- argocd admin redis-initial-password`);
    await lab.cluster.advance('15s');
    for (const name of ['plain', 'secret'])
      expect(await lab.field(name, '.status.phase')).toBe('Succeeded');
    expect(await lab.kubectl('get secret argocd-redis')).toMatch(/Opaque +1/);
  });
});
