import { describe, expect, it } from 'vitest';
import { PodNetworkLab, WEB_IP } from '../../tooling/testing/PodNetworkLab.ts';
import { clusterProblems } from '../../worker/answers/components/clusterProblems.ts';
import { metDrainingServer } from '../../worker/simulated/metDrainingServer.ts';
import type { IpvsScheduler } from '../api/ClusterCommand.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import { SECOND } from '../sim/time.ts';
import { parseFilter, selects } from './capture/PacketFilter.ts';
import { passageOf } from './interfaces/passageOf.ts';
import type { Flight } from './path/Flight.ts';
import { QUESTIONS } from '../../worker/questions.ts';
import { TUNNEL_RULE_TEXT } from './kernel/tunnelRule.ts';

const requests = (count: number): string => `for i in $(seq ${count}); do curl -s ${WEB_IP}; done`;

function firstPackets({ cluster }: PodNetworkLab): readonly Flight[] {
  const flights: Flight[] = [];
  cluster.fabric.listeners.push({ sent: (_, flight) => void flights.push(flight) });
  return flights;
}

async function withScheduler(scheduler: IpvsScheduler): Promise<PodNetworkLab> {
  const lab = await PodNetworkLab.create(true);
  lab.cluster.command({ do: 'proxyMode', mode: 'ipvs', scheduler });
  await lab.run('sleep 3');
  return lab;
}

/** Returns `weight/active/inactive` of each real server. */
async function realServers(lab: PodNetworkLab, node = 'worker-1'): Promise<readonly string[]> {
  const list = await lab.on(node, `ipvsadm -Ln -t ${WEB_IP}:80`);
  return [...list.matchAll(/Masq +(\d+) +(\d+) +(\d+)/g)].map((m) => m.slice(1).join('/'));
}

describe('IPVS', () => {
  it('[PX21] lc spreads short requests, and goes on alike after a keyframe', async () => {
    const lab = await withScheduler('lc');
    await lab.on('client', requests(9));
    expect(await realServers(lab)).toEqual(['1/0/3', '1/0/3', '1/0/3']);
    expect(await lab.on('worker-1', 'ipvsadm -Ln --stats')).toMatch(/:80 +9 +18 +18 /);
    await lab.on('client', `(tcpdump & while sleep 7; do curl ${WEB_IP}; done) > /tmp/log 2>&1 &`);
    const { cluster } = lab;
    const keyframe = cluster.save();
    const later = () => {
      cluster.sim.runUntil(cluster.sim.now + 150 * SECOND);
      return cluster.sim.hash();
    };
    const hash = later();
    cluster.load(keyframe);
    expect(later()).toBe(hash);
  });

  it('[PX22] a removed endpoint drains only where it has connections, and sh refuses its clients', async () => {
    const lab = await withScheduler('sh');
    const flights = firstPackets(lab);
    await lab.on('client', requests(1));
    await lab.run('kubectl label pod web-1 app-; sleep 110');
    expect(await realServers(lab)).toEqual(['1/0/0', '1/0/0', '0/0/1']);
    expect(await realServers(lab, 'worker-2')).toHaveLength(2);
    expect(await lab.on('client', requests(1))).toBe('[exit 7]');
    await lab.run('sleep 71');
    expect(await realServers(lab)).toHaveLength(2);
    expect(await lab.on('client', requests(1))).toBe('hello\n');
    expect(flights.map(metDrainingServer)).toEqual([false, true, false]);
  });
});

it('[NW72] the diagnosis names a parameter that is off, and its button or a reboot turns it on', async () => {
  const lab = await PodNetworkLab.create();
  const found = () => clusterProblems(lab.cluster).filter((f) => f.id === 'kernel-parameter-off');
  await lab.on(
    'worker-1',
    'echo 0 > /proc/sys/net/ipv4/ip_forward; sysctl net.bridge.bridge-nf-call-iptables=0',
  );
  expect(found().map((f) => f.says.en)).toEqual([
    expect.stringContaining('ip_forward` is 0 on worker-1'),
    expect.stringContaining('iptables` is 0 on worker-1'),
  ]);
  expect(await lab.on('worker-1', 'sysctl -n net.ipv4.ip_forward')).toBe('0\n');
  await lab.run((found()[0]!.remedy as { line: string }).line);
  expect(found()).toHaveLength(1);
  await lab.run('ssh worker-1 reboot; sleep 60');
  expect(found()).toEqual([]);
});

