import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import type {
  HorizontalPodAutoscaler,
  MetricSpec,
} from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import { EPOCH, SECOND } from '../../sim/time.ts';
import type { Past } from './normalize.ts';
import { reconcile, rescaled, withStatus } from './reconcile.ts';

/** A sync of kube-controller-manager 1.36.3 against a scripted API: its inputs and its writes. */
interface Sync {
  readonly at: number;
  readonly current: number;
  readonly pods: readonly (readonly [state: string, milliCpu?: number, memoryMi?: number])[];
  readonly queue: number | null;
  readonly result: object;
}

interface History {
  readonly spec: NonNullable<HorizontalPodAutoscaler['spec']>;
  readonly steps: readonly Sync[];
}

const FILE = join(
  import.meta.dirname,
  '../../../../e2e/recordings/golden/autoscaler/histories.json.gz',
);

/** The seconds since a Pod's start and since its last change of readiness, and that readiness. */
const AGES: Readonly<Record<string, readonly [number, number, 'True' | 'False']>> = {
  starting: [60, 60, 'False'],
  justReady: [60, 10, 'True'],
  young: [60, 40, 'True'],
  neverReady: [1000, 990, 'False'],
  lostReady: [1000, 100, 'False'],
};

/** The last 50 histories, with `minReplicas: 0`, come from a second run with this gate. */
const SCALE_TO_ZERO = { 'kubarium/feature-gates': 'HPAScaleToZero=true' };

const stamp = (seconds: number): string => rfc3339(EPOCH + seconds * SECOND);

function podOf(name: string, state: string, at: number): Pod {
  const [age, since, status] = AGES[state] ?? [1000, 990, 'True'];
  const resources = { requests: { cpu: '150m', memory: '100Mi' } };
  const side = { name: 'side', ...(state !== 'unrequested' && { resources }) };
  return {
    metadata: { name, ...(state === 'deleting' && { deletionTimestamp: stamp(at) }) },
    spec: { containers: [{ name: 'app', resources }, side] },
    status: {
      phase: state === 'Pending' || state === 'Failed' ? state : 'Running',
      startTime: stamp(at - age),
      conditions: [{ type: 'Ready', status, lastTransitionTime: stamp(at - since) }],
    },
  };
}

function itemsOf(metric: MetricSpec, { at, pods, queue }: Sync): readonly object[] {
  if (metric.external ?? metric.object) return queue === null ? [] : [{ value: String(queue) }];
  return pods.flatMap(([, cpu, memory], i): object => {
    if (cpu === undefined) return [];
    if (metric.pods) return { describedObject: { name: `p${i}` }, value: `${cpu}m` };
    const containers = [
      { name: 'app', usage: { cpu: `${cpu}m`, memory: `${memory}Mi` } },
      { name: 'side', usage: { cpu: '4500u', memory: '9Mi' } },
    ];
    return { metadata: { name: `p${i}` }, timestamp: stamp(at), window: '15s', containers };
  });
}

/**
 * Removes Pod names, which follow Go's map order, and averages over no Pods, for which upstream
 * divides by zero and reports an overflow.
 */
function comparable(result: object, { pods }: Sync): unknown {
  return JSON.parse(JSON.stringify(result).replace(/Pod p[\d-]+/g, 'Pod'), (key, value: unknown) =>
    key === 'averageValue' && pods.length === 0 ? undefined : value,
  );
}

it('[HP2] decides as the real controller did in 250 random histories', () => {
  const histories = JSON.parse(gunzipSync(readFileSync(FILE)).toString()) as readonly History[];
  expect(histories.flatMap((h) => h.steps)).toHaveLength(3000);
  for (const [n, { spec, steps }] of histories.entries()) {
    const annotations = spec.minReplicas === 0 ? SCALE_TO_ZERO : {};
    let hpa: HorizontalPodAutoscaler = {
      metadata: { namespace: `h${n % 200}`, annotations },
      spec,
    };
    let past: Past | undefined;
    for (const sync of steps) {
      const { at, current } = sync;
      const pods = sync.pods.map(([state], i) => podOf(`p${i}`, state, at));
      const scale = {
        spec: { replicas: current },
        status: { replicas: pods.length, selector: 'a' },
      };
      const responses = spec.metrics!.map((m) => ({
        code: 200,
        body: { items: itemsOf(m, sync) },
      }));
      const decided = reconcile({
        hpa,
        scale,
        responses,
        pods,
        autoscalers: [],
        past,
        now: EPOCH + at * SECOND,
      });
      const replicas = decided.decision.desired;
      const outcome = replicas === current ? decided : rescaled(decided, undefined);
      [hpa, past] = [withStatus(outcome), outcome.past];
      const { desiredReplicas, currentMetrics } = hpa.status!;
      const conditions = hpa.status!.conditions!.map((c) =>
        [c.type, c.status, c.reason, c.message].join(' '),
      );
      const got = { replicas, desiredReplicas, currentMetrics, conditions };
      expect(comparable(got, sync), `history ${n} at ${at} s`).toEqual(
        comparable(sync.result, sync),
      );
    }
  }
});
