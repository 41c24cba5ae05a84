import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { ExecResult } from '../../api/Request.ts';
import type { Cluster } from '../../Cluster.ts';
import type { Flight } from '../../network/path/Flight.ts';
import { SECOND } from '../../sim/time.ts';
import { networked, post, postAll } from '../../../tooling/testing/networkWorld.ts';

const POLICIES = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';
const PODS = '/api/v1/namespaces/default/pods';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function exec(c: Cluster, pod: string, line: string): ExecResult {
  const path = `${PODS}/${pod}/exec`;
  const headers = { upgrade: 'websocket' };
  const query = { command: line.split(' ') };
  const { response } = c.kubectl.ask({ method: 'POST', path, query, headers });
  expect(response.code, JSON.stringify(response.body)).toBe(101);
  return response.body as ExecResult;
}

function reaches(c: Cluster, pod: string, url = 'http://web'): boolean {
  return exec(c, pod, `curl -s -m 2 ${url}`).exitCode === 0;
}

/** `web` behind a Service, and two Pods with tools: `friend` (role=friend) and `stranger`. */
function world(seed: number): Cluster {
  const c = networked(seed);
  const shell = { name: 'c', image: 'nicolaka/netshoot', command: ['sleep', '1d'] };
  const web = { name: 'c', image: 'traefik/whoami', ports: [{ name: 'http', containerPort: 80 }] };
  const pod = (name: string, labels: object, container: object): void =>
    post(c, PODS, { metadata: { name, labels }, spec: { containers: [container] } });
  pod('web', { app: 'web' }, web);
  pod('friend', { role: 'friend' }, shell);
  pod('stranger', {}, shell);
  const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
  post(c, '/api/v1/namespaces/default/services', { metadata: { name: 'web' }, spec });
  run(c, 20);
  return c;
}

function policy(c: Cluster, name: string, spec: object): void {
  post(c, POLICIES, { metadata: { name }, spec });
  run(c, 1);
}

const FRIENDS = {
  podSelector: { matchLabels: { app: 'web' } },
  ingress: [
    { from: [{ podSelector: { matchLabels: { role: 'friend' } } }], ports: [{ port: 'http' }] },
  ],
};

/** Returns the last packet that was lost. */
function lost(c: Cluster): Flight {
  const rows = c.sim.trace.caused(0).filter((r) => r.kind === 'lost');
  return rows.at(-1)!.body as Flight;
}

