import type { Actor, SendOptions } from '../sim/Actor.ts';
import type { TraceInfo } from '../sim/Trace.ts';
import type { CriAsked, CriCall } from '../runtime/Cri.ts';

/** Client of the container runtime on the same machine. */
export class CriClient {
  readonly #actor: Actor;
  /** Derived: the runtime's process. */
  #runtime: Actor | undefined;

  constructor(actor: Actor) {
    this.#actor = actor;
  }

  /** Sends a CRI call. The handler `then` receives a `CriAnswer` with `data`. */
  ask(request: CriCall, then: string, data: unknown): void {
    const asked: CriAsked = { request, client: this.#actor.id, then, data };
    const options = TOLD[request.call] ? { trace: traceOf(request) } : undefined;
    this.send('containerd.cri', asked, options);
  }

  /** Sends a message to a handler of the runtime. */
  send(what: string, data: unknown, options?: SendOptions): void {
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
