import { afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { forkTransport } from '../../../clients/kubectl/client/forkTransport.ts';
import type { Ask } from '../../../protocol/questions.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { QUESTIONS } from '../../../worker/questions.ts';
import { WITHOUT_CAUSES } from '../../../worker/withoutCauses.ts';
import { pageClock } from '../kit/pageClock.ts';
import { hideCauses } from '../stores/lessonStore.ts';
import { automation } from './automation.ts';
import { clusters } from './clusters.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';

pageClock.inject(new HandClock());
connectSession(new LessonWorld());

const BROKEN = `
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  volumes: [{ name: scratch, emptyDir: {} }]
  containers:
    - name: web
      image: nginx
      volumeMounts: [{ name: scratch, mountPath: /scratch }]
      readinessProbe: { httpGet: { port: 81 } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: shop }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
  minReplicas: 2
  maxReplicas: 3
---
apiVersion: v1
kind: Pod
metadata: { name: picky }
spec: { nodeSelector: { disk: ssd }, containers: [{ name: web, image: nginx }] }
`;

const WEB = 'Pod/default/web';
const PICKY = 'Pod/default/picky';
const SHOP = 'Deployment/default/shop';
const SERVICE = 'Service/default/web';
const of = { key: 'default/picky' };
const node = 'worker-1';
const container = { ask: 'container' as const, id: '' };
const forkResult = { ask: 'forkResult' as const, fork: 0 };
const forkReach = { ask: 'forkReach' as const, fork: 0 };
const lostPacket = { ask: 'body' as const, n: 0 };
const livenessProbe = { tcpSocket: { port: 8080 }, periodSeconds: 1, failureThreshold: 1 };
const slowStart = { spec: { containers: [{ name: 'app', image: 'tomcat', livenessProbe }] } };

/** Each question that is reduced, with a text that only its whole answer has. */
const CAUSES: readonly (readonly [Ask, string])[] = [
  [{ ask: 'problems' }, 'ssd'],
  [{ ask: 'followedProblems' }, 'ssd'],
  [{ ask: 'plainProblems' }, 'ssd'],
  [{ ask: 'rulesInForce' }, 'ssd'],
  [{ ask: 'presentRefusals', key: PICKY }, 'ssd'],
  [{ ask: 'obstacles', key: PICKY }, node],
  [{ ask: 'decision', ...of }, 'NodeAffinity'],
  [{ ask: 'why', of }, 'NodeAffinity'],
  [{ ask: 'whyCell', of, node, plugin: 'NodeAffinity', point: 'filter' }, 'ssd'],
  [{ ask: 'whatWouldHelp', of }, 'ssd'],
  [{ ask: 'scheduling', ...of }, 'NodeAffinity'],
  [{ ask: 'schedulerQueue' }, 'NodeAffinity'],
  [{ ask: 'scaling', key: 'default/shop' }, 'desired'],
  [{ ask: 'kindSummary', key: SERVICE }, 'app=web'],
  [container, '80'],
  [{ ask: 'startRisks', pods: [slowStart] }, 'app'],
  [{ ask: 'imageOrigin', key: WEB }, 'nginx'],
  [{ ask: 'storage', key: WEB }, 'scratch'],
  [{ ask: 'serviceAccess', key: SERVICE }, 'web'],
  [{ ask: 'serviceAt', host: 'web', namespace: 'default' }, SERVICE],
  [{ ask: 'reach', namespace: 'default' }, WEB],
  [{ ask: 'reachCases', namespace: 'default', from: SHOP, to: WEB }, '80'],
  [{ ask: 'rules', node }, 'no endpoints'],
  [{ ask: 'rulesExplained', node }, 'default/web'],
  [forkResult, 'ssd'],
  [forkReach, WEB],
  [{ ask: 'rollout', key: SHOP }, 'ReplicaSet'],
  [{ ask: 'rows' }, 'Readiness probe failed'],
  [lostPacket, 'hops'],
  [{ ask: 'effects', onlyWrites: true }, PICKY],
  [{ ask: 'podInside', key: WEB }, ':81/'],
  [{ ask: 'podInside', key: WEB }, 'scratch'],
  [{ ask: 'nodeEditing', name: node }, 'ssd'],
  [{ ask: 'load' }, SERVICE],
  [{ ask: 'users' }, 'replaced'],
  [{ ask: 'streams' }, 'web'],
  [{ ask: 'related', key: SERVICE }, 'selects'],
  [{ ask: 'imageEntries', images: ['shop:1'] }, '"isDescribable":true'],
];

beforeAll(async () => {
  await session.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  await automation.kubectl('create deploy shop --image=nginx');
  const from = { at: 'node', name: node } as const;
  await session.order({
    ask: 'command',
    command: { do: 'traffic', from, command: ['curl', '-m', '1', '10.244.9.9'] },
  });
  await session.order({ ask: 'advance', us: 2e6 });
  lostPacket.n = (await session.order({ ask: 'trace', kinds: ['lost'] }))[0]!.n;
  const command = ['curl', '10.244.9.9'];
  await session.order({ ask: 'command', command: { do: 'load', command, perSecond: 1 } });
  await automation.kubectl('delete pod -l app=shop --wait=false');
  await automation.apply(BROKEN);
  await session.order({ ask: 'advance', us: 40e6 });
  const load = {
    do: 'load',
    command: ['curl', 'web.default'],
    perSecond: 2,
    pod: 'default/web',
  } as const;
  await session.order({ ask: 'command', command: load });
  await session.order({ ask: 'advance', us: 5e6 });
  const pod = JSON.stringify(await session.order({ ask: 'currentObjects', keys: [WEB] }));
  container.id = /containerd:\/\/(\w+)/.exec(pod)![1]!;
  const copy = await session.order({ ask: 'fork', purpose: 'draft' });
  forkResult.fork = forkReach.fork = copy.fork;
  const { signal } = new AbortController();
  const transport = forkTransport({ ...copy, order: session.order.bind(session) }, signal);
  const path = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';
  const body = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny' },
    spec: { podSelector: {} },
  };
  await transport.request({
    method: 'POST',
    path,
    headers: { 'content-type': 'application/json' },
    body,
  });
  await transport.sleep(5e6, signal);
}, 120_000);

