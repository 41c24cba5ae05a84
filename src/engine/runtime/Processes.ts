import type { Finished } from '../network/client/NetClients.ts';
import type { Received } from '../network/client/tools/NetAccess.ts';
import { KernelActor } from '../network/kernel/KernelActor.ts';
import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import { imageOf } from './images/imageOf.ts';
import { misplacedBinary } from './images/systemImages.ts';
import { argvOf } from './argvOf.ts';
import type { Containerd } from './Containerd.ts';
import type { LogLine, LogRun, Output } from './containerLog.ts';
import { appendLines, isCut, linesOf, lineText } from './containerLog.ts';
import type { CriAsked, CriCall, ExecCall, NewContainer } from './Cri.ts';
import { configureDaemon, isDaemon, notifyDaemon, startDaemon, stopDaemon } from './daemons.ts';
import { environmentIn } from './environmentIn.ts';
import type { FakeRun } from './fakes.ts';
import { fakeOf, fakeRun, optionsOf, phaseOf } from './fakes.ts';
import type { Reached } from './Listeners.ts';
import type { ProcessRuntime } from './process/ContainerHost.ts';
import type { Lookup, SystemChange } from './process/containerSystem.ts';
import { lookUp, runSystem } from './process/containerSystem.ts';
import type { ContainerSystemState } from './process/ContainerSystemState.ts';
import { EMPTY_SYSTEM } from './process/ContainerSystemState.ts';
import type { Session } from './process/Sessions.ts';
import { containerOfSession, Sessions } from './process/Sessions.ts';
import type { Series } from './ProbeLogs.ts';
import { ProbeLogs } from './ProbeLogs.ts';
import type { ContainerExit, RuntimeContainer } from './RuntimePod.ts';
import type { Waiting } from './Waiting.ts';
import { argumentError, INIT_FAILED } from './start/runcErrors.ts';
import { startRefusal } from './start/startRefusal.ts';
import type { Shutdown } from './stop/shutdown.ts';
import { beginShutdown, continueShutdown } from './stop/shutdown.ts';
import { ignoredSignal, reactionsOf, stopSignalOf } from './stop/stopSignal.ts';
import type { FailureReason } from '../sim/FailureReason.ts';
import { FailureReasons } from './FailureReasons.ts';

type Stop = Extract<CriCall, { call: 'stopContainer' }>;

interface ProcessRef {
  readonly id: string;
  readonly pid: number;
}

/** A process notices a file that another container has changed after this time. */
const FILE_CHANGE_US = 10 * MS;

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'processes', Processes> {}
}

/**
 * The processes and logs of a machine's containers. A main process that is a program of its image
 * is only a timer and its reactions to signals. Scripts and commands run in the shell's `System`.
 */
