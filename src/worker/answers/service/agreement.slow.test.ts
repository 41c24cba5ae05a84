import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { AccessCaller } from '../../../protocol/serviceAccess.ts';
import { exposedApp, NEVER_READY, ON_LOOPBACK } from '../../../tooling/testing/exposedApp.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { serviceAccess } from './serviceAccess.ts';

const CASES = fc.record({
  replicas: fc.integer({ min: 1, max: 3 }),
  spec: fc.constantFrom<object>(
    {},
    { type: 'NodePort' },
    { type: 'LoadBalancer' },
    { type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
    { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false },
    { type: 'LoadBalancer', loadBalancerSourceRanges: ['192.0.2.0/24'] },
    { type: 'NodePort', selector: { app: 'other' } },
    { clusterIP: 'None' },
  ),
  port: fc.record({
    port: fc.oneof(fc.constant(80), fc.integer({ min: 1000, max: 9999 })),
    targetPort: fc.constantFrom(8080, 8080, 8080, 'http', 'missing', 3000),
  }),
  container: fc.constantFrom<object>({}, {}, {}, {}, ON_LOOPBACK, NEVER_READY),
  denies: fc.constantFrom(undefined, undefined, undefined, undefined, 'Ingress', 'Egress'),
  forwardedPort: fc.constantFrom(8080, 3000),
});

const BY_EXIT_CODE: Readonly<Record<string, string>> = {
  6: 'unresolved',
  7: 'refused',
  28: 'timeout',
};

/** Calls the address that the picture shows. kubectl reports a forwarded port that refuses. */
async function curl(
  lab: TerminalLab,
  prefix: string,
  { host, port }: AccessCaller,
): Promise<string> {
  const output = await lab.run(
    `${prefix} curl -sv -o /dev/null -w 'status %{http_code}' -m 20 --connect-timeout 5 ${host}:${port || 80}`,
  );
  if (output.includes('connection refused')) return 'refused';
  if (/No route to host|Host is unreachable/.test(output)) return 'unreachable';
  return (
    /status ([1-5]\d\d)/.exec(output)?.[1] ??
    BY_EXIT_CODE[/exit (\d+)]$/.exec(output)![1]!] ??
    output
  );
}

it('shows for each caller what curl gets from that place, and changes no state', async () => {
  const seen = new Set<string>();
  let runs = 0;
  const property = fc.asyncProperty(CASES, async (choices) => {
    const lab = new TerminalLab();
    if (runs++ % 3 === 0) await lab.driver.switchMode({ do: 'proxyMode', mode: 'ebpf' });
    await lab.run('minikube addons enable ingress');
    await lab.run(
      `kubectl apply -f - <<'END'\n${exposedApp({ ...choices, ingressPort: 80 })}END\nsleep 60`,
    );
    const pod = await lab.run(`kubectl get pod -l app=web -o jsonpath='{.items[0].metadata.name}'`);
    await lab.run(`kubectl port-forward ${pod} 9000:${choices.forwardedPort} & sleep 1`);
    const forwards = [
      { pod: `Pod/default/${pod}`, localPort: 9000, podPort: choices.forwardedPort },
    ];
    const { cluster } = lab.driver.run;
    const hash = cluster.sim.hash();
    const { callers } = serviceAccess(cluster, {
      key: 'Service/default/web',
      clientPort: 80,
      forwards,
    })!;
    expect(cluster.sim.hash()).toBe(hash);
    for (const [id, caller] of Object.entries(callers)) {
      if (!caller) continue;
      const { status, outcome, hasArrived } = caller.result!;
      const got = await curl(lab, id === 'client' ? 'kubectl exec client --' : '', caller);
      expect([id, String(status || outcome), hasArrived]).toEqual([id, got, got === '200']);
      seen.add(id).add(got);
    }
  });
  await fc.assert(property, { numRuns: 30, seed: 1, endOnFailure: true });
  const kinds = 'visitor you client entrance forward 200 502 503 refused unreachable timeout'.split(
    ' ',
  );
  expect([...seen]).toEqual(expect.arrayContaining(kinds));
}, 240_000);
