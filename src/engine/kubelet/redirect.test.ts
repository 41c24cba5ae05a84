import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../tooling/testing/PodLab.ts';

const SITE = `server {
  listen 80;
  location /ok { return 200; }
  location /moved { return 301 /ok; }
  location /lost { return 302 /absent; }
  location /closed { return 302 http://$host:81/; }
  location /away { return 302 https://login.example/; }
  location /loop { return 302 /loop; }
}`;

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
  await lab.configure('site', { 'default.conf': SITE });
});

function start(name: string, more: string): Promise<void> {
  const mounts = 'volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }]';
  const volumes = 'volumes: [{ name: site, configMap: { name: site } }]';
  return lab.start(name, `{ image: nginx, ${mounts}, ${more} }`, volumes);
}

describe('[KU81] a redirect', () => {
  it.each([
    ['moved', 'true', /Container started$/],
    ['lost', 'false', /Readiness probe failed: HTTP probe failed with statuscode: 404/],
    ['closed', 'false', /Get "http:\/\/[\d.]+:81\/": dial tcp .* connection refused/],
    ['away', 'true', /ProbeWarning .* Readiness probe warning: Probe terminated redirects/],
    ['loop', 'false', /\/loop": stopped after 10 redirects/],
  ])('of a probe at /%s makes ready %s', async (name, ready, event) => {
    await start(name, `readinessProbe: { httpGet: { port: 80, path: /${name} } }`);
    expect(await lab.field(name, '.status.containerStatuses[0].ready')).toBe(ready);
    expect(await lab.events(name)).toMatch(event);
  });

  it('of a hook is followed', async () => {
    await start('hook', 'lifecycle: { postStart: { httpGet: { port: 80, path: /moved } } }');
    expect(await lab.kubectl('logs hook')).toMatch(/GET \/moved .* 301 .*GET \/ok .* 200 /s);
  });
});

it('fails an HTTPS probe of a port without TLS', async () => {
  await start('plain', 'readinessProbe: { httpGet: { port: 80, path: /ok, scheme: HTTPS } }');
  expect(await lab.events('plain')).toMatch(
    /Get "https:\S+:80\/ok": http: server gave HTTP response to HTTPS client/,
  );
});