export class Processes implements Part {
  readonly state = {
    /** Main processes without the interpreter: programs of images, or what an annotation scripts. */
    scripted: new PMap<string, FakeRun>(),
    systems: new PMap<string, ContainerSystemState>(),
    sessions: new PMap<string, Session>(),
    logs: new PMap<string, LogRun[]>(),
    series: new PMap<string, Series>(),
    /** Calls that stop a container and wait for its end. */
    stopping: new PMap<string, readonly { readonly asked: CriAsked }[]>(),
    execs: 0,
    reasons: new PMap<string, FailureReason>(),
    /** Processes of the cluster that run in containers, by container. */
    daemons: new PMap<string, string>(),
  };
  readonly handlers = {
    tick: (id: string) => this.#run(id, { kind: 'tick' }),
    change: (d: { id: string; change: SystemChange }) => this.#run(d.id, d.change),
    answered: ({ data, finding }: Finished<ProcessRef>) => {
      const { id, pid } = data;
      this.#run(id, { kind: 'resume', pid, result: finding });
    },
    flush: (key: string) => this.#sessions.flush(key),
    scriptEnds: (d: { id: string; code: number; reason: string; message: string }) => {
      this.reasons.endRun(d.id, this.state.scripted.get(d.id)?.failure);
      this.end(d.id, d.code, d.reason, d.message);
    },
    shutdown: (d: Shutdown) => this.#continueShutdown(d),
    killed: (d: { id: string }) => this.#endGrace(d.id),
    late: (d: { id: string }) => this.#timeOut(d.id),
    connected: (d: { asked: CriAsked; answer: Reached['answer'] }) =>
      this.#runtime.answer(d.asked, d.answer),
    refused: (d: { asked: CriAsked; error: string }) =>
      this.#runtime.answer(d.asked, { error: d.error, errorCode: 'DeadlineExceeded' }),
    // These two are only in the queues of older snapshots; see `worker/run/versions/convertScripts.ts`.
    wake: (d: { id: string }) => this.#continueConverted(d.id),
    netDone: (d: Finished<ProcessRef>) => this.#continueConverted(d.data.id),
  };
  readonly probeLogs: ProbeLogs;
  readonly reasons: FailureReasons;
  readonly #actor: Actor;
  readonly #runtime: Containerd;
  readonly #sessions: Sessions;
  readonly #parts: ProcessRuntime;
  /** The container whose processes are running in this step. */
  #running: string | undefined;

