import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../../../tooling/testing/PodLab.ts';

const AGNHOST = 'image: registry.k8s.io/e2e-test-images/agnhost:2.63.0';
const BAD_REQUEST = /^HTTP\/1.1 400 Bad Request\r\n.*\r\n\r\n400 Bad Request 0 after 0$/s;

let lab: PodLab;
let ip: string;
beforeAll(async () => {
  lab = await PodLab.create();
  await lab.start('a', `{ ${AGNHOST}, args: [netexec, --http-port=80, --udp-port, '81'] }`);
  await lab.start('raw', `{ ${AGNHOST}, args: [serve-hostname, --http=false, --tcp, --udp] }`);
  await lab.start('box', '{ image: busybox, args: [sleep, 1d] }');
  await lab.kubectl(
    'expose pod a --name udp --port 90 --target-port 81 --protocol UDP --selector app=a',
  );
  await lab.cluster.advance('3s');
  ip = await lab.field('a', '.status.podIP');
});

/** Returns the output of a script, its exit code and its duration in seconds. */
async function run(pod: string, script: string): Promise<string> {
  const timed = `s=$(date +%s%N); { ${script}; } 2>&1; echo " $? after $((($(date +%s%N) - s) / 1000000000))"`;
  const raw = await lab.field('raw', '.status.podIP');
  const output = await lab.sh(pod, timed.replaceAll('IP', ip).replaceAll('RAW', raw));
  return output.replaceAll(new RegExp(`${ip}\\b`, 'g'), 'IP');
}

describe('[NW50] nc', () => {
  it.each([
    ['echo hostName | nc -u -w 2 udp 90', 'a 0 after 2'],
    ['echo echo Hi | nc -uv -W1 IP 81', 'hi 0 after 0'],
    ['echo clientip | nc -u -w1 -p 4000 IP 81 | cut -d: -f2', '4000\n 0 after 1'],
    ['echo other | timeout 3 nc -u IP 81', ' 143 after 3'],
    ['echo hostname | nc -u -q2 IP 81', ' 0 after 2'],
    ['echo hostname | nc -u -w2 IP 82', ' 0 after 0'],
    ['nc -zuv IP 81', 'Connection to IP 81 port [udp/*] succeeded!\n 0 after 3'],
    ['nc -zuv IP 82', ' 1 after 0'],
    [
      'nc -zv IP 79-80',
      'nc: connect to IP port 79 (tcp) failed: Connection refused\nConnection to IP 80 port [tcp/http] succeeded!\n 0 after 0',
    ],
    ['echo hostName | nc -t -w 2 IP 80', expect.stringMatching(BAD_REQUEST)],
    ['printf "GET /hostname HTTP/1.0\\r\\n\\r\\n" | nc IP 80 | tail -1', 'a 0 after 0'],
    ['printf "GET /hostname HTTP/1.1\\nHost: a\\n\\n" | nc -w4 IP 80 | tail -1', 'a 0 after 4'],
    ['printf "GET /hostname HTTP/1.1\\nHost: a\\n\\n" | nc -q1 IP 80 | tail -1', 'a 0 after 1'],
    ['nc -w2 IP 80 < /dev/null', ' 0 after 2'],
    ['nc RAW 9376 < /dev/null; echo | nc -u -W1 RAW 9376', 'rawraw 0 after 0'],
    ['nc -s 1.2.3.4 IP 80', 'nc: bind failed: Address not available\n 1 after 0'],
    ['nc -w 1.5 IP 80', 'nc: timeout invalid: 1.5\n 1 after 0'],
    [
      'nc nowhere 80',
      'nc: getaddrinfo for host "nowhere" port 80: Name does not resolve\n 1 after 0',
    ],
    ['nc -x proxy IP 80', expect.stringMatching(/^nc: not modelled: option -x/)],
    [
      'echo pong | nc -lu -w1 70 & sleep 1; echo ping | nc -u -W1 localhost 70; wait',
      'ping\npong\n 0 after 2',
    ],
    [
      'nc -l 71 < /dev/null & sleep 1; (echo 1; sleep 1; echo 2) | nc -N localhost 71; wait',
      '1\n2\n 0 after 2',
    ],
  ])('of OpenBSD: %s', async (script, output) => {
    expect(await run('client', script)).toEqual(output);
  });

  it.each([
    ['echo hostname | nc -u -w 1 udp 90', 'a 0 after 2'],
    ['nc -zv IP 80', 'IP (IP:80) open\n 0 after 0'],
    ['nc -zv IP 79', ' 1 after 0'],
    ['nc -zvv IP 79', 'nc: IP (IP:79): Connection refused\nsent 0, rcvd 0\n 1 after 0'],
    ['printf "GET /hostname HTTP/1.1\\nHost: a\\n\\n" | nc IP 80 | tail -1', 'a 0 after 0'],
    ['nc -l -p 70 -w 2', 'nc: timeout\n 1 after 2'],
    ['nc -q 1 IP 80', expect.stringMatching(/^nc: invalid option -- 'q'/)],
  ])('of BusyBox: %s', async (script, output) => {
    expect(await run('box', script)).toEqual(output);
  });
});

