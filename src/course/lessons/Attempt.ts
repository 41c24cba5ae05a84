import type { Downloads } from '../../clients/download/Downloads.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { hashHex, hashString } from '../../engine/sim/hash.ts';
import type { Transport } from '../../clients/kubectl/client/Transport.ts';
import type { SendOrder } from '../../protocol/orders.ts';
import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';
import type { CheckContext, CheckResult, Inventory } from './checks.ts';
import { evaluate, kindsOf, needsCopy } from './checks.ts';
import type { Results } from './conditions.ts';
import type { Finding } from './findings.ts';
import type { Check, Lesson, Step, Task } from './Lesson.ts';
import { lessonFolder, setSharedFiles, sharedFiles } from './lessonFolder.ts';
import { mayTakeEffect } from './mayTakeEffect.ts';
import { explainMissing, rememberedKeys } from './missingObjects.ts';
import type { ProjectFiles } from './project.ts';
import {
  followsReference,
  hasText,
  projectFiles,
  referenceFiles,
  setProjectFiles,
  withSupplied,
} from './project.ts';
import type { Outcome } from './runCommand.ts';
import { withKeptResponses } from './sent.ts';
import type { SolutionWrites } from './SolutionWrites.ts';
import type { StartFailure } from './startProject.ts';
import { startProject } from './startProject.ts';
import { runSteps } from './steps.ts';
import { strayWrite } from './strayWrite.ts';
import type { Mark, TaskRecord } from './TaskRecord.ts';
import { hasOwnWrites, hasPassed, markOf, openPhase, SECOND } from './TaskRecord.ts';
import type { Variables } from './variables.ts';
import { fill } from './variables.ts';
import { withTimeLimit } from './withTimeLimit.ts';

/** The connection to a lesson's cluster: the page's session, or a test's host. */
export interface LessonPort {
  readonly order: SendOrder;
  /** Follows the visitor's pace. */
  readonly transport: Transport;
  /** Runs a paused clock as fast as possible. */
  readonly hurried: Transport;
  /** Never moves the clock: a response comes when the caller has advanced it. */
  readonly passive: Pick<Transport, 'request' | 'watch'>;
  readonly template: (id: string) => Promise<string>;
  /** The terminal's home directory. */
  readonly files: ShellFiles;
  /** For steps. Checks run again and again, and download nothing. */
  readonly downloads?: Downloads;
}

/** The state of the current task. */
export interface TaskStatus {
  readonly index: number;
  /**
   * `waiting`: the solution was run, or the task needs none. `holding`: the checks pass, but not yet
   * for long enough. `stuck`: the solution has failed, or has had its time without passing the checks.
   */
  readonly phase: 'open' | 'waiting' | 'holding' | 'stuck' | 'done';
  readonly vars: Variables;
  readonly observed?: string | undefined;
  /** Index of the task's first warning that applies. */
  readonly warning?: number | undefined;
  /** A mistake of the learner's that belongs to no single check. */
  readonly mistake?: Finding | undefined;
  readonly results?: Results;
  /** For how many seconds all checks have passed. */
  readonly held?: number;
  /** Something was changed since the task began, so time alone may complete it. */
  readonly hasActed?: boolean;
  /** The learner has changed the cluster or the lesson's folder, in this task or an earlier one. */
  readonly hasChanged?: boolean;
  /** The task began with other files than the reference files. */
  readonly hasOwnFiles?: boolean;
  /** Its solution writes the reference files. */
  readonly writesFiles?: boolean;
}

/** Real time after which a check that still runs is reported, ms. */
const PATIENCE_MS = 5000;

/** Real seconds for a check after one that does not pass: it may wait for that one's condition. */
const LATER_S = 3;

/** `verdict` ends at the first check that does not pass, and reads no warnings. */
type Depth = 'all' | 'verdict';

function endlessOf({ results }: TaskStatus): CheckResult | undefined {
  return results?.find((r) => r?.endless);
}

/**
 * One pass through a lesson on one cluster. Tasks begin and end at moments of the cluster's history,
 * so Undo reopens a task and a return to the present closes it again.
 */
