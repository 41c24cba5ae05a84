import { describe, expect, it } from 'vitest';
import type { ExecResult } from '../../api/Request.ts';
import type { Cluster } from '../../Cluster.ts';
import { SECOND } from '../../sim/time.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';

const CORE = '/api/v1/namespaces/default';
const MERGE = { 'content-type': 'application/merge-patch+json' };

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function exec(c: Cluster, line: string, pod = 'shell'): ExecResult {
  const headers = { upgrade: 'websocket' };
  const query = { command: line.split(' ') };
  const { response } = c.kubectl.ask({
    method: 'POST',
    path: `${CORE}/pods/${pod}/exec`,
    query,
    headers,
  });
  expect(response.code, JSON.stringify(response.body)).toBe(101);
  return response.body as ExecResult;
}

/** A Service `web` of the Pod `a`, whose hostname and subdomain make a name of its own. */
function world(seed: number): Cluster {
  const c = networked(seed);
  const own = { hostname: 'a-1', subdomain: 'web' };
  const pod = (name: string, spec: object): void =>
    post(c, `${CORE}/pods`, { metadata: { name, labels: { app: name } }, spec });
  pod('a', { ...own, containers: [{ name: 'c', image: 'traefik/whoami' }] });
  pod('shell', {
    containers: [{ name: 'c', image: 'nicolaka/netshoot', command: ['sleep', '1d'] }],
  });
  pod('box', { containers: [{ name: 'c', image: 'busybox:1.36', command: ['sleep', '1d'] }] });
  const service = (name: string, spec: object): void =>
    post(c, `${CORE}/services`, { metadata: { name }, spec });
  service('web', { clusterIP: 'None', selector: { app: 'a' }, ports: [{ name: 'h', port: 80 }] });
  service('front', { selector: { app: 'a' }, ports: [{ port: 80 }] });
  service('alias', { type: 'ExternalName', externalName: 'front.default.svc.cluster.local' });
  service('away', { type: 'ExternalName', externalName: 'db.example.com' });
  run(c, 20);
  return c;
}

