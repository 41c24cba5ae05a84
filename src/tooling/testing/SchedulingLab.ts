import type { MachineConfig } from '../../engine/api/ClusterConfig.ts';
import { controlPlaneMachine, workerMachine } from '../../engine/api/machines.ts';
import type { ApiResponse } from '../../engine/api/Request.ts';
import type { Decision } from '../../engine/scheduler/Decision.ts';
import { applyText } from '../../clients/kubectl/apply/applyText.ts';
import type { Transport } from '../../clients/kubectl/client/Transport.ts';
import type { KubeRequest } from '../../engine/kubectl/KubeRequest.ts';
import type { SchedulingAnswer, SchedulingQuestion } from '../../protocol/scheduling.ts';
import { runLine } from '../../clients/terminal/runLine.ts';
import { Shell } from '../../clients/terminal/Shell.ts';
import { QUESTIONS } from '../../worker/questions.ts';
import type { Run } from '../../worker/run/Run.ts';
import { schedulerOf } from '../../worker/simulated/schedulerOf.ts';
import { bootedRun } from './booted.ts';
import { pass } from './failover.ts';

/** Returns the spec of a Pod with one container. */
export function specWith(requests: object, more: object = {}, container: object = {}): object {
  const resources = { requests, limits: requests };
  return { containers: [{ name: 'c', image: 'nginx:1.27', resources, ...container }], ...more };
}

/** Returns a Pod with the label `app`. */
export function podWith(name: string, spec: object, app = name): object {
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app } }, spec };
}

/** Returns a Deployment, or a workload of another kind in `apps/v1`. */
export function workloadWith(name: string, replicas: number, spec: object, kind = 'Deployment') {
  const labels = { app: name };
  const template = { metadata: { labels }, spec };
  const own = { replicas, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec: own };
}

/** A recorded run that is driven with manifests and kubectl, and stops at the scheduler's decisions. */
export class SchedulingLab {
  readonly run: Run;
  readonly #answers = new Map<number, ApiResponse>();
  readonly #transport = {
    request: (r: KubeRequest) => this.#request(r),
    now: () => this.run.cluster.sim.now,
  } as Transport;

  /** `workers` is their number, or how each differs from the usual one. */
  constructor(seed = 1, workers: number | readonly Partial<MachineConfig>[] = 3) {
    const own = typeof workers === 'number' ? Array.from({ length: workers }, () => ({})) : workers;
    this.run = bootedRun({
      seed,
      controlPlanes: [controlPlaneMachine(0)],
      workers: own.map((changes, i) => ({ ...workerMachine(i), ...changes })),
      addons: false,
    });
    this.run.cluster.kubectl.listener = {
      answered: (ticket, response) => void this.#answers.set(ticket, response),
      streamed: () => undefined,
    };
  }

  #request(request: KubeRequest): Promise<ApiResponse> {
    const ticket = this.run.command({ do: 'request', ...request });
    while (!this.#answers.has(ticket) && this.run.step(Infinity));
    return Promise.resolve(this.#answers.get(ticket)!);
  }

  /** Applies objects or manifests and runs commands, each followed by some seconds. */
  async given(...steps: readonly (object | string)[]): Promise<this> {
    for (const step of steps) {
      const text = typeof step === 'string' ? step : JSON.stringify(step);
      if (text.startsWith('kubectl ')) {
        const { stderr, exitCode } = await runLine(text, new Shell(this.#transport));
        if (exitCode !== 0) throw new Error(stderr);
      } else {
        const results = await applyText(text, this.#transport, { namespace: 'default' });
        const refused = results.find((r) => r.code >= 400);
        if (refused) throw new Error(refused.message);
      }
      pass(this.run, 3);
    }
    return this;
  }

  /** Creates an object and stops at the first decision that follows. Returns the question for its hop. */
  create(object: object): Required<SchedulingQuestion> & { root: number } {
    const { apiVersion, kind } = object as { apiVersion: string; kind: string };
    const group = apiVersion === 'v1' ? 'api' : 'apis';
    const path = `/${group}/${apiVersion}/namespaces/default/${kind.toLowerCase()}s`;
    const log = schedulerOf(this.run.cluster)!.log.state;
    const { age } = log;
    const root = this.run.command({ do: 'request', method: 'POST', path, body: object });
    const end = this.run.cluster.sim.now + 5e6;
    while (log.age === age && this.run.step(end));
    if (log.age === age) throw new Error(`no decision: ${JSON.stringify(this.#answers.get(root))}`);
    return { key: log.ages.get(log.age)!, hopAt: this.run.cluster.sim.now, root };
  }

  /** Returns the worker's answer, as it reaches the page. */
  ask(question: SchedulingQuestion): SchedulingAnswer {
    return structuredClone(QUESTIONS.scheduling(this.run, question)!);
  }

  /** Returns the scheduler's last decision for each Pod. */
  decisions(): readonly Decision[] {
    return schedulerOf(this.run.cluster)!.log.state.decisions.values();
  }
}
