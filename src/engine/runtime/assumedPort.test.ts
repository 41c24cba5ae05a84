import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../tooling/testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

describe('[KU97] a stand-in without declared ports', () => {
  it.each([
    ['image', 'image: acme/shop'],
    ['code', 'image: python:3, command: [python, app.py]'],
  ])('%s answers on the port that is called, and says that it is assumed', async (name, fields) => {
    await lab.start(name, `{ ${fields} }`);
    expect(await lab.get(name, ':8080')).toMatch(/^200 Stand-in .*\nPort 8080 is assumed/);
    expect(await lab.sh(name, 'curl -s localhost:3000')).toContain('Port 3000 is assumed');
    await lab.kubectl(`expose pod ${name} --port 80 --target-port 9000`);
    await lab.cluster.advance('3s');
    expect(await lab.sh('client', `curl -s ${name}`)).toContain('Port 9000 is assumed');
    expect(await lab.events(name)).toContain('is assumed to answer HTTP on whichever port');
  });

  it('refuses other ports once one is declared or described', async () => {
    await lab.start('declared', '{ image: acme/shop, ports: [{ containerPort: 90 }] }');
    expect(await lab.get('declared', ':8080')).toBe('000');
    await lab.kubectl('run silent --image=acme/shop --annotations=kubarium/stand-in=listen=none');
    await lab.cluster.advance('10s');
    expect(await lab.get('silent', ':8080')).toBe('000');
  });

  it('leaves other containers their ports, also closed ones', async () => {
    const others = [
      '{ name: web, image: nginx }',
      '{ name: crashes, image: postgres }',
      '{ name: idle, image: busybox, args: [sleep, 1d], ports: [{ containerPort: 81 }] }',
      '{ name: local, image: python:3, args: [python, -m, http.server, -b, 127.0.0.1] }',
    ];
    await lab.start('shared', `{ image: acme/shop }, ${others.join()}`);
    await lab.cluster.advance('10s');
    expect(await lab.get('shared', ':80')).toContain('Welcome to nginx');
    for (const port of [5432, 81, 8000]) expect(await lab.get('shared', `:${port}`)).toBe('000');
    expect(await lab.get('shared', ':82')).toContain('Port 82 is assumed');
  });

  it('does not answer its own call to localhost', async () => {
    await lab.kubectl('run db --image=postgres --env POSTGRES_PASSWORD=a --port 5432 --expose');
    await lab.start('lost', '{ image: acme/api, env: [{ name: DB_HOST, value: localhost:5432 }] }');
    expect(await lab.get('lost', ':80')).toMatch(/^502 .*localhost:5432.*connection refused/s);
  });

  it("leaves a node its own ports, and takes none as a DaemonSet's agent", async () => {
    await lab.start('host', '{ image: acme/shop }', 'hostNetwork: true, nodeName: worker-1');
    expect(await lab.get('host', ':8080')).toContain('Port 8080 is assumed');
    expect(await lab.get('host', ':30080')).toBe('000');
    await lab.kubectl('delete pod host');
    await lab.apply(`apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec: { hostNetwork: true, containers: [{ name: main, image: acme/agent }] }`);
    const pod = await lab.kubectl('get pods -l app=agent -o jsonpath={.items[0].metadata.name}');
    expect(await lab.kubectl(`logs ${pod}`)).toContain('listens on no port');
    expect(await lab.get(pod, ':8080')).toBe('000');
  });
});

describe('[KU97] a known server whose configuration is not read', () => {
  const VOLUME = 'volumes: [{ name: config, configMap: { name: servers } }]';
  const configured = (image: string, path: string): string =>
    `{ image: ${image}, volumeMounts: [{ name: config, mountPath: ${path} }] }`;

  beforeAll(() =>
    lab.configure('servers', { 'haproxy.cfg': 'listen a\n bind :8080', Caddyfile: ':2015' }),
  );

  it('accepts any port if it has no usual one, whatever the Pod declares', async () => {
    await lab.start('haproxy', configured('haproxy:2.8', '/usr/local/etc/haproxy'), VOLUME);
    await lab.start(
      'traefik',
      '{ image: traefik:v3.1, args: [--ping], ports: [{ containerPort: 80 }] }',
    );
    for (const name of ['haproxy', 'traefik'])
      expect(await lab.get(name, ':8080')).toMatch(/^200 .*\nPort 8080 is assumed/);
  });

  it('otherwise accepts the ports that occur in its settings', async () => {
    await lab.start('caddy', configured('caddy', '/etc/caddy'), VOLUME);
    expect(await lab.get('caddy', ':2015')).toContain('Port 2015 is assumed');
    expect(await lab.get('caddy', ':2016')).toBe('000');
  });

  it('starts if a real node may have its configuration file', async () => {
    const volume = 'volumes: [{ name: config, hostPath: { path: /etc/haproxy } }]';
    await lab.start('on-node', configured('haproxy:2.8', '/usr/local/etc/haproxy'), volume);
    expect(await lab.get('on-node', ':8080')).toMatch(/^200 /);
  });

  it.each([
    ['no-file', '{ image: haproxy:2.8 }', 'haproxy.cfg : No such file'],
    ['wrong-key', configured('prom/prometheus', '/etc/prometheus'), 'prometheus.yml: no such file'],
  ])('exits without its configuration file: %s', async (name, container, error) => {
    await lab.start(name, container, `restartPolicy: Never, ${VOLUME}`);
    expect(await lab.field(name, '.status.phase')).toBe('Failed');
    expect(await lab.kubectl(`logs ${name}`)).toContain(error);
  });
});
