import type { Actor, SendOptions } from '../sim/Actor.ts';
import type { DataOf, StepName, Steps } from '../sim/Steps.ts';
import type { TraceInfo } from '../sim/Trace.ts';
import type { CriAsked, CriCall, CriStep } from '../runtime/Cri.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import { dialError } from '../api/runtimeEndpoint.ts';
import { MS } from '../sim/time.ts';

/** Client of the container runtime on the same machine. */
export class CriClient {
  readonly #actor: Actor;
  /** Derived: the runtime's process. */
  #runtime: ContainerdActor | undefined;

  constructor(actor: Actor) {
    this.#actor = actor;
  }

  /** Sends a CRI call. The handler `then` receives a `CriAnswer` with `data`. */
  ask<K extends CriStep>(request: CriCall, then: K, data: DataOf<K>): void {
    const asked: CriAsked = { request, client: this.#actor.id, then, data };
    const runtime = this.#runtimeActor();
    if (runtime?.up === false) return this.#whileDown(asked, runtime);
    const options = TOLD[request.call] ? { trace: traceOf(request) } : undefined;
    this.send('containerd.cri', asked, options);
  }

  /** Sends a message to a handler of the runtime. */
  send<K extends StepName>(what: K, data: Steps[K], options?: Pick<SendOptions, 'trace'>): void {
    const runtime = this.#runtimeActor();
    if (runtime) this.#actor.send(runtime, what, data, options);
  }

  #runtimeActor(): ContainerdActor | undefined {
    const { sim, machine } = this.#actor;
    return (this.#runtime ??= sim.find(`${machine}/containerd`) as ContainerdActor | undefined);
  }

  /** A new sandbox and a user's command fail at once. Other calls wait for the runtime. */
  #whileDown(asked: CriAsked, { containerd }: ContainerdActor): void {
    const { request: r, then, data } = asked;
    if (r.call === 'stopPodSandbox' && !containerd.state.pods.has(r.podUid))
      return this.#actor.after(MS, then, { data: data as never });
    if (r.call !== 'runPodSandbox' && !(r.call === 'exec' && r.client))
      return containerd.socket.hold(asked);
    this.#actor.after(MS, then, {
      error: dialError(),
      errorCode: 'Unavailable',
      data: data as never,
    });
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
