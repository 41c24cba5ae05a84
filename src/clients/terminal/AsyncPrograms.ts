import type { Stream } from '../../engine/shell/SystemHost.ts';
import type { Tool, ToolContext } from '../../engine/shell/Tool.ts';

/** The streams of an asynchronous program. Its signal aborts when the process ends. */
export interface ProgramIo {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Resolves when the process has written the output so far, or has ended. */
  readonly drained: () => Promise<void>;
  readonly signal: AbortSignal;
}

/** Starts a program. `c` may be used only until the function returns its promise. */
export type AsyncProgram = (c: ToolContext, io: ProgramIo) => Promise<number>;

/** Characters that a process writes in one step, so that long output passes pipes and can be interrupted. */
const PIECE = 1 << 18;

interface Running {
  readonly output: (readonly [Stream, string])[];
  readonly stop: AbortController;
  readonly onDrained: (() => void)[];
  result?: number | Error;
}

/** Runs asynchronous functions, such as kubectl, as processes of the step-wise interpreter. */
export class AsyncPrograms {
  readonly #running = new Map<number, Running>();
  readonly #waiting = new Map<number, AbortController>();
  readonly #cleanUps = new Map<number, () => void>();
  readonly #wake: (pid: number, result?: unknown) => void;

  /** `wake` must give the process another step. */
  constructor(wake: (pid: number, result?: unknown) => void) {
    this.#wake = wake;
  }

  get anyRunning(): boolean {
    return this.#running.size + this.#waiting.size > 0;
  }

  /** Returns the tool that runs a program. */
  tool(program: AsyncProgram): Tool {
    return (c) => {
      const { output, onDrained, result } = this.#running.get(c.pid) ?? this.#start(c, program);
      let [count, length] = [0, 0];
      while (count < output.length && length < PIECE) length += output[count++]![1].length;
      for (const [stream, text] of output.splice(0, count))
        c[stream === 'stdout' ? 'out' : 'err'](text);
      if (output.length > 0) return { until: c.now };
      for (const resolve of onDrained.splice(0)) resolve();
      if (result instanceof Error) throw result;
      return result ?? {};
    };
  }

  /** Resumes a process with the value or the error of some work, whose signal aborts when the process ends. */
  resumeWith(pid: number, work: (signal: AbortSignal) => Promise<unknown>): void {
    const resume = (result: unknown): void =>
      void (this.#waiting.delete(pid) && this.#wake(pid, result));
    const stop = new AbortController();
    this.#waiting.set(pid, stop);
    work(stop.signal).then(resume, resume);
  }

  /** Sets what happens when a process ends, however it does. */
  atExit(pid: number, cleanUp: () => void): void {
    this.#cleanUps.set(pid, cleanUp);
  }

  /** Cancels the program of a process that has ended. */
  exited(pid: number): void {
    const running = this.#running.get(pid);
    running?.stop.abort();
    for (const resolve of running?.onDrained ?? []) resolve();
    this.#running.delete(pid);
    this.#waiting.get(pid)?.abort();
    this.#waiting.delete(pid);
    this.#cleanUps.get(pid)?.();
    this.#cleanUps.delete(pid);
  }

  #start(c: ToolContext, program: AsyncProgram): Running {
    const { pid } = c;
    const running: Running = { output: [], onDrained: [], stop: new AbortController() };
    const { signal } = running.stop;
    const wake = (): void => void (signal.aborted || this.#wake(pid));
    const to = (stream: Stream) => (text: string) => {
      for (let start = 0; start < text.length;) {
        const end = text.indexOf('\n', start + PIECE) + 1 || text.length;
        running.output.push([stream, text.slice(start, end)]);
        start = end;
      }
      wake();
    };
    const end = (result: number | Error): void => {
      running.result = result;
      wake();
    };
    const drained = (): Promise<void> =>
      running.output.length === 0 || signal.aborted
        ? Promise.resolve()
        : new Promise((resolve) => running.onDrained.push(resolve));
    program(c, { out: to('stdout'), err: to('stderr'), drained, signal }).then(end, end);
    this.#running.set(pid, running);
    return running;
  }
}
