import { describe, expect, it } from 'vitest';
import type { ExecResult } from '../api/Request.ts';
import { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';
import { networked, post } from '../../tooling/testing/networkWorld.ts';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function exec(c: Cluster, pod: string, command: readonly string[]): ExecResult {
  const path = `/api/v1/namespaces/default/pods/${pod}/exec`;
  const headers = { upgrade: 'websocket' };
  const { response } = c.kubectl.ask({ method: 'POST', path, query: { command }, headers });
  expect(c.sim.faults).toEqual([]);
  expect(response.code, JSON.stringify(response.body)).toBe(101);
  return response.body as ExecResult;
}

function deployment(name: string, replicas: number, container: object): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  return { metadata: { name }, spec: { replicas, selector: { matchLabels: labels }, template } };
}

/** `web` (whoami) behind a Service, `db` headless, and a Pod `shell` with all tools. */
function world(seed: number, replicas: number): Cluster {
  const c = networked(seed);
  const deployments = '/apis/apps/v1/namespaces/default/deployments';
  const whoami = { name: 'c', image: 'traefik/whoami', ports: [{ containerPort: 80 }] };
  post(c, deployments, deployment('web', replicas, whoami));
  const services = '/api/v1/namespaces/default/services';
  const ports = [{ name: 'http', port: 80 }];
  post(c, services, { metadata: { name: 'web' }, spec: { selector: { app: 'web' }, ports } });
  const headless = { clusterIP: 'None', selector: { app: 'web' }, ports };
  post(c, services, { metadata: { name: 'db' }, spec: headless });
  post(c, '/api/v1/namespaces/default/pods', {
    metadata: { name: 'shell' },
    spec: { containers: [{ name: 'c', image: 'nicolaka/netshoot', command: ['sleep', '1d'] }] },
  });
  run(c, 20);
  return c;
}

/** Lines `key: value` of what a command printed. */
function field(text: string, key: string): string {
  return (
    text
      .split('\n')
      .find((l) => l.startsWith(`${key}: `))
      ?.slice(key.length + 2) ?? ''
  );
}

function queriesSince(c: Cluster, since: number): readonly string[] {
  const rows = c.sim.trace.caused(since).filter((r) => r.kind === 'packet');
  return rows.map((r) => r.verb).filter((v) => v.startsWith('A? '));
}