afterEach(() => hideCauses('lesson', false));

it.each(CAUSES)(
  '%j tells %s only to the terminal while causes are hidden',
  async (asked, cause) => {
    const whole = await session.order(asked);
    expect(JSON.stringify(whole)).toContain(cause);
    hideCauses('lesson', true);
    expect(JSON.stringify([await session.order(asked)])).not.toContain(cause);
    expect(await clusters.order(asked)).toEqual(whole);
  },
);

it('records nothing over time while causes are hidden', async () => {
  const asked = { ask: 'overTime', key: WEB } as const;
  hideCauses('lesson', true);
  expect(await session.order(asked)).toEqual({ version: -1, progress: 1 });
  let answer = await clusters.order(asked);
  while (answer.progress < 1) answer = await clusters.order(asked);
  expect(answer.recording?.pods).toHaveLength(1);
});

it('leaves every other answer whole', () => {
  const whole = Symbol('answer');
  const isOther = (name: string): boolean =>
    name !== 'overTime' && !CAUSES.some(([{ ask }]) => ask === name);
  const answers = Object.entries(WITHOUT_CAUSES)
    .filter(([name]) => isOther(name))
    .map(([name, reduce]) => [name, (reduce as (read: unknown) => unknown)(() => whole)]);
  const others = Object.keys(QUESTIONS).filter(isOther);
  expect(Object.fromEntries(answers)).toEqual(Object.fromEntries(others.map((n) => [n, whole])));
});

it('keeps the symptoms, and what kubectl prints', async () => {
  hideCauses('lesson', true);
  expect(await session.order({ ask: 'podInside', key: WEB })).toMatchObject({
    ready: 0,
    containers: [{ name: 'web', status: 'Running' }],
  });
  expect((await session.order({ ask: 'load' })).load?.results).toMatchObject([{ status: -1 }]);
  expect(await automation.problems()).toEqual([]);
  expect((await automation.kubectl('describe pod picky')).stdout).toContain('disk=ssd');
});

it('asks again when causes are revealed or hidden, although the clock is paused', async () => {
  let take: (count: number) => void;
  const next = () => new Promise<number>((resolve) => (take = resolve));
  hideCauses('lesson', true);
  const ask = () => session.order({ ask: 'problems' });
  onTestFinished(repeatAsking(ask, (found) => take(found.length)).stop);
  expect(await next()).toBe(0);
  hideCauses('lesson', false);
  expect(await next()).toBeGreaterThan(0);
  hideCauses('lesson', true);
  expect(await next()).toBe(0);
});
