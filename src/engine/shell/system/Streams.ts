import { Files, NO_SUCH_FILE } from '../Files.ts';
import type { FileNode } from '../FileSystem.ts';
import { checkLength } from '../limits.ts';
import { absolutePath } from '../paths.ts';
import { fromBytes } from '../../go/bytes.ts';
import { FileError, NotModelled, ToolError } from '../ToolError.ts';
import { isDevice, KernelFiles, randomUuid } from './KernelFiles.ts';
import type { ProcessTable } from './ProcessTable.ts';
import { hasInput, PIPE_CAPACITY } from './ProcessTable.ts';
import type { Descriptor, Pipe, Process } from './SystemState.ts';

/** Abandons a step until a file descriptor has reached its end. */
export class Blocked {
  readonly fd: number;

  constructor(fd: number) {
    this.fd = fd;
  }
}

/** Ends the step of a process that a signal has ended during that step. */
export class Killed {
  readonly pid: number;

  constructor(pid: number) {
    this.pid = pid;
  }
}

const STANDARD = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];
const RANDOM_CHUNK = 512;

function ownDescriptor(path: string): number {
  const number = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  return number === undefined ? STANDARD.indexOf(path) : Number(number);
}

/** The files of a process, with devices and open descriptors, during one step. */
export class Streams extends Files {
  readonly #table: ProcessTable;
  readonly #process: Process;
  readonly #spend: (units: number) => void;
  /** Pipes that `readAll` has read. They keep their text in case the step is repeated. */
  readonly #drained: Pipe[] = [];

  constructor(table: ProcessTable, process: Process, spend: (units: number) => void) {
    super(new KernelFiles(table, process, spend), process, table.host.now());
    this.#table = table;
    this.#process = process;
    this.#spend = spend;
  }