describe('from a Pod to a Service by name', () => {
  it('[NW12] curl reaches every endpoint with equal chance', () => {
    const c = world(1, 3);
    const reached = new Map<string, number>();
    for (let i = 0; i < 150; i++) {
      const { stdout, exitCode } = exec(c, 'shell', ['curl', '-s', 'http://web.default.svc']);
      expect(exitCode).toBe(0);
      const name = field(stdout, 'Hostname');
      reached.set(name, (reached.get(name) ?? 0) + 1);
    }
    // 150 draws over 3: the standard deviation is 5.8.
    expect(reached.size).toBe(3);
    for (const n of reached.values()) expect(Math.abs(n - 50)).toBeLessThan(4 * 5.8);
  });

  it('[NW13] names are tried along the search path, one packet each', () => {
    const c = world(2, 1);
    const { caused } = c.sim.trace.marks();
    exec(c, 'shell', ['curl', '-s', 'http://web.default.svc.cluster.local']);
    expect(queriesSince(c, caused)).toEqual([
      'A? web.default.svc.cluster.local.default.svc.cluster.local',
      'A? web.default.svc.cluster.local.svc.cluster.local',
      'A? web.default.svc.cluster.local.cluster.local',
      'A? web.default.svc.cluster.local',
    ]);
    const after = c.sim.trace.marks().caused;
    exec(c, 'shell', ['curl', '-s', 'http://web']);
    expect(queriesSince(c, after)).toEqual(['A? web.default.svc.cluster.local']);
  });

  it('[NW14] CoreDNS answers A, SRV, PTR, headless and unknown names', () => {
    const c = world(3, 2);
    const dig = (...words: string[]): string =>
      exec(c, 'shell', ['dig', '+short', ...words]).stdout;
    const ip = dig('web.default.svc.cluster.local').trim();
    expect(ip).toMatch(/^10\.1?\d\d\./);
    expect(dig('-x', ip)).toBe('web.default.svc.cluster.local.\n');
    const endpoints = dig('db.default.svc.cluster.local').trim().split('\n');
    expect(endpoints).toHaveLength(2);
    const srv = dig('_http._tcp.db.default.svc.cluster.local', 'SRV').trim().split('\n').sort();
    const targets = endpoints.map((e) => `${e.replaceAll('.', '-')}.db.default.svc.cluster.local.`);
    expect(srv).toEqual(targets.sort().map((t) => `0 50 80 ${t}`));
    expect(dig(targets[0]!.slice(0, -1))).toBe(
      `${targets[0]!.split('.')[0]!.replaceAll('-', '.')}\n`,
    );
    const missing = exec(c, 'shell', ['nslookup', 'nothere']);
    expect(missing).toMatchObject({ exitCode: 1 });
    expect(missing.stdout).toContain("** server can't find nothere: NXDOMAIN");
  });

  it('[NW15] without endpoints it is refused, in the words of the program', () => {
    const c = world(4, 0);
    const curl = exec(c, 'shell', ['curl', 'http://web']);
    expect(curl.exitCode).toBe(7);
    expect(curl.stderr).toMatch(
      /^curl: \(7\) Failed to connect to web port 80 after \d+ ms: Could not connect to server\n$/,
    );
    const wget = exec(c, 'shell', ['wget', '-qO-', 'http://web']);
    expect(wget.stderr).toMatch(
      /^wget: can't connect to remote host \(10\.1?\d\d\..*\): Connection refused\n$/,
    );
  });

  it('[NW16] an endpoint that is not ready gets nothing', () => {
    const c = world(5, 1);
    post(c, '/api/v1/namespaces/default/pods', {
      metadata: { name: 'late', labels: { app: 'web' } },
      spec: {
        containers: [
          {
            name: 'c',
            image: 'traefik/whoami',
            ports: [{ containerPort: 80 }],
            readinessProbe: { exec: { command: ['false'] } },
          },
        ],
      },
    });
    run(c, 20);
    for (let i = 0; i < 20; i++) {
      const { stdout } = exec(c, 'shell', ['curl', '-s', 'web']);
      expect(field(stdout, 'Hostname')).toMatch(/^web-/);
    }
  });

  it('[NW17] a cut wire makes clients wait: SYNs are sent again, then time is over', () => {
    const c = world(6, 1);
    const [endpoint] = exec(c, 'shell', ['dig', '+short', 'db.default.svc.cluster.local'])
      .stdout.trim()
      .split('\n');
    const at = c.fabric.byPodIP(endpoint!)!.name;
    for (const m of c.machines) if (m.name !== at) c.sim.network.set(m.name, at, { cut: true });
    const start = c.sim.now;
    const here = c.runtimes.find((r) => r.machine !== at)!.machine;
    const kernel = c.kernels.find((k) => k.machine === here)!;
    const request = {
      kind: 'http',
      tool: 'curl',
      host: endpoint!,
      address: '',
      ipv4Only: true,
      port: 80,
      path: '/',
      method: 'GET',
      headers: {},
      quiet: false,
      include: false,
      file: '',
      writeOut: '',
      fail: false,
      connectTimeoutUs: 0,
      maxTimeUs: 0,
    } as const;
    const resolver = { nameservers: [], search: [], ndots: 1, hosts: {} };
    const source = { from: 'host', machine: here, ip: '' } as const;
    const then = { actor: kernel.id, what: 'loads.found', data: 0 } as const;
    kernel.clients.begin({ request, source, resolver, then });
    while (kernel.clients.state.tasks.size > 0) c.sim.step();
    const seconds = (c.sim.now - start) / SECOND;
    expect(seconds).toBeGreaterThan(130);
    expect(seconds).toBeLessThan(140);
  });

  it('[NW17] a client in a Pod that gets no answer fails after 135 s', () => {
    const c = world(21, 1);
    const start = c.sim.now;
    expect(exec(c, 'shell', ['curl', 'http://web:81'])).toMatchObject({
      stderr: expect.stringMatching(
        /^curl: \(28\) Failed to connect to web port 81 after 13\d{4} ms/,
      ) as string,
      exitCode: 28,
    });
    expect((c.sim.now - start) / SECOND).toBeGreaterThan(130);
  });

  it('[NW15] `curl -v` prints the connection', () => {
    const c = world(23, 1);
    const { stdout, stderr } = exec(c, 'shell', ['curl', '-v', 'http://web']);
    expect(stdout).toContain('Hostname: web-');
    const [resolved, , ip, trying, connected, , get] = stderr.split('\n');
    expect(resolved).toBe('* Host web:80 was resolved.');
    const address = ip!.replace('* IPv4: ', '');
    expect([trying, connected, get]).toEqual([
      `*   Trying ${address}:80...`,
      `* Connected to web (${address}) port 80`,
      '> GET / HTTP/1.1',
    ]);
    expect(stderr).toMatch(
      /\n< HTTP\/1.1 200 OK\n[^]*\n< \n\* Connection #0 to host web left intact\n$/,
    );
    const nobody = exec(c, 'shell', ['curl', '-v', 'http://10.96.255.254:81']);
    expect(nobody.stderr).toMatch(/^\* {3}Trying 10\.96\.255\.254:81\.\.\.\n\* connect to /);
  });

  it('[NW15] what a program prints without a line end has none', () => {
    const c = world(22, 1);
    const ask = "curl -s -o /dev/null -w '%{http_code} ' http://web; ";
    const { stdout } = exec(c, 'shell', ['sh', '-c', `echo -n 'x '; ${ask}${ask}echo end`]);
    expect(stdout).toBe('x 200 200 end\n');
  });

  it('[NW18] what a container does not have cannot be run; what is not modelled is named', () => {
    const c = world(7, 1);
    const [pod] = c.apiServers[0]!.apiServer.state.cache.keys()
      .filter((k) => k.startsWith('/registry/pods/default/web-'))
      .map((k) => k.slice('/registry/pods/default/'.length));
    const run = (name: string, command: readonly string[]) => {
      const path = `/api/v1/namespaces/default/pods/${name}/exec`;
      const headers = { upgrade: 'websocket' };
      return c.kubectl.ask({ method: 'POST', path, query: { command }, headers }).response;
    };
    expect(run(pod!, ['curl', 'http://web'])).toMatchObject({ code: 500 });
    expect(JSON.stringify(run(pod!, ['curl', 'http://web']).body)).toContain(
      'executable file not found in $PATH',
    );
    expect(JSON.stringify(run('shell', ['nmap']).body)).toContain('not modelled: program nmap');
    expect(exec(c, 'shell', ['curl', '--http3', 'web']).stderr).toContain(
      'curl: not modelled: option --http3',
    );
  });

  it('[NW19] runs on equally from a keyframe in the midst of a request', () => {
    const c = world(8, 3);
    const path = '/api/v1/namespaces/default/pods/shell/exec';
    const headers = { upgrade: 'websocket' };
    const query = { command: ['curl', '-s', 'http://web'] };
    c.command({ do: 'request', method: 'POST', path, query, headers });
    while (c.kernels.every((k) => k.clients.state.tasks.size === 0)) c.sim.step();
    const frame = c.save();
    const other = new Cluster(c.config);
    other.load(frame);
    for (const x of [c, other]) run(x, 30);
    expect(other.sim.hash()).toBe(c.sim.hash());
  });

  it('[NW20] kube-proxy ends with its container: rules stay, and are old until it is back', () => {
    const c = world(9, 1);
    const worker = c.proxies.find((p) => p.machine === 'worker-1')!;
    const kernel = c.kernels.find((k) => k.machine === 'worker-1')!;
    const before = kernel.kernel.state.rules;
    c.command({ do: 'fault', fault: { kind: 'stop', target: 'worker-1/kube-proxy' } });
    c.sim.runUntil(c.sim.now + 1000);
    expect(worker.up).toBe(false);
    expect(kernel.kernel.state.rules).toBe(before);
    run(c, 5);
    expect(worker.up).toBe(true);
  });
});

