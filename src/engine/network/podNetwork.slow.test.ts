import { describe, expect, it } from 'vitest';
import { PodNetworkLab, WEB_IP } from '../../testing/PodNetworkLab.ts';
import { clusterProblems } from '../../worker/answers/components/clusterProblems.ts';
import { metDrainingServer } from '../../worker/simulated/metDrainingServer.ts';
import type { IpvsScheduler } from '../api/ClusterCommand.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import { SECOND } from '../sim/time.ts';
import { parseFilter, selects } from './capture/PacketFilter.ts';
import { passageOf } from './interfaces/passageOf.ts';
import type { Flight } from './path/Flight.ts';

const requests = (count: number): string => `for i in $(seq ${count}); do curl -s ${WEB_IP}; done`;

function firstPackets({ cluster }: PodNetworkLab): readonly Flight[] {
  const flights: Flight[] = [];
  cluster.fabric.listeners.push({ sent: (_, flight) => void flights.push(flight) });
  return flights;
}

async function withScheduler(scheduler: IpvsScheduler): Promise<PodNetworkLab> {
  const lab = await PodNetworkLab.create(true);
  lab.cluster.command({ do: 'proxyMode', mode: 'nftables' });
  await lab.run('sleep 3');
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
    await lab.run('sleep 121');
    expect(state.captures).toEqual([]);
    expect(lab.cluster.sim.faults).toEqual([]);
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
