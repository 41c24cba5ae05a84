import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../testing/PodLab.ts';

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
