import type { HorizontalPodAutoscaler } from '../../api/autoscaling/horizontalpodautoscaler/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { apiVersionOf } from '../../api/Kind.ts';
import { KINDS } from '../../api/kinds.ts';
import type { ScalingDecision } from '../../api/metrics/ScalingDecision.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { SECOND } from '../../sim/time.ts';
import type { Step } from '../common/Controller.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';
import { refusalMessage } from '../common/refusal.ts';
import { metricRequest } from './metricsClient.ts';
import type { Past } from './normalize.ts';
import type { Fetched, Outcome, Scale } from './reconcile.ts';
import { neededMetrics, reconcile, rescaled, withStatus } from './reconcile.ts';
import { scaleSelector } from './scaleSelector.ts';
import { withCondition } from './status.ts';

/** Sync period of every autoscaler. Models: --horizontal-pod-autoscaler-sync-period */
const SYNC_US = 15 * SECOND;
/** Earlier rescales of an autoscaler that are kept for the inspector. */
const RESCALES_MAX = 10;

interface Own {
  readonly past: PMap<string, Past>;
  /** Selector of each autoscaler's target, as last seen. */
  readonly selectors: PMap<string, string>;
  /** The last decision and the rescales before it, newest first. */
  readonly decisions: PMap<string, readonly ScalingDecision[]>;
}

/**
 * Scales replicas by the values of the metrics APIs, every 15 s.
 * Models: pkg/controller/podautoscaler/horizontal.go
 */
export class HorizontalController extends Controller<Own, HorizontalController> {
  override readonly handlers = {
    ...this.runner,
    scaleGot: (s: Step<HorizontalPodAutoscaler>) =>
      this.#fetch(s.key, { hpa: s.data, scale: s.response.body as Scale, responses: [] }),
    metricGot: ({ key, data, response }: Step<Fetched>) =>
      this.#fetch(key, { ...data, responses: [...data.responses, response] }),
    noScale: (s: Step<HorizontalPodAutoscaler>) => this.#noScale(s.key, s.data, s.response),
    rescaled: (s: Step<Outcome>) => this.#rescaled(s, undefined),
    notRescaled: (s: Step<Outcome>) => this.#rescaled(s, refusalMessage(s.response)),
    notWritten: (s: Step<HorizontalPodAutoscaler>) => this.#notWritten(s),
  };
  readonly #autoscalers: Informer<HorizontalPodAutoscaler>;
  readonly #pods: Informer<Pod>;

