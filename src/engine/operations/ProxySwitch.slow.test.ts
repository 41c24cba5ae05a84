import { describe, expect, it } from 'vitest';
import { bootedCluster } from '../../tooling/testing/booted.ts';
import { postAll, restartInMode } from '../../tooling/testing/networkWorld.ts';
import { MODE_TOUR, PathWorld } from '../../tooling/testing/PathWorld.ts';
import type { Fault, TrafficFrom } from '../api/ClusterCommand.ts';
import type { ConfigMap } from '../api/core/configmap/fields.ts';
import type { Service } from '../api/core/service/fields.ts';
import type { ProxyMode } from '../api/ProxyMode.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import type { Cluster } from '../Cluster.ts';
import { rulesTextOf } from '../network/kernel/rulesText.ts';
import { SECOND } from '../sim/time.ts';
import type { SwitchCommand } from './ProxySwitch.ts';
import { switchError } from './ProxySwitch.ts';

const CONFIG_MAP = '/api/v1/namespaces/kube-system/configmaps/kube-proxy';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const CLIENT: TrafficFrom = { at: 'pod', name: 'default/client' };
const OUTSIDE: TrafficFrom = { at: 'outside' };

/** Text that only the rules of one mode have. */
const MARKS: Readonly<Record<ProxyMode, string>> = {
  userspace: 'KUBE-PORTALS-',
  iptables: 'KUBE-SEP-',
  ipvs: 'KUBE-CLUSTER-IP',
  nftables: 'table ip kube-proxy',
};

