import { goDuration } from '../../go/duration.ts';
import { equalJson } from '../../go/json/jsonValue.ts';
import { ENABLED_FOLDER, KUBELET_FOLDER } from '../../api/nodePaths.ts';
import type { Containerd } from '../../runtime/Containerd.ts';
import { readBinary } from '../../shell/binaries.ts';
import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { FailureCause } from '../../startup/ProgramFailure.ts';
import type { JournalLine, UnitName, UnitProgram, UnitStatus } from '../../startup/Unit.ts';
import { UNIT_NAMES } from '../../startup/Unit.ts';
import { commandLine } from './commandLine.ts';
import type { Assignment, Unit, UnitFile } from './unitFiles.ts';
import { lastOf, parseUnit, unitFiles } from './unitFiles.ts';

/** The last start of a unit. */
interface UnitRun extends Pick<UnitStatus, 'since' | 'pid' | 'result' | 'exit' | 'unmodelled'> {
  /** Is absent when all files were as installed. */
  readonly argv?: readonly string[];
  /** The time of the next automatic start. */
  readonly retryAt?: number | undefined;
  readonly restarts: number;
}

/** The number of lines that the journal keeps. */
const JOURNAL_MAX = 200;

/** The exit code with which systemd reports that it could not execute a program. */
const EXEC = 203;

/** The folders from which units and their programs read. */
const CONFIGURATION = ['/etc', '/usr', KUBELET_FOLDER];

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'systemd', Systemd> {}
}

/** Returns the delay of `Restart=` after an exit code; undefined when the unit stays down. */
function restartDelay(unit: Unit, code: number): number | undefined {
  const policy = lastOf(unit, 'Restart')?.value;
  if (policy !== 'always' && policy !== (code === 0 ? 'on-success' : 'on-failure'))
    return undefined;
  const text = (lastOf(unit, 'RestartSec')?.value ?? '').replace('min', 'm').replaceAll(' ', '');
  return Math.max(100 * MS, goDuration(text) ?? (Number(text) || 0) * SECOND);
}

