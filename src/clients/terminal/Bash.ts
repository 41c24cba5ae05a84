import type { Prompt } from '../../engine/shell/lang/prompt.ts';
import { promptOf } from '../../engine/shell/lang/prompt.ts';
import { absolutePath } from '../../engine/shell/paths.ts';
import { DEFAULT_PATH } from '../../engine/shell/system/findProgram.ts';
import { System } from '../../engine/shell/system/System.ts';
import type { Stream } from '../../engine/shell/SystemHost.ts';
import type { Tool } from '../../engine/shell/Tool.ts';
import { STANDARD_TOOL_NAMES, standardTool } from '../../engine/shell/tools/standardTools.ts';
import { isToolWrapper } from '../../engine/shell/assumedFiles.ts';
import { Prng } from '../../engine/sim/Prng.ts';
import { decodeFile } from '../../engine/kubectl/manifest/decodeFile.ts';
import { AsyncPrograms } from './AsyncPrograms.ts';
import { KubectlStarts } from './KubectlStarts.ts';
import { terminalTools } from './terminalTools.ts';
import type { Keyboard, Workstation } from './Workstation.ts';
import { isNodeCopy, kubeconfigCopy, needsNodeFiles, pathHint } from './node/pathHint.ts';
import { firstNode } from './node/firstNode.ts';
import { firstNodeHint } from './node/nodeTools.ts';
import { shellWord } from '../../engine/shell/text/quoting.ts';
import { appArmorFiles } from './node/appArmorTools.ts';

const ROOT = { uid: 0, gid: 0, groups: [] };

const ENVIRONMENT = {
  PATH: DEFAULT_PATH,
  USER: 'root',
  SHELL: '/bin/bash',
  TERM: 'xterm',
  XDG_RUNTIME_DIR: '/run/user/0',
  PS1: '',
  PS2: '',
};

/** `wait 30s` waits on the cluster's clock. */
const PROFILE =
  'wait() { case ${1-} in [0-9]*[smh]) /bin/wait "$@";; *) command wait "$@";; esac; }\n';

/**
 * A transport may reach the end of a sleep at once. While a program such as kubectl runs, sleeps
 * are this short, so that `timeout 10 kubectl …` gets its ten seconds.
 */
const TICK_US = 100_000;

/** Without a live clock a long computation takes cluster time, so that timeouts can end it. */
const FREE_SLICES = 20;
const SLICE_US = 10e6;

/** Real bash prints no such line. */
function scriptHint(name: string, content: string): string {
  if (!content.includes('\r\n')) return '';
  const mend = `sed -i 's/\\r$//' ${shellWord(name)}`;
  return `hint: ${name} has Windows line endings (CRLF), which the shell treats as part of each command. To convert them, run: ${mend}\n`;
}

/** The terminal of a `Bash`. */
export interface BashTerminal extends Keyboard {
  /** The clock runs by itself. */
  readonly live: boolean;
  output(stream: Stream, text: string): void;
  /** Is called whenever all processes wait. */
  settled(): void;
  /** Returns whether sleeping processes may use the clock now. */
  usesClock(): boolean;
}

/** An interactive bash with its child processes, driven by promises and the cluster's clock. */
export class Bash {
  readonly system: System;
  readonly toolNames: readonly string[];
  session = 0;
  /** The state at the last prompt. */
  last: Prompt;
  /** Is set when the shell has ended. */
  exitCode: number | undefined;
  readonly #workstation: Workstation;
  readonly #terminal: BashTerminal;
  readonly #programs = new AsyncPrograms((pid, result) => this.#resume(pid, result));
  readonly #starts = new KubectlStarts();
  #timer: { readonly at: number; readonly stop: AbortController } | undefined;
  /** The end of the last sleep; a transport may report its time late. */
  #reached = 0;
  #reported = 0;
  #busySlices = 0;