const SERVICES = {
  plain: {},
  sticky: { sessionAffinity: 'ClientIP' },
  near: { internalTrafficPolicy: 'Local' },
  headless: { clusterIP: 'None' },
  external: { externalIPs: ['198.51.100.7'] },
  port: { type: 'NodePort' },
  'port-local': { type: 'NodePort', externalTrafficPolicy: 'Local' },
  balancer: { type: 'LoadBalancer' },
  'balancer-local': { type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
};

const stored = (c: Cluster, key: string): unknown =>
  c.stored(`/registry/${key}`, `/registry/${key}\0`)[0];

const fileOf = (c: Cluster): string =>
  (stored(c, 'configmaps/kube-system/kube-proxy') as ConfigMap).data!['config.conf']!;

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

/** Returns the modes of which any node has rules. */
function modesInKernels(c: Cluster): readonly ProxyMode[] {
  const texts = c.kernels.flatMap((k) => rulesTextOf(k.kernel.state.rules!));
  return PROXY_MODES.filter((mode) => texts.some(({ text }) => text.includes(MARKS[mode])));
}

function expectMode(c: Cluster, mode: ProxyMode): void {
  expect(modesInKernels(c)).toEqual([mode]);
  expect(/^mode: "(.*)"/m.exec(fileOf(c))![1] || 'iptables').toBe(mode);
}

/** Runs the clock until a switch has its response, and returns why it was refused. */
function switchTo(c: Cluster, fields: Omit<SwitchCommand, 'do'>, look?: () => void) {
  const errors: (string | undefined)[] = [];
  c.kubectl.listener = { answered: (_, r) => errors.push(switchError(r)), streamed: () => {} };
  c.command({ do: 'proxyMode', ...fields });
  while (errors.length === 0 && c.sim.step()) look?.();
  return errors[0];
}

const fault = (c: Cluster, f: Fault): void => void c.command({ do: 'fault', fault: f });

const patch = (c: Cluster, body: object): void =>
  void c.kubectl.ask({ method: 'PATCH', path: CONFIG_MAP, headers: MERGE, body });

const small = (controlPlanes = 1): Cluster =>
  bootedCluster({ seed: 1, controlPlanes, workers: 2, addons: true });

/** Returns a cluster with a Service of each type, and every way to call them. */
function withServices() {
  const w = new PathWorld(1);
  w.pod('client', 1);
  w.service('web', [1, 2]);
  for (const [name, more] of Object.entries(SERVICES))
    w.service(name, [], { selector: { app: 'web' }, ...more });
  w.run(30);
  const calls = Object.keys(SERVICES).flatMap((name) => {
    const { spec, status } = stored(w.cluster, `services/default/${name}`) as Service;
    const { nodePort } = spec!.ports![0]!;
    const outside = [
      nodePort && `${w.cluster.machines[1]!.ip}:${nodePort}`,
      status?.loadBalancer?.ingress?.[0]?.ip,
    ];
    return [
      ...[name, ...(spec!.externalIPs ?? [])].map((host) => ({ name, from: CLIENT, host })),
      ...outside.flatMap((host) => (host ? { name, from: OUTSIDE, host } : [])),
    ];
  });
  return { w, calls };
}

describe('[PX14] a switch', () => {
  it('replaces the rules of each mode by those of each other, for every type of Service', () => {
    const { w, calls } = withServices();
    expect(calls).toHaveLength(16);
    for (const mode of MODE_TOUR) {
      expect(switchTo(w.cluster, { mode })).toBeUndefined();
      w.run(2);
      expectMode(w.cluster, mode);
      for (const { name, from, host } of calls) {
        const expected = { ok: true, setting: { mode, leftover: false, service: { name } } };
        expect(w.curl(from, `http://${host}`), `${mode} ${host}`).toMatchObject(expected);
      }
    }
  });

  it('refuses no connection while the new rules wait for their turn', () => {
    const w = new PathWorld(1);
    w.pod('client', 1);
    w.service('web', [1, 2]);
    w.run(20);
    for (const mode of MODE_TOUR) {
      switchTo(w.cluster, { mode });
      const roots = [];
      // The last sync has just ended, so most modes wait for a second.
      while (w.cluster.kernels.some((k) => k.kernel.mode !== mode)) {
        roots.push(w.start(CLIENT, 'http://web'));
        w.run(0.23);
      }
      const outcomes = roots.map((root) => w.cluster.traffic.result(root)?.finding.outcome);
      expect(new Set(outcomes), mode).toEqual(new Set(['ok']));
    }
  });

  it.each([0, 0.02, 1.01])('ends in the last of several that are %f s apart', (seconds) => {
    const w = new PathWorld(1);
    w.pod('client', 1);
    w.service('web', [1, 2]);
    w.run(20);
    for (const modes of [
      MODE_TOUR,
      MODE_TOUR.slice(0, 4),
      MODE_TOUR.slice(1, 4),
      MODE_TOUR.slice(6, 10),
    ]) {
      for (const mode of modes) {
        w.cluster.command({ do: 'proxyMode', mode });
        w.run(seconds);
      }
      w.run(3);
      expectMode(w.cluster, modes.at(-1)!);
      expect(w.curl(CLIENT, 'http://web').ok).toBe(true);
    }
  });

  it.each<[string, Fault, Fault]>([
    ['off', { kind: 'stop', target: 'worker-1' }, { kind: 'start', target: 'worker-1' }],
    ['cut off', { kind: 'partition', target: 'worker-1' }, { kind: 'heal', target: 'worker-1' }],
    [
      'without kube-proxy',
      { kind: 'stop', target: 'worker-1/kube-proxy', how: 'kill' },
      { kind: 'start', target: 'worker-1/kube-proxy' },
    ],
  ])('reaches a node that is %s, and one that is added later', (_, begin, end) => {
    const c = small();
    for (const mode of ['userspace', 'ipvs'] as const) {
      fault(c, begin);
      expect(switchTo(c, { mode, scheduler: 'lc' })).toBeUndefined();
      run(c, 3);
      fault(c, end);
      c.command({ do: 'addWorker' });
      run(c, 40);
      expectMode(c, mode);
      expect(new Set(c.proxies.map((p) => p.proxier.state.scheduler))).toEqual(new Set(['lc']));
    }
  });
});

describe('[PX17] a restart with another ConfigMap', () => {
  it('keeps the old rules, which a request names, until a mode is chosen', () => {
    const w = new PathWorld(1);
    w.service('web', [1], { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] });
    w.service('late', [], { type: 'NodePort', ports: [{ port: 80, nodePort: 30_081 }] });
    w.run(20);
    const call = (port: number) => w.curl(OUTSIDE, `http://${w.cluster.machines[1]!.ip}:${port}`);
    restartInMode(w.cluster, 'ipvs');
    w.pod('late', 1, 'late', 'answers');
    w.run(10);
    expect(call(30_081)).toMatchObject({ outcome: 'refused', first: { isLeftover: true } });
    w.mode('iptables');
    restartInMode(w.cluster, 'userspace');
    expect(call(30_080)).toMatchObject({ ok: true, setting: { mode: 'iptables', leftover: true } });
    w.mode('userspace');
    expect(call(30_080)).toMatchObject({ ok: true, setting: { mode: 'userspace' } });
    expectMode(w.cluster, 'userspace');
  });

  it('[PX25] has no rules until its first sync only if it goes to or from nftables', () => {
    const w = new PathWorld(1);
    w.pod('client', 1);
    w.service('web', [2]);
    w.run(20);
    const { sim, kernels } = w.cluster;
    const { kernel } = kernels[1]!;
    const gaps: Record<string, boolean> = {};
    for (const mode of [
      'iptables',
      'ipvs',
      'nftables',
      'nftables',
      'iptables',
      'nftables',
    ] as const) {
      const name = `${kernel.mode} to ${mode}`;
      w.curl(CLIENT, 'http://web');
      restartInMode(w.cluster, mode, 0);
      const until = sim.now + 15 * SECOND;
      while (kernel.mode && sim.step(until));
      gaps[name] = !kernel.mode;
      if (!gaps[name]) continue;
      expect(kernel.conntrack.virtual(sim.now)).toEqual([]);
      const { clusterIP } = (stored(w.cluster, 'services/default/web') as Service).spec!;
      const command = ['curl', '-m', '3', clusterIP!];
      const root = w.cluster.command({ do: 'traffic', from: CLIENT, command });
      run(w.cluster, 4);
      const { failure } = w.cluster.traffic.result(root)!.finding;
      expect(failure, name).toEqual({ is: 'noRules', node: 'worker-1' });
      expect(w.curl(CLIENT, 'http://web')).toMatchObject({ ok: true, setting: { mode } });
    }
    expect(gaps).toEqual({
      'iptables to iptables': false,
      'iptables to ipvs': false,
      'ipvs to nftables': true,
      'nftables to nftables': false,
      'nftables to iptables': true,
      'iptables to nftables': true,
    });
  });

  it('keeps none of them once the machine has restarted', () => {
    const w = new PathWorld(1);
    restartInMode(w.cluster, 'ipvs');
    expect(modesInKernels(w.cluster)).toEqual(['iptables', 'ipvs']);
    fault(w.cluster, { kind: 'restart', target: '*', how: 'power' });
    w.run(60);
    w.service('web', []);
    w.run(3);
    expectMode(w.cluster, 'ipvs');
  });
});