  constructor(actor: Actor, runtime: Containerd) {
    this.#actor = actor;
    this.#runtime = runtime;
    this.reasons = new FailureReasons(actor, this.state.reasons, runtime.state.specs);
    this.probeLogs = new ProbeLogs(actor, this.state);
    this.#sessions = new Sessions(actor, this.state.sessions, (a, answer) =>
      runtime.answer(a, answer),
    );
    this.#parts = { actor, runtime, sessions: this.#sessions };
  }

  /** Containers outlive their runtime, and so do the processes in them. */
  onStart(): void {
    for (const name of this.state.daemons.values()) {
      const actor = this.#actor.sim.find(name);
      if (actor) this.#actor.sim.start(actor);
    }
    for (const id of this.state.systems.keys()) {
      this.#store(id, { ...this.state.systems.get(id)!, ticks: [] }, this.#actor.now);
    }
  }

  /** A loss of power ends all processes. */
  onStop(how: StopKind): void {
    if (how !== 'power') return;
    const { scripted, systems, sessions, stopping, daemons } = this.state;
    for (const map of [scripted, systems, sessions, stopping, daemons]) map.clear();
  }

  /** Returns the log of a container, oldest line first. */
  logOf(id: string): readonly LogLine[] {
    return linesOf(this.probeLogs.runsOf(id));
  }

  /** Replaces the log of a container. */
  setLog(id: string, lines: readonly LogLine[]): void {
    this.state.logs.set(
      id,
      lines.map((line) => ({ ...line, times: 1, everyUs: 0 })),
    );
  }

  /** Returns whether a container has written more than is kept. */
  isLogCut(id: string): boolean {
    return isCut(this.probeLogs.runsOf(id));
  }

  /** Writes a server's output to the container's log and to the sessions that are attached. */
  log(id: string, lines: readonly Output[]): void {
    this.#append(id, lines);
    for (const key of this.state.sessions.size > 0 ? this.#sessions.keysOf(id, 1) : []) {
      for (const { stream, text } of lines) this.#sessions.write(key, stream, `${text}\n`);
      this.#actor.after(0, 'processes.flush', key);
    }
  }

  #append(id: string, lines: readonly Output[]): void {
    const at = this.#actor.now;
    const { logs } = this.state;
    if (lines.length === 0) return;
    if (!logs.has(id)) logs.set(id, []);
    const log = logs.edit(id, (old) => old.slice())!;
    appendLines(log, lines, at);
  }

  /** Returns runc's `error` for a container that does not start, or the `execError` of its process. */
  checkStart(id: string, spec: NewContainer): Omit<Lookup, 'path'> {
    const fake = fakeOf(spec.annotations, 'start', spec.name, spec.attempt);
    const failure = fake === undefined ? undefined : optionsOf(fake)['fail'];
    if (failure !== undefined) return { error: INIT_FAILED + failure };
    const refusal = startRefusal(id, spec, this.#runtime);
    if (refusal) return refusal;
    if (fakeOf(spec.annotations, 'run', spec.name, spec.attempt) !== undefined) return {};
    const word = argvOf(spec)[0] ?? '';
    const found: Lookup = this.#runsOwnProgram(id, spec)
      ? { path: word }
      : lookUp(this.#parts, id, word);
    const error = found.error ?? misplacedBinary(word, imageOf(spec.image));
    const missing = found.failure ?? { is: 'programMissing', program: word };
    if (error) return { error: INIT_FAILED + error, failure: missing };
    const unfit = argumentError(spec);
    if (!unfit) return found;
    return {
      execError: `exec ${found.path.slice(0, 255)}: ${unfit.error}`,
      failure: unfit.failure,
    };
  }

  /** Ends a container as runc does when execve fails. */
  failExec(id: string, error: string): void {
    this.#append(id, [{ stream: 'stderr', text: error }]);
    this.end(id, 255, '', '');
  }

  /** Starts the main process of a container. */
  start(id: string, spec: NewContainer): void {
    const fake = fakeOf(spec.annotations, 'run', spec.name, spec.attempt);
    if (fake !== undefined) return this.#startScripted(id, fakeRun(fake, spec.attempt));
    const argv = argvOf(spec);
    const hasOwnPids = spec.pidsOf === undefined || isDaemon(spec.image);
    if (!hasOwnPids || !this.#runsOwnProgram(id, spec))
      return this.#run(id, { kind: 'start', argv });
    if (!configureDaemon(this.#actor, this.#runtime, id, spec.image)) return undefined;
    const { programs } = this.#runtime;
    const command = { argv, env: environmentIn(spec), cwd: spec.workingDir ?? '/' };
    const launch = programs.launch({ container: id, pid: 1, by: 'main', ...command });
    const { exec, exit, afterUs = 0, onTerm, reactions } = launch;
    // A timer cannot try again, but a process of the interpreter can.
    if (launch.retriesUs) return this.#run(id, { kind: 'start', argv });
    this.#runtime.write(id, launch);
    if (exec) return this.#run(id, { kind: 'start', argv: exec });
    startDaemon(this.#actor, this.state.daemons, id, programs.modelOf(id));
    this.#notifyDaemon(id, 'onContainerStart');
    const end = { afterUs: exit === undefined ? undefined : afterUs, code: exit ?? 0, onTerm };
    const isDetached = exit === 0 && programs.serversOf(id).some(({ pid }) => pid === 0);
    const failure: FailureReason | undefined =
      launch.failure ?? (isDetached ? { is: 'daemonized' } : undefined);
    const run = { ...end, reactions, reason: '', message: '', log: '' };
    return this.#startScripted(id, failure ? { ...run, failure } : run);
  }

  /** Wakes the processes of a container that wait for a change of its files. */
  filesChanged(id: string): void {
    this.#notifyDaemon(id, 'onFilesChanged');
    const state = this.state.systems.get(id);
    if (id === this.#running || !state?.system.processes.some((p) => p.wait?.files)) return;
    this.#store(id, { ...state, filesChanged: true }, this.#actor.now + FILE_CHANGE_US);
  }

  /** Sends a signal to a process, after the present step. */
  signal(id: string, pid: number, name: string): void {
    const scripted = pid === 1 ? this.state.scripted.get(id) : undefined;
    const handler = scripted && reactionsOf(scripted, this.#runtime.state.specs.get(id)!)[name];
    if (typeof handler === 'object') beginShutdown(this.#parts, { id, pid, handler });
    else if (!scripted || name === 'HUP') this.#later(id, { kind: 'signal', pid, name });
  }

  #continueShutdown(shutdown: Shutdown): void {
    const { id, pid } = shutdown;
    const code = continueShutdown(this.#parts, shutdown);
    if (code === undefined) return;
    if (pid === 1 && this.state.scripted.has(id)) this.end(id, code, '', '');
    else this.#run(id, { kind: 'resume', pid, result: code });
  }

  /** Passes a request to the `nc -l` that waits for it, after the present step. */
  resume(id: string, pid: number, result: Received): void {
    this.#later(id, { kind: 'resume', pid, result });
  }

  /** Runs a command for a server, after the present step. */
  runFor(id: string, argv: readonly string[], waiting: Waiting): void {
    this.#later(id, { kind: 'run', key: `${id}#${++this.state.execs}`, argv, waiting });
  }

  /** Ends a container for a reason that its program or its description gives. */
  exit({ id, code, failure }: ContainerExit): void {
    if (this.#runtime.container(id)?.state === 'running') this.reasons.endRun(id, failure);
    this.end(id, code, '', '');
  }

  /** Ends a container whose main process has ended. */
  end(id: string, exitCode: number, reason: string, message: string): void {
    const c = this.#runtime.container(id);
    if (c?.state !== 'running') return;
    const { partial, tasks } = this.state.systems.get(id) ?? EMPTY_SYSTEM;
    for (const stream of ['stdout', 'stderr'] as const) {
      if (partial[stream]) this.#append(id, [{ stream, text: partial[stream], partial: true }]);
    }
    const spec = this.#runtime.state.specs.get(id)!;
    const isExpected = this.state.stopping.has(id) || (exitCode === 0 && spec.isTask);
    if (!isExpected) this.reasons.endRun(id, { is: exitCode === 0 ? 'finished' : 'exited' });
    const written = message || this.#runtime.files.text(id, spec.terminationMessagePath);
    const fallback = spec.logAsMessage && exitCode !== 0 && written === '';
    const last = fallback ? this.logOf(id).slice(-80) : [];
    this.state.scripted.delete(id);
    this.state.systems.delete(id);
    stopDaemon(this.#actor, this.state.daemons, id);
    for (const key of this.#sessions.keysOf(id)) {
      this.#sessions.end(key, this.state.sessions.get(key)!.pid === 1 ? exitCode : 137);
      this.#sessions.flush(key);
    }
    this.#runtime.change(id, {
      state: 'exited',
      exitCode,
      reason: reason || (exitCode === 0 ? 'Completed' : 'Error'),
      message: written.slice(-4096) + last.map(lineText).join('').slice(-2048),
      finishedAt: this.#actor.now,
    });
    const kernel = this.#actor.sim.find(`${this.#actor.machine}/kernel`);
    if (kernel instanceof KernelActor) {
      for (const task of Object.values(tasks)) kernel.clients.close(task);
      kernel.loads.cancel((then) => then.what === 'processes.answered' && then.data.id === id);
    }
    this.#runtime.programs.disconnect(id);
    for (const s of this.state.stopping.get(id) ?? []) this.#runtime.answer(s.asked, {});
    this.state.stopping.delete(id);
  }

  /** Sends SIGKILL to a container. */
  kill(id: string): void {
    if (this.#runtime.container(id)?.state !== 'running') return;
    this.#runtime.programs.note(id, 'SIGKILL');
    this.end(id, 137, '', '');
  }

  #endGrace(id: string): void {
    const c = this.#runtime.container(id);
    if (c?.state !== 'running') return;
    this.#actor.sim.trace.onReason?.({
      is: 'graceOver',
      pod: c.podUid,
      run: id,
      ignored: ignoredSignal(
        this.#runtime.state.specs.get(id)!,
        this.state.scripted.get(id),
        this.state.systems.get(id)?.system,
      ),
    });
    this.kill(id);
  }

  /** Deletes the log and the sessions of a container. */
  forget(id: string): void {
    const { logs, scripted, systems, sessions } = this.state;
    for (const map of [logs, scripted, systems]) map.delete(id);
    this.reasons.forget(id);
    for (const key of this.#sessions.keysOf(id)) sessions.delete(key);
  }

  /** Sends the stop signal, and SIGKILL after the grace period. Responds at the container's end. */
  stop(asked: CriAsked, r: Stop): void {
    if (this.#runtime.container(r.id)?.state !== 'running') return this.#runtime.answer(asked, {});
    this.reasons.endRun(r.id, r.failure);
    const waiting = this.state.stopping.get(r.id) ?? [];
    this.state.stopping.set(r.id, [...waiting, { asked }]);
    const name = stopSignalOf(this.#runtime.state.specs.get(r.id)!);
    const graceUs = name === 'KILL' ? 0 : r.graceUs;
    if (graceUs > 0 && waiting.length === 0) {
      this.#runtime.programs.note(r.id, `SIG${name}`);
      this.signal(r.id, 1, name);
    }
    this.#actor.after(graceUs, 'processes.killed', { id: r.id });
  }

  /** Runs a command in a container, attaches to its main process, or continues such a session. */
  exec(asked: CriAsked, r: ExecCall): void {
    const { id, client } = r;
    if (client?.input?.session !== undefined) {
      return this.#continueSession(asked, String(client.input.session), client.podUid);
    }
    const c = this.#runtime.container(id);
    const spec = this.#runtime.state.specs.get(id);
    // Only the containers of mirror Pods have a status and are not in the runtime.
    if (!c && id !== '' && client && this.#runtime.pod(client.podUid).sandboxes.length === 0) {
      return this.#refuse(asked, 'not modelled: commands in the static Pods of the control plane');
    }
    if (c && client?.attach) return this.#attach(asked, c, client.input?.replay ?? false);
    if (c?.state !== 'running' || !spec)
      return this.#refuse(asked, 'container is in CONTAINER_EXITED state');
    const fake = fakeOf(spec.annotations, 'exec', c.name, c.attempt);
    if (fake !== undefined) return this.#fakeExec(asked, r, fake, c.startedAt);
    const found = lookUp(this.#parts, id, r.command[0] ?? '', this.state.systems.get(id));
    const why = found.error;
    const runc = 'OCI runtime exec failed: exec failed: unable to start container process';
    if (why)
      return this.#refuse(asked, `failed to start exec "${'0'.repeat(64)}": ${runc}: ${why}`);
    const key = `${id}#${++this.state.execs}`;
    if (found.execError) return this.#sessions.failExec(key, asked, found.execError);
    this.#run(id, { kind: 'call', key, asked });
    if (r.timeoutUs > 0 && this.state.sessions.has(key))
      this.#actor.after(r.timeoutUs, 'processes.late', { id: key });
  }

  #notifyDaemon(id: string, event: 'onContainerStart' | 'onFilesChanged'): void {
    notifyDaemon(this.#actor, this.#runtime, [id, this.state.daemons.get(id)], event);
  }

  #runsOwnProgram(id: string, spec: NewContainer): boolean {
    if (spec.isBuildStep) return false;
    if (spec.command.length === 0 && imageOf(spec.image).base === 'unknown') return true;
    return this.#runtime.programs.has(id, argvOf(spec)[0] ?? '');
  }

  #startScripted(id: string, run: FakeRun): void {
    this.state.scripted.set(id, run);
    if (run.log !== '') this.log(id, [{ stream: 'stdout', text: run.log }]);
    if (run.afterUs === undefined) return;
    const { code, reason, message } = run;
    this.#actor.after(run.afterUs, 'processes.scriptEnds', { id, code, reason, message });
  }

  #later(id: string, change: SystemChange): void {
    this.#actor.after(0, 'processes.change', { id, change });
  }

  #run(id: string, change: SystemChange): void {
    if (this.#runtime.container(id)?.state !== 'running') return;
    this.#running = id;
    try {
      const old = this.state.systems.get(id) ?? EMPTY_SYSTEM;
      const { disk } = this.#runtime.state;
      const { version } = disk;
      const { state, lines, next, exitCode, failure } = runSystem(this.#parts, id, old, change);
      this.#append(id, lines);
      this.#store(id, state, exitCode === undefined ? next : undefined);
      const { cgroups } = this.#runtime;
      this.#runtime.oomKill(cgroups.update(id, state.system.processes, disk.version !== version));
      if (exitCode !== undefined) this.exit({ id, code: exitCode, failure });
    } finally {
      this.#running = undefined;
    }
  }

  /** Saves a container's processes, and queues a tick unless an earlier one is queued. */
  #store(id: string, state: ContainerSystemState, next: number | undefined): void {
    const ticks = state.ticks.filter((at) => at > this.#actor.now);
    if (next !== undefined && ticks.every((at) => at > next)) {
      ticks.push(next);
      this.#actor.at(next, 'processes.tick', id);
    }
    this.state.systems.set(id, { ...state, ticks });
  }

  #attach(asked: CriAsked, c: RuntimeContainer, replays: boolean): void {
    const key = `${c.id}#${++this.state.execs}`;
    const sessions = this.#sessions;
    sessions.open(key, 1, this.#runtime.state.specs.get(c.id)?.tty ?? false);
    for (const line of replays ? this.logOf(c.id) : [])
      sessions.write(key, line.stream, lineText(line));
    const prompt = this.state.systems.get(c.id)?.partial.stdout;
    if (prompt) sessions.write(key, 'stdout', prompt);
    if (c.state !== 'running') sessions.end(key, c.exitCode);
    this.#continueSession(asked, key, c.podUid);
  }

  #continueSession(asked: CriAsked, key: string, podUid: string): void {
    const id = containerOfSession(key);
    const session = this.state.sessions.get(key);
    const isOfKubelet = session?.asked && !(session.asked.request as ExecCall).client?.input;
    if (!session || isOfKubelet || this.#runtime.container(id)?.podUid !== podUid) {
      return this.#refuse(asked, 'the session has ended');
    }
    if (session.exitCode === undefined) return this.#run(id, { kind: 'call', key, asked });
    this.#sessions.update(key, { asked });
    return this.#sessions.answer(key);
  }

  #continueConverted(key: string): void {
    const ending = this.state.scripted.get(key);
    const id = containerOfSession(key);
    const pid = id === key ? 1 : this.state.sessions.get(key)?.pid;
    if (ending) this.end(id, ending.code, '', '');
    else if (pid !== undefined) this.#run(id, { kind: 'closeInput', pid });
  }

  #refuse(asked: CriAsked, why: string): void {
    this.#runtime.answer(asked, {
      error: `failed to exec in container: ${why}`,
      errorCode: 'Unknown',
    });
  }

  #fakeExec(asked: CriAsked, r: ExecCall, fake: string, startedAt: number): void {
    const { value, delayUs } = phaseOf(fake, this.#actor.now - startedAt);
    if (r.timeoutUs > 0 && delayUs > r.timeoutUs) {
      this.#actor.after(r.timeoutUs, 'processes.refused', { asked, error: timeoutText(r) });
    } else this.#runtime.answer(asked, { exitCode: Number(value) || 0, output: '' });
  }

  #timeOut(key: string): void {
    const { asked, pid = 0 } = this.state.sessions.get(key) ?? {};
    if (!asked) return;
    this.state.sessions.delete(key);
    const error = timeoutText(asked.request as ExecCall);
    this.#runtime.answer(asked, { error, errorCode: 'DeadlineExceeded' });
    this.#run(containerOfSession(key), { kind: 'hangUp', pid });
  }
}

function timeoutText({ timeoutUs }: ExecCall): string {
  return `failed to exec in container: timeout ${timeoutUs / SECOND}s exceeded: context deadline exceeded`;
}
