import type { Actor, SendOptions } from '../sim/Actor.ts';
import type { DataOf, StepName, Steps } from '../sim/Steps.ts';
import type { TraceInfo } from '../sim/Trace.ts';
import type { CriAsked, CriCall, CriStep } from '../runtime/Cri.ts';

/** Client of the container runtime on the same machine. */
export class CriClient {
  readonly #actor: Actor;
  /** Derived: the runtime's process. */
  #runtime: Actor | undefined;

  constructor(actor: Actor) {
    this.#actor = actor;
  }

  /** Sends a CRI call. The handler `then` receives a `CriAnswer` with `data`. */
  ask<K extends CriStep>(request: CriCall, then: K, data: DataOf<K>): void {
    const asked: CriAsked = { request, client: this.#actor.id, then, data };
    const options = TOLD[request.call] ? { trace: traceOf(request) } : undefined;
    this.send('containerd.cri', asked, options);
  }

  /** Sends a message to a handler of the runtime. */
  send<K extends StepName>(what: K, data: Steps[K], options?: Pick<SendOptions, 'trace'>): void {
    this.#runtime ??= this.#actor.sim.find(`${this.#actor.machine}/containerd`);
    if (this.#runtime) this.#actor.send(this.#runtime, what, data, options);
  }
}

/** CRI names of the traced calls, which create or stop something. Probes are not traced. */
const TOLD: Readonly<Partial<Record<CriCall['call'], string>>> = {
  runPodSandbox: 'RunPodSandbox',
  pullImage: 'PullImage',
  createContainer: 'CreateContainer',
  startContainer: 'StartContainer',
  stopContainer: 'StopContainer',
};

function traceOf(r: CriCall): TraceInfo {
  const object = r.call === 'runPodSandbox' ? r.key : '';
  const num = r.call === 'createContainer' ? r.container.attempt : 0;
  return { kind: 'request', verb: TOLD[r.call] ?? r.call, object, num, body: r };
}
