import type { Actor, StopKind } from '../../sim/Actor.ts';
import { hashHex, hashString } from '../../sim/hash.ts';
import { asContained } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { LogLine } from '../containerLog.ts';
import { imageOf } from '../images/imageOf.ts';
import type { RuntimeView } from '../RuntimeView.ts';
import { CREATE_FAILED, INIT_FAILED } from '../start/runcErrors.ts';
import { StaticContainer } from './StaticContainer.ts';
import type {
  ContainerEnd,
  StaticAttempt,
  StaticPodRun,
  StaticPodRuns,
  StaticSpec,
} from './StaticPodRun.ts';

/** Returns the lines of a process that follow from its state. */
export type DerivedLog = (process: Actor, startedAt: number) => readonly LogLine[];

interface Runtime extends RuntimeView {
  readonly state: RuntimeView['state'] & { staticPods: StaticPodRuns };
  readonly processes: RuntimeView['processes'] & {
    logOf(id: string): readonly LogLine[];
    setLog(id: string, lines: readonly LogLine[]): void;
    forget(id: string): void;
  };
}

const KILLED = { exitCode: 137, reason: 'Error' };

/** The folder of the programs in the images of the control plane. */
const BIN = '/usr/local/bin/';

/** Returns the ID of a sandbox or container; `serial` distinguishes those of one program. */
export function staticContainerId(program: string, machine: string, serial: string): string {
  return hashHex(hashString(`${program}/${machine}/${serial}`)).repeat(4);
}

/** Returns runc's error for a command that the image does not have. */
function execError({ argv: [word = ''], image }: StaticSpec): string | undefined {
  const { main } = imageOf(image);
  if (word === main || word === BIN + main) return undefined;
  const why = word.includes('/')
    ? `stat ${word}: no such file or directory`
    : 'executable file not found in $PATH';
  return `${CREATE_FAILED}${INIT_FAILED}exec: "${word}": ${why}`;
}

/**
 * The containers of etcd, kube-apiserver, kube-controller-manager and kube-scheduler on a machine. Their
 * processes are actors of the simulation, so they need no sandbox and start without delay.
 */
export class StaticContainers {
  derivedLog: DerivedLog = () => [];
  readonly #actor: Actor;
  readonly #runtime: Runtime;
  /** Derived: the names of the processes, which are looked up every second. */
  #names: Record<string, string> | undefined;

  constructor(actor: Actor, runtime: Runtime) {
    this.#actor = actor;
    this.#runtime = runtime;
  }

  /** Whether a kubelet has taken charge of the processes. */
  get isManaged(): boolean {
    return this.runs !== null;
  }

  get runs(): StaticPodRuns {
    return this.#runtime.state.staticPods;
  }

  runOf(program: string): StaticPodRun | undefined {
    return this.runs?.[program];
  }

