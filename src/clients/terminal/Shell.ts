import type { Downloads } from '../download/Downloads.ts';
import type { ShellState } from '../../engine/shell/lang/ShellState.ts';
import type { Stream } from '../../engine/shell/SystemHost.ts';
import type { KubeConfig } from '../kubectl/cli/Command.ts';
import { LocalPorts } from '../kubectl/client/LocalPorts.ts';
import type { Transport } from '../kubectl/client/Transport.ts';
import { untilAborted } from '../kubectl/client/untilAborted.ts';
import { Bash } from './Bash.ts';
import type { Clusters, SendOrder } from './Clusters.ts';
import { completeLine } from './completeLine.ts';
import type { Completions } from './completions.ts';
import type { ShellFiles } from './HomeFiles.ts';
import { HomeFiles } from './HomeFiles.ts';
import { ownKubeconfig } from './OwnKubeconfig.ts';
import { pageConfig } from './pageConfig.ts';
import type { LoginShell, ShellIo, Workstation } from './Workstation.ts';
import { WorkstationFiles } from './node/WorkstationFiles.ts';

/** What a shell has besides its way to the API. */
interface Surroundings {
  readonly config?: KubeConfig;
  /** Without them, files exist only in the shell's memory. */
  readonly files?: ShellFiles;
  /** Gets the terminal's file system, in order to store it. */
  readonly keepFiles?: (files: HomeFiles) => void;
  readonly clusters?: Clusters;
  /** Reaches the cluster's machines, for a shell without `clusters`. */
  readonly order?: SendOrder;
  readonly downloads?: Downloads;
  /** Earlier commands, to which new ones are added. */
  readonly history?: string[];
  /** Is called after a command was added. */
  readonly onLine?: () => void;
  readonly onForwards?: LocalPorts['onForwards'];
  /** The clock runs by itself, so background jobs may sleep between commands too. */
  readonly live?: boolean;
}

/** The input of one `run`. */
interface Foreground {
  readonly lines: string[];
  readonly finish: (code: number) => void;
  /** A line is being read for a process of the interpreter. */
  reading?: AbortController;
}

const INTERRUPTED = 130;

const ETC = {
  hosts: '127.0.0.1\tlocalhost\n',
  hostname: 'workstation\n',
  passwd: 'root:x:0:0:root:/root:/bin/bash\n',
  group: 'root:x:0:\n',
};

