import type { Container } from '../api/core/pod/containerFields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import type { Steps, StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { CriClient } from './CriClient.ts';
import { portOf, httpGetRequest } from './ports.ts';
import { containerNamed, podDesc } from './podSpec.ts';
import { probeOutcome } from './probeOutcome.ts';
import type { Redirect } from './redirect.ts';
import { nextRequest, redirected, REDIRECTS_MAX } from './redirect.ts';
import type { Reporter } from './Reporter.ts';
import type { CriAnswer } from '../runtime/Cri.ts';

/** A hook of a container's lifecycle. */
export type Hook = NonNullable<NonNullable<Container['lifecycle']>['preStop']>;

/** A container and one of its hooks. */
interface HookOrder {
  readonly pod: Pod;
  /** The container's name. */
  readonly name: string;
  /** Its id in the runtime. */
  readonly id: string;
  readonly hook: Hook;
  /** Reason of the Event when it fails: `FailedPostStartHook`, `FailedPreStopHook`. */
  readonly failure: string;
  /** Appears in the message of a failed HTTP hook. */
  readonly podIP?: string;
}

type HookedStep = 'starter.hooked' | 'killer.hooked';

interface Running extends Pick<HookOrder, 'pod' | 'name' | 'failure' | 'podIP'> {
  /** Is absent in hooks that an earlier version started. */
  readonly hook?: Hook;
  readonly id?: string;
  readonly redirect?: Redirect;
  readonly then: HookedStep;
  readonly data: Steps[HookedStep];
}

/** Returns the message of a failed hook. An HTTP hook succeeds with any status. */
function failureOf({
  data,
  error,
  errorCode,
  exitCode,
  output = '',
}: CriAnswer<Running>): string | undefined {
  if (error === undefined && !exitCode) return undefined;
  const { pod, name, hook = {}, podIP = '' } = data;
  const failed = `for Container "${name}" in Pod "${podDesc(pod)}" failed - error:`;
  if (hook.httpGet && error !== undefined) {
    const { text } = probeOutcome(
      redirected(hook, data.redirect),
      containerNamed(pod, name)!,
      () => podIP,
      { error },
    );
    return `HTTP lifecycle hook (${hook.httpGet.path}) ${failed} ${text}`;
  }
  const command = hook.exec?.command?.join(' ');
  const cause =
    error === undefined
      ? `command '${command}' exited with ${exitCode}: ${output}`
      : `rpc error: code = ${errorCode} desc = ${error}`;
  return `Exec lifecycle hook ([${command}]) ${failed} ${cause}, message: ${JSON.stringify(output)}`;
}

/** Returns the message for `tcpSocket`, which the API accepts but no kubelet runs. */
function invalidHandler({ tcpSocket: { port, host = '' } = {} }: Hook): string {
  const action = `Port:{${typeof port === 'number' ? `0 ${port} ` : `1 0 ${port}`}},Host:${host},`;
  return `Cannot run handler: invalid handler: &LifecycleHandler{Exec:nil,HTTPGet:nil,TCPSocket:&TCPSocketAction{${action}},Sleep:nil,}`;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'hooks', HookRunner> {}
}

/**
 * Runs lifecycle hooks: exec, httpGet, sleep.
 * Models: pkg/kubelet/lifecycle/handlers.go
 */
export class HookRunner implements Part {
  readonly state = {};
  readonly handlers = {
    done: (a: CriAnswer<Running>) => this.#done(a),
    slept: (r: Running) => this.#report(r, undefined),
  };
  readonly #actor: Actor;
  readonly #cri: CriClient;
  readonly #reporter: Reporter;

  constructor(actor: Actor, cri: CriClient, reporter: Reporter) {
    this.#actor = actor;
    this.#cri = cri;
    this.#reporter = reporter;
    actor.addPart('hooks', this);
  }

  /** Runs a hook, then calls the handler `then` with `data` and the failure's text, if any. */
  run<K extends HookedStep>(order: HookOrder, then: K, data: Steps[K]): void {
    const { id, hook } = order;
    const running: Running = { ...order, then, data };
    if (hook.exec) {
      const command = hook.exec.command ?? [];
      this.#cri.ask({ call: 'exec', id, command, timeoutUs: 0 }, 'hooks.done', running);
    } else if (hook.sleep) {
      this.#actor.after((hook.sleep.seconds ?? 0) * SECOND, 'hooks.slept', running);
    } else if (hook.httpGet) this.#get(running);
    else this.#report(running, invalidHandler(hook));
  }

  #get(running: Running): void {
    const { id = '', pod, name, hook, redirect } = running;
    const request = redirected(hook!, redirect).httpGet!;
    const port = portOf(containerNamed(pod, name), request.port) ?? 0;
    this.#cri.ask(
      { call: 'connect', id, port, ...httpGetRequest(request), timeoutUs: 30 * SECOND },
      'hooks.done',
      running,
    );
  }

  #done(a: CriAnswer<Running>): void {
    const { pod, name, hook = {}, podIP = '', redirect } = a.data;
    const origin = { container: containerNamed(pod, name)!, action: hook, podIP };
    const next = a.redirect && a.data.id && nextRequest(a, origin, redirect);
    if (!next) this.#report(a.data, failureOf(a));
    else if (next.hops < REDIRECTS_MAX) this.#get({ ...a.data, redirect: next });
    else
      this.#report(a.data, failureOf({ ...a, error: `stopped after ${REDIRECTS_MAX} redirects` }));
  }

  #report(r: Running, failed: string | undefined): void {
    if (failed !== undefined) {
      const text =
        r.failure === 'FailedPreStopHook' ? 'PreStopHook failed' : 'PostStartHook failed';
      this.#reporter.record(r.pod, {
        type: 'Warning',
        reason: r.failure,
        message: text,
        container: r.name,
      });
    }
    this.#actor.call(r.then, { ...r.data, failed }, this.#actor.sim.current);
  }
}
