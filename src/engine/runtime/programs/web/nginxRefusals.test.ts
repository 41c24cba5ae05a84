import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../../tooling/testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

async function start(name: string, text: string): Promise<void> {
  await lab.configure(name, { 'default.conf': text });
  await lab.start(
    name,
    '{ image: nginx, volumeMounts: [{ name: c, mountPath: /etc/nginx/conf.d }] }',
    `volumes: [{ name: c, configMap: { name: ${name} } }]`,
  );
}

describe('[KU66] nginx', () => {
  it('looks up a host in a variable only with a resolver, and without search domains', async () => {
    await lab.kubectl('run api --image=nginx --port=80 --expose');
    const to = (host: string): string => `set $to ${host}; proxy_pass http://$to/;`;
    const full = to('api.default.svc.cluster.local');
    await start(
      'proxy',
      `server { listen 80;
        location /none { ${full} }
        location /full { resolver kube-dns.kube-system.svc.cluster.local; ${full} }
        location /short { resolver 10.96.0.10; ${to('api')} }
        location /docker { resolver 127.0.0.11; ${full} } }`,
    );
    expect(await lab.get('proxy', '/full')).toMatch(/^200 .*Welcome to nginx/s);
    for (const path of ['/none', '/short', '/docker'])
      expect(await lab.get('proxy', path)).toMatch(/^502/);
    const log = await lab.kubectl('logs proxy');
    expect(log).toContain('no resolver defined to resolve api.default.svc.cluster.local');
    expect(log).toContain('api could not be resolved (3: Host not found)');
  });

  it('creates a cache directory, but not its parent', async () => {
    await start('deep', 'proxy_cache_path /data/a/b keys_zone=c:1m; server { listen 80; }');
    expect(await lab.kubectl('logs deep')).toContain('[emerg] mkdir() "/data/a/b" failed (2:');
    await start('flat', 'proxy_cache_path /tmp/b keys_zone=c:1m; server { listen 80; }');
    expect(await lab.kubectl('get pod flat')).toContain('Running');
  });
});
