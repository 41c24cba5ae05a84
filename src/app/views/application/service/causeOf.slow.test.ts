import { expect, it, vi } from 'vitest';
import type { AccessQuestion } from '../../../../protocol/serviceAccess.ts';
import GATEWAY from '../../../../course/scenarios/templates/gateway.yaml?raw';
import {
  type Exposed,
  exposedApp,
  NEVER_READY,
  ON_LOOPBACK,
} from '../../../../tooling/testing/exposedApp.ts';
import { TerminalLab } from '../../../../tooling/testing/TerminalLab.ts';
import { clusterProblems } from '../../../../worker/answers/components/clusterProblems.ts';
import { serviceAccess } from '../../../../worker/answers/service/serviceAccess.ts';
import { causeOf, problemFor } from './causeOf.ts';
import { choicesIn, keptChoices, keptSubject } from './choices.ts';
import { seenAlong } from './wording.ts';

vi.setConfig({ testTimeout: 60_000 });

async function start(manifest: string, before = '') {
  const lab = new TerminalLab();
  await lab.run(`${before}\nkubectl apply -f - <<'END'\n${manifest}END\nsleep 70`);
  const { cluster } = lab.driver.run;
  const look = (more: Partial<AccessQuestion> = {}) =>
    serviceAccess(cluster, { key: 'Service/default/web', ...more })!;
  return { lab, cluster, look };
}

it.each<[cause: string, Exposed, problem?: string]>([
  ['targetPort', { port: { targetPort: 3000 } }, 'target-port-closed'],
  ['targetName', { port: { targetPort: 'missing' } }, 'target-port-name-missing'],
  ['selector', { spec: { selector: { app: 'wbe' } } }, 'selector-matches-nothing'],
  ['noEndpoints', { spec: { selector: undefined } }],
  ['loopback', { container: ON_LOOPBACK }, 'listens-on-loopback'],
  ['unready', { container: NEVER_READY }, 'readiness-fails'],
  ['port', { port: { port: 81 } }],
  ['noController', { ingressPort: 80 }, 'ingress-no-controller'],
  [
    'pending',
    { spec: { type: 'LoadBalancer', loadBalancerClass: 'example.com/none' } },
    'load-balancer-no-address',
  ],
  ['ingressPolicy', { denies: 'Ingress' }],
  ['dnsPolicy', { denies: 'Egress' }],
])('names the cause %s', async (id, choices, problem?) => {
  const { cluster, look } = await start(exposedApp(choices));
  const access = look({ clientPort: 80 });
  expect(causeOf(access)?.id).toBe(id);
  expect(problemFor(access, causeOf(access)!, clusterProblems(cluster))?.id).toBe(problem);
});

it('does not take the declared port of an unknown image for a fact', async () => {
  const container = { image: 'acme/orders:1', ports: [{ containerPort: 90 }] };
  const { look } = await start(exposedApp({ container, port: { targetPort: 3000 } }));
  expect(causeOf(look())).toMatchObject({ id: 'targetPort', isAssumed: true });
});

it.each<[string, Exposed, object]>([
  [
    'a database',
    { container: { image: 'redis' }, port: { port: 6379, targetPort: 6379 } },
    { callers: { client: { result: { outcome: 'connected' } } } },
  ],
  [
    'an assumed port',
    { container: { image: 'acme/orders:1', ports: [] } },
    { backends: [{ socket: { isAssumed: true } }, {}] },
  ],
  [
    'a headless Service',
    { spec: { clusterIP: 'None' } },
    { callers: { client: { port: 8080, result: { status: 200 } } } },
  ],
  ['equal Pods', { replicas: 5 }, { backends: [{ count: 5 }] }],
  [
    'the policy Local',
    { replicas: 1, spec: { type: 'NodePort', externalTrafficPolicy: 'Local' } },
    { localNodes: { serving: 1, all: 3 } },
  ],
  [
    'UDP',
    { port: { protocol: 'UDP' } },
    {
      callers: {
        client: expect.not.objectContaining({ result: expect.anything() as unknown }) as unknown,
      },
    },
  ],
])('finds no fault with %s', async (_, choices, expected) => {
  const access = (await start(exposedApp(choices))).look();
  expect(access).toMatchObject(expected);
  expect(causeOf(access)).toBeUndefined();
});