export class Attempt {
  readonly lesson: Lesson;
  readonly records: TaskRecord[];
  /** Gets the command of a check that runs for long, and '' when that check has ended by itself. */
  onEndless: (command: string) => void = () => undefined;
  readonly #port: LessonPort;
  readonly #kinds: readonly string[];
  readonly #abort = new AbortController();
  /** Since when the checks of a task have passed without a break. */
  #passing: { readonly record: TaskRecord; readonly since: Mark } | undefined;
  /** Checks run one after the other: the worker keeps one copy of the cluster for them. */
  #checking: Promise<unknown> = Promise.resolve();
  #solving = false;
  #awaitsTime = false;
  /** The check that `onEndless` has named. */
  #endless: Check | undefined;
  /** Lets a task begin while its variables are still read. */
  #stopWaiting: (() => void) | undefined;

  constructor(lesson: Lesson, port: LessonPort, records: TaskRecord[] = []) {
    this.lesson = lesson;
    this.records = records;
    this.#port = port;
    this.#kinds = kindsOf(lesson);
  }

  /** Is true while time alone may change the status, even in a cluster that has only heartbeats. */
  get awaitsTime(): boolean {
    return this.#awaitsTime || this.#solving;
  }

  /** Ends running steps and checks, whose promises then reject. Nothing more is sent. */
  end(): void {
    this.#abort.abort();
  }

  /** Resolves to a file of the lesson or a template of the gallery. */
  readonly manifest = async (name: string): Promise<string> =>
    Object.hasOwn(this.lesson.files, name) ? this.lesson.files[name]! : this.#port.template(name);

