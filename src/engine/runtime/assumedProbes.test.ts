import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../tooling/testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

const probe = (line: string): string =>
  `readinessProbe: { exec: { command: [sh, -c, '${line}'] }, periodSeconds: 1 }`;

describe('[KU98] an exec probe', () => {
  it.each([
    ['played', 'image: acme/shop', 'test -f /tmp/ready'],
    ['plain', 'image: grafana/grafana', 'test -f /var/lib/grafana/grafana.db'],
    ['pid', 'image: nginx', 'cat /var/run/nginx.pid'],
  ])('%s passes, and is reported once as assumed', async (name, image, line) => {
    await lab.start(name, `{ ${image}, ${probe(line)} }`);
    expect(await lab.kubectl(`get pod ${name}`)).toContain('1/1');
    expect(await lab.events(name)).toMatch(/Normal +NotModelled.*the probe is assumed to pass/);
    expect(await lab.kubectl(`events --for pod/${name}`)).not.toMatch(/Warning|\(x\d/);
  });

  it.each([
    ['known', 'image: nginx', 'cat /tmp/healthy'],
    ['idle', 'image: nginx, command: [sleep, 1d]', 'cat /var/run/nginx.pid'],
    ['script', "image: acme/shop, command: [sh, -c, 'touch /a; rm /a; sleep 1d']", 'cat /a'],
  ])('%s fails on a file that nothing would write', async (name, image, line) => {
    await lab.start(name, `{ ${image}, ${probe(line)} }`);
    expect(await lab.kubectl(`get pod ${name}`)).toMatch(/0\/1 +Running/);
  });
});

describe('[KU99] HTTPS to a stand-in', () => {
  it('is answered as assumed, and a refused certificate names the limit', async () => {
    await lab.start('secure', '{ image: acme/shop, ports: [{ containerPort: 8443 }] }');
    const url = `https://${await lab.field('secure', '.status.podIP')}:8443`;
    expect(await lab.sh('client', `curl -sk ${url}`)).toMatch(/^Stand-in .*\nHTTPS is assumed/);
    expect(await lab.sh('client', `curl ${url}`)).toContain('not modelled: the certificate');
  });
});

describe('[KU106] a stand-in in an exercise', () => {
  it('runs its exec probes when its annotation says so', async () => {
    await lab.start('manual', `{ image: acme/shop, ${probe('cat /tmp/ready')} }`);
    await lab.kubectl('annotate pod manual kubarium/stand-in=probes=run');
    await lab.cluster.advance('30s');
    expect(await lab.kubectl('get pod manual')).toMatch(/0\/1 +Running/);
    await lab.sh('manual', 'touch /tmp/ready');
    await lab.cluster.advance('5s');
    expect(await lab.kubectl('get pod manual')).toContain('1/1');
  });

  it('says that a path has no effect', async () => {
    await lab.start('paths', '{ image: acme/shop }');
    expect(await lab.get('paths', '/crash')).toContain('Every path returns this page');
    expect(await lab.get('paths')).not.toContain('Every path');
  });

  it.each([
    ['small', '-mem-total, 50Mi', 'Running'],
    ['large', '-mem-total, 200Mi', 'OOMKilled'],
    ['classic', '--vm=1, --vm-bytes=200M', 'OOMKilled'],
  ])('uses the memory that the options of stress ask for: %s', async (name, args, status) => {
    const container = `{ image: acme/hog, args: [${args}], resources: { limits: { memory: 100Mi } } }`;
    await lab.start(name, container, 'restartPolicy: Never');
    expect(await lab.kubectl(`get pod ${name}`)).toContain(status);
    expect(await lab.events(name)).toContain('runs stress');
  });
});
