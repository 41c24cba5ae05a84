import type { ShellFiles } from '../../../clients/terminal/HomeFiles.ts';
import type { CheckResult } from '../checks.ts';
import { evaluate, kindsRead } from '../checks.ts';
import type { Check, Step } from '../Lesson.ts';
import { loadShell } from '../runCommand.ts';
import { runSteps } from '../steps.ts';
import type { Variables } from '../variables.ts';
import { RunError } from './RunError.ts';
import type { TrialPort } from './TrialPort.ts';
import type { Variant } from './variantOf.ts';

/** What a run gets from the page. */
export interface Supplies {
  /** Resolves to a manifest of the gallery. */
  readonly template: (id: string) => Promise<string>;
  /** Runs a download. It rejects with the code `NotLoaded` if that fails. */
  readonly fetchCode: <T>(load: () => Promise<T>) => Promise<T>;
}

/** Runs the steps and checks of one variant. They see only its own files, and can download nothing. */
export class Trial {
  vars: Variables;
  readonly #port: TrialPort;
  readonly #fetchCode: Supplies['fetchCode'];
  readonly #files: ShellFiles;
  readonly #manifest: (name: string) => Promise<string>;
  /** The values that the checks with `same` had before the action. */
  readonly #before = new Map<Check, string>();
  #commandsBefore = 0;

  constructor(variant: Variant, port: TrialPort, { template, fetchCode }: Supplies) {
    const home = new Map(Object.entries(variant.files));
    this.vars = variant.vars;
    this.#port = port;
    this.#fetchCode = fetchCode;
    this.#manifest = async (name) => home.get(name) ?? this.#download(() => template(name));
    this.#files = {
      names: () => [...home.keys()],
      read: (name) => home.get(name),
      write: (name, text) => void home.set(name, text),
      remove: (name) => void home.delete(name),
    };
  }

  /** Starts the download of the shell, for which the first command waits. */
  loadShell(): void {
    this.#download(loadShell).catch(() => undefined);
  }

  /** A failure ends the run, because a step or a check would take it for a result. */
  #download<T>(load: () => Promise<T>): Promise<T> {
    return this.#fetchCode(load).catch((error: unknown) => {
      this.#port.close(error);
      throw error;
    });
  }

  /** Resolves to the commands with their output, and rejects if a step fails. */
  async take(steps: readonly Step[]): Promise<string> {
    const { order, transport, signal } = this.#port;
    const { ok, output } = await runSteps(steps, {
      order,
      transport,
      signal,
      manifest: this.#manifest,
      files: this.#files,
      vars: this.vars,
    });
    if (!ok) throw new RunError('step', output);
    return output;
  }

  async check(check: Check): Promise<CheckResult> {
    const { order, signal } = this.#port;
    const result = await evaluate(check, {
      order,
      signal,
      scene: await order({ ask: 'inventory', kinds: kindsRead([check]) }),
      files: this.#files,
      vars: this.vars,
      commandsBefore: this.#commandsBefore,
      before: this.#before.get(check),
    });
    signal.throwIfAborted();
    if (result.endless) throw new RunError('endless', result.error ?? '');
    return result;
  }

  /** Reads variables in their order, so that each can use the earlier ones. */
  async read(readings: Readonly<Record<string, Check>>): Promise<void> {
    for (const [name, check] of Object.entries(readings)) {
      const { value } = await this.check(check);
      if (value) this.vars = { ...this.vars, [name]: value };
    }
  }

  /** Makes the present moment the one to which `same` and `sent` in these checks refer. */
  async beginAction(checks: readonly Check[]): Promise<void> {
    const { commands } = await this.#port.order({ ask: 'inventory', kinds: [] });
    this.#commandsBefore = commands.length;
    for (const check of checks)
      if (check.same !== undefined) this.#before.set(check, (await this.check(check)).value ?? '');
  }
}
