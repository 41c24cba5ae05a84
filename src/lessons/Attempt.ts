import type { Downloads } from '../download/Downloads.ts';
import type { KubeObject } from '../engine/api/meta/ObjectMeta.ts';
import { hashHex, hashString } from '../engine/sim/hash.ts';
import type { Transport } from '../kubectl/client/Transport.ts';
import type { SendOrder } from '../protocol/orders.ts';
import type { ShellFiles } from '../terminal/HomeFiles.ts';
import type { CheckContext, CheckResult, Inventory } from './checks.ts';
import { evaluate, kindsOf } from './checks.ts';
import type { Results } from './conditions.ts';
import type { Finding } from './findings.ts';
import type { Check, Lesson, Step, Task } from './Lesson.ts';
import { isInFolder, lessonFolder, setSharedFiles, sharedFiles } from './lessonFolder.ts';
import { explainMissing, rememberedKeys } from './missingObjects.ts';
import type { Outcome } from './runCommand.ts';
import type { KeptResponses } from './sent.ts';
import { withKeptResponses } from './sent.ts';
import type { SolutionWrites } from './SolutionWrites.ts';
import { runSteps } from './steps.ts';
import { strayWrite } from './strayWrite.ts';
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

/** A moment of one branch: its time, the number of commands before it and the time of the last one. */
export interface Mark {
  readonly at: number;
  readonly commands: number;
  readonly last: number;
}

/** What happened in a task. Plain data, stored for a reload. */
export interface TaskRecord {
  readonly index: number;
  readonly begun: Mark;
  vars: Variables;
  /** The first values of the checks with `same`, by their index. */
  before?: Readonly<Record<number, string>>;
  /** The keys of the objects that it began with, of the kinds that the lesson reads. */
  readonly objects?: readonly string[];
  responses?: KeptResponses;
  /** Hashes of the lesson's folder as the task found it, and as the last steps left it. */
  folder?: { readonly begun: string; written: string };
  /** When the solution was run last, whether a step of it failed, and when it ended. */
  solved?: Mark & { failed: boolean; ended?: Mark };
  done?: Mark;
  /** The cluster's answer to the task's question. */
  observed?: string | undefined;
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
}

const SECOND = 1e6;

/** Real time after which a check that still runs is reported, ms. */
const PATIENCE_MS = 5000;

/** Real seconds for a check after one that does not pass: it may wait for that one's condition. */
const LATER_S = 3;

/** `verdict` ends at the first check that does not pass, and reads no warnings. */
type Depth = 'all' | 'verdict';

function endlessOf({ results }: TaskStatus): CheckResult | undefined {
  return results?.find((r) => r?.endless);
}

function markOf({ now, commands }: Inventory): Mark {
  return { at: now, commands: commands.length, last: commands.at(-1)?.at ?? 0 };
}

/** Returns whether a moment is in the past of a scene: not undone, and not on another branch. */
function hasPassed(mark: Mark | undefined, { now, commands }: Inventory): boolean {
  if (!mark || now < mark.at) return false;
  const next = commands[mark.commands]?.at ?? Infinity;
  return (commands[mark.commands - 1]?.at ?? 0) === mark.last && next >= mark.at;
}

