import { beforeAll, describe, expect, it } from 'vitest';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { SECOND } from '../../sim/time.ts';
import type { RequestFailure } from '../sockets/RequestFailure.ts';

const [BUSYBOX, NETSHOOT] = ['busybox:1.37', 'nicolaka/netshoot'];
const LISTEN = `--image=${BUSYBOX} --port=9000 -- sh -c 'nc -l -p 9000; sleep 1d'`;
const ESTABLISHED = /ESTABLISHED +\S+ +[\d.]+:(\d+)/g;

/** A cluster in ipvs mode whose clients are on worker-1. */
class IdleLab extends TerminalLab {
  readonly reasons: RequestFailure[] = [];

  async start(settings = ''): Promise<void> {
    const edit = `sed 's/mode: ""/mode: ipvs/; ${settings}'`;
    await this.run(`kubectl -n kube-system get cm kube-proxy -o yaml | ${edit} | kubectl replace -f -
      kubectl -n kube-system delete pod -l k8s-app=kube-proxy`);
    this.driver.run.cluster.fabric.listeners.push({
      reported: (_, { failure }) => void (failure && this.reasons.push(failure)),
    });
  }

  async serve(servers: Readonly<Record<string, string>>): Promise<void> {
    for (const [name, how] of Object.entries(servers))
      await this.run(`kubectl run ${name} --expose ${how}`);
    await this.run('sleep 40');
  }

  async client(name: string, image: string, script: string, node = 'worker-1'): Promise<void> {
    const place = `--overrides='{"spec":{"nodeName":"${node}"}}'`;
    await this.run(`kubectl run ${name} --image=${image} ${place} -- sh -c '${script}; sleep 1d'`);
  }

  async wait(seconds: number): Promise<void> {
    await this.driver.sleep(seconds * SECOND);
    expect(this.driver.run.cluster.sim.faults).toEqual([]);
  }

  logs(pod: string): Promise<string> {
    return this.run(`kubectl logs ${pod}`);
  }

  /** Returns the ports of the Services to which a tool on worker-1 lists connections. */
  async ports(tool: string, pattern: RegExp): Promise<readonly number[]> {
    const text = await this.run(`ssh worker-1 ${tool}`);
    return [...text.matchAll(pattern)].map(([, port]) => Number(port)).sort((a, b) => a - b);
  }
}

const twice = (seconds: number, to: string, [one, two] = ['one', 'two']): string =>
  `(echo ${one}; sleep ${seconds}; echo ${two}; sleep 1) | ${to}; echo "exit $?"`;

describe('[PX24] after 1,000 idle seconds in ipvs mode', () => {
  const lab = new IdleLab();
  const seen = { virtual: [] as readonly number[], tracked: [] as readonly number[] };

  beforeAll(async () => {
    await lab.start();
    lab.driver.command({ do: 'proxyMode', mode: 'iptables', machine: 'worker-2' });
    await lab.run('image set shop/slow:1 delay=1000s');
    await lab.serve({
      ...Object.fromEntries(['idle', 'busy', 'elsewhere'].map((name) => [name, LISTEN])),
      redis: '--image=redis:7 --port=6379',
      slow: '--image=shop/slow:1 --port=80',
    });
    await lab.client('to-idle', BUSYBOX, twice(1000, 'nc -vv idle 9000'));
    await lab.client('to-busy', BUSYBOX, twice(880, 'nc busy 9000'));
    await lab.client('to-elsewhere', BUSYBOX, twice(1000, 'nc elsewhere 9000'), 'worker-2');
    await lab.client('to-redis', BUSYBOX, twice(1000, 'nc redis 6379', ['PING', 'PING']));
    await lab.client('wget', BUSYBOX, 'wget -T 1030 -qO- slow');
    await lab.client('curl', NETSHOOT, 'curl -so /dev/null -w "%{http_code}" slow; echo');
    await lab.wait(970);
    seen.virtual = await lab.ports('ipvsadm -Lnc', ESTABLISHED);
    seen.tracked = await lab.ports(
      'conntrack -L',
      /ESTABLISHED \S+ dst=10\.(?!244|0)\S+ \S+ dport=(\d+)/g,
    );
    await lab.wait(100);
  });

  it('the write of a client without keepalives is reset, unless it comes in time or in another mode', async () => {
    expect(await lab.logs('idle')).toBe('one\n');
    expect(await lab.logs('to-idle')).toMatch(/nc: net read: Connection reset by peer\n.*\nexit 0/);
    expect(await lab.logs('busy')).toBe('one\ntwo\n');
    expect(await lab.logs('elsewhere')).toBe('one\ntwo\n');
  });

  it('the response of a server without keepalives never arrives', async () => {
    expect(await lab.logs('wget')).toContain('timed out');
  });

  it('both failures have their reason', () => {
    const forgotten = { is: 'forgotten', node: 'worker-1', seconds: 900 };
    expect(lab.reasons.filter(({ is }) => is === 'forgotten')).toEqual([forgotten, forgotten]);
  });

  it('the keepalives of either side save a connection, and only those are still listed', async () => {
    expect(await lab.logs('curl')).toBe('200\n');
    expect(await lab.logs('to-redis')).toMatch(/^\+PONG\r\n\+PONG\r\n/);
    expect(seen).toEqual({ virtual: [80, 6379], tracked: [80, 6379] });
  });
});