  override open(name: string): FileNode {
    const path = absolutePath(this.#process.cwd, name);
    const pid = /^\/proc\/(\d+)/.exec(path)?.[1];
    const isReal = pid ? this.#table.processes.has(Number(pid)) : /^\/(proc|sys)\//.test(path);
    if (path === '/proc/sys/kernel/random/uuid') {
      return { ...super.open('/proc/version'), text: `${randomUuid(this.#table.host)}\n` };
    }
    if (!this.find(path) && (isReal || this.mountOf(path)?.type === 'cgroup2'))
      throw new NotModelled(`the file ${path}`);
    return super.open(name);
  }

  override read(name: string): string {
    const path = this.find(name) ? this.realPath(name) : '';
    if (ownDescriptor(path) >= 0) return this.readAll(ownDescriptor(path));
    if (isDevice(path) && path !== '/dev/null') throw new NotModelled(`reading all of ${path}`);
    const text = super.read(name);
    this.#spend(text.length >> 7);
    return text;
  }

  /** Returns the text of a script file, as the host decodes it. */
  readScript(name: string): string {
    const content = this.read(name);
    const text = this.#table.host.decodeScript?.(name, content) ?? content;
    this.printScriptHint(name, text);
    return text;
  }

  /** Prints the host's hint about a script, if it has one. */
  printScriptHint(name: string, content: string): void {
    const stderr = this.#process.fds[2];
    if (stderr) this.send(stderr, this.#table.host.scriptHint?.(name, content) ?? '');
  }

  override write(name: string, text: string, zeros = 0): void {
    const path = this.realPath(name);
    if (isDevice(path)) this.send(this.#device(path, 1), text, zeros);
    else super.write(name, text, zeros);
  }

  /** Opens a file or device for reading. */
  openReader(name: string): Descriptor {
    const path = this.find(name) ? this.realPath(name) : '';
    const device = /^\/dev\/u?(zero|random)$/.exec(path)?.[1] as Pipe['device'];
    if (device) return { kind: 'reader', pipe: this.#table.addPipe({ device }) };
    if (isDevice(path)) return this.#device(path, 0);
    const { text, zeros = 0 } = this.open(name);
    return { kind: 'reader', pipe: this.#table.addPipe({ text, zeros }) };
  }

  /** Opens a file or device for writing. All writes go to the end of the file. */
  openWriter(name: string, append: boolean): Descriptor {
    const path = this.realPath(name);
    if (isDevice(path)) return this.#device(path, 1);
    if (append) this.append(name, '');
    else this.write(name, '');
    return { kind: 'file', path };
  }

  /** Writes text, and then zero bytes, to a descriptor. */
  send(d: Descriptor | undefined, text: string, zeros = 0): void {
    if (text === '' && zeros === 0) return;
    if (!d || d.kind === 'reader') throw new ToolError('write error: Bad file descriptor');
    checkLength(text.length);
    this.#spend(text.length >> 6);
    if (d.kind === 'session') {
      checkLength(zeros);
      this.#spend(4 + ((text.length + zeros) >> 4));
      this.#table.host.output(d.session, d.stream, text + '\0'.repeat(zeros));
    } else if (d.kind === 'file') {
      const old = this.find(d.path);
      if (old) super.write(d.path, old.text + text, (old.zeros ?? 0) + zeros);
    } else if (d.kind === 'writer') this.#fill(this.#table.pipes.get(d.pipe)!, text, zeros);
  }

  /** Takes the text that a descriptor has now. Is undefined at its end. */
  receive(fd: number): string | undefined {
    const pipe = this.#table.pipeAt(this.#process, fd);
    if (!pipe) return undefined;
    const text = pipe.text || this.#generate(pipe);
    pipe.text = '';
    if (text !== '' || !hasInput(pipe, 'all')) return text;
    pipe.endsOnce = false;
    return undefined;
  }

  /** Returns all text of a descriptor. Throws `Blocked` before its end. */
  readAll(fd: number): string {
    const pipe = this.#table.pipeAt(this.#process, fd);
    if (!pipe || this.#drained.includes(pipe)) return '';
    if (pipe.device) throw new NotModelled(`reading all of /dev/${pipe.device}`);
    if (!hasInput(pipe, 'all')) throw new Blocked(fd);
    checkLength(pipe.text.length + pipe.zeros);
    this.#spend((pipe.text.length + pipe.zeros) >> 7);
    this.#drained.push(pipe);
    return pipe.text + '\0'.repeat(pipe.zeros);
  }

  /** Empties the pipes that a completed step has read to their end. */
  commit(): void {
    for (const pipe of this.#drained) Object.assign(pipe, { text: '', zeros: 0, endsOnce: false });
  }

  #generate(pipe: Pipe): string {
    if (pipe.device === 'random') {
      const { host } = this.#table;
      this.#spend(RANDOM_CHUNK >> 3);
      return fromBytes(Array.from({ length: RANDOM_CHUNK }, () => Math.floor(host.random() * 256)));
    }
    const count = Math.min(pipe.device ? Infinity : pipe.zeros, PIPE_CAPACITY);
    if (!pipe.device) pipe.zeros -= count;
    this.#spend(count >> 9);
    return '\0'.repeat(count);
  }

  #fill(pipe: Pipe, text: string, zeros: number): void {
    const p = this.#process;
    if (pipe.readers === 0) {
      this.#table.signal(p, 'PIPE');
      const survives = this.#table.processes.has(p.pid);
      throw survives ? new ToolError('write error: Broken pipe') : new Killed(p.pid);
    }
    if (text !== '') {
      checkLength(pipe.text.length + pipe.zeros + text.length);
      pipe.text += '\0'.repeat(pipe.zeros) + text;
      pipe.zeros = 0;
    }
    pipe.zeros += zeros;
    if (pipe.text.length > PIPE_CAPACITY) p.fullPipe = pipe.id;
  }

  #device(path: string, direction: 0 | 1): Descriptor {
    if (/(null|zero|random)$/.test(path)) return { kind: 'null' };
    const { processes } = this.#table;
    const { session, fds } = this.#process;
    if (path === '/dev/tty') {
      const d = processes.get(session)?.fds[direction];
      if (d && 'tty' in d && d.tty) return d;
      throw new FileError(path, 'No such device or address');
    }
    const [, pid, fd] = /^\/proc\/(\d+)\/fd\/(\d+)$/.exec(path) ?? [];
    const d = pid ? processes.get(Number(pid))?.fds[Number(fd)] : fds[ownDescriptor(path)];
    if (!d) throw new FileError(path, NO_SUCH_FILE);
    return d;
  }
}