it('[NW75] VXLAN carries requests in every mode, and a keyframe restores routes', async () => {
  const lab = await PodNetworkLab.create();
  await lab.serveBy('web-2');
  const { cluster } = lab;
  const keyframe = cluster.save();
  const flights = firstPackets(lab);
  expect(cluster.refusal({ do: 'podNetwork', backend: 'ipip' as never })).toContain('not modelled');
  cluster.command({ do: 'podNetwork', backend: 'vxlan' });
  for (const mode of PROXY_MODES) {
    cluster.command({ do: 'proxyMode', mode });
    await lab.run('sleep 5');
    for (const host of ['client', 'worker-1']) {
      expect(await lab.on(host, requests(1)), mode).toBe('hello\n');
      const { hops, packet } = flights.at(-1)!;
      expect(hops.find((hop) => hop.outer)?.outer).toMatchObject({ dst: '10.0.0.22', dport: 8472 });
      expect(packet.src).toBe(
        host === 'client' && mode !== 'userspace' ? '10.244.5.2' : '10.244.5.0',
      );
    }
  }
  await lab.on('worker-1', 'curl 10.244.5.3');
  expect(flights.at(-1)!.packet.src).toBe('10.244.5.1');
  cluster.load(keyframe);
  expect(cluster.fabric.backend).toBe('routes');
});

it.each([
  ['worker-2', 'sysctl net.ipv4.ip_forward=0', 'web-2', 'pod.notForwarded'],
  ['worker-1', 'sysctl net.bridge.bridge-nf-call-iptables=0', 'web-1', 'pod.bridgeSkipsNat'],
  ['worker-2', `iptables -I ${TUNNEL_RULE_TEXT}`, 'web-2', 'pod.tunnelBlocked'],
  ['worker-1', `iptables -I ${TUNNEL_RULE_TEXT}`, 'web-2', 'pod.tunnelBlocked'],
])('[NW72] [NW76] a request ends at %s after %s', async (node, line, server, code) => {
  const lab = await PodNetworkLab.create();
  await lab.serveBy(server);
  lab.cluster.command({ do: 'podNetwork', backend: 'vxlan' });
  await lab.on(node, line);
  const from = { at: 'pod', name: 'default/client' } as const;
  const root = lab.cluster.command({ do: 'traffic', from, command: ['curl', '-m', '2', WEB_IP] });
  await lab.run('sleep 3');
  expect(QUESTIONS.journey(lab.driver.run, { root })?.stops.at(-1)).toMatchObject({
    code,
    params: { node },
  });
  const finding = clusterProblems(lab.cluster).find(({ at }) => at === `${node}/kernel`)!;
  await lab.run((finding.remedy as { line: string }).line);
  expect(await lab.on('client', requests(1))).toBe('hello\n');
});

it('[NW76] the rule that blocks the tunnel is listed and counted, and harmless with routes', async () => {
  const lab = await PodNetworkLab.create();
  const iptables = (args: string) => lab.on('worker-2', `iptables ${args}`);
  expect(await iptables(`-D ${TUNNEL_RULE_TEXT}`)).toContain('Bad rule');
  expect(await iptables('-A INPUT -j DROP')).toContain('not modelled: option -A');
  await iptables(`-I ${TUNNEL_RULE_TEXT}`);
  expect(clusterProblems(lab.cluster).map(({ id }) => id)).not.toContain('tunnel-port-blocked');
  lab.cluster.command({ do: 'podNetwork', backend: 'vxlan' });
  await lab.on('client', 'ping -c3 -W1 10.244.2.2');
  expect(await iptables('-nvL INPUT --line-numbers')).toMatch(/^1 +3 +- DROP .* udp dpt:8472$/m);
  expect(await lab.on('worker-2', 'iptables-save')).toContain('-m udp --dport 8472 -j DROP');
  await iptables('-D INPUT 1');
  expect(await iptables('-S')).not.toContain('8472');
});

it('[NW74] a node counts connections in `iptables -nvL`, and lists its nftables table', async () => {
  const lab = await PodNetworkLab.create();
  const onNode = (line: string) => lab.on('worker-1', line);
  await lab.on('client', requests(3));
  expect(await onNode('iptables -t nat -nvL')).toMatch(/^ +3 +180 KUBE-SVC-.*default\/web/m);
  expect(await onNode('iptables -nvL')).toMatch(/^ +3 +- KUBE-FORWARD /m);
  expect(await onNode('iptables -vS')).toContain('not modelled: the counters of -S');
  expect(await onNode('nft list tables')).toBe('');
  lab.cluster.command({ do: 'proxyMode', mode: 'nftables' });
  await lab.run('sleep 5');
  expect(await onNode('nft list tables')).toBe('table ip kube-proxy\n');
  expect((await onNode('iptables -nvL')).match(/^Chain /gm)).toHaveLength(3);
});

it('[NW70] both ends list an open connection, each with the addresses that it sees', async () => {
  const lab = await PodNetworkLab.create();
  await lab.serveBy('web-2');
  await lab.on(
    'client',
    `busybox timeout 10 sh -c 'sleep 10 | nc -p 4000 ${WEB_IP} 80' > /dev/null 2>&1 & sleep 1`,
  );
  expect(await lab.on('client', 'ss -tn')).toMatch(/^ESTAB .* 10.244.5.2:4000 +10.96.41.127:80\b/m);
  expect(await lab.on('web-2', 'netstat -tn')).toMatch(
    /10.244.2.2:80 +10.244.5.2:4000 +ESTABLISHED/,
  );
  expect(await lab.on('worker-2', 'ss -tn')).not.toContain('ESTAB');
  expect(await lab.on('web-2', 'sleep 15; ss -tn')).not.toContain('ESTAB');
});