describe('NetworkPolicies on the nodes', () => {
  it('[AD3] a client that is not allowed gets no response; the packet names the policy that dropped it', () => {
    const c = world(1);
    expect(reaches(c, 'stranger')).toBe(true);
    policy(c, 'web-for-friends', FRIENDS);
    expect(reaches(c, 'friend')).toBe(true);
    const denied = exec(c, 'stranger', 'curl -m 2 http://web');
    expect(denied).toMatchObject({ exitCode: 28 });
    expect(denied.stderr).toContain('Connection timed out');
    const { end, hops } = lost(c);
    expect(end.end).toBe('dropped');
    expect(hops.at(-1)).toMatchObject({ place: 'NetworkPolicy', what: 'DROP' });
    expect(hops.at(-1)!.rules.map((r) => r.chain)).toEqual(['default/web-for-friends']);
    c.kubectl.ask({ method: 'DELETE', path: `${POLICIES}/web-for-friends` });
    run(c, 1);
    expect(reaches(c, 'stranger')).toBe(true);
  });

  it('[AD4] default deny of egress forbids names, too, until DNS is allowed', () => {
    const c = world(2);
    policy(c, 'deny-all', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] });
    expect(exec(c, 'friend', 'curl -s -S -m 3 http://web')).toMatchObject({
      exitCode: 28,
      stderr: 'curl: (28) Resolving timed out after 3000 milliseconds\n',
    });
    const kubeSystem = { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } };
    policy(c, 'dns', {
      podSelector: {},
      policyTypes: ['Egress'],
      egress: [
        {
          to: [
            {
              namespaceSelector: kubeSystem,
              podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
            },
          ],
          ports: [{ protocol: 'UDP', port: 53 }],
        },
      ],
    });
    expect(exec(c, 'friend', 'dig +short web.default.svc.cluster.local').stdout).toMatch(
      /^10\.1?\d\d\./,
    );
    expect(reaches(c, 'friend')).toBe(false);
    policy(c, 'web-in', FRIENDS);
    expect(reaches(c, 'friend')).toBe(false);
    policy(c, 'friend-out', {
      podSelector: { matchLabels: { role: 'friend' } },
      policyTypes: ['Egress'],
      egress: [{ to: [{ podSelector: { matchLabels: { app: 'web' } } }] }],
    });
    expect(reaches(c, 'friend')).toBe(true);
    expect(reaches(c, 'stranger')).toBe(false);
  });

  it('[AD3] an isolated Pod is reached from its own node, and from no other', () => {
    const c = world(7);
    policy(c, 'deny-all', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] });
    const web = c.kubectl.ask({ method: 'GET', path: `${PODS}/web` }).response.body as Pod;
    const reaching = c.machines.filter(({ name }) => {
      const command = ['curl', '-s', '-m', '1', `http://${web.status!.podIP}`];
      const root = c.command({ do: 'traffic', from: { at: 'node', name }, command });
      while (!c.traffic.result(root)) c.sim.step();
      return c.traffic.result(root)!.output.exit === 0;
    });
    expect(reaching.map((m) => m.name)).toEqual([web.spec!.nodeName]);
  });

  it('[AD5] a connection that is open stays open; the next one is refused', () => {
    const c = world(3);
    const path = `${PODS}/stranger/exec`;
    const query = { command: ['curl', '-s', 'http://web'] };
    const headers = { upgrade: 'websocket' };
    c.command({ do: 'request', method: 'POST', path, query, headers });
    const open = (): boolean =>
      c.kernels.some((k) => k.clients.state.tasks.values().some((t) => t.phase === 'exchange'));
    while (!open()) c.sim.step();
    const table = { ingress: [{ policy: 'default/x', rules: [] }], egress: [] };
    for (const k of c.kernels) {
      const ips = c.runtimes.find((r) => r.machine === k.machine)!.cni.state.leases.keys();
      k.firewall.state.table = Object.fromEntries(ips.map((ip) => [ip, table]));
    }
    const before = c.sim.trace.caused(0).filter((r) => r.kind === 'lost').length;
    while (open()) c.sim.step();
    expect(c.sim.trace.caused(0).filter((r) => r.kind === 'lost')).toHaveLength(before);
    expect(reaches(c, 'stranger', `http://${c.machines[0]!.ip}`)).toBe(false);
  });

  it('[AD6] a new Pod is isolated before its containers start', () => {
    const c = world(4);
    policy(c, 'deny-all', { podSelector: {}, policyTypes: ['Ingress'] });
    const container = { name: 'c', image: 'traefik/whoami' };
    post(c, PODS, { metadata: { name: 'late' }, spec: { containers: [container] } });
    const late = () =>
      c.runtimes
        .flatMap((r) => r.containerd.state.pods.values().map((pod) => ({ pod, at: r.machine })))
        .find((x) => x.pod.key === 'default/late' && x.pod.containers[0]?.state === 'running');
    while (!late()) c.sim.step();
    const { pod, at } = late()!;
    const { table } = c.kernels.find((k) => k.machine === at)!.firewall.state;
    expect(table![pod.sandboxes[0]!.ip]!.ingress.map((p) => p.policy)).toEqual([
      'default/deny-all',
    ]);
  });

  it('[AD20] the scene of the gallery: the friend is served, the stranger waits in vain', () => {
    const c = networked(6);
    const template = '../../../course/scenarios/templates/network-policy.yaml';
    postAll(c, readFileSync(join(import.meta.dirname, template), 'utf8'));
    run(c, 40);
    const last = (pod: string): string => {
      const { response } = c.kubectl.ask({ method: 'GET', path: `${PODS}/${pod}/log` });
      return String(response.body).trim().split('\n').at(-1)!;
    };
    expect([last('friend'), last('stranger')]).toEqual(['allowed', 'refused']);
  });

  it('[AD7] Pods are not watched without a policy; the tables are removed with the last one', () => {
    const c = world(5);
    const watching = (): number =>
      c.agents.filter((a) => a.parts.get('pods')!.state['running']).length;
    expect(watching()).toBe(0);
    policy(c, 'deny-all', { podSelector: {} });
    expect(watching()).toBe(4);
    c.kubectl.ask({ method: 'DELETE', path: `${POLICIES}/deny-all` });
    run(c, 1);
    expect(watching()).toBe(0);
    expect(c.kernels.every((k) => k.firewall.state.table === null)).toBe(true);
  });
});