describe('[PX24] with the timeouts of the ConfigMap', () => {
  const lab = new IdleLab();

  beforeAll(async () => {
    await lab.start('s/tcpTimeout: 0s/tcpTimeout: 20s/; s/udpTimeout: 0s/udpTimeout: 50s/');
    await lab.serve({
      redis: '--image=redis:7 --port=6379',
      go: '--image=traefik/whoami --port=80',
    });
  });

  it('only more frequent keepalives help, and hold their endpoint at weight 0, also after a keyframe', async () => {
    expect(await lab.run('ssh worker-1 ipvsadm -l --timeout')).toContain(': 20 120 50');
    const get = 'printf "GET / HTTP/1.1\\r\\nHost: go\\r\\n\\r\\n"';
    await lab.client('to-go', BUSYBOX, `(${get}; sleep 100; ${get}; sleep 1d) | nc go 80`);
    await lab.client('to-redis', BUSYBOX, twice(30, 'nc redis 6379', ['PING', 'PING']));
    await lab.run('sleep 10; kubectl label pod go redis run-');
    await lab.wait(85);
    const { cluster } = lab.driver.run;
    const servers = await lab.run('ssh worker-1 ipvsadm -Ln');
    expect(servers.match(/:\d+ +Masq +0 +\d+ +\d+/g)?.map((line) => line.split(/ +/))).toEqual([
      [':80', 'Masq', '0', '1', '0'],
    ]);
    const keyframe = cluster.save();
    const later = (): string => {
      cluster.sim.runUntil(cluster.sim.now + 30 * SECOND);
      return cluster.sim.hash();
    };
    const hash = later();
    cluster.load(keyframe);
    expect(later()).toBe(hash);
    expect((await lab.logs('to-go')).match(/200 OK/g)).toHaveLength(2);
    expect((await lab.logs('to-redis')).match(/PONG/g)).toHaveLength(1);
  });

  it('a UDP flow keeps its endpoint after conntrack has forgotten it, until its own timeout', async () => {
    const query = 'echo x | nc -u -w 1 -p 5000 10.96.0.10 53';
    const realServer = async (): Promise<string | undefined> => {
      await lab.run(`kubectl exec to-go -- sh -c '${query}'`);
      return /:5000 +\S+ +(\S+)/.exec(await lab.run('ssh worker-1 ipvsadm -Lnc'))?.[1];
    };
    const first = await realServer();
    await lab.wait(40);
    expect(await lab.run('ssh worker-1 conntrack -L')).not.toContain('sport=5000');
    expect(await realServer()).toBe(first);
    await lab.wait(55);
    expect([undefined, first]).not.toContain(await realServer());
  });

  it('the connections of a deleted Service end with it', async () => {
    const established = () => lab.ports('ipvsadm -Lnc', ESTABLISHED);
    expect(await established()).toEqual([80]);
    await lab.run('kubectl delete service go; sleep 1');
    expect(await established()).toEqual([]);
  });
});