  /**
   * Brings a new, paused cluster to the beginning of a task: runs the lesson's start and the solutions
   * of the tasks before. Undo cannot go behind this moment. Rejects when a step fails.
   * A writing lesson can take the learner's `stages`, and resolves to what is wrong with the first.
   */
  async prepare(
    index: number,
    stages?: readonly ProjectFiles[],
  ): Promise<StartFailure | undefined> {
    const { lesson } = this;
    this.#abort.signal.throwIfAborted();
    const run = async (steps: readonly Step[], mayFail = false): Promise<void> => {
      for (const step of steps) {
        const { ok, output } = await withTimeLimit(
          step.run ?? JSON.stringify(step),
          this.#abort.signal,
          (signal) => this.#run([step], this.#port.hurried, this.records.at(-1)?.vars, signal),
        );
        if (!ok && !mayFail) throw new Error(output);
      }
    };
    // A file that the learner has added to a chart would outlast a reset, and break the solution.
    const files = stages?.[0] ?? referenceFiles(lesson, 0);
    setSharedFiles(this.#port.files, new Map(Object.entries(files)), lesson.project);
    await run(lesson.start.steps);
    const failure = lesson.project && hasText(files) ? await this.#startProject(run) : undefined;
    await this.#begin(0, {});
    for (const [n, task] of lesson.tasks.slice(0, index).entries()) {
      this.#setProjectFiles(stages?.[n + 1] ?? referenceFiles(lesson, n + 1));
      // The learner may have passed this task in a way that the solution's steps do not repeat.
      await run(task.solution, stages !== undefined);
      const status = await this.fastForward();
      const endless = endlessOf(status);
      if (endless) throw new Error(endless.error);
      if (status.phase !== 'done' && !stages)
        throw new Error(`the solution of task ${task.id} does not pass its check`);
      await this.#begin(n + 1, status.vars);
    }
    this.records.splice(0, index);
    this.records[0]!.folder!.written = this.#folderHash();
    await this.#order({ ask: 'dropPast' });
    return failure;
  }

  #startProject(run: (steps: readonly Step[]) => Promise<void>): Promise<StartFailure | undefined> {
    return startProject(this.lesson, run, async (check) => {
      const scene = await this.#scene();
      return evaluate(check, this.#context({ vars: {}, begun: markOf(scene) }, scene));
    });
  }

  #setProjectFiles(files: ProjectFiles): void {
    // The editor has the user's own files again.
    this.#abort.signal.throwIfAborted();
    if (this.lesson.project) setProjectFiles(this.#port.files, this.lesson.project, files);
  }

  /** Begins the next task, if the current one is done and is not the last. */
  async next(): Promise<void> {
    const scene = await this.#scene();
    const record = this.#current(scene);
    if (!record || !hasPassed(record.done, scene) || !this.lesson.tasks[record.index + 1]) return;
    this.records.length = this.records.indexOf(record) + 1;
    await this.#begin(record.index + 1, record.vars);
  }

  /** Returns what has happened in a task that has begun. */
  recordOf(index: number): TaskRecord | undefined {
    return this.records.findLast((record) => record.index === index);
  }

  /** Resolves to objects of the cluster by key. Rejects if the attempt has ended meanwhile. */
  async objects(
    keys: readonly string[],
  ): Promise<Readonly<Record<string, KubeObject | undefined>>> {
    const objects = await this.#order({ ask: 'currentObjects', keys });
    this.#abort.signal.throwIfAborted();
    return objects;
  }

  /** Runs the solution of the current task, or other steps in its place. */
  async solve(steps?: readonly Step[], writes?: SolutionWrites): Promise<Outcome> {
    const scene = await this.#scene();
    const record = this.#current(scene);
    if (!record) return { ok: false, output: '' };
    const solved: TaskRecord['solved'] = { ...markOf(scene), failed: false };
    record.solved = solved;
    this.#solving = true;
    const { solution } = this.#task(record);
    if (this.#task(record).writes && (steps ?? solution) === solution)
      this.#setProjectFiles(referenceFiles(this.lesson, record.index + 1));
    const transport = writes?.watching(this.#port.transport) ?? this.#port.transport;
    const outcome = await this.#run(steps ?? solution, transport, record.vars);
    solved.failed = !outcome.ok;
    solved.ended = markOf(await this.#scene());
    if (record.folder) record.folder.written = this.#folderHash();
    this.#solving = false;
    return outcome;
  }

  /** Runs the clock as fast as possible until the current task is done, at most for its `within`. */
  async fastForward(goesOn?: (status: TaskStatus) => boolean): Promise<TaskStatus> {
    let status = await this.check(Infinity, 'verdict');
    const { index } = status;
    const { within } = this.#task(status);
    for (let passed = 0; status.index === index && status.phase !== 'done' && passed <= within;) {
      if (endlessOf(status) || goesOn?.(status) === false) break;
      // The steps of a running solution must keep up with the clock.
      const seconds = this.#solving ? 0.25 : Math.min(1 + Math.floor(passed / 8), 5);
      await this.#order({ ask: 'advance', us: seconds * SECOND });
      passed += seconds;
      status = await this.check(Infinity, 'verdict');
    }
    return status;
  }

  /**
   * Evaluates the current task. `shown` is the virtual time that the visitor sees: at Story pace the
   * worker is ahead of it, and a task is not done before its result is visible.
   */
  check(shown = Infinity, depth: Depth = 'all'): Promise<TaskStatus> {
    return this.#inTurn(() => this.#check(shown, depth));
  }

  /**
   * Runs the clock to the attempt's beginning, and resolves to whether it had to. The clock is not stored
   * at once, so a reload can restore a moment of the preparation.
   */
  async catchUp(): Promise<boolean> {
    const scene = await this.#scene();
    const begun = this.records[0]?.begun;
    if (!begun || scene.now >= begun.at || !hasPassed(begun, { ...scene, now: begun.at }))
      return false;
    await this.#order({ ask: 'advance', us: begun.at - scene.now });
    return true;
  }

  /** Returns the state of the current task without evaluating its checks, which can take long. */
  async unchecked(): Promise<TaskStatus> {
    const scene = await this.#scene();
    const record = this.#current(scene);
    if (!record) return { index: this.records.at(-1)?.index ?? 0, phase: 'stuck', vars: {} };
    const { index, vars, observed } = record;
    if (hasPassed(record.done, scene)) return { index, phase: 'done', vars, observed };
    return this.#openStatus(record, scene);
  }

  #openStatus(record: TaskRecord, scene: Inventory): TaskStatus {
    const { index, vars, begun } = record;
    const folder = this.#folderHash();
    const isEdited = (since: 'begun' | 'written'): boolean =>
      (record.folder ??= { begun: folder, written: folder })[since] !== folder;
    return {
      index,
      vars,
      phase: openPhase(this.#task(record), record, scene),
      // Typing is not yet a try: a writing lesson judges what was applied.
      hasActed:
        (!record.stages && isEdited('begun')) ||
        scene.commands.slice(begun.commands).some((c) => c.isChange),
      hasChanged: (!this.#solving && isEdited('written')) || hasOwnWrites(this.records, scene),
      ...(record.stages && {
        hasOwnFiles: !followsReference(this.lesson, record.stages),
        writesFiles: this.#task(record).writes !== undefined,
      }),
    };
  }

  #folderHash(): string {
    return hashHex(
      hashString(JSON.stringify([...sharedFiles(this.#port.files, this.lesson.project)])),
    );
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#checking.then(work);
    this.#checking = done.catch(() => undefined);
    return done;
  }

  async #evaluate(check: Check, context: CheckContext): Promise<CheckResult> {
    const timer = setTimeout(() => {
      this.#endless = check;
      this.onEndless(fill(check.run ?? check.request ?? '', context.vars));
      this.#stopWaiting?.();
    }, PATIENCE_MS);
    const result = await evaluate(check, context);
    clearTimeout(timer);
    if (this.#endless === check && !result.endless) {
      this.#endless = undefined;
      this.onEndless('');
    }
    return result;
  }

  async #results(record: TaskRecord, scene: Inventory, depth: Depth): Promise<Results> {
    const checks = [...this.#task(record).check.entries()];
    const results: (CheckResult | undefined)[] = checks.map(() => undefined);
    let hasFailed = false;
    // Those that need a copy of the cluster come last.
    for (const [index, check] of checks.sort(([, a], [, b]) => +needsCopy(a) - +needsCopy(b))) {
      const context = { ...this.#context(record, scene), before: record.before?.[index] };
      if (hasFailed) {
        // The strip does not list it yet.
        if (check.spoiler && checks.some(([i, c]) => !c.spoiler && results[i]?.passed === false))
          continue;
        const result = await evaluate(check, { ...context, seconds: LATER_S });
        if (!result.endless) results[index] = result;
        continue;
      }
      results[index] = await this.#evaluate(check, context);
      hasFailed = !results[index].passed;
      if (hasFailed && depth === 'verdict') break;
    }
    return explainMissing(results, this.#task(record).check, scene.objects, record);
  }

  async #check(shown: number, depth: Depth): Promise<TaskStatus> {
    const scene = await this.#scene();
    const record = this.#current(scene);
    if (!record) return this.unchecked();
    const { index } = record;
    const task = this.#task(record);
    if (!hasPassed(record.done, scene)) {
      await this.#readVariables(record, scene);
      const read: Evaluate = (check) => this.#evaluate(check, this.#context(record, scene));
      const results = await this.#results(record, scene, depth);
      const { vars } = record;
      if (!results.every((r) => r?.passed)) {
        this.#passing = undefined;
        const warning = depth === 'all' ? await firstWarning(task, read) : undefined;
        const commands = scene.commands.slice(record.begun.commands);
        const mistake = strayWrite(this.lesson, task, commands, results);
        const status = this.#openStatus(record, scene);
        this.#awaitsTime =
          status.phase === 'waiting' || mayTakeEffect(task, this.records[0]!, results, scene);
        return { ...status, results, warning, mistake };
      }
      if (this.#passing?.record !== record || !hasPassed(this.#passing.since, scene)) {
        this.#passing = { record, since: markOf(scene) };
      }
      const held = (Math.min(shown, scene.now) - this.#passing.since.at) / SECOND;
      this.#awaitsTime = held < task.for;
      if (held < task.for)
        return { index, phase: 'holding', vars, results, held: Math.max(0, held) };
      record.observed = task.question && (await read(task.question.observe)).value;
      record.done = markOf(scene);
    }
    this.#awaitsTime = false;
    return { index, phase: 'done', vars: record.vars, observed: record.observed };
  }

  readonly #order: SendOrder = async (order) => {
    this.#abort.signal.throwIfAborted();
    return this.#port.order(order);
  };

  async #scene(): Promise<Inventory> {
    const scene = await this.#order({ ask: 'inventory', kinds: this.#kinds });
    const record = this.#current(scene);
    if (!record) return scene;
    const { check } = this.#task(record);
    const { commands, kept } = withKeptResponses(
      scene.commands,
      record.begun.commands,
      check,
      record.responses,
    );
    record.responses = kept;
    return { ...scene, commands };
  }

  #task({ index }: { readonly index: number }): Task {
    return this.lesson.tasks[index]!;
  }

  /** Is undefined when the cluster was replaced by another one. */
  #current(scene: Inventory): TaskRecord | undefined {
    return this.records.findLast((r) => hasPassed(r.begun, scene));
  }

  #context({ vars, begun }: Pick<TaskRecord, 'vars' | 'begun'>, scene: Inventory): CheckContext {
    const { signal } = this.#abort;
    const files = lessonFolder(this.#port.files, 'check', this.lesson.project);
    return { order: this.#order, scene, files, vars, commandsBefore: begun.commands, signal };
  }

  async #begin(index: number, before: Variables): Promise<void> {
    const scene = await this.#scene();
    const own = this.#task({ index }).let;
    const vars = Object.fromEntries(Object.entries(before).filter(([name]) => !(name in own)));
    const { project } = this.lesson;
    const last = this.records.at(-1);
    const files = project === undefined ? undefined : projectFiles(this.#port.files, project);
    if (files) this.#setProjectFiles(withSupplied(files, this.#task({ index })));
    const folder = this.#folderHash();
    const record = {
      index,
      begun: markOf(scene),
      vars,
      objects: rememberedKeys(scene.objects),
      responses: {},
      folder: { begun: folder, written: files ? folder : (last?.folder?.written ?? folder) },
      ...(files && { stages: [...(last?.stages ?? []), files] }),
    };
    await new Promise<void>((begin, fail) => {
      this.#stopWaiting = begin;
      this.#inTurn(() => this.#readVariables(record, scene)).then(begin, fail);
    });
    this.records.push(record);
  }

  /** Reads the task's variables and the first values for `same`, where they have none yet. */
  async #readVariables(record: TaskRecord, scene: Inventory): Promise<void> {
    for (const [name, check] of Object.entries(this.#task(record).let)) {
      if (Object.hasOwn(record.vars, name)) continue;
      const { value } = await this.#evaluate(check, this.#context(record, scene));
      if (value) record.vars = { ...record.vars, [name]: value };
    }
    for (const [index, check] of this.#task(record).check.entries()) {
      if (check.same === undefined || record.before?.[index] !== undefined) continue;
      const { value = '' } = await this.#evaluate(check, this.#context(record, scene));
      record.before = { ...record.before, [index]: value };
    }
  }

  #run(
    steps: readonly Step[],
    via: Transport,
    vars: Variables = {},
    signal = this.#abort.signal,
  ): Promise<Outcome> {
    const transport: Transport = {
      ...via,
      request: async (request) => {
        signal.throwIfAborted();
        return via.request(request);
      },
    };
    return runSteps(steps, {
      order: this.#order,
      transport,
      manifest: this.manifest,
      files: lessonFolder(this.#port.files, 'step', this.lesson.project),
      downloads: this.#port.downloads,
      vars,
      signal,
    });
  }
}

type Evaluate = (check: Check) => Promise<CheckResult>;

async function firstWarning(task: Task, read: Evaluate): Promise<number | undefined> {
  for (const [index, { when }] of task.warnings.entries()) {
    if ((await read(when)).passed) return index;
  }
  return undefined;
}