describe('traffic that a command begins', () => {
  it('[NW21] from a Pod, a node and from outside; its packets are the rows of its root', () => {
    const c = world(10, 2);
    const ports = [{ name: 'http', port: 80, nodePort: 30_080 }];
    const spec = { type: 'NodePort', selector: { app: 'web' }, ports };
    post(c, '/api/v1/namespaces/default/services', { metadata: { name: 'open' }, spec });
    run(c, 5);
    const { ip } = c.machines[1]!;
    const cluster = exec(c, 'shell', ['dig', '+short', 'web.default.svc.cluster.local']);
    const places = [
      [{ at: 'pod', name: 'default/shell' }, 'http://web'],
      [{ at: 'node', name: 'worker-1' }, `http://${cluster.stdout.trim()}`],
      [{ at: 'outside' }, `http://${ip}:30080`],
    ] as const;
    for (const [from, url] of places) {
      const command = { do: 'traffic', from, command: ['curl', '-s', url] } as const;
      expect(c.refusal(command)).toBeUndefined();
      const root = c.command(command);
      while (!c.traffic.result(root)) c.sim.step();
      const { finding, output } = c.traffic.result(root)!;
      expect(finding).toMatchObject({ outcome: 'ok', response: { status: 200 } });
      expect(field(output.stdout, 'Hostname')).toMatch(/^web-/);
      const rows = c.sim.trace.caused(0).filter((r) => r.root === root && r.kind === 'packet');
      expect(rows.map((r) => r.verb)).toEqual(
        expect.arrayContaining(['SYN', 'SYN-ACK', 'GET /', '200']),
      );
    }
    expect(c.sim.faults).toEqual([]);
  });

  it('[NW22] is refused when it cannot be', () => {
    const c = world(11, 1);
    const at = (name: string) => ({ at: 'pod', name }) as const;
    const refused = (name: string, ...command: string[]) =>
      c.refusal({ do: 'traffic', from: at(name), command });
    expect(refused('default/none', 'curl', 'web')).toBe('no running container in Pod default/none');
    expect(refused('default/shell', 'ftp', 'web')).toBe('not modelled: ftp as a client');
    expect(refused('default/shell', 'curl', 'ftp://web')).toBe('not modelled: curl ftp://');
  });

  it('[KU41] nginx answers what is there: its own pages, mounted files, what was written', () => {
    const c = networked(9);
    const pods = '/api/v1/namespaces/default/pods';
    const configMap = { metadata: { name: 'site' }, data: { 'index.html': 'from the map\n' } };
    post(c, '/api/v1/namespaces/default/configmaps', configMap);
    const nginx = { name: 'c', image: 'nginx:1.27', ports: [{ containerPort: 80 }] };
    const readinessProbe = { httpGet: { path: '/healthz', port: 80 }, periodSeconds: 1 };
    post(c, pods, { metadata: { name: 'plain' }, spec: { containers: [nginx] } });
    post(c, pods, {
      metadata: { name: 'probed' },
      spec: { containers: [{ ...nginx, readinessProbe }] },
    });
    post(c, pods, {
      metadata: { name: 'mounted' },
      spec: {
        volumes: [{ name: 'v', configMap: { name: 'site' } }],
        containers: [
          { ...nginx, volumeMounts: [{ name: 'v', mountPath: '/usr/share/nginx/html' }] },
        ],
      },
    });
    run(c, 20);
    const pod = (name: string) =>
      c.kubectl.ask({ method: 'GET', path: `${pods}/${name}` }).response.body as {
        status: { podIP: string; containerStatuses: { ready: boolean }[] };
      };
    const curl = (name: string, path: string) =>
      exec(c, 'plain', ['curl', '-s', `http://${pod(name).status.podIP}${path}`]).stdout;
    expect(curl('plain', '/')).toContain('Welcome to nginx!');
    expect(curl('plain', '/healthz')).toContain('404 Not Found');
    expect(curl('mounted', '/')).toBe('from the map\n');
    expect(curl('mounted', '/50x.html')).toContain('404 Not Found');
    expect(pod('probed').status.containerStatuses[0]!.ready).toBe(false);
    exec(c, 'probed', ['sh', '-c', 'echo fine > /usr/share/nginx/html/healthz']);
    run(c, 3);
    expect(curl('probed', '/healthz')).toBe('fine\n');
    expect(pod('probed').status.containerStatuses[0]!.ready).toBe(true);
  });

  it('[KU43] a container finds Services that were there before it in its environment', () => {
    const c = world(10, 1);
    const late = { containers: [{ name: 'c', image: 'busybox', command: ['sleep', '1d'] }] };
    const pods = '/api/v1/namespaces/default/pods';
    post(c, pods, { metadata: { name: 'late' }, spec: late });
    post(c, pods, { metadata: { name: 'alone' }, spec: { ...late, enableServiceLinks: false } });
    run(c, 10);
    const env = exec(c, 'late', ['env']).stdout;
    expect(env).toMatch(/^WEB_SERVICE_HOST=10\.1?\d\d\./m);
    expect(env).toMatch(/^WEB_PORT_80_TCP=tcp:\/\/10\.1?\d\d\.[\d.]+:80$/m);
    expect(env).toContain('WEB_SERVICE_PORT_HTTP=80\n');
    expect(env).toContain('KUBERNETES_SERVICE_HOST=10.96.0.1\n');
    expect(env).not.toContain('DB_');
    const alone = exec(c, 'alone', ['env']).stdout;
    expect(alone).toContain('KUBERNETES_SERVICE_HOST=10.96.0.1\n');
    expect(alone).not.toContain('WEB_');
  });
});