  constructor(w: Workstation, terminal: BashTerminal) {
    this.#workstation = w;
    this.#terminal = terminal;
    const own = terminalTools(w, terminal, this.#programs);
    const prng = new Prng(w.transport.now());
    this.toolNames = [...own.keys(), ...STANDARD_TOOL_NAMES].filter((name) => /^\w/.test(name));
    this.last = {
      continues: false,
      status: 0,
      cwd: w.files.directory,
      env: { HOME: w.files.home, ...ENVIRONMENT },
      aliases: { ll: 'ls -al' },
    };
    this.system = new System({
      fs: w.files,
      hostname: w.node?.name ?? 'workstation',
      busybox: false,
      privileged: w.node !== undefined,
      virtualTime: false,
      decodeScript: decodeFile,
      scriptHint,
      now: () => this.#now(),
      random: () => prng.u32() / 2 ** 32,
      tool: (name) => {
        const tool = this.#discovering(own.get(name) ?? standardTool(name));
        return name === 'kubectl' || name === 'k' ? this.#afterStart(tool!) : tool;
      },
      toolNames: () => this.toolNames,
      ...(w.node && { kernelFiles: () => appArmorFiles(w.files) }),
      output: (_, stream, text) => terminal.output(stream, text),
      exited: (pid, code) => {
        this.#programs.exited(pid);
        this.#starts.exited(pid);
        if (pid === this.session) this.exitCode = code;
      },
    });
    // Process 1 ignores signals and takes all others with it, so the shell must not be that one.
    this.system.start(
      { argv: ['init'], cwd: '/', env: {}, user: ROOT },
      { program: 'true', wait: {} },
    );
    this.start();
  }

  /** Is undefined while a command runs. */
  get prompt(): Prompt | undefined {
    return promptOf(this.system.process(this.session));
  }

  /** Starts a shell with the directory, environment and aliases of the one before. */
  start(): void {
    const { cwd, env, aliases } = this.last;
    this.exitCode = undefined;
    this.session = this.system.start({
      argv: ['bash', '-i'],
      cwd,
      env: { ...env, HOME: this.#workstation.files.home, ...ENVIRONMENT },
      user: ROOT,
      stdin: true,
      tty: true,
    });
    const defined = Object.entries(aliases).map(
      ([name, text]) => `alias ${name}='${text.replaceAll("'", "'\\''")}'\n`,
    );
    this.system.input(this.session, PROFILE + defined.join(''));
  }

  /** Runs the processes until all wait, and plans the next run. */
  run(): void {
    const next = this.system.run();
    if (next === undefined) this.#busySlices = 0;
    this.last = this.prompt ?? this.last;
    this.#terminal.settled();
    if (next !== undefined && this.#timer && this.#timer.at <= next && this.#terminal.usesClock())
      return;
    this.#timer?.stop.abort();
    this.#timer = undefined;
    if (next !== undefined && this.#terminal.usesClock()) void this.#runAt(next);
  }

  async #runAt(next: number): Promise<void> {
    const now = this.#now();
    this.#busySlices = next > now || this.#terminal.live ? 0 : this.#busySlices + 1;
    const wanted = this.#busySlices > FREE_SLICES ? SLICE_US : next - now;
    const us = Math.ceil(Math.min(wanted, this.#programs.anyRunning ? TICK_US : Infinity));
    const { stop, at } = (this.#timer = { at: now + us, stop: new AbortController() });
    try {
      await (us > 0
        ? this.#workstation.transport.sleep(us, stop.signal)
        : new Promise((resolve) => setTimeout(resolve)));
    } catch (error) {
      if (stop.signal.aborted) return;
      this.#terminal.output('stderr', `bash: ${(error as Error).message}\n`);
      this.system.interrupt(this.session);
    }
    if (stop.signal.aborted) return;
    this.#reached = at;
    this.#timer = undefined;
    this.run();
  }

  #now(): number {
    const now = this.#workstation.transport.now();
    if (now < this.#reported) this.#reached = 0;
    this.#reported = now;
    return Math.max(now, this.#reached);
  }

  #resume(pid: number, result?: unknown): void {
    queueMicrotask(() => {
      this.system.resume(pid, result);
      this.run();
    });
  }

  #afterStart(kubectl: Tool): Tool {
    return (c) => {
      const until = this.#starts.readyAt(c, this.system.process(c.pid)!);
      if (c.now < until) return { until };
      this.#starts.started(c.pid);
      return kubectl(c);
    };
  }

  #discovering(tool: Tool | undefined): Tool | undefined {
    if (!tool) return undefined;
    return (c) => {
      const paths =
        c.state === undefined ? c.args.filter((a) => /^[^\s]{0,255}\/[\w.-]+$/.test(a)) : [];
      const { files, node } = this.#workstation;
      for (const path of paths) files.discover?.(absolutePath(c.cwd, path));
      const output = c.state === undefined ? this.system.process(c.pid)?.fds[1] : undefined;
      if (output?.kind === 'file') {
        const inputs = c.args.map((word) => absolutePath(c.cwd, word.replace(/^.*=/, '')));
        files.spare?.(output.path, inputs);
      }
      const [script = ''] = c.state === undefined && /^(?:ba)?sh$/.test(c.name) ? c.args : [];
      if (isToolWrapper(script) && c.files.find(script))
        return c.exec([script.endsWith('mvnw') ? 'mvn' : 'gradle', ...c.args.slice(1)]);
      const copy = c.state === undefined && !node && kubeconfigCopy(c, this.#workstation);
      if (copy) return c.exec(copy);
      if (c.state === undefined && !node && needsNodeFiles(c)) {
        c.err(firstNodeHint(this.#workstation, c.name));
        const words = c.args.map((word) =>
          /^(?:\/[\w./*-]+|\*[\w.]*)$/.test(word) ? word : shellWord(word),
        );
        const cd = isNodeCopy(c.cwd) ? [`cd ${shellWord(c.cwd)};`] : [];
        // The program can change these files on the node.
        for (const path of /^(?:rm|mv|sed|vim?|nano)$/.test(c.name) ? c.args : [])
          if (c.files.find(path)?.kind === 'file') c.files.remove(path);
        return c.exec([
          'ssh',
          ...(c.name === 'tee' ? [] : ['-n']),
          firstNode(this.#workstation),
          ...cd,
          c.name,
          ...words,
        ]);
      }
      if (c.state === undefined) c.err(pathHint(c, this.#workstation));
      return tool(c);
    };
  }
}