describe('[NW51] agnhost netexec', () => {
  it.each([
    ['/serverport', '200 80'],
    ['/echo?msg=a+b&code=418', '418 a b'],
    ['/echo?code=x', `200 argument 'code' must be an integer or empty, got "x"`],
    ['/clientip', expect.stringMatching(/^200 10\.244\.\d+\.\d+:\d+$/)],
    ['/header', '200 {"Accept":["*/*"],"User-Agent":["curl/8.14.1"]}'],
    ['/readyz', '200 ok'],
    ['/redirect?location=/hostname&code=307', '307 <a href="/hostname">Temporary Redirect</a>.'],
    ['/shell?cmd=sleep+1%3Bhostname%3Bexit+3', '200 {"error":"exit status 3","output":"a\\n"}'],
    ['/dial?request=hostname&host=localhost&port=80&tries=2', '200 {"responses":["a","a"]}'],
    ['/dial?request=echo%201&protocol=udp&host=udp&port=90', '200 {"responses":["1"]}'],
    [
      '/dial?request=x&host=127.0.0.1&port=9',
      '200 {"errors":["Get \\"http://127.0.0.1:9/x\\": dial tcp 127.0.0.1:9: connect: connection refused"]}',
    ],
    [
      '/dial?request=x&host=nowhere&port=9',
      '400 host and/or port param are invalid. lookup nowhere on 10.96.0.10:53: no such host',
    ],
  ])('%s', async (target, output) => {
    expect(await lab.get('a', target, '-q')).toEqual(output);
  });

  it('is not ready during its delayed shutdown, and not healthy without UDP', async () => {
    const args = 'args: [netexec, --udp-port=-1, --delay-shutdown=20]';
    await lab.start('slow', `{ ${AGNHOST}, ${args} }`);
    expect(await lab.get('slow', ':8080/healthz')).toBe('412');
    await lab.kubectl('delete pod slow --grace-period 30 --wait=false');
    await lab.cluster.advance('2s');
    expect(await lab.get('slow', ':8080/readyz')).toBe('503 shutting down');
  });

  it('fails at an unknown flag', async () => {
    expect(await lab.sh('a', '/agnhost netexec --port=1')).toContain('Error: unknown flag: --port');
  });
});

it('[NW52] curl sends from the address and the port that it is given', async () => {
  expect(await run('a', 'curl -s --interface IP --local-port 4001 IP/clientip')).toBe(
    'IP:4001 0 after 0',
  );
  expect(await run('a', 'curl -s --interface 1.2.3.4 IP')).toBe(' 45 after 0');
});

it('reaches a host port on the loopback address from the address of the node', async () => {
  const ports = 'ports: [{ containerPort: 8080, hostPort: 54323, hostIP: 127.0.0.1 }]';
  await lab.start('port', `{ ${AGNHOST}, args: [netexec], ${ports} }`, 'nodeName: worker-1');
  await lab.start('host', `{ ${AGNHOST} }`, 'nodeName: worker-1, hostNetwork: true');
  const source = await lab.field('host', '.status.hostIP');
  expect(await lab.sh('host', `curl -sm2 --interface ${source} 127.0.0.1:54323/hostname`)).toBe(
    'port',
  );
});

it('[LD8] fortio serves by default', async () => {
  await lab.start('fortio', '{ image: fortio/fortio }');
  expect(await lab.get('fortio', ':8080/x?status=503', '-d hello')).toBe('503 hello');
  expect(await lab.get('fortio', ':8080/?delay=1s', '-m 0.5')).toBe('000');
  expect(await lab.get('fortio', ':8080/fortio/')).toBe('501 not modelled: fortio server /fortio/');
  const address = await lab.field('fortio', '.status.podIP');
  expect(
    await lab.sh('client', `echo a | nc -N ${address} 8078; echo b | nc -uW1 ${address} 8078`),
  ).toBe('a\nb');
  const load = await lab.kubectl(
    'exec fortio -- fortio load -qps 100 -n 100 localhost:8080/?status=503:30',
  );
  expect(load).toMatch(/Code 503 : [23]\d /);
});

it('[NW32] a UDP flow keeps its endpoint while that serves, and moves when kube-proxy deletes it', async () => {
  const ask = (): Promise<string> =>
    lab.sh('client', 'echo hostname | nc -u -W1 -w1 -p 5000 udp 90');
  expect(await ask()).toBe('a');
  const node = `nodeName: ${await lab.field('client', '.spec.nodeName')}`;
  await lab.start('b', `{ ${AGNHOST}, args: [netexec, --udp-port=81] }`, node);
  await lab.kubectl('label pod b app=a --overwrite');
  await lab.cluster.advance('3s');
  await lab.kubectl(`patch service udp -p '{"spec":{"internalTrafficPolicy":"Local"}}'`);
  await lab.cluster.advance('3s');
  expect([await ask(), await ask(), await ask()]).toEqual(['a', 'a', 'a']);
  await lab.kubectl(`patch service udp -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'`);
  await lab.kubectl('label pod a app-');
  await lab.cluster.advance('3s');
  expect(await ask()).toBe('b');
  const map = await lab.kubectl('-n kube-system get configmap kube-proxy -o yaml');
  await lab.apply(map.replace(/\bmode: .*/, 'mode: userspace'), '1s');
  await lab.kubectl('-n kube-system rollout restart daemonset kube-proxy');
  await lab.cluster.advance('30s');
  expect(await lab.sh('client', 'echo hostname | nc -u -w1 udp 90')).toBe('b');
});