/** Returns whether anything but the solutions has written to the cluster since it was prepared. */
function hasOwnWrites(records: readonly TaskRecord[], scene: Inventory): boolean {
  const solutions = records.flatMap(({ solved }) =>
    solved && hasPassed(solved.ended ?? solved, scene) ? solved : [],
  );
  return scene.commands.some(
    ({ isWrite, responses }, n) =>
      isWrite &&
      !responses?.[0]?.startsWith('4') &&
      n >= records[0]!.begun.commands &&
      !solutions.some(({ commands, ended }) => n >= commands && n < (ended?.commands ?? Infinity)),
  );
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
   */
  async prepare(index: number): Promise<void> {
    const run = async (steps: readonly Step[]): Promise<void> => {
      for (const step of steps) {
        const { ok, output } = await withTimeLimit(
          step.run ?? JSON.stringify(step),
          this.#abort.signal,
          (signal) => this.#run([step], this.#port.hurried, this.records.at(-1)?.vars, signal),
        );
        if (!ok) throw new Error(output);
      }
    };
    // A file that the learner has added to a chart would outlast a reset, and break the solution.
    const files = Object.entries(this.lesson.files).filter(([name]) => isInFolder(name));
    setSharedFiles(this.#port.files, new Map(files));
    await run(this.lesson.start.steps);
    await this.#begin(0, {});
    for (const task of this.lesson.tasks.slice(0, index)) {
      await run(task.solution);
      const status = await this.fastForward();
      const endless = endlessOf(status);
      if (endless) throw new Error(endless.error);
      if (status.phase !== 'done')
        throw new Error(`the solution of task ${task.id} does not pass its check`);
      await this.next();
    }
    this.records.splice(0, index);
    this.records[0]!.folder!.written = this.#folderHash();
    await this.#order({ ask: 'dropPast' });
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
      hasActed: isEdited('begun') || scene.commands.slice(begun.commands).some((c) => c.isChange),
      hasChanged: (!this.#solving && isEdited('written')) || hasOwnWrites(this.records, scene),
    };
  }

  #folderHash(): string {
    return hashHex(hashString(JSON.stringify([...sharedFiles(this.#port.files)])));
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
    for (const [index, check] of checks.sort(([, a], [, b]) => costOf(a) - costOf(b))) {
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
        return { ...this.#openStatus(record, scene), results, warning, mistake };
      }
      if (this.#passing?.record !== record || !hasPassed(this.#passing.since, scene)) {
        this.#passing = { record, since: markOf(scene) };
      }
      const held = (Math.min(shown, scene.now) - this.#passing.since.at) / SECOND;
      if (held < task.for)
        return { index, phase: 'holding', vars, results, held: Math.max(0, held) };
      record.observed = task.question && (await read(task.question.observe)).value;
      record.done = markOf(scene);
    }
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

  #context({ vars, begun }: TaskRecord, scene: Inventory): CheckContext {
    const { signal } = this.#abort;
    const files = lessonFolder(this.#port.files, 'check');
    return { order: this.#order, scene, files, vars, commandsBefore: begun.commands, signal };
  }

  async #begin(index: number, before: Variables): Promise<void> {
    const scene = await this.#scene();
    const own = this.#task({ index }).let;
    const vars = Object.fromEntries(Object.entries(before).filter(([name]) => !(name in own)));
    const folder = this.#folderHash();
    const record = {
      index,
      begun: markOf(scene),
      vars,
      objects: rememberedKeys(scene.objects),
      responses: {},
      folder: { begun: folder, written: this.records.at(-1)?.folder?.written ?? folder },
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
      files: lessonFolder(this.#port.files, 'step'),
      downloads: this.#port.downloads,
      vars,
      signal,
    });
  }
}

type Evaluate = (check: Check) => Promise<CheckResult>;

function costOf({ run, request }: Check): number {
  return (run ?? request) === undefined ? 0 : 1;
}

async function firstWarning(task: Task, read: Evaluate): Promise<number | undefined> {
  for (const [index, { when }] of task.warnings.entries()) {
    if ((await read(when)).passed) return index;
  }
  return undefined;
}

/** Returns the phase of a task whose checks do not pass. */
function openPhase(task: Task, record: TaskRecord, scene: Inventory): TaskStatus['phase'] {
  // In a task without a solution, waiting is the solution.
  const solved = task.solution.length > 0 ? record.solved : { ...record.begun, failed: false };
  if (!solved || !hasPassed(solved, scene)) return 'open';
  return solved.failed || scene.now - solved.at > task.within * SECOND ? 'stuck' : 'waiting';
}
