import revision from 'virtual:engine-revision';
import type { LessonPort } from '../../../course/lessons/Attempt.ts';
import type { CheckResult } from '../../../course/lessons/checks.ts';
import { evaluate, kindsRead } from '../../../course/lessons/checks.ts';
import type {
  ActingStep,
  Chapter,
  HopName,
  Lecture,
  LectureStep,
  StepOf,
} from '../../../course/lessons/lecture/Lecture.ts';
import { chapterRelease } from '../../../course/lessons/lecture/chapterConfig.ts';
import { neverEnds } from '../../../course/lessons/lecture/neverEnds.ts';
import type { ObjectCall } from '../../../course/lessons/lecture/timed/ObjectCall.ts';
import { objectCall } from '../../../course/lessons/lecture/timed/ObjectCall.ts';
import { Timetable } from '../../../course/lessons/lecture/timed/Timetable.ts';
import type { Check, Step } from '../../../course/lessons/Lesson.ts';
import { runSteps } from '../../../course/lessons/steps.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import { fill } from '../../../course/lessons/variables.ts';
import { withTimeLimit } from '../../../course/lessons/withTimeLimit.ts';
import type { Instant } from '../../../protocol/Exchange.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { RequestPath } from '../../../protocol/requestPath.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { binaryOf, isClient } from '../../base/story/actors.ts';
import type { Hop, Story } from '../../base/story/Hop.ts';
import { objectRef } from '../../base/story/objectKey.ts';
import { Stories } from '../../base/story/Stories.ts';
import type { Performed } from './evidence/withEvidence.ts';
import { applyLine } from './commandsOf.ts';
import { HOP_NAMES } from './hopNames.ts';
import { readMeasure } from './measures.ts';
import { sceneSlides } from './sceneSlides.ts';
import { plainSlides } from './plainSlides.ts';
import type { Slide } from './Slide.ts';
import { ChapterNames } from './ChapterNames.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import { loadEntry, traitsOf } from '../pictures/pictureTable.ts';

const SECOND = 1e6;
/** Time before a step's actions, so that a seek to the slide before does not replay them, µs. */
const GAP_US = 1000;
/** Time after a recorded action at which the paths of its requests are read, µs. */
const SETTLE_US = 250_000;
const ROWS_MAX = 20_000;
/** A step that chooses no hops shows at most this many. */
const HOPS_MAX = 12;
/** Real time after which a command that still runs is named, and one of those that never end is ended, s. */
const PATIENCE_S = 3;

/** Loads the code that finds a step's output and YAML. */
export const loadEvidence = () => import('./evidence/withEvidence.ts');

/** A command that has run for long, with the id of its step; '' for the start of a chapter. */
export interface SlowCommand {
  readonly step: string;
  readonly command: string;
}

/** What a rehearsal needs of its cluster. */
export interface RehearsalPort extends Omit<LessonPort, 'transport' | 'files'> {
  /** Is awaited wherever the rehearsal can stand still for any length of time. */
  readonly pause?: () => Promise<void>;
}

/** What a step's actions have led to. */
type Result = Required<Pick<Slide, 'at' | 'output' | 'requests'>>;

/**
 * Runs a chapter once on a new, paused cluster and returns the slides of its steps. Each slide
 * names a moment of that run, so a seek restores its cluster.
 */
export class Rehearsal {
  /** Gets a command that runs for long, and undefined when it has ended. */
  onSlow: (slow: SlowCommand | undefined) => void = () => undefined;
  readonly #lecture: Lecture;
  readonly #port: RehearsalPort;
  readonly #signal: AbortSignal;
  readonly #timetable: Timetable;
  /** The story of each action, by the roots of its commands. */
  readonly #stories = new Map<number, Stories>();
  readonly #rows: TraceRowView[] = [];
  /** The requests to Services that the chapter has sent, by id. */
  readonly #requests = new Map<string, RequestPath>();
  /** The chapter's actions so far, to which a step's `output` and `yaml` refer. */
  readonly #performed: Performed[] = [];
  /** A recorded request scene must not depend on the moments of other slides, so only actions fix a path. */
  #hasRequestScene = false;
  /** The roots of the requests whose paths are not fixed yet, and the time at which they will be. */
  readonly #unsettled = new Set<number>();
  #settlesAt = Infinity;
  #vars: Variables = {};
  /** Is undefined if this engine recorded the chapter, which then runs exactly as it did. */
  #names: ChapterNames | undefined;
  /** The recorded commands that have failed since the last slide. */
  readonly #failures: string[] = [];
  #step = '';
  /** The moment of the last slide, and its hop. */
  #shownAt = 0;
  #shownHop: Hop | undefined;