  constructor(actor: Actor, api: ApiClient, informers: Informers) {
    super(actor, api, {
      name: 'horizontal-pod-autoscaler-controller',
      account: 'horizontal-pod-autoscaler',
      workers: 5,
      backoffUs: [SYNC_US, SYNC_US],
      state: { past: new PMap(), selectors: new PMap(), decisions: new PMap() },
    });
    this.#autoscalers = informers.of('autoscaling/v2', 'horizontalpodautoscalers');
    this.#pods = informers.of('v1', 'pods');
    const wake = (hpa: HorizontalPodAutoscaler): void =>
      this.enqueueAfter(keyOfObject(hpa), SYNC_US);
    this.#autoscalers.onEvent({
      add: wake,
      update: (_, hpa) => wake(hpa),
      delete: (hpa) => this.#forget(keyOfObject(hpa)),
    });
  }

  protected begin(): void {
    for (const hpa of this.#autoscalers.list()) this.enqueueAfter(keyOfObject(hpa), SYNC_US);
  }

  #forget(key: string): void {
    this.state.past.delete(key);
    this.state.selectors.delete(key);
    this.state.decisions.delete(key);
  }

  protected sync(key: string): void {
    const hpa = this.#autoscalers.get(key);
    if (!hpa) return;
    this.enqueueAfter(key, SYNC_US);
    const path = scalePath(hpa);
    if (path === undefined) {
      const { kind, apiVersion = '' } = hpa.spec?.scaleTargetRef ?? {};
      const body = { message: `no matches for kind "${kind}" in group "${groupIn(apiVersion)}"` };
      this.#noScale(key, hpa, { code: 404, body });
      return;
    }
    const t = { then: 'scaleGot', failed: 'noScale', data: hpa } as const;
    this.ask(key, { method: 'GET', path }, t);
  }

  #noScale(key: string, hpa: HorizontalPodAutoscaler, response: ApiResponse): void {
    const message = refusalMessage(response);
    this.event(hpa, 'Warning', 'FailedGetScale', message);
    this.state.decisions.delete(key);
    this.#write(key, withCondition(hpa, 'FailedGetScale', this.actor.now, message));
  }

  /** Requests the next metric, or decides when all have been fetched. */
  #fetch(key: string, data: Fetched): void {
    const { hpa, scale, responses } = data;
    const namespace = hpa.metadata?.namespace ?? '';
    const selector = scale.status?.selector ?? '';
    const metric = neededMetrics(data)[responses.length];
    if (!this.#autoscalers.get(key)) return;
    if (metric) {
      const request = metricRequest(metric, namespace, selector);
      this.ask(key, request, { then: 'metricGot', failed: 'metricGot', data });
      return;
    }
    if (responses.length > 0) this.state.selectors.set(key, selector);
    const pods = this.#podsOf(namespace, selector);
    const autoscalers = this.#autoscalersOf(namespace, pods);
    const past = this.state.past.get(key);
    const outcome = reconcile({ ...data, pods, autoscalers, past, now: this.actor.now });
    for (const [reason, message] of outcome.warnings) this.event(hpa, 'Warning', reason, message);
    const { current, desired } = outcome.decision;
    if (desired === current) this.#finish(key, outcome);
    else {
      // Upstream repeats the update after a conflict, which has the effect of no precondition.
      const metadata = { name: scale.metadata?.name ?? '', namespace };
      const body: Scale = { ...scale, metadata, spec: { replicas: desired } };
      this.update(key, scalePath(hpa)!, body, {
        then: 'rescaled',
        failed: 'notRescaled',
        data: outcome,
      });
    }
  }

  #autoscalersOf(namespace: string, pods: readonly Pod[]): readonly string[] {
    const names: string[] = [];
    this.state.selectors.range(`${namespace}/`, `${namespace}0`, (text, key) => {
      const selector = scaleSelector(text);
      if (pods.some((p) => selector.matches(p.metadata?.labels))) names.push(key.split('/')[1]!);
    });
    return names;
  }

  #podsOf(namespace: string, selector: string): readonly Pod[] {
    const parsed = scaleSelector(selector);
    const out: Pod[] = [];
    this.#pods.eachIn(namespace, (pod) => {
      if (parsed.matches(pod.metadata?.labels)) out.push(pod);
    });
    return out;
  }

  #rescaled({ key, data }: Step<Outcome>, error: string | undefined): void {
    const message = `New size: ${data.decision.desired}; reason: ${data.reason}`;
    if (error === undefined) this.event(data.hpa, 'Normal', 'SuccessfulRescale', message);
    else this.event(data.hpa, 'Warning', 'FailedRescale', `${message}; error: ${error}`);
    this.#finish(key, rescaled(data, error));
  }

  #finish(key: string, outcome: Outcome): void {
    const { past, decisions } = this.state;
    const rescales = (decisions.get(key) ?? []).filter((d) => d.desired !== d.current);
    past.set(key, outcome.past);
    decisions.set(key, [outcome.decision, ...rescales.slice(0, RESCALES_MAX)]);
    this.#write(key, withStatus(outcome));
  }

  #write(key: string, hpa: HorizontalPodAutoscaler): void {
    if (semanticEqual(this.#autoscalers.get(key)?.status, hpa.status)) return;
    const { namespace, name } = hpa.metadata ?? {};
    const path = `/apis/autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers/${name}/status`;
    this.update(key, path, hpa, { failed: 'notWritten', data: hpa });
  }

  #notWritten({ response, data }: Step<HorizontalPodAutoscaler>): void {
    this.event(data, 'Warning', 'FailedUpdateStatus', refusalMessage(response));
  }
}

/** Path of the target's scale; undefined when its kind is not known. */
function scalePath(hpa: HorizontalPodAutoscaler): string | undefined {
  const { apiVersion = '', kind = '', name } = hpa.spec?.scaleTargetRef ?? {};
  // The controller looks a kind up by its group, in whatever version is served.
  const found = KINDS.find((one) => one.kind === kind && one.group === groupIn(apiVersion));
  if (!found) return undefined;
  const root = found.group === '' ? '/api' : '/apis';
  const { namespace } = hpa.metadata ?? {};
  return `${root}/${apiVersionOf(found)}/namespaces/${namespace}/${found.resource}/${name}/scale`;
}

function groupIn(apiVersion: string): string {
  return apiVersion.includes('/') ? apiVersion.split('/')[0]! : '';
}
