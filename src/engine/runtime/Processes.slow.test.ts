import { beforeEach, describe, expect, it } from 'vitest';
import { bootedCluster } from '../../tooling/testing/booted.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { ApiRequest, SessionInput, SessionOutput } from '../api/Request.ts';
import type { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';

const BASE = '/api/v1/namespaces/default';
let c: Cluster;

beforeEach(() => {
  c = bootedCluster({ seed: 1, controlPlanes: 1, workers: 1, addons: true });
});

const ask = (method: ApiRequest['method'], path: string, more: Partial<ApiRequest> = {}) =>
  c.kubectl.ask({ method, path: BASE + path, ...more }).response;

function run(seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

const script = (text: string, more: object = {}) => ({
  name: 'c',
  image: 'busybox:1.36',
  command: ['sh', '-c', text],
  ...more,
});

/** Starts a Pod, and a Service of the same name if a port is given. */
function start(name: string, container: object, spec: object = {}, port?: number): void {
  const metadata = { name, labels: { name } };
  const body = { metadata, spec: { restartPolicy: 'Never', containers: [container], ...spec } };
  expect(ask('POST', '/pods', { body }).code).toBe(201);
  if (port)
    ask('POST', '/services', {
      body: { metadata, spec: { selector: { name }, ports: [{ port }] } },
    });
  run(10);
}

const podOf = (name: string) => ask('GET', `/pods/${name}`).body as Pod;
const stateOf = (name: string) => podOf(name).status!.containerStatuses![0]!.state!;
const logOf = (name: string) =>
  ask('GET', `/pods/${name}/log`, { query: { container: 'c' } }).body as string;
const events = () =>
  (ask('GET', '/events').body as { items: { message: string }[] }).items.map((e) => e.message);

function stream(path: string, query: object, body?: SessionInput) {
  const headers = { upgrade: 'websocket', connection: 'Upgrade' };
  const all = { container: 'c', stdout: 'true', ...query };
  return ask('POST', `/pods/${path}`, { query: all, headers, body }).body as SessionOutput & {
    message?: string;
  };
}

/** Returns both output streams of a script. */
const sh = (pod: string, text: string): string =>
  stream(`${pod}/exec`, { command: ['sh', '-c', `exec 2>&1; ${text}`] }).stdout;

/** Opens a session with a terminal, and returns its first output and a function that continues it. */
function terminal(path: string, ...command: string[]) {
  const query = { command, stdin: 'true', tty: 'true' };
  const { session, stdout } = stream(path, query, { wait: true });
  return [
    stdout,
    (input: SessionInput) => stream(path, query, { session, wait: true, ...input }),
  ] as const;
}

describe('scripts in containers', () => {
  it('[KU31] writes whole lines to the log, and the rest at the exit', () => {
    start(
      'p',
      script('echo "$(hostname) ${X:-none} $((6*7))"; printf a; sleep 20; printf b; exit 3'),
    );
    expect(logOf('p')).toBe('p none 42\n');
    run(20);
    expect(logOf('p')).toBe('p none 42\nab');
    expect(stateOf('p').terminated?.exitCode).toBe(3);
  });

  it.each([
    ['busybox', 'sleep 3600', false],
    ['busybox', 'trap "exit 0" TERM; sleep 3600', false],
    ['busybox', 'trap "exit 0" TERM; sleep 3600 & wait', true],
    ['busybox', 'trap "exit 0" TERM; while :; do :; done', true],
    ['nginx', 'echo; nginx -g "daemon off;"', false],
    ['nginx', 'echo; exec nginx -g "daemon off;"', true],
  ])('[KU32] delivers SIGTERM to process 1 alone: %s, %s', (image, text, endsEarly) => {
    start('p', script(text, { image }));
    ask('DELETE', '/pods/p');
    run(6);
    expect(ask('GET', '/pods/p').code).toBe(endsEarly ? 404 : 200);
  });

  it('follows a file that another container writes', () => {
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    const writer = script('for i in 1 2 3; do sleep 1; echo $i >> /v/log; done', {
      name: 'w',
      volumeMounts,
    });
    const containers = [script('tail -n+1 -F /v/log 2>/dev/null', { volumeMounts }), writer];
    start('p', {}, { containers, volumes: [{ name: 'v', emptyDir: {} }] });
    expect(logOf('p')).toBe('1\n2\n3\n');
  });

  it('runs hooks and probes beside the main process, and kills a probe that is late', () => {
    const exec = (text: string) => ({ exec: { command: ['sh', '-c', text] } });
    const lifecycle = { postStart: exec('echo hook > /proc/1/fd/1; sleep 500 &') };
    start(
      'p',
      script('sleep 3600', {
        lifecycle,
        readinessProbe: { ...exec('sleep 99'), periodSeconds: 100 },
      }),
    );
    expect(logOf('p')).toBe('hook\n');
    expect(sh('p', 'ps -o args=')).toBe('sleep 3600\nsleep 500\nps -o args=\n');
  });

  it('lets a command signal a server that is process 1', () => {
    start('p', { name: 'c', image: 'nginx:alpine' });
    expect(sh('p', 'kill -9 1; pidof nginx; netstat -lnt | grep -c :80; kill 1')).toBe('1\n1\n');
    run(3);
    expect(stateOf('p').terminated?.exitCode).toBe(0);
  });

  it('enforces the user, modes and read-only mounts', () => {
    ask('POST', '/configmaps', {
      body: { metadata: { name: 'm' }, data: { run: '#!/bin/sh\nid' } },
    });
    const volumes = [{ name: 'v', configMap: { name: 'm' } }];
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    const securityContext = { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000 };
    start('p', script('sh /v/run; touch /a /v/a /tmp/a', { volumeMounts }), {
      volumes,
      securityContext,
    });
    expect(logOf('p')).toBe(
      'uid=1000 gid=3000 groups=2000,3000\ntouch: /a: Permission denied\ntouch: /v/a: Read-only file system\n',
    );
    start('q', script('', { command: ['/v/run'], volumeMounts }), { volumes });
    expect(stateOf('q').terminated?.message).toContain('exec: "/v/run": permission denied');
  });

  it('shows and checks capabilities', () => {
    const securityContext = { capabilities: { add: ['NET_ADMIN', 'SYS_TIME'], drop: ['CHOWN'] } };
    start(
      'p',
      script('grep CapEff /proc/1/status; chown 1 /tmp; cat /proc/vmstat', { securityContext }),
    );
    expect(logOf('p')).toBe(
      'CapEff:\t00000000aa0435fa\nchown: /tmp: Operation not permitted\ncat: not modelled: the file /proc/vmstat\n',
    );
  });

  it('has the tools of its image, and those that a package adds', () => {
    start('p', script('sleep 3600', { image: 'debian' }));
    expect(sh('p', 'which bash ps ping curl')).toBe('/usr/bin/bash\n');
    sh('p', 'apt-get update && apt-get install -y procps curl');
    expect(sh('p', 'which pgrep ping curl')).toBe('/usr/bin/pgrep\n/usr/bin/curl\n');
    expect(sh('p', 'apt install gcc')).toBe('apt: not modelled: the package gcc\n');
  });

  it('[KU33] fails at what is not modelled, and records an event for the main script', () => {
    start('p', script('ls --sort=size; lsof', { image: 'busybox' }));
    expect(stateOf('p').terminated?.exitCode).toBe(127);
    expect(events().join('\n')).toMatch(/not modelled: ls: option --sort[^]*not modelled: .*lsof/);
  });

  it('names that static Pods run no commands', () => {
    run(10);
    const path = '/api/v1/namespaces/kube-system/pods/etcd-cp-1/exec';
    const query = { command: ['etcdctl'], stdout: 'true' };
    const { body } = c.kubectl.ask({
      method: 'POST',
      path,
      query,
      headers: { upgrade: 'websocket', connection: 'Upgrade' },
    }).response;
    expect(JSON.stringify(body)).toContain('not modelled: commands in the static Pods');
  });

  it('ends a command whose output has no end', () => {
    start('p', script('sleep 3600'));
    const { exitCode, stderr } = stream('p/exec', { command: ['yes'] });
    expect([exitCode, stderr]).toEqual([137, expect.stringContaining('more than 8 MiB')]);
    expect(sh('p', 'pidof yes || echo gone')).toBe('gone\n');
  });
});

describe('sessions', () => {
  it('keeps an interactive shell between requests, and interrupts its command', () => {
    start('p', { name: 'c', image: 'nginx' });
    const [prompt, send] = terminal('p/exec', 'bash');
    expect(prompt).toBe('root@p:/# ');
    expect(send({ stdin: 'cd /tmp; for i in 1 2; do\n' })).toMatchObject({
      stdout: '> ',
      waitsForInput: true,
    });
    expect(send({ stdin: 'echo $i; sleep 60; done\n' })).toMatchObject({
      stdout: '1\n',
      waitsForInput: false,
    });
    expect(send({ interrupt: true }).stdout).toBe('root@p:/tmp# ');
    expect(send({ eof: true }).exitCode).toBe(130);
    expect(send({}).message).toContain('the session has ended');
  });

  it('passes standard input, and refuses the session of another Pod', () => {
    for (const name of ['p', 'q']) start(name, script('sleep 3600'));
    const query = { command: ['wc', '-l'], stdin: 'true' };
    const { session } = stream('p/exec', query, { stdin: 'a\n' });
    expect(stream('q/exec', query, { session, eof: true }).message).toContain('has ended');
    expect(stream('p/exec', query, { session, stdin: 'b\n', eof: true })).toMatchObject({
      stdout: '2\n',
      exitCode: 0,
    });
  });

  it('attaches to the main shell, and replays the log after its end', () => {
    start('p', { name: 'c', image: 'busybox', stdin: true, tty: true });
    const [prompt, send] = terminal('p/attach');
    expect(prompt).toBe('/ # ');
    expect(send({ stdin: 'echo $$; exit 4\n' })).toMatchObject({ stdout: '1\n', exitCode: 4 });
    run(3);
    expect(stream('p/attach', {}, { replay: true })).toMatchObject({
      stdout: '/ # echo $$; exit 4\n1\n',
      exitCode: 4,
    });
  });

  it('ends a main script with Ctrl-C', () => {
    start('p', script('while sleep 1; do :; done', { stdin: true, tty: true }));
    expect(terminal('p/attach')[1]({ interrupt: true }).exitCode).toBe(130);
  });
});

describe('network tools', () => {
  it('fetches in order, follows redirects and retries', () => {
    start('web', { name: 'c', image: 'nginx:alpine' }, {}, 80);
    sh('web', 'cd /usr/share/nginx/html; mkdir d; echo in > d/index.html');
    expect(sh('web', 'wget -O- web/d/')).toMatch(
      /^Connecting to web .*\nwriting to stdout\nin\n.*\nwritten to stdout\n$/,
    );
    expect(sh('web', 'curl -sL web/d web/d/')).toBe('in\nin\n');
    expect(sh('web', 'curl -so /dev/null -w "%{http_code}" -d a=1 web')).toBe('405');
    expect(
      sh('web', 'curl --retry 2 --retry-connrefused localhost:81').match(/\(7\)/g),
    ).toHaveLength(3);
  });

  it('pings Pods but not Services, and obeys a NetworkPolicy', () => {
    start(
      'web',
      script('for n in 1 2 3; do echo -e "HTTP/1.1 200 OK\\n\\n$n" | nc -l -p 80; done'),
      {},
      80,
    );
    start('p', script('sleep 3600', { image: 'busybox:1.28' }));
    const ping = `ping -c2 ${podOf('web').status!.podIP}`;
    expect(sh('p', 'wget -qO- web; echo GET / | nc web 80 | tail -1; nc -z web 80; echo $?')).toBe(
      '1\n2\n0\n',
    );
    expect(sh('p', ping)).toContain('2 packets transmitted, 2 packets received');
    expect(sh('p', 'ping -c1 web')).toContain('100% packet loss');
    expect(sh('p', 'nslookup kubernetes.default')).toContain(
      'Address 1: 10.96.0.1 kubernetes.default.svc.cluster.local',
    );
    const body = { metadata: { name: 'deny' }, spec: { podSelector: {}, policyTypes: ['Egress'] } };
    c.kubectl.ask({
      method: 'POST',
      path: '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies',
      body,
    });
    run(3);
    expect(sh('p', ping)).toContain('100% packet loss');
    expect(sh('p', 'wget -T2 -O- web')).toBe("wget: bad address 'web'\n");
  });

  it('tests ports through /dev/tcp, sends a number of requests, and names the missing internet', () => {
    start('web', { name: 'c', image: 'nginx' }, {}, 80);
    start('p', script('wget -q example.com; sleep 3600', { image: 'nicolaka/netshoot' }));
    expect(events()).toContain('not modelled: the internet (example.com)');
    expect(sh('p', 'bash -c "echo > /dev/tcp/web/80 && echo open; < /dev/tcp/localhost/1"')).toBe(
      'open\nbash: line 1: /dev/tcp/localhost/1: Connection refused\n',
    );
    expect(sh('p', 'fortio load -n 7 http://web')).toContain('Code 200 : 7 ');
  });

  it('talks to Redis', () => {
    start('db', { name: 'c', image: 'redis' }, {}, 6379);
    expect(sh('db', 'redis-cli -h db ping; echo "set a b" | redis-cli; redis-cli -p 1 ping')).toBe(
      'PONG\nOK\nCould not connect to Redis at 127.0.0.1:1: Connection refused\n',
    );
    expect(terminal('db/exec', 'redis-cli')[1]({ stdin: 'get a\n' }).stdout).toBe(
      '"b"\n127.0.0.1:6379> ',
    );
  });

  it('logs in to PostgreSQL and MySQL', () => {
    start(
      'pg',
      { name: 'c', image: 'postgres', env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }] },
      {},
      5432,
    );
    expect(sh('pg', 'pg_isready -q && psql -U postgres -c "SELECT 1"')).toBe(
      ' ?column? \n----------\n        1\n(1 row)\n\n',
    );
    expect(sh('pg', 'psql postgres://postgres:y@pg')).toContain('password authentication failed');
    expect(sh('pg', 'echo "drop table t;" | psql -U postgres; echo $?')).toMatch(
      /not modelled.*\nhint: to show that data persists.*\n127/,
    );
    start('my', { name: 'c', image: 'mysql', env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'x' }] });
    expect(sh('my', 'mysqladmin -px ping; mysql -px -e "select 1+1 as n"')).toBe(
      'mysqld is alive\nn\n2\n',
    );
  });
});