const RULE = `{apiGroups: [''], apiVersions: [v1], resources: [configmaps], operations: [UPDATE]}`;

const POLICY = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: frozen}
spec:
  matchConstraints: {resourceRules: [${RULE}]}
  validations: [{expression: 'false', message: no changes today}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: frozen}
spec: {policyName: frozen, validationActions: [Deny]}`;

const WEBHOOK = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gone}
webhooks:
- name: gone.example.com
  rules: [${RULE}]
  clientConfig: {service: {namespace: default, name: gone}}
  sideEffects: None
  admissionReviewVersions: [v1]`;

describe('[PX23] a switch is refused', () => {
  it.each<[string, readonly string[], string]>([
    ['a quorum', ['cp-2/etcd', 'cp-3/etcd'], 'cannot update the ConfigMap'],
    ['an API server', [1, 2, 3].map((n) => `cp-${n}/kube-apiserver`), 'connection refused'],
  ])('without %s, and nothing changes after the recovery', (_, targets, reason) => {
    const c = small(3);
    for (const target of targets) fault(c, { kind: 'stop', target });
    expect(switchTo(c, { mode: 'nftables' })).toContain(reason);
    for (const target of targets) fault(c, { kind: 'start', target });
    run(c, 40);
    expectMode(c, 'iptables');
    expect(switchTo(c, { mode: 'nftables' })).toBeUndefined();
  });

  it.each<[string, (c: Cluster) => void]>([
    ['no changes today', (c) => postAll(c, POLICY)],
    ['failed calling webhook', (c) => postAll(c, WEBHOOK)],
    ['immutable', (c) => patch(c, { immutable: true })],
    ['config.conf: yaml', (c) => patch(c, { data: { 'config.conf': 'mode: ""\na: [' } })],
  ])('with the reason "%s"', (reason, prepare) => {
    const c = small();
    prepare(c);
    run(c, 2);
    expect(switchTo(c, { mode: 'nftables' })).toContain(reason);
    run(c, 10);
    expectMode(c, 'iptables');
  });

  it('without the ConfigMap, except for a single node', () => {
    const c = small();
    c.kubectl.ask({ method: 'DELETE', path: CONFIG_MAP });
    expect(switchTo(c, { mode: 'ipvs' })).toBe(
      'cannot update the ConfigMap kube-system/kube-proxy: configmaps "kube-proxy" not found',
    );
    expect(switchTo(c, { mode: 'nftables', machine: 'worker-1' })).toBeUndefined();
    run(c, 3);
    expect(c.kernels.map((k) => k.kernel.mode)).toEqual(['iptables', 'nftables', 'iptables']);
  });

  it('when its response is lost, but the nodes follow a write that was stored', () => {
    const c = small();
    const target = 'cp-1/kube-apiserver';
    const error = switchTo(c, { mode: 'nftables' }, () => {
      if (c.apiServers[0]!.up && fileOf(c).includes('"nftables"'))
        fault(c, { kind: 'stop', target, how: 'kill' });
    });
    expect(error).toContain('timeout');
    fault(c, { kind: 'start', target });
    run(c, 30);
    expectMode(c, 'nftables');
  });
});

it('[PX17] a switch keeps an edit that comes in between, and adds the lines that the file lacks', () => {
  const c = small();
  const file = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n';
  c.command({ do: 'proxyMode', mode: 'ipvs', scheduler: 'sh' });
  patch(c, { data: { 'config.conf': file } });
  run(c, 3);
  expect(fileOf(c)).toBe(`${file}mode: "ipvs"\nipvs:\n  scheduler: "sh"\n`);
  expectMode(c, 'ipvs');
});
