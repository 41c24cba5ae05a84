import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { postAll } from '../../../tooling/testing/networkWorld.ts';
import type { LabPod } from '../../../tooling/testing/StopLab.ts';
import { StopLab } from '../../../tooling/testing/StopLab.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import type { KernelActor } from '../../network/kernel/KernelActor.ts';
import { Prng } from '../../sim/Prng.ts';
import { MS, SECOND } from '../../sim/time.ts';

const ECHO = { image: 'registry.k8s.io/gateway-api/echo-basic:v1' };
const SLOW = { 'fake/http.main': '200 delay=3s' };

function proxyTo(ip: string): LabPod {
  const server = `server { listen 3000; location / { proxy_pass http://${ip}:3000; } }`;
  const files = { conf: `daemon off; events {} http { ${server} }` };
  return { image: 'nginx:1.27', command: ['nginx', '-c', '/srv/conf'], files };
}

const ENDINGS: readonly ((lab: StopLab, pod: string) => void)[] = [
  (lab, pod) => lab.delete(pod),
  (lab, pod) => lab.delete(pod, 1),
  (lab, pod) => lab.runtime.processes.kill(lab.container(pod)!.id),
  (lab, pod) => lab.runtime.oomKill([lab.container(pod)!.id]),
  (lab, pod) => lab.runtime.processes.end(lab.container(pod)!.id, 1, '', ''),
];

describe('[KU130] requests in flight', () => {
  it.each([1, 2, 3])('get no response after their process has exited, seed %i', (seed) => {
    const lab = new StopLab(seed);
    const { sim } = lab.cluster;
    const random = new Prng(seed);
    const programs: readonly LabPod[] = [
      ECHO,
      proxyTo(lab.ip(lab.start(ECHO))),
      { image: 'acme/shop', annotations: { 'kubarium/cpu-per-request': '700ms' } },
      { image: 'node:22', command: ['sh', '-c', 'node -e 1'], annotations: SLOW },
    ];
    const outcomes = new Set<string>();
    for (const [program, end] of programs.flatMap((p) => ENDINGS.map((e) => [p, e] as const))) {
      const pod = lab.start(program);
      const requests = Array.from({ length: 6 }, () => {
        const sentAt = sim.now;
        const result = lab.curl(`${lab.ip(pod)}:3000/?delay=${random.int(5000)}ms`);
        lab.wait((10 + random.int(900)) / 1000);
        return { sentAt, result };
      });
      end(lab, pod);
      const { finishedAt } = lab.exited(pod);
      const results = requests.map(({ sentAt, result }) => ({ sentAt, ...result() }));
      lab.delete(pod, 1);
      lab.wait(6);
      const responses = sim.trace.caused(0).filter((r) => r.kind === 'packet' && r.verb === '200');
      for (const { sentAt, root, finding } of results) {
        const sent = responses.filter(
          (r) => r.root === root && r.object.includes(`:${finding.localPort}`),
        );
        expect(sent.map(({ at }) => at <= finishedAt)).toEqual(finding.response ? [true] : []);
        expect(sentAt + finding.totalUs).toBeLessThan(finishedAt + 10 * MS);
        outcomes.add(finding.outcome);
      }
    }
    expect(outcomes).toEqual(new Set(['ok', 'closed']));
    expect((sim.find('worker-1/kernel') as KernelActor).sockets.state.inFlight.size).toBe(0);
  });

  it('are finished by nginx, whose Pod refuses connections until its network is removed', () => {
    const lab = new StopLab();
    const pod = lab.start(proxyTo(lab.ip(lab.start(ECHO))));
    const url = `${lab.ip(pod)}:3000`;
    const connect = (after: number): string => {
      lab.wait(after);
      return lab.curl('-m', '1', url)().finding.outcome;
    };
    const held = lab.curl(`${url}/?delay=20s`);
    lab.wait(1);
    lab.delete(pod);
    expect(connect(1)).toBe('refused');
    expect(held().finding.response?.status).toBe(200);
    expect(lab.exited(pod).exitCode).toBe(0);
    expect([connect(0.1), connect(1)]).toEqual(['refused', 'timeout']);
    const work = lab.cluster.sim.trace.caused(0).filter((r) => r.kind === 'work');
    expect(work.map(({ verb }) => verb).join()).toMatch(/SIGQUIT,Draining,.*Exited/);
  });

  it('end with their process while its container goes on', () => {
    const lab = new StopLab();
    const command = ['sh', '-c', 'python -m http.server 80 & sleep 2; kill $!; sleep 99'];
    const pod = lab.start({ image: 'python:3.12', command, annotations: SLOW });
    expect(lab.curl(lab.ip(pod))().finding.outcome).toBe('closed');
    expect(lab.container(pod)!.state).toBe('running');
  });

  it('end with the Ingress controller', () => {
    const lab = new StopLab();
    const template = join(import.meta.dirname, '../../../course/scenarios/templates/ingress.yaml');
    postAll(lab.cluster, readFileSync(template, 'utf8'));
    const pod = lab.start({ image: 'acme/shop', annotations: SLOW });
    postAll(
      lab.cluster,
      `{ apiVersion: v1, kind: Service, metadata: { name: slow }, spec: { type: ExternalName, externalName: ${lab.ip(pod)} } }
---
{ apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: slow }, spec: { ingressClassName: nginx, defaultBackend: { service: { name: slow, port: { number: 80 } } } } }`,
    );
    lab.wait(30);
    const held = lab.curl('203.0.113.10');
    lab.wait(1);
    const controller = lab.runtime.state.pods.values().find(({ key }) => key.startsWith('ingress'));
    lab.runtime.processes.kill(controller!.containers[0]!.id);
    expect(held().finding.outcome).toBe('closed');
    expect(held().finding.totalUs / SECOND).toBeCloseTo(1, 1);
  });
});

describe('[KU131] Docker', () => {
  it('uses the STOPSIGNAL of a Dockerfile, and refuses an unknown one', async () => {
    const lab = new TerminalLab(1, 1);
    const build = (signal: string): Promise<string> =>
      lab.run(`printf 'FROM nginx\\nSTOPSIGNAL ${signal}\\n' > Dockerfile; docker build -t own .`);
    expect(await build('SIGNOPE')).toContain('invalid signal: SIGNOPE');
    await build('SIGUSR1');
    await lab.run(`docker run -d --name own own sh -c 'trap "exit 7" USR1; sleep 99 & wait'`);
    expect(await lab.run('docker stop own; docker ps -a')).toContain('Exited (7)');
  });

  it('cuts off the requests of a container that is killed', async () => {
    const lab = new TerminalLab(1, 1);
    await lab.run(`docker run -d --name echo ${ECHO.image}`);
    const [, ip] = /"IPAddress": "([\d.]+)/.exec(await lab.run('docker inspect echo'))!;
    await lab.run(`docker run -d --name client nginx curl '${ip}:3000/?delay=20s'; sleep 1`);
    expect(await lab.run('docker kill echo; sleep 1; docker ps -a')).toContain('Exited (52)');
  });
});
