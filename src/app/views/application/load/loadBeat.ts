import type { TextKeys } from '../../../base/kit/translate.ts';
import type { ScalingDecision } from '../../../../engine/api/metrics/ScalingDecision.ts';
import type { AppGauge, Application } from '../../../../protocol/application.ts';
import { objectOfRow } from '../../../../protocol/gateways.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { isFailure } from '../../../../protocol/outcome.ts';
import type { EndlessLoad } from '../../../../protocol/load.ts';
import { shortList } from '../../../base/kit/shortList.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { percentOf } from '../../../../protocol/percentOf.ts';
import { isSuccess, percentOfResults } from './percentOfResults.ts';
import { nameInKey } from '../diagram/layout/keys.ts';
import type { Flow } from './flows.ts';
import { roundRate } from './flows.ts';

/** Slower calls from inside the cluster leave the caption to the story. */
const RATE_MIN = 2;

/** An autoscaler behind a load, with its newest rescale. */
export interface Rescale {
  readonly via: string;
  readonly gauge: AppGauge;
  readonly decision: ScalingDecision;
}

function beat(
  key: TextKeys['appLoad'],
  result: NonNullable<Beat['result']>,
  params: Beat['params'],
): Beat {
  return { name: 'appLoad:load', caption: `appLoad:${key}`, params, ms: 0, result };
}

/** Returns the autoscalers of the workloads that loads reach, by Service. */
export function gaugesOf(flows: readonly Flow[], facts: Application) {
  return facts.namespaces.flatMap(({ services, workloads }) =>
    services
      .filter((s) => flows.some((f) => f.via === s.key))
      .flatMap((s) =>
        workloads.flatMap(({ key, gauge }) =>
          gauge && s.workloads.includes(key) ? { via: s.key, gauge } : [],
        ),
      ),
  );
}

const ENTRANCE_FAILURES: Readonly<Record<string, TextKeys['appLoad']>> = {
  Ingress: 'fails.entrance',
  Gateway: 'fails.gateway',
  HTTPRoute: 'fails.route',
};

/** Returns the caption of the cause that fails the most calls, or of the recovery from it. */
function failureBeat(flows: readonly Flow[]): Beat | undefined {
  const [worst] = flows
    .flatMap((flow) => flow.failures.map((failure) => ({ flow, ...failure })))
    .sort((a, b) => Number(a.isOver) - Number(b.isOver) || b.calls - a.calls);
  if (!worst) return undefined;
  const { flow, cause, nodes, endsAt, isOver } = worst;
  const { kind, name } = parseKey(flow.via);
  const percent = percentOf(isOver ? flow.failed : worst.calls, flow.finished);
  const params = { kind, name, percent };
  if (isOver) return beat('recovered', 'good', params);
  if (cause === 'off' || cause === 'lost')
    return beat(`fails.${cause}`, 'failed', {
      ...params,
      count: nodes.length,
      nodes: shortList(nodes),
    });
  if (cause === 'pod')
    return beat('fails.pods', 'failed', {
      ...params,
      count: endsAt.length,
      pod: nameInKey(endsAt[0]!),
    });
  if (cause === 'policy') return beat('fails.gate', 'failed', params);
  return beat((cause === 'other' && ENTRANCE_FAILURES[kind]) || `fails.${cause}`, 'failed', params);
}

function browserBeat(browser: EndlessLoad): Beat {
  const [rate, failing] = [roundRate(browser.rate), percentOfResults(browser, isFailure)];
  if (browser.results.length === 0) return beat('begins', 'waiting', { address: browser.address });
  if (failing > 0) return beat('fails.browser', 'failed', { percent: failing });
  return beat('sends', 'good', { rate, percent: percentOfResults(browser, isSuccess) });
}

function splitBeat(rule: string, flows: readonly Flow[]): Beat {
  const shares = flows.flatMap(({ via, split }) =>
    split?.rule === rule ? `${nameInKey(via)} ${Math.round(100 * split.part)}%` : [],
  );
  return beat('splits', 'good', { name: nameInKey(objectOfRow(rule)), shares: shares.join(', ') });
}

/** Returns the caption of the present load: a failure, a rescale, or how it spreads. */
export function loadBeat(
  load: EndlessLoad | undefined,
  flows: readonly Flow[],
  rescale: Rescale | undefined,
): Beat | undefined {
  const own = load?.stoppedAt === 0 && load.pod === '' ? load : undefined;
  const fast = flows.filter((f) => own ?? f.rate >= RATE_MIN);
  const failure = failureBeat(fast);
  if (failure) return failure;
  const services = fast.filter((f) => f.pods.length > 0);
  const callers = new Set(services.flatMap((f) => f.callers.map((c) => c.key)));
  const isLast = (f: Flow): boolean => !f.pods.some((p) => callers.has(p.key));
  const flow = services.find((f) => f.via === rescale?.via) ?? services.find(isLast) ?? services[0];
  if (!flow || (own && percentOfResults(own, isFailure) > 0)) return own && browserBeat(own);
  const params = { name: nameInKey(flow.via), rate: roundRate(flow.rate), count: flow.pods.length };
  if (flow.split && flow.via !== rescale?.via) return splitBeat(flow.split.rule, services);
  if (flow.via !== rescale?.via) return beat('spreads', 'good', params);
  const { current: from, desired: to } = rescale.decision;
  const more = { ...params, from, to, metric: rescale.gauge.metric };
  return beat(to > from ? 'scaledUp' : 'scaledDown', 'good', more);
}