/** The service manager and the journal of a machine: a part of its kernel. It runs containerd and the kubelet. */
export class Systemd implements Part {
  readonly state = {
    /** The files of the units since the last reload; null while they are those of the installation. */
    loaded: null as Readonly<Record<string, readonly UnitFile[]>> | null,
    /** Units that run since the first boot have no entry. */
    runs: {} as Readonly<Partial<Record<UnitName, UnitRun>>>,
    journal: [] as readonly JournalLine[],
  };
  readonly handlers = { retry: () => this.#retry() };
  readonly mayBeAbsent = true;
  readonly #actor: Actor;
  readonly #runtime: Containerd;
  readonly #isPrepared: boolean;

  /** On a prepared machine the kubelet cannot start with the files of the installation. */
  constructor(kernel: Actor, runtime: Containerd, isPrepared: boolean) {
    this.#actor = kernel;
    this.#runtime = runtime;
    this.#isPrepared = isPrepared;
    kernel.addPart('systemd', this);
  }

  onStart(): void {
    if (this.#actor.incarnation === 1 && !this.#isPrepared) {
      for (const name of UNIT_NAMES) this.#actor.sim.start(this.#process(name));
      return;
    }
    const isUsual = this.#isAsInstalled();
    if (!isUsual) this.reload();
    for (const name of UNIT_NAMES) if (isUsual || this.#isEnabled(name)) this.start(name);
  }

  onStop(): void {
    for (const name of UNIT_NAMES) this.#setRun(name, {});
  }

  /** `systemctl daemon-reload`. */
  reload(): void {
    this.#actor.sim.changes(this.#actor);
    const { host } = this.#runtime.files;
    this.state.loaded = Object.fromEntries(UNIT_NAMES.map((n) => [n, unitFiles(host, n)]));
    for (const name of UNIT_NAMES)
      for (const text of this.#unit(name).complaints) this.#write(name, 'systemd[1]', text);
  }

  /** `systemctl start`. It does nothing to a unit that runs or cannot be loaded. */
  start(name: UnitName, restarts = 0): void {
    const { sim } = this.#actor;
    const process = this.#process(name);
    if (process.up || !this.#actor.up) return;
    const unit = this.#isAsInstalled() ? undefined : this.#unit(name);
    if (unit && unit.load !== 'loaded') return this.#refuse(name, unit);
    const pid = Math.max(...UNIT_NAMES.map((n) => this.#run(n).pid)) + 11;
    const { argv: _, ...last } = this.#run(name);
    sim.changes(this.#actor);
    this.state.runs = { ...this.state.runs, [name]: last };
    this.#setRun(name, { pid, restarts, unmodelled: [] });
    this.#write(name, 'systemd[1]', `Started ${name}.service.`);
    this.#runtime.failures.clear(name);
    sim.changes(process);
    try {
      if (unit) this.#launch(name, unit);
      else process.launch(undefined);
      sim.start(process);
    } catch (error) {
      if (!(error instanceof ProgramExit)) throw error;
      this.#exited(name, error);
    }
  }

  /** `systemctl stop`. The unit stays down, however its process was ended. */
  stop(name: UnitName, how: StopKind): void {
    const process = this.#process(name);
    if (!process.up && this.#run(name).retryAt === undefined) return;
    if (process.up) process.beforeStop?.();
    this.#actor.sim.stop(process, how);
    this.#setRun(name, {});
    this.#runtime.failures.clear(name);
    this.#write(name, 'systemd[1]', `Stopped ${name}.service.`);
  }

  /** Writes a line of a unit's program to the journal. */
  log(name: UnitName, line: string): void {
    const { pid } = this.#run(name);
    const text = line.replace(/^([IWEF]\d{4} \S+) +1 /, `$1 ${String(pid).padStart(7)} `);
    this.#write(name, `${name}[${pid}]`, text);
  }

  /** Returns a unit's state. `installedAt` is the time of the first boot. */
  status(name: UnitName, installedAt: number): UnitStatus {
    const { host } = this.#runtime.files;
    const [unit, files, run] = [this.#unit(name), this.#files(name), this.#run(name)];
    const down = run.retryAt ? 'activating' : run.result ? 'failed' : 'inactive';
    const installed = parseUnit(name, unitFiles(host.installation, name));
    const usual = commandLine(installed, { text: (path) => host.installation.get(path)?.text });
    return {
      ...run,
      name,
      description: lastOf(unit, 'Description')?.value ?? '',
      load: unit.load,
      paths: files.map(({ path }) => path),
      isEnabled: this.#isEnabled(name),
      needsReload: !equalJson(files, unitFiles(host, name)),
      active: this.#process(name).up ? 'active' : down,
      since: run.since || installedAt,
      execStart: lastOf(unit, 'ExecStart')?.value ?? '',
      argv: run.argv ?? ('argv' in usual ? usual.argv : []),
    };
  }

  #process(name: UnitName): Actor & UnitProgram {
    return this.#actor.sim.find(`${this.#actor.machine}/${name}`) as Actor & UnitProgram;
  }

  #files(name: UnitName): readonly UnitFile[] {
    return this.state.loaded?.[name] ?? unitFiles(this.#runtime.files.host.installation, name);
  }

  #unit(name: UnitName): Unit {
    return parseUnit(name, this.#files(name));
  }

  #isEnabled(name: UnitName): boolean {
    return this.#runtime.files.host.get(`${ENABLED_FOLDER}/${name}.service`) !== undefined;
  }

  /** Whether a start needs to read no file. */
  #isAsInstalled(): boolean {
    const { host } = this.#runtime.files;
    if (this.#isPrepared || this.state.loaded) return false;
    return CONFIGURATION.every((folder) => host.isAsInstalled(folder));
  }

  #run(name: UnitName): UnitRun {
    const pid = 612 + 80 * UNIT_NAMES.indexOf(name);
    return this.state.runs[name] ?? { since: 0, pid, restarts: 0, unmodelled: [] };
  }

  /** Records a new state of a unit, which ends the failure before it. */
  #setRun(name: UnitName, change: Partial<UnitRun>): void {
    const fresh = {
      since: this.#actor.now,
      retryAt: undefined,
      result: undefined,
      exit: undefined,
    };
    this.#actor.sim.changes(this.#actor);
    this.state.runs = { ...this.state.runs, [name]: { ...this.#run(name), ...fresh, ...change } };
  }

  #write(unit: string, by: string, text: string): void {
    this.#actor.sim.changes(this.#actor);
    const line = { at: this.#actor.now, unit, by, text };
    this.state.journal = [...this.state.journal.slice(1 - JOURNAL_MAX), line];
  }

  #report(name: UnitName, text: string): string {
    const line = `${name}.service: ${text}`;
    this.#write(name, 'systemd[1]', line);
    return line;
  }

  #refuse(name: UnitName, unit: Unit): void {
    const log = unit.complaints.at(-1) ?? `Unit ${name}.service is ${unit.load}.`;
    const { file = this.#files(name)[0]?.path, line } = lastOf(unit, 'ExecStart') ?? {};
    const source = { ...(file && { file }), ...(line && { line }) };
    this.#setRun(name, {});
    this.#runtime.failures.record({ kind: 'file', log, source, program: name, exitCode: 1 });
  }

  /** Returns the version of the program that a command line names. Throws `ProgramExit`. */
  #execute(name: UnitName, word: string, { file, line }: Assignment): string {
    const { host } = this.#runtime.files;
    const paths = word.includes('/') ? [word] : [`/usr/local/bin/${word}`, `/usr/bin/${word}`];
    const node = paths.map((path) => host.find(path)).find(Boolean);
    const isExecutable = node?.kind === 'file' && (node.mode & 0o111) !== 0;
    const binary = isExecutable ? readBinary(node.text) : undefined;
    if (binary?.name === name) return binary.version;
    const reason = node ? 'Permission denied' : 'No such file or directory';
    if (isExecutable) this.#notModelled(name, `another program than ${name} in ExecStart`);
    else this.#report(name, `Failed to locate executable ${word}: ${reason}`);
    const why = isExecutable ? 'Exec format error' : reason;
    const log = this.#report(name, `Failed at step EXEC spawning ${word}: ${why}`);
    const setting = { setting: 'ExecStart', value: word, source: { file, line } };
    throw new ProgramExit({ kind: 'binary', log, ...setting }, EXEC);
  }

  #launch(name: UnitName, unit: Unit): void {
    for (const feature of unit.unmodelled) this.#notModelled(name, feature);
    const command = commandLine(unit, this.#runtime.files.host);
    if (!('argv' in command)) {
      const { value, file, line } = command;
      const log = this.#report(name, 'Failed to load environment files: No such file or directory');
      const cause: FailureCause = { kind: 'file', log, value, source: { file, line } };
      throw new ProgramExit({ ...cause, setting: 'EnvironmentFile' }, -1);
    }
    this.#setRun(name, { argv: command.argv });
    this.#process(name).launch({
      ...command,
      version: this.#execute(name, command.argv[0] ?? '', lastOf(unit, 'ExecStart')!),
      log: (line) => this.log(name, line),
      notModelled: (feature) => this.#notModelled(name, feature),
    });
  }

  #notModelled(name: UnitName, feature: string): void {
    this.#setRun(name, { unmodelled: [...this.#run(name).unmodelled, feature] });
    this.log(name, `not modelled: ${feature}`);
  }

  /** A negative code means that no process was spawned. */
  #exited(name: UnitName, { failure, code, message }: ProgramExit): void {
    const label = code === EXEC ? 'EXEC' : code === 0 ? 'SUCCESS' : 'FAILURE';
    const exit = code < 0 ? undefined : `${code}/${label}`;
    const result = code === 0 ? undefined : exit ? 'exit-code' : 'resources';
    if (exit && code !== EXEC) this.log(name, message);
    if (result && exit) this.#report(name, `Main process exited, code=exited, status=${exit}`);
    this.#report(name, result ? `Failed with result '${result}'.` : 'Deactivated successfully.');
    const delay = restartDelay(this.#unit(name), code);
    this.#setRun(name, { exit, result, retryAt: delay && this.#actor.now + delay });
    if (delay) this.#actor.after(delay, 'systemd.retry', undefined);
    if (failure)
      this.#runtime.failures.record({ ...failure, program: name, exitCode: Math.abs(code) });
  }

  #retry(): void {
    for (const name of UNIT_NAMES) {
      const { retryAt, restarts } = this.#run(name);
      if (retryAt !== this.#actor.now) continue;
      this.#report(name, `Scheduled restart job, restart counter is at ${restarts + 1}.`);
      this.start(name, restarts + 1);
    }
  }
}
