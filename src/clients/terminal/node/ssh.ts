import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { AsyncProgram, ProgramIo } from '../AsyncPrograms.ts';
import { eitherSignal } from '../eitherSignal.ts';
import { isOpen } from '../isOpen.ts';
import type { Keyboard, LoginShell, ShellIo, Workstation } from '../Workstation.ts';
import { CLEAR } from '../Workstation.ts';
import { NodeFiles } from './NodeFiles.ts';
import { connect } from './nodeTools.ts';
import { printStartNotes } from './startNotes.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { LocalPorts, SOCKS_SERVER } from '../../kubectl/client/LocalPorts.ts';
import { onAbort } from '../../kubectl/client/onAbort.ts';

const FAILED = 255;

/** Sessions within one another. */
const DEPTH_MAX = 8;

interface Session {
  readonly shell: LoginShell;
  readonly files: NodeFiles;
  readonly io: ProgramIo & ShellIo;
  readonly keyboard: Keyboard;
  /** Sends the changed files, and reports what has no effect. */
  readonly finish: () => Promise<void>;
}

/** Reads a whole command. Returns '' after Ctrl-C and undefined at the end of the input. */
async function readCommand({ shell, io, keyboard }: Session): Promise<string | undefined> {
  const cancel = new AbortController();
  keyboard.onInterrupt(() => cancel.abort());
  for (let text = ''; ; text += '\n') {
    const line = await io.ask!(text === '' ? shell.prompt : '> ', cancel.signal);
    if (line === undefined) return cancel.signal.aborted ? '' : undefined;
    text += line;
    if (!isOpen(text)) return text;
  }
}

async function interact(session: Session): Promise<number> {
  const { shell, files, io, keyboard } = session;
  const interrupt = (): void => {
    keyboard.onInterrupt(interrupt);
    shell.interrupt();
  };
  let code = 0;
  try {
    keyboard.onRemote(shell);
    while (!shell.exited && !io.signal.aborted) {
      const command = await readCommand(session);
      if (command === undefined) break;
      if (!(await files.sync())) throw new ToolError('send disconnect: Broken pipe', FAILED);
      keyboard.onInterrupt(interrupt);
      code = await shell.run(command, io, io.signal);
      await session.finish();
    }
  } finally {
    keyboard.onInterrupt(undefined);
    keyboard.onRemote(undefined);
  }
  return code;
}

/** `ssh -D PORT -N NODE`: a SOCKS proxy on localhost, until the process ends. */
async function tunnel(w: Workstation, target: string, o: Options, io: ProgramIo): Promise<number> {
  const port = /^(?:localhost:|127\.0\.0\.1:)?(\d+)$/.exec(o.value('D') ?? '')?.[1];
  if (!port || !o.has('N')) throw new NotModelled('other tunnels than "ssh -D PORT -N NODE"');
  const open = async (): Promise<void> => {
    await connect(w, target.replace(/.*@/, ''));
    if (w.ports.listen(Number(port), SOCKS_SERVER, io.signal) === undefined)
      throw new ToolError(`bind [127.0.0.1]:${port}: Address already in use`, FAILED);
  };
  await w.ports.expect(open());
  return new Promise((resolve) => onAbort(io.signal, () => resolve(FAILED)));
}

/** `ssh [USER@]NODE [COMMAND]`: bash on a node, as root. Keys and host checks need no options. */
export function ssh(w: Workstation, keyboard: Keyboard): AsyncProgram {
  return (c, streams) => {
    const o = parseOptions(c.args, '+i= o= l= D= N n q t T');
    const [target, ...words] = o.operands;
    if (target === undefined) throw new ToolError('usage: ssh NODE [COMMAND]', FAILED);
    if (o.has('D') || o.has('N')) return tunnel(w, target, o, streams);
    const depth = (w.node?.depth ?? 0) + 1;
    if (depth > DEPTH_MAX) throw new NotModelled(`more than ${DEPTH_MAX} nested sessions`);
    const command = words.slice(words[0] === '--' ? 1 : 0).join(' ');
    const isTyped = c.isTerminal(0) && keyboard.isForeground(c.pid);
    const stdin = c.isTerminal(0) || o.has('n') ? '' : c.readAll();
    const lines = (command && stdin.match(/[^\n]+\n?|\n/g)?.reverse()) || [];
    const ask: ShellIo['ask'] = async (prompt, signal) =>
      isTyped
        ? keyboard.ask(prompt, eitherSignal(signal, streams.signal))
        : lines.pop()?.replace('\n', '');
    const io = { ...streams, ask, edit: keyboard.editor(), clear: () => streams.out(CLEAR) };
    return connect(w, target.replace(/.*@/, ''), true).then(async ({ order, machine }) => {
      const files = new NodeFiles(order, machine);
      const node = { name: machine.name, depth, outside: w.node?.outside ?? w.files };
      const ports = new LocalPorts(w.ports, machine);
      const shell = keyboard.login({ ...w, files, node, ports, history: [] });
      let finishedAt = w.transport.now();
      const finish = async (): Promise<void> => {
        const since = finishedAt;
        finishedAt = w.transport.now();
        await files.flush();
        if (!files.hasEditedManifest || io.signal.aborted) return;
        files.hasEditedManifest = false;
        await printStartNotes(w, order, { node: machine.name, since }, io);
        finishedAt = w.transport.now();
      };
      try {
        if (command === '' && isTyped)
          return await interact({ shell, files, io, keyboard, finish });
        // Without a terminal, programs print as they do into a pipe.
        const script = `{ ${command || stdin || ':'}\n} | cat; exit \${PIPESTATUS[0]}`;
        return await shell.run(script, io, io.signal);
      } finally {
        shell.close();
        await finish();
      }
    });
  };
}