it('opens at the broken one of several ports, and shows a change at once', async () => {
  const ports = [
    { name: 'web', port: 80, targetPort: 'http' },
    { name: 'admin', port: 90 },
  ];
  const { lab, look } = await start(exposedApp({ spec: { ports } }));
  expect(look().portIndex).toBe(1);
  expect(look({ portName: 'web' }).callers.you).toBeUndefined();
  await lab.run(`kubectl patch svc web -p '{"spec":{"type":"NodePort"}}'`);
  expect(look({ portName: 'web' }).callers.you?.result?.status).toBe(200);
  expect(look({ key: 'Service/default/missing' })).toBeUndefined();
});

it('shows a port-forward only with the port whose target it reaches', async () => {
  const ports = [
    { name: 'web', port: 80, targetPort: 'http' },
    { name: 'admin', port: 90 },
  ];
  const { look } = await start(exposedApp({ spec: { ports } }));
  const pod = look().backends[0]!.pod.key;
  const shown = (portName: string, ...podPorts: readonly number[]) => {
    const forwards = podPorts.map((podPort, i) => ({ pod, podPort, localPort: 9000 + i }));
    return look({ portName, forwards }).callers.forward?.podPort;
  };
  expect(shown('web', 8080, 90)).toBe(8080);
  expect(shown('admin', 8080)).toBeUndefined();
  // It may have started before the targetPort was changed.
  expect(shown('web', 3000)).toBe(3000);
});

it('has no callers for an ExternalName, and no picture for what is not a Service', async () => {
  const spec = { type: 'ExternalName', externalName: 'db.example.com', ports: undefined };
  const { look } = await start(exposedApp({ spec }));
  expect(look()).toMatchObject({ elsewhere: ['db.example.com'], backends: [] });
  expect(look().callers).toEqual({});
  expect(causeOf(look())).toBeUndefined();
  for (const key of ['', 'web', 'Deployment/default/web', 'Service/other/web'])
    expect(look({ key })).toBeUndefined();
});

it('shows at once that the Ingress keeps its port', async () => {
  const { lab, look } = await start(
    exposedApp({ ingressPort: 80 }),
    'minikube addons enable ingress',
  );
  for (const [port, status] of [
    [81, 503],
    [80, 200],
  ]) {
    await lab.run(
      `kubectl patch svc web --type=merge -p '{"spec":{"ports":[{"port":${port},"targetPort":8080}]}}'`,
    );
    expect(look().callers.entrance).toMatchObject({ misses: port !== 80, result: { status } });
  }
});

it('keeps the port of the client in the subject, but not for a recreated Service', async () => {
  const { lab, look } = await start(exposedApp({ ingressPort: 80 }));
  const { key } = look();
  const choices = keptChoices(choicesIn(key), look());
  expect(keptSubject(key, choices, look(choices))).toBe(key);
  await lab.run(
    `kubectl patch svc web --type=merge -p '{"spec":{"ports":[{"port":81,"targetPort":8080}]}}'`,
  );
  const restored = choicesIn(keptSubject(key, choices, look(choices)));
  expect(causeOf(look(restored))?.id).toBe('port');
  expect(causeOf(seenAlong(look(restored), 'entrance'))?.id).toBe('noController');
  expect(look(choicesIn(`${key}::80`)).callers.client?.port).toBe(80);
  for (const port of ['', 'x', '-1', '65536'])
    expect(choicesIn(`${key}::${port}`).clientPort).toBeUndefined();

  await lab.run('kubectl delete svc web; kubectl expose deploy web --port=82 --target-port=8080');
  expect(look(restored).callers.client).toMatchObject({ port: 82, misses: false });
  expect(keptChoices(restored, look(restored)).clientPort).toBe(82);
});

it('calls through a Gateway', async () => {
  const { lab, look } = await start(GATEWAY, 'minikube addons enable gateway');
  const name = await lab.run(
    `kubectl get httproute -A -o jsonpath='{.items[0].metadata.namespace}/{.items[0].spec.rules[0].backendRefs[0].name}'`,
  );
  expect(look({ key: `Service/${name}` }).callers.entrance).toMatchObject({
    kind: 'Gateway',
    doors: { LoadBalancer: 80 },
    result: { hasArrived: true },
  });
});

it('leaves the future of the cluster unchanged too', async () => {
  const manifest = exposedApp({ spec: { type: 'LoadBalancer' } });
  const [watched, other] = [await start(manifest), await start(manifest)];
  watched.look();
  for (const { lab } of [watched, other])
    await lab.run('kubectl exec client -- curl web; sleep 30');
  expect(watched.cluster.sim.hash()).toBe(other.cluster.sim.hash());
});