describe('[NW73] tcpdump', () => {
  it('sees the passage of a request in every mode', async () => {
    const lab = await PodNetworkLab.create();
    await lab.serveBy('web-2');
    const flights = firstPackets(lab);
    for (const mode of PROXY_MODES) {
      lab.cluster.command({ do: 'proxyMode', mode });
      await lab.run(
        'sleep 5; ssh worker-2 tcpdump -tnv -i any -c 3 > /tmp/seen 2> /dev/null & sleep 1',
      );
      await lab.on('client', requests(1));
      const seen = [
        ...(await lab.run('wait; cat /tmp/seen')).matchAll(/^(\w+) .*ttl (\d+).*\n +(\S+)/gm),
      ];
      const passage = passageOf(lab.cluster.fabric, flights.at(-1)!).filter(
        (s) => s.machine === 'worker-2' && s.pod === '',
      );
      expect(
        seen.map((m) => m.slice(1).join()),
        mode,
      ).toEqual(passage.map((s) => `${s.device},${s.ttl},${s.packet.src}.${s.packet.sport}`));
      expect(
        passage.map((s) => s.ttl),
        mode,
      ).toEqual(mode === 'userspace' ? [64, 63, 63] : [63, 62, 62]);
    }
  });

  it('drops what its buffer cannot hold, and leaves nothing behind', async () => {
    const lab = await PodNetworkLab.create();
    const { state } = lab.cluster.fabric.byName('worker-1')!.kernel;
    const burst = 'for i in $(seq 150); do ping -c1 10.244.5.3; done > /dev/null';
    const output = await lab.on(
      'client',
      `tcpdump > /dev/null & sleep 1; ${burst}; sleep 1; kill $!; wait`,
    );
    expect(output).toContain(
      '200 packets captured\n300 packets received by filter\n100 packets dropped',
    );
    expect(state.captures).toEqual([]);
    expect(lab.cluster.sim.faults).toEqual([]);
  });

  it('ends with its process, and with the power of its node', async () => {
    const lab = await PodNetworkLab.create();
    const { state } = lab.cluster.fabric.byName('worker-1')!.kernel;
    for (const host of ['client', 'worker-1']) {
      expect(await lab.on(host, 'timeout -s KILL 2 tcpdump; sleep 0.1')).toContain('listening');
      expect(state.captures, host).toEqual([]);
    }
    await lab.run('ssh worker-1 tcpdump 2> /tmp/errors & sleep 1');
    expect(state.captures).toHaveLength(1);
    lab.driver.command({ do: 'fault', fault: { kind: 'stop', target: 'worker-1', how: 'power' } });
    expect(await lab.run('wait; cat /tmp/errors')).toContain('The interface disappeared');
    expect(state.captures).toEqual([]);
  });

  it('holds no more than its buffer under a steady load', async () => {
    const lab = await PodNetworkLab.create();
    const { sim, fabric } = lab.cluster;
    const { state } = fabric.byName('worker-1')!.kernel;
    await lab.on('client', 'tcpdump > /dev/null 2>&1 &');
    // The terminal does not read while the test runs the clock.
    await lab.run('ssh worker-1 tcpdump -i any > /dev/null 2>&1 & sleep 1');
    lab.cluster.command({
      do: 'load',
      command: ['curl', WEB_IP],
      perSecond: 100,
      pod: 'default/client',
    });
    const sizes = Array.from({ length: 100 }, () => {
      sim.runUntil(sim.now + SECOND / 10);
      return state.captures.map(({ packets }) => packets.length);
    });
    expect(Math.max(...sizes.flat())).toBe(200);
    const dropped = (pod: string) => state.captures.find((c) => c.pod === pod)!.dropped;
    expect(dropped('')).toBeGreaterThan(5000);
    expect(dropped('10.244.5.2')).toBe(0);
    await lab.run('kill $!');
  });

  const packet = {
    protocol: 'tcp',
    src: '10.0.0.1',
    sport: 5000,
    dst: '10.244.1.2',
    dport: 80,
  } as const;

  it.each([
    ['tcp dst port 80', true],
    ['udp port 80', false],
    ['src port 80', false],
    ['port 443 or 80', true],
    ['dst net 10.244.0.0/16&&!host 10.0.0.2', true],
    ['tcp or udp and port 53', false],
    ['tcp or (udp and port 53)', true],
  ])('filter %s', (text, isSelected) =>
    expect(selects(parseFilter(text), packet)).toBe(isSelected),
  );

  it.each(['port', 'port 65536', '(tcp', 'tcp)', 'tcp and', '80', 'net 10.0.0.0/33'])(
    'refuses %s',
    (text) => expect(() => parseFilter(text)).toThrow('syntax error'),
  );
});