describe('names', () => {
  it('[NW40] an ExternalName is an alias: one of the cluster leads on, one outside does not', () => {
    const c = world(1);
    expect(exec(c, 'curl -s http://alias').stdout).toContain('Host: alias');
    const [alias, ip] = exec(c, 'dig +short alias.default.svc.cluster.local').stdout.split('\n');
    expect(alias).toBe('front.default.svc.cluster.local.');
    expect(ip).toMatch(/^10\.1?\d\d\./);
    expect(exec(c, 'nslookup alias').stdout).toContain(
      `alias.default.svc.cluster.local\tcanonical name = front.default.svc.cluster.local.\nName:\tfront.default.svc.cluster.local\nAddress: ${ip}\n`,
    );
    expect(exec(c, 'dig +short away.default.svc.cluster.local').stdout).toBe('db.example.com.\n');
    expect(exec(c, 'curl -sS http://away').stderr).toBe(
      'curl: not modelled: the internet (db.example.com)\ncurl: (6) Could not resolve host: away\n',
    );
  });

  it('[NW46] nslookup of busybox queries the whole search path, and prints what the real one did', () => {
    const c = world(6);
    const box = (line: string): ExecResult => exec(c, line, 'box');
    const ip = exec(c, 'dig +short front.default.svc.cluster.local').stdout.trim();
    const head = 'Server:\t\t10.96.0.10\nAddress:\t10.96.0.10:53\n\n';
    const none = (name: string): string => `** server can't find ${name}: NXDOMAIN\n\n`;
    const rest = none('front.svc.cluster.local') + none('front.cluster.local');
    const found = `Name:\tfront.default.svc.cluster.local\nAddress: ${ip}\n\n`;
    expect(box('nslookup front')).toMatchObject({
      exitCode: 1,
      stdout: `${head}${found}${rest}\n${rest}`,
    });
    const whole = box('nslookup front.default.svc.cluster.local');
    expect(whole).toMatchObject({ exitCode: 0, stdout: `${head}${found}\n` });
    // A name with a dot is taken as it is.
    expect(box('nslookup front.default').stdout).toBe(head + none('front.default').repeat(2));
    const back = `${ip.split('.').toReversed().join('.')}.in-addr.arpa`;
    expect(box(`nslookup ${ip}`).stdout).toBe(
      `${head}${back}\tname = front.default.svc.cluster.local\n\n`,
    );
    expect(box('busybox wget -qO- http://front').stdout).toContain('Hostname: a-1\n');
  });

  it('[NW41] a Pod with hostname and subdomain has a name of its own', () => {
    const c = world(2);
    expect(exec(c, 'curl -s http://a-1.web').stdout).toContain('Hostname: a-1\n');
    expect(exec(c, 'dig +short _h._tcp.web.default.svc.cluster.local SRV').stdout).toBe(
      '0 100 80 a-1.web.default.svc.cluster.local.\n',
    );
  });

  it('[NW42] programs query IPv4 and IPv6 at once; IPv6 gets an empty answer, not NXDOMAIN', () => {
    const c = world(3);
    const { caused } = c.sim.trace.marks();
    exec(c, 'curl -s http://front');
    exec(c, 'curl -s -4 http://front');
    const rows = c.sim.trace.caused(caused).filter((r) => r.verb.includes('? '));
    const name = 'front.default.svc.cluster.local';
    expect(rows.map((r) => r.verb)).toEqual([`A? ${name}`, `AAAA? ${name}`, `A? ${name}`]);
    const { stdout } = exec(c, `dig ${name} AAAA`);
    expect(stdout).toContain('status: NOERROR');
    expect(stdout).toMatch(
      /;; AUTHORITY SECTION:\ncluster\.local\.\t\t30\tIN\tSOA\tns\.dns\.cluster\.local\. hostmaster/,
    );
  });

  it('[NW43] dig prints as the real one does', () => {
    const c = world(4);
    const { stdout } = exec(c, 'dig kubernetes.default.svc.cluster.local');
    expect(stdout.replace(/id: \d+/, 'id: 1').replace(/COOKIE: \w{16}/, 'COOKIE: x')).toMatch(
      new RegExp(
        [
          '^\n; <<>> DiG 9\\.20\\.10 <<>> kubernetes\\.default\\.svc\\.cluster\\.local',
          ';; global options: \\+cmd',
          ';; Got answer:',
          ';; WARNING: \\.local is reserved for Multicast DNS',
          ';; You are currently testing what happens when an mDNS query is leaked to DNS',
          ';; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 1',
          ';; flags: qr aa rd; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1',
          ';; WARNING: recursion requested but not available',
          '',
          ';; OPT PSEUDOSECTION:',
          '; EDNS: version: 0, flags:; udp: 1232',
          '; COOKIE: x \\(echoed\\)',
          ';; QUESTION SECTION:',
          ';kubernetes\\.default\\.svc\\.cluster\\.local\\. IN A',
          '',
          ';; ANSWER SECTION:',
          'kubernetes\\.default\\.svc\\.cluster\\.local\\. 30 IN A\t10\\.96\\.0\\.1',
          '',
          ';; Query time: \\d+ msec',
          ';; SERVER: 10\\.96\\.0\\.10#53\\(10\\.96\\.0\\.10\\) \\(UDP\\)',
          ';; WHEN: Thu Jan 01 00:0\\d:\\d\\d UTC 2026',
          ';; MSG SIZE  rcvd: 129\n\n$',
        ].join('\n'),
      ),
    );
  });

  it('[NW44] with a cache for the zone an old answer lives on for its time, counting down', () => {
    const c = world(5);
    const path = '/api/v1/namespaces/kube-system';
    const corefile = '.:53 {\n ready\n kubernetes cluster.local {\n ttl 30\n }\n cache 30\n}\n';
    const body = { data: { Corefile: corefile } };
    c.kubectl.ask({ method: 'PATCH', path: `${path}/configmaps/coredns`, headers: MERGE, body });
    const { response } = c.kubectl.ask({
      method: 'GET',
      path: `${path}/pods`,
      query: { labelSelector: 'k8s-app=kube-dns' },
    });
    const { items } = response.body as { items: { metadata: { name: string } }[] };
    for (const { metadata } of items) {
      c.kubectl.ask({ method: 'DELETE', path: `${path}/pods/${metadata.name}` });
    }
    run(c, 40);
    const name = 'front.default.svc.cluster.local';
    const [server] = c.dns.filter((d) => d.up);
    const ask = (): string => exec(c, `dig ${name} @10.96.0.10`).stdout;
    for (let i = 0; i < 12; i++) expect(ask()).toMatch(/10\.1?\d\d\./);
    expect(server!.dns.state.kept.size).toBeGreaterThan(0);
    c.kubectl.ask({ method: 'DELETE', path: `${CORE}/services/front` });
    run(c, 10);
    expect(ask()).toMatch(new RegExp(`${name}\\. (1\\d|20) IN\\sA`));
    run(c, 25);
    expect(ask()).toContain('status: NXDOMAIN');
  });

  it('[NW45] a UDP Service answers from outside by its node port', () => {
    const c = world(6);
    const spec = {
      type: 'NodePort',
      selector: { 'k8s-app': 'kube-dns' },
      ports: [{ protocol: 'UDP', port: 53, nodePort: 30_053 }],
    };
    post(c, '/api/v1/namespaces/kube-system/services', { metadata: { name: 'open-dns' }, spec });
    run(c, 5);
    const to = ['-p', '30053', `@${c.machines[1]!.ip}`];
    const command = ['dig', '+short', ...to, 'kubernetes.default.svc.cluster.local'];
    const root = c.command({ do: 'traffic', from: { at: 'outside' }, command });
    while (!c.traffic.result(root)) c.sim.step();
    expect(c.traffic.result(root)!.output.stdout).toBe('10.96.0.1\n');
  });
});
