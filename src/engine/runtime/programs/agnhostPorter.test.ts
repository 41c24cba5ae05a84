import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../tooling/testing/PodLab.ts';

const IMAGE = 'image: registry.k8s.io/e2e-test-images/agnhost:2.63.0';

let lab: PodLab;
let ip: string;
beforeAll(async () => {
  lab = await PodLab.create();
  const env = Object.entries({ TCP_PORT_80: 'a', PORT_81: 'b', UDP_PORT_80: 'c', UDP_PORT_82: '' })
    .map(([name, value]) => `{ name: SERVE_${name}, value: '${value}' }`)
    .join(', ');
  await lab.start('porter', `{ ${IMAGE}, command: [/agnhost, porter], env: [${env}] }`);
  await lab.start('prober', `{ ${IMAGE} }`);
  await lab.kubectl('expose pod porter --port 90 --target-port 80 --protocol UDP');
  await lab.cluster.advance('3s');
  ip = await lab.field('porter', '.status.podIP');
});

async function connect(args: string): Promise<string> {
  const line = `/agnhost connect ${args.replace('IP', ip)} 2>&1; echo $?`;
  return (await lab.sh('prober', line)).replace(/udp [\d.:]+->[\d.]+/, 'udp …');
}

describe('agnhost porter and connect', () => {
  it('serves the value of each variable on its port', async () => {
    expect([await lab.get('porter', ':80'), await lab.get('porter', ':81/x')]).toEqual([
      '200 a',
      '200 b',
    ]);
    expect(await lab.kubectl('logs porter')).toContain('Started UDP server on port 80');
  });

  it.each([
    ['IP:80', '0'],
    ['IP:80 --protocol=udp', '0'],
    ['porter:90 --protocol udp', '0'],
    ['IP:82', 'REFUSED\n1'],
    ['IP:81 --protocol=udp', 'REFUSED: read udp …:81: read: connection refused\n1'],
    ['IP:82 --protocol=udp', expect.stringMatching(/^OTHER: No data received.*\n1$/)],
    ['nowhere:80', 'DNS: lookup nowhere on 10.96.0.10:53: no such host\n1'],
    ['porter', 'UNKNOWN: address porter: missing port in address\n1'],
    ['IP:80 --timeout=3', expect.stringMatching(/^Error: invalid argument "3"/)],
  ])('connect %s', async (args, output) => {
    expect(await connect(args)).toEqual(output);
  });

  it('runs connect as the command of a Pod', async () => {
    await lab.start('once', `{ ${IMAGE}, args: [connect, '${ip}:82'] }`, 'restartPolicy: Never');
    expect(await lab.kubectl('logs once')).toBe('REFUSED');
    expect(await lab.field('once', '.status.phase')).toBe('Failed');
  });

  it('times out where a policy drops the protocol', async () => {
    await lab.apply({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'tcp-80' },
      spec: { podSelector: {}, ingress: [{ ports: [{ port: 80 }] }] },
    });
    expect(await connect('IP:80 --timeout=1s')).toBe('0');
    expect(await connect('IP:81 --timeout=1s')).toBe('TIMEOUT\n1');
    expect(await connect('IP:80 --timeout=1s --protocol=udp')).toBe(
      'TIMEOUT: read udp …:80: i/o timeout\n1',
    );
  });
});