  constructor(lecture: Lecture, port: RehearsalPort, signal: AbortSignal) {
    this.#lecture = lecture;
    this.#port = port;
    this.#signal = signal;
    const { passive, pause } = port;
    this.#timetable = new Timetable(
      { order: this.#order, manifest: this.#manifest, passive, pause, onFailure: this.#onFailure },
      signal,
    );
  }

  /** Returns the slides of all steps. */
  async run(chapter: Chapter): Promise<readonly (readonly Slide[])[]> {
    const all = [];
    for await (const slides of this.steps(chapter)) all.push(slides);
    return all;
  }

  /** Runs one step at a time. After a failure, the step and those after it have one slide with the error. */
  async *steps(chapter: Chapter): AsyncGenerator<readonly Slide[]> {
    const { start, steps, recorded } = chapter;
    let done = 0;
    this.#hasRequestScene = steps.some(
      (step) => 'do' in step && step.at !== undefined && traitsOf(step).readsEarlierRequests,
    );
    if (recorded?.engine !== revision) this.#names = new ChapterNames(this.#order);
    try {
      if (chapterRelease(chapter)) await this.#order({ ask: 'convertCommands' });
      this.#shownAt = await this.#now();
      this.#shownAt = (await this.#perform(start.steps)).at;
      for (const step of steps) {
        const from = this.#shownAt;
        this.#step = step.id;
        const slides = await this.#slidesOf(step);
        this.#shownAt = slides.at(-1)!.at;
        if (slides.at(-1)!.at !== from) this.#shownHop = slides.at(-1)!.hop;
        done++;
        yield slides;
      }
    } catch (cause) {
      this.#signal.throwIfAborted();
      const failed = {
        at: this.#shownAt,
        vars: this.#vars,
        error: `${this.#step || 'start'}: ${(cause as Error).message}`,
      };
      for (const { text } of steps.slice(done)) yield [{ ...failed, text }];
    } finally {
      this.#timetable.stop();
    }
  }

  async #slidesOf(written: LectureStep): Promise<readonly Slide[]> {
    const slides = await this.#picturesOf(written);
    const { step = written } = slides[0]!;
    if (!('do' in step) || !(step.output ?? step.yaml)) return slides;
    const { withEvidence } = await loadEvidence();
    return withEvidence(step, slides, this.#performed);
  }

  async #picturesOf(written: LectureStep): Promise<readonly Slide[]> {
    if (!('do' in written)) return plainSlides(written, this.#shownAt);
    for (const [name, check] of Object.entries(written.let))
      this.#vars = { ...this.#vars, [name]: await this.#read(check) };
    const readAction = await this.#follow(written);
    const result = await this.#act(written);
    const step = (await this.#names?.inStep(written)) ?? written;
    const [difference] = this.#failures.splice(0);
    const opening = {
      at: this.#shownAt,
      previousAt: this.#shownAt,
      vars: this.#vars,
      text: step.text,
      ...(step !== written && { step }),
      ...(difference && { difference }),
    };
    const facts = await readAction();
    const before = { ...opening, ...facts, isBefore: true };
    const after = { ...opening, ...result, ...facts };
    switch (step.kind) {
      case 'question':
        if (step.answer !== undefined && step.at !== undefined) {
          const asked = { ...after, hop: step.hop && this.#lastHop(step.hop) };
          return [asked, { ...asked, text: step.after ?? step.text, answer: step.answer }];
        }
        return [{ ...before, requests: result.requests }, await this.#answer(step, after)];
      case 'do':
        return this.#withHops(step, before, after);
      case 'scene':
        return sceneSlides(step, after, {
          order: this.#order,
          stories: this.#chains,
          requests: [...this.#requests.values()],
        }).catch((error: Error) => {
          if (step.at === undefined) throw error;
          // The slides after a recorded one do not depend on its picture.
          return [{ ...after, error: `${step.id}: ${error.message}` }];
        });
      default:
        if (step.at !== undefined && 'hop' in step && step.hop)
          return [{ ...after, hop: this.#lastHop(step.hop) }];
        return [this.#atHop(after, 'hop' in step ? step.hop : undefined)];
    }
  }

  /** Starts to read what a step's actions tell its picture. The rest is read when a slide is shown. */
  async #follow(step: ActingStep): Promise<() => Promise<Partial<Slide>>> {
    if (!('view' in step)) return async () => ({});
    const entry = await loadEntry(step);
    const file = step.file && (await this.#manifest(step.file));
    const source = () => ({ picture: filledPicture(step, this.#vars), order: this.#order });
    // The actions of a recorded step change with its neighbours, so its picture must not depend on them.
    const before = step.at === undefined ? await entry.begin?.(source()) : undefined;
    const { drawsCommands } = traitsOf(step);
    return async () => ({ file, drawsCommands, ...(await entry.end?.({ ...source(), before })) });
  }

  /** Returns the newest hop of a name. */
  #lastHop(name: HopName): Hop | undefined {
    const hops = this.#chains.flatMap((story) => story.hops).sort((a, b) => a.at - b.at);
    const hop = hops.findLast(HOP_NAMES[name]);
    return hop && this.#withCaller(hop);
  }

  /** Moves a slide to the next hop of a name, if one is given. */
  #atHop(slide: Slide, name: HopName | undefined): Slide {
    const hop = name && nextHop(this.#comingHops(), name);
    return hop ? { ...slide, at: this.#momentOf(hop), hop } : slide;
  }

  /** Returns the moment to draw a hop at. A component's write is drawn with its result. */
  #momentOf(hop: Hop): number {
    if (!hop.code.startsWith('request') || isClient(hop.from)) return hop.at;
    const { resource } = objectRef(hop.object);
    const stored = this.#rows.filter(
      (r) =>
        r.kind === 'watch' &&
        r.at > hop.at &&
        binaryOf(r.from) === 'etcd' &&
        objectRef(r.object).resource === resource,
    );
    const firsts = stored.filter((r, i) => stored.findIndex((s) => s.object === r.object) === i);
    return firsts.slice(0, hop.count).at(-1)?.at ?? hop.at;
  }

  async #answer(step: StepOf<'question'>, after: Slide & Result): Promise<Slide> {
    const sources = { order: this.#order, rows: this.#rows, requests: after.requests };
    const answer =
      step.answer ??
      (await (step.measure ? readMeasure(step.measure, sources) : this.#read(step.observe!)));
    return this.#atHop({ ...after, text: step.after ?? step.text, answer }, step.hop);
  }

  #withHops(step: StepOf<'do'>, before: Slide, after: Slide): readonly Slide[] {
    let coming = this.#comingHops();
    const chosen = step.hops?.map(({ hop: name, text }) => {
      const hop = nextHop(coming, name);
      coming = coming.slice(coming.indexOf(hop) + 1);
      return { hop, text };
    });
    const heads = traitsOf(step).drawsHops ? coming.filter((h) => h.role === 'head') : [];
    const hops = chosen ?? heads.slice(0, HOPS_MAX).map((hop) => ({ hop, text: undefined }));
    if (hops.length === 0 && !step.after) return [after];
    return [
      before,
      ...hops.map(({ hop, text }) => ({ ...after, at: this.#momentOf(hop), hop, text })),
      ...(step.after ? [{ ...after, text: step.after }] : []),
    ];
  }

  /** The stories of the chapter's actions, oldest first. */
  get #chains(): readonly Story[] {
    return [...new Set(this.#stories.values())].flatMap((stories) => stories.newest ?? []);
  }

  /** Returns the hops that no slide has passed. A probe's failure belongs to the Apply of its Pod. */
  #comingHops(): readonly Hop[] {
    const shown = this.#shownHop;
    const from = shown?.at ?? this.#shownAt;
    const hops = this.#chains.flatMap((story) => story.hops).filter((h) => h.at >= from);
    const isPassed = (h: Hop): boolean => h.root === shown?.root && h.n <= shown.n;
    return hops
      .filter((h) => !isPassed(h))
      .sort((a, b) => a.at - b.at)
      .map((h) => this.#withCaller(h));
  }

  /** Adds kubectl's request to the hop in which the API server passes it on. A story leaves reads out. */
  #withCaller(hop: Hop): Hop {
    const call =
      HOP_NAMES.relay(hop) &&
      this.#rows.find((r) => r.root === hop.root && isClient(r.from) && r.to === hop.from);
    return call ? { ...hop, pairs: [{ from: call.from, to: call.to }, ...hop.pairs] } : hop;
  }

  /** Does the work of a command line, and names the line if that takes long. */
  async #named<T>(command: string, work: (seconds?: number) => Promise<T>): Promise<T> {
    const stop = pageClock.after(PATIENCE_S * 1000, () =>
      this.onSlow({ step: this.#step, command }),
    );
    try {
      return await work(neverEnds(command) ? PATIENCE_S : undefined);
    } finally {
      stop();
      this.onSlow(undefined);
    }
  }

  async #act({ do: actions, at, until, within }: ActingStep): Promise<Result> {
    const result = await this.#perform(actions, at);
    if (!until) return result;
    for (let waited = 0; !(await this.#evaluate(until)).passed; waited++) {
      if (waited >= within) throw new Error(`until did not pass within ${within} s`);
      await this.#order({ ask: 'advance', us: SECOND });
      await this.#port.pause?.();
    }
    await this.#readRows();
    return { ...result, at: await this.#now() };
  }

  /** Runs actions, and then the clock up to `end`. */
  async #perform(actions: ActingStep['do'], end?: number): Promise<Result> {
    /** A timed command goes on printing after it was started. */
    const outputs: (() => string)[] = [];
    const requests: RequestPath[] = [];
    const runUntil = async (instant: Instant, isFinal = true): Promise<void> => {
      if (this.#settlesAt < instant.at) {
        await runUntil({ at: this.#settlesAt });
        this.#settlesAt = Infinity;
      }
      await this.#timetable.runUntil(instant);
      requests.push(...(await this.#readRequests(isFinal)));
    };
    const [first] = actions;
    if (!first && end === undefined) return { at: this.#shownAt, output: '', requests };
    if (first && !('at' in first)) await this.#order({ ask: 'advance', us: GAP_US });
    for (const written of actions) {
      await this.#port.pause?.();
      if ('at' in written) await runUntil(written.at[0]!);
      const action = (await this.#names?.inAction(written)) ?? written;
      if ('at' in action) {
        const run = action.run && fill(action.run, this.#vars);
        const started = await this.#timetable.start({ ...action, run });
        const applied = action.apply && applyLine(action.apply);
        const { at } = action.at[0]!;
        this.#performed.push({ step: this.#step, at, line: applied, result: started });
        if (this.#hasRequestScene) this.#settlesAt = action.at.at(-1)!.at + SETTLE_US;
        const line = applied ?? run;
        if (line) outputs.push(() => `$ ${line}\n${started.output}`.trim());
      } else {
        const output = await this.#runAction(action);
        if (output) outputs.push(() => output);
        requests.push(...(await this.#readRequests()));
      }
    }
    if (end !== undefined) await runUntil({ at: end }, !this.#hasRequestScene);
    const newest = [...new Map(requests.map((r) => [r.id, r])).values()];
    const output = outputs.map((read) => read()).join('\n');
    return { at: await this.#now(), output, requests: newest };
  }

  /** Runs an action to its end, and returns what it has printed. */
  async #runAction(action: Step): Promise<string> {
    const { hurried } = this.#port;
    const calls: ObjectCall[] = [];
    const request: typeof hurried.request = async (sent, ...rest) => {
      const response = await hurried.request(sent, ...rest);
      calls.push(...objectCall(sent, response));
      return response;
    };
    const context = {
      order: this.#order,
      transport: { ...hurried, request },
      manifest: this.#manifest,
      downloads: this.#port.downloads,
      vars: this.#vars,
    };
    const line = action.run ?? JSON.stringify(action);
    const run = (signal: AbortSignal) => runSteps([action], { ...context, signal });
    const { ok, output } = await (action.run
      ? this.#named(line, (seconds) => withTimeLimit(line, this.#signal, run, seconds))
      : withTimeLimit(line, this.#signal, run));
    if (!ok) throw new Error(output);
    const text = action.apply
      ? await this.#manifest(action.apply)
      : fill(action.run ?? '', this.#vars);
    const applied = action.apply && applyLine(action.apply);
    if (text !== '') {
      const script = {
        is: action.apply ? 'manifest' : 'line',
        text,
        namespace: 'default',
        files: {},
      } as const;
      const printed = action.apply ? output : output.slice(`$ ${text}\n`.length);
      const result = { script, output: printed, calls };
      this.#performed.push({ step: this.#step, line: applied, result });
    }
    return applied ? `$ ${applied}\n${output}` : output;
  }

  /** Returns the requests since the last call. A path is read against the rules of the present moment. */
  async #readRequests(isFinal = true): Promise<readonly RequestPath[]> {
    const packets = (await this.#readRows()).filter((r) => ['packet', 'lost'].includes(r.kind));
    const requests: RequestPath[] = [];
    const roots = new Set(packets.map((r) => r.root));
    for (const root of roots) this.#unsettled.add(root);
    for (const root of this.#unsettled) {
      const paths = await this.#order({ ask: 'requestPaths', root });
      for (const path of paths) this.#requests.set(path.id, path);
      if (roots.has(root)) requests.push(...paths);
    }
    if (isFinal) this.#unsettled.clear();
    return requests;
  }

  /** Returns the trace rows since the last call. */
  async #readRows(): Promise<readonly TraceRowView[]> {
    const since = (this.#rows.at(-1)?.n ?? -1) + 1;
    const rows = await this.#order({ ask: 'trace', since, limit: ROWS_MAX });
    this.#rows.push(...rows);
    const latest = new Stories();
    for (const row of rows) {
      if (!this.#stories.has(row.root)) this.#stories.set(row.root, latest);
      this.#stories.get(row.root)!.push([row]);
    }
    return rows;
  }

  async #evaluate(check: Check): Promise<CheckResult> {
    const scene = await this.#order({ ask: 'inventory', kinds: kindsRead([check]) });
    const context = { order: this.#order, scene, vars: this.#vars, commandsBefore: 0 };
    const read = (seconds?: number) =>
      evaluate(check, { ...context, signal: this.#signal, ...(seconds && { seconds }) });
    return check.run ? this.#named(check.run, read) : read();
  }

  async #read(check: Check): Promise<string> {
    const { value, error } = await this.#evaluate(check);
    if (value === undefined) throw new Error(error);
    return value;
  }

  async #now(): Promise<number> {
    return Math.round((await this.#order({ ask: 'now' })) * 1000);
  }

  readonly #manifest = async (name: string): Promise<string> => {
    const { files } = this.#lecture;
    if (!Object.hasOwn(files, name)) return this.#port.template(name);
    return this.#names?.replace(files[name]!) ?? files[name]!;
  };

  /** A recording of another version goes on, because its author has made no mistake. */
  readonly #onFailure = (failure: string): void => {
    if (!this.#names) throw new Error(failure);
    const [line, ...output] = failure.split('\n');
    this.#failures.push([line, ...output.slice(-1)].join('\n'));
  };

  readonly #order: SendOrder = async (order) => {
    this.#signal.throwIfAborted();
    return this.#port.order(order);
  };
}

function nextHop(hops: readonly Hop[], name: HopName): Hop {
  const hop = hops.find(HOP_NAMES[name]);
  if (!hop) throw new Error(`no hop ${name} has followed`);
  return hop;
}