  processOf(program: string): Actor | undefined {
    const { sim, machine } = this.#actor;
    return sim.find(((this.#names ??= {})[program] ??= `${machine}/${program}`));
  }

  /** Returns the container of a program's Pod. What it writes goes to the newest one. */
  containerOf(program: string): StaticContainer | undefined {
    const run = this.runOf(program);
    if (!run) return undefined;
    const log = (line: string): void => {
      const id = this.runOf(program)?.containers[0]?.id;
      this.#actor.sim.changes(this.#actor);
      if (id) this.#runtime.write(id, { stderr: `${line}\n` });
    };
    const notModelled = (feature: string): void => {
      log(`not modelled: ${feature}`);
      const kubelet = this.processOf('kubelet');
      if (kubelet?.up) kubelet.after(0, 'static.notModelled', { program, feature });
    };
    const end = (code: number): void => this.#exit(program, code);
    return new StaticContainer(program, run.spec, this.#runtime, { log, notModelled, end });
  }

  /** Returns the log of a container; undefined when it is none of these. */
  logOf(id: string): readonly LogLine[] | undefined {
    for (const [program, { containers }] of Object.entries(this.runs ?? {})) {
      const found = containers.find((c) => c.id === id);
      if (found) return this.#wholeLog(program, found);
    }
    return undefined;
  }

  /** Takes charge of the processes that the boot has started, by program. */
  adopt(specs: readonly (readonly [string, StaticSpec, since: number])[]): void {
    this.#set({});
    for (const [program, spec, since] of specs) {
      const { incarnation = 0 } = this.processOf(program) ?? {};
      if (incarnation === 0) continue;
      const id = staticContainerId(program, this.#actor.machine, `${incarnation}`);
      const container = { id, attempt: incarnation - 1, incarnation, startedAt: since };
      this.#set({ ...this.runs, [program]: { spec, createdAt: since, containers: [container] } });
      this.follow(program);
    }
  }

  /** Creates a Pod without a container. */
  create(program: string, spec: StaticSpec): void {
    this.#set({ ...this.runs, [program]: { spec, createdAt: this.#actor.now, containers: [] } });
  }

  /** Starts a new container, unless one runs. The program reads its configuration and may end at once. */
  start(program: string): void {
    const { sim, now } = this.#actor;
    const [run, process] = [this.runOf(program), this.processOf(program)];
    if (!run || !process || (run.containers[0] && !run.containers[0].end)) return;
    sim.stop(process, 'kill');
    this.#add(program, process.incarnation + 1);
    const container = this.containerOf(program)!;
    const message = execError(run.spec);
    if (message !== undefined) {
      const value = run.spec.argv[0] ?? '';
      container.record({ kind: 'binary', log: message, setting: `- ${value}`, value }, 128);
      return this.#close(program, { at: now, exitCode: 128, reason: 'StartError', message });
    }
    try {
      container.recover();
      sim.changes(process);
      asContained(process)?.configure(container);
    } catch (error) {
      if (!(error instanceof ProgramExit)) throw error;
      if (error.failure) return container.exit(error.failure, error.code);
      container.log(error.message);
      return this.#exit(program, error.code);
    }
    return sim.start(process);
  }

  /** Ends a running container by a signal. */
  stop(program: string, how: StopKind, exitCode: number): void {
    this.#finish(program, exitCode);
    this.#actor.sim.stop(this.processOf(program)!, how);
  }

  /** Ends a Pod and deletes its containers. */
  remove(program: string): void {
    const { [program]: run, ...others } = this.runs ?? {};
    if (!run) return;
    const process = this.processOf(program);
    if (process) this.#actor.sim.stop(process, 'term');
    this.#set(others);
    for (const { id } of run.containers) this.#runtime.processes.forget(id);
    this.#runtime.failures.clear(run.spec.key);
  }

  /** Records a stop or start of the process that did not go through its container. */
  follow(program: string): void {
    const [newest] = this.runOf(program)?.containers ?? [];
    if (!newest) return;
    const { up, incarnation, now } = this.processOf(program)!;
    const isOther = up && incarnation > newest.incarnation;
    if (!newest.end && (!up || isOther)) {
      this.#close(program, { at: now, ...KILLED, isHeld: true });
      this.containerOf(program)!.recover();
    }
    if (isOther) this.#add(program, incarnation);
  }

  /** Leaves the next start of a process that was stopped from outside to the kubelet. */
  release(program: string): void {
    const run = this.runOf(program);
    const [newest] = run?.containers ?? [];
    if (!run || !newest?.end?.isHeld) return;
    const { isHeld: _, ...end } = newest.end;
    const containers = run.containers.with(0, { ...newest, end });
    this.#set({ ...this.runs, [program]: { ...run, containers } });
  }

  /** Stops the process of a container that has ended by itself. */
  reap(program: string): void {
    const process = this.processOf(program);
    if (process && this.runOf(program)?.containers[0]?.end) this.#actor.sim.stop(process, 'kill');
  }

  #exit(program: string, exitCode: number): void {
    this.#finish(program, exitCode);
    if (this.#actor.up) this.#actor.after(0, 'containerd.reap', program);
    else this.reap(program);
  }

  #finish(program: string, exitCode: number): void {
    const reason = exitCode === 0 ? 'Completed' : 'Error';
    this.#close(program, { at: this.#actor.now, exitCode, reason });
  }

  #add(program: string, incarnation: number): void {
    const { machine, now } = this.#actor;
    const run = this.runOf(program)!;
    const [last, dropped] = run.containers;
    const attempt = last ? last.attempt + 1 : 0;
    const id = staticContainerId(program, machine, `${now}/${attempt}`);
    const added = { id, attempt, incarnation, startedAt: now };
    this.#set({ ...this.runs, [program]: { ...run, containers: last ? [added, last] : [added] } });
    if (dropped) this.#runtime.processes.forget(dropped.id);
  }

  #close(program: string, end: ContainerEnd): void {
    const run = this.runOf(program)!;
    const [newest] = run.containers;
    if (!newest || newest.end) return;
    const log = this.#wholeLog(program, newest);
    const containers = run.containers.with(0, { ...newest, end });
    this.#set({ ...this.runs, [program]: { ...run, containers } });
    this.#runtime.processes.setLog(newest.id, log);
  }

  #wholeLog(program: string, { id, end, incarnation, startedAt }: StaticAttempt) {
    const written = this.#runtime.processes.logOf(id);
    const process = this.processOf(program)!;
    if (end || process.incarnation !== incarnation) return written;
    return [...this.derivedLog(process, startedAt), ...written].sort((a, b) => a.at - b.at);
  }

  #set(runs: StaticPodRuns): void {
    this.#actor.sim.changes(this.#actor);
    this.#runtime.state.staticPods = runs;
  }
}
