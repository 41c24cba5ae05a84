import { readBinary } from '../../../../engine/shell/binaries.ts';
import type { MachineFile } from '../../../../engine/api/ClusterCommand.ts';
import type { KubeadmAction, KubeadmStep } from '../../../../engine/api/KubeadmCall.ts';
import type { FileSet } from '../../../../engine/bootstrap/files/FileSet.ts';
import { ToolError } from '../../../../engine/shell/ToolError.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { klog } from '../../../../engine/startup/klog.ts';
import { durationText } from '../../../../engine/go/duration.ts';
import type { MachineView } from '../../../../protocol/machine.ts';
import { MachineDisk } from '../MachineDisk.ts';
import type { AskingRun } from '../askingTool.ts';
import { fail, KubeadmError, wrapped } from './KubeadmError.ts';

type PhaseEffects = Omit<Extract<KubeadmStep, { step: 'phase' }>, 'step' | 'phase'>;

/** How long a step is tried, and how often. */
export interface Patience {
  readonly timeoutUs: number;
  readonly intervalUs: number;
}

/** After this time without success the terminal shows what a silent kubeadm waits for. */
const HINT_US = 20 * SECOND;

/** One run of kubeadm on a machine: its output, its phases, and the machine's disk. */
export class KubeadmRun {
  readonly node: AskingRun;
  readonly disk: MachineDisk;
  /** `--skip-phases`. */
  skipped: readonly string[] = [];
  #action: KubeadmAction | undefined;

  constructor(node: AskingRun) {
    this.node = node;
    this.disk = new MachineDisk(node);
  }

  get machine(): MachineView {
    return this.disk.machine;
  }

  get now(): number {
    return this.node.transport.now();
  }

  /** Returns the version of a program in `/usr/bin`; undefined when it is missing. */
  versionOf(program: string): string | undefined {
    return readBinary(this.disk.text(`/usr/bin/${program}`) ?? '')?.version;
  }

  /** The version of kubeadm itself. */
  get version(): string {
    return this.versionOf('kubeadm')!;
  }

  /** Prints lines that begin with a tag in brackets. */
  say(tag: string, ...lines: readonly string[]): void {
    for (const line of lines) this.node.out(`[${tag}] ${line}\n`);
  }

  warn(source: string, message: string): void {
    this.node.err(`${klog('W', this.now, source, message)}\n`);
  }

  /** Returns random characters of an alphabet. */
  randomText(length: number, alphabet: string): string {
    const pick = (): string => alphabet[Math.floor(this.node.random() * alphabet.length)]!;
    return Array.from({ length }, pick).join('');
  }

  async confirm(tag: string): Promise<void> {
    const answer = await this.node.ask(`[${tag}] Are you sure you want to proceed? [y/N]: `);
    if (!/^y(?:es)?$/i.test(answer ?? ''))
      fail("won't proceed; the user didn't answer (Y|y) in order to continue");
  }

  /** Runs work as a process of the machine, so that it can have phases and send requests. */
  async as(action: KubeadmAction, work: () => Promise<void>): Promise<void> {
    await this.#send({ step: 'begin', action });
    this.#action = action;
    let failed = true;
    try {
      await work();
      failed = false;
    } finally {
      // The cluster refuses it when the run was undone.
      await this.#send({ step: 'end', failed }).catch(() => undefined);
    }
  }

  /** Marks the beginning of a phase, or of a notable part of one. */
  async mark(phase: string, effects?: PhaseEffects): Promise<void> {
    this.#checkAlive();
    if (this.#action !== 'token') await this.#send({ step: 'phase', phase, ...effects });
  }

  /** Runs a phase unless it is skipped. */
  async phase(name: string, work: () => unknown, effects?: PhaseEffects): Promise<void> {
    if (this.skipped.some((s) => name === s || name.startsWith(`${s}/`))) return;
    await this.mark(name, effects);
    await wrapped(`error execution phase ${name}`, work);
  }

  async write(files: FileSet): Promise<void> {
    this.#checkAlive();
    await this.disk.write(files);
  }

  /** Writes the files that do not exist yet. */
  writeMissing(files: FileSet): Promise<void> {
    const isNew = ([path]: readonly [string, MachineFile]): boolean => !this.disk.has(path);
    return this.write(Object.fromEntries(Object.entries(files).filter(isNew)));
  }

  async sleep(us: number): Promise<void> {
    await this.node.transport.sleep(us, this.node.signal);
    this.#checkAlive();
    await this.disk.refresh();
    if (!this.machine.running.includes('kubeadm') || !this.machine.reachable)
      throw new ToolError(`it no longer runs on ${this.machine.name}`, 143);
  }

  /** Repeats an attempt while it throws a `KubeadmError`. Throws the last one when the time is over. */
  async poll<T>({ timeoutUs, intervalUs }: Patience, attempt: () => T | Promise<T>): Promise<T> {
    const start = this.now;
    for (let isHinted = false; ;) {
      try {
        return await attempt();
      } catch (error) {
        const waited = this.now - start;
        if (!(error instanceof KubeadmError) || waited + intervalUs > timeoutUs) throw error;
        if (!isHinted && waited >= HINT_US) {
          isHinted = true;
          const limit = durationText(timeoutUs);
          this.node.err(
            `hint: kubeadm keeps trying for up to ${limit}. Press Ctrl+C to stop it. The last attempt reported: ${error.message}\n`,
          );
        }
        // A long wait is polled less often, because each request is recorded.
        await this.sleep(isHinted ? Math.max(intervalUs, 5 * SECOND) : intervalUs);
      }
    }
  }

  #checkAlive(): void {
    if (this.node.signal.aborted) throw new ToolError('interrupted', 130);
  }

  async #send(step: KubeadmStep): Promise<void> {
    const command = { do: 'kubeadm', machine: this.machine.name, ...step } as const;
    await this.node.order({ ask: 'command', command }).catch((error: Error) => {
      throw new ToolError(error.message);
    });
  }
}