// oxlint-disable-next-line no-control-regex -- the sequences that clear a screen
const CLEARS = /\x1b\[H\x1b\[2?J/;

/** A line that says what an output lacks. */
const NOTE = /^note: not modelled: .*\n/gm;

/** A terminal's shell: the interpreter of the containers, with kubectl and the editor's files. */
export class Shell {
  /** The last input has ended the shell. The next one gets a new shell. */
  exited = false;
  readonly #workstation: Workstation;
  readonly #around: Surroundings;
  readonly #bash: Bash;
  #io: ShellIo | undefined;
  #foreground: Foreground | undefined;
  #onInterrupt: (() => void) | undefined;
  #remote: LoginShell | undefined;
  /** The notes so far, and whether each has been printed. */
  readonly #notes = new Map<string, boolean>();

  constructor(transport: Transport, around: Surroundings = {}, shared?: Workstation) {
    const { config = pageConfig(), clusters, order = clusters?.order, history = [] } = around;
    this.#around = around;
    this.#workstation = shared ?? {
      transport,
      config,
      clusters,
      order,
      history,
      downloads: around.downloads,
      ports: new LocalPorts(),
      files: new WorkstationFiles(
        around.files,
        transport.now(),
        { order, clusters, config },
        (text) => this.#output('stderr', text),
      ),
    };
    for (const [name, text] of shared && !shared.node ? [] : Object.entries(ETC))
      this.#workstation.files.provide(`/etc/${name}`, text);
    const { files, ports } = this.#workstation;
    ports.onForwards ??= around.onForwards;
    if (!shared && files instanceof HomeFiles) around.keepFiles?.(files);
    this.#bash = new Bash(this.#workstation, {
      output: (stream, text) => this.#output(stream, text),
      live: around.live === true,
      settled: () => this.#feed(),
      usesClock: () => around.live === true || this.#foreground !== undefined,
      isAttended: () => this.#io?.ask !== undefined,
      isForeground: (pid) => this.#bash.system.process(pid)?.job === this.#bash.session,
      ask: (prompt, signal) => this.#readLine(prompt, signal),
      editor: () => this.#io?.edit,
      onInterrupt: (handler) => (this.#onInterrupt = handler),
      onRemote: (shell) => (this.#remote = shell),
      login: (machine) => new Shell(transport, { live: around.live }, machine),
    });
  }

  get config(): KubeConfig {
    return this.#workstation.config;
  }

  get history(): readonly string[] {
    return this.#workstation.history;
  }

  /** The namespace, and the directory once it has changed: `default ~/app $ `. */
  get prompt(): string {
    const { cwd } = this.#bash.last;
    const { node, files } = this.#workstation;
    if (node) return `root@${node.name}:${cwd.replace(/^\/root\b/, '~')}# `;
    const shown = cwd.startsWith(`${files.home}/`) ? cwd.replace(files.home, '~') : cwd;
    const place = cwd === files.directory ? '' : ` ${shown}`;
    return `${this.#namespace()}${place} $ `;
  }

  /** The nodes of the `ssh` sessions that read the lines, the innermost last. */
  get logins(): readonly string[] {
    const { node } = this.#workstation;
    return [...(node ? [node.name] : []), ...(this.#remote?.logins ?? [])];
  }

  /** Returns what later commands can get from earlier ones, apart from files, as a text to compare. */
  memory(): string {
    // A new shell has not read its profile yet.
    if (!this.#bash.prompt) this.#bash.run();
    const { system, session, last } = this.#bash;
    const state = system.process(session)?.state as Partial<ShellState> | undefined;
    const { variables, functions, aliases, traps, args } = state ?? {};
    const kubeconfig = ownKubeconfig(this.config).node?.text;
    const tables = [variables, functions, aliases, traps, last.env, { args, kubeconfig }];
    const entries = tables.flatMap((table) => Object.entries<unknown>(table ?? {}));
    return JSON.stringify(entries.filter(([name]) => !/^(?:_|(?:OLD)?PWD)$/.test(name)));
  }

  /** Is true while a process other than the shell and `init` exists. */
  get hasJobs(): boolean {
    return this.#bash.system.save().processes.length > 2;
  }

  /** Returns another shell with the same files, ports, kubeconfig and history. */
  sibling(): Shell {
    return new Shell(this.#workstation.transport, this.#around, this.#workstation);
  }

  /** Returns the words that can complete the end of a line. */
  complete(line: string): Promise<Completions> {
    if (this.#remote) return this.#remote.complete(line);
    const { last, toolNames } = this.#bash;
    return completeLine(line, {
      ...this.#workstation,
      ...last,
      toolNames,
      namespace: this.#namespace(),
    });
  }

  /** Runs lines as if they were typed; returns the exit code of the last. The signal ends them. */
  async run(input: string, io: ShellIo, signal: AbortSignal): Promise<number> {
    if (input.trim() === '') return 0;
    if (signal.aborted) return INTERRUPTED;
    if (this.#foreground) return this.sibling().run(input, io, signal);
    const { history, ports } = this.#workstation;
    history.push(input.trimEnd());
    this.#around.onLine?.();
    this.#io = io;
    this.exited = false;
    const end = (): void => queueMicrotask(() => this.#end());
    signal.addEventListener('abort', end);
    const code = await new Promise<number>((finish) => {
      this.#foreground = { lines: input.replace(/\r?\n$/, '').split(/\r\n?|\n/), finish };
      this.#bash.run();
    });
    signal.removeEventListener('abort', end);
    this.#printNotes();
    if (/port-forward|proxy/.test(input))
      await untilAborted(signal, ports.started()).catch(() => undefined);
    return signal.aborted ? INTERRUPTED : code;
  }

  /** Does what Ctrl-C does: programs can catch it, and a shell in a container continues. */
  interrupt(): void {
    const handler = this.#onInterrupt;
    this.#onInterrupt = undefined;
    this.#foreground?.lines.splice(0);
    if (handler) return handler();
    this.#bash.system.interrupt(this.#bash.session);
    this.#bash.run();
  }

  /** Ends all processes, background jobs included. */
  close(): void {
    const { system } = this.#bash;
    this.#foreground?.lines.splice(0);
    for (const { pid } of system.save().processes) system.signal(pid, 'KILL');
    this.#bash.run();
  }

  #end(): void {
    this.#onInterrupt = undefined;
    if (this.#foreground) this.interrupt();
    if (!this.#foreground) return;
    this.#bash.system.hangUp(this.#bash.session);
    this.#bash.run();
    this.exited = false;
  }

  #namespace(): string {
    return this.#workstation.node ? 'default' : ownKubeconfig(this.config).namespace;
  }

  /** Removes the notes from a text. They follow the command's output, and each is printed once. */
  #takeNotes(text: string): string {
    return text.replace(NOTE, (note) => {
      if (!this.#notes.has(note)) this.#notes.set(note, false);
      return '';
    });
  }

  #printNotes(): void {
    for (const [note, isPrinted] of this.#notes) {
      if (!isPrinted) this.#io?.err(note);
      this.#notes.set(note, true);
    }
  }

  #output(stream: Stream, given: string): void {
    const text = stream === 'stderr' && !this.#workstation.node ? this.#takeNotes(given) : given;
    for (const [i, part] of text.split(CLEARS).entries()) {
      if (i > 0) this.#io?.clear();
      if (part !== '') this.#io?.[stream === 'stdout' ? 'out' : 'err'](part);
    }
  }

  async #readLine(prompt: string, signal: AbortSignal): Promise<string | undefined> {
    // Output that was written before the prompt is delivered first.
    await Promise.resolve();
    if (!this.#foreground || signal.aborted) return undefined;
    this.#printNotes();
    const line = this.#foreground.lines.shift();
    if (line !== undefined && prompt !== '') this.#io?.out(`${prompt}${line}\n`);
    return line ?? this.#io?.ask?.(prompt, signal);
  }

  /** Gives the next line to the process that waits for one, or finishes the input. */
  #feed(): void {
    const [bash, f] = [this.#bash, this.#foreground];
    if (!f) return;
    const { system, session, prompt, exitCode } = bash;
    const waits = system.waitsForInput(session);
    if (prompt || !waits) {
      f.reading?.abort();
      f.reading = undefined;
    }
    if (exitCode !== undefined || (prompt && !prompt.continues && f.lines.length === 0)) {
      this.exited = exitCode !== undefined;
      this.#foreground = undefined;
      if (this.exited) bash.start();
      return f.finish(exitCode ?? prompt!.status);
    }
    if (!waits || f.reading) return;
    const give = (line: string | undefined): void => {
      if (line === undefined) system.closeInput(session, true);
      else system.input(session, `${line}\n`);
      queueMicrotask(() => bash.run());
    };
    if (prompt) return give(f.lines.shift());
    const { signal } = (f.reading = new AbortController());
    void this.#readLine('', signal).then((line) => {
      if (signal.aborted) return;
      f.reading = undefined;
      give(line);
    });
  }
}
