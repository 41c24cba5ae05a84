import type { CriAsked, ExecCall } from '../../../engine/runtime/Cri.ts';
import type { FakeRun } from '../../../engine/runtime/fakes.ts';
import type { ContainerSystemState } from '../../../engine/runtime/process/ContainerSystemState.ts';
import { EMPTY_SYSTEM } from '../../../engine/runtime/process/ContainerSystemState.ts';
import type { Session } from '../../../engine/runtime/process/Sessions.ts';
import type { Process } from '../../../engine/shell/system/SystemState.ts';
import { singleQuoted } from '../../../engine/shell/text/quoting.ts';
import { PMap } from '../../../engine/sim/PMap.ts';
import type { SavedState } from '../../../engine/sim/state.ts';

// The types of the first interpreter.

interface OldWord {
  readonly text: string;
  readonly literal: boolean;
}

interface OldNode {
  readonly kind: 'simple' | 'while' | 'if' | 'for';
  readonly words: readonly OldWord[];
  readonly join: string;
  readonly redirect?: OldWord;
  readonly append?: boolean;
  readonly quiet?: boolean;
  readonly background?: boolean;
  readonly until?: boolean;
  readonly variable?: string;
  readonly condition?: readonly OldNode[];
  readonly body?: readonly OldNode[];
  readonly otherwise?: readonly OldNode[];
}

type OldFrame =
  | { readonly at: 'list'; readonly nodes: readonly OldNode[]; readonly i: number }
  | {
      readonly at: 'while' | 'if' | 'for';
      readonly node: OldNode;
      readonly i?: number;
      readonly tests?: boolean;
    }
  | { readonly at: 'trap' };

interface OldProcess {
  readonly frames: readonly OldFrame[];
  readonly env: Readonly<Record<string, string>>;
  readonly trap?: string;
  readonly termed: boolean;
  readonly inTrap: boolean;
  readonly main?: string;
  readonly wait?: {
    readonly onTerm?: FakeRun['onTerm'] | 'resume';
    readonly exit?: number;
    readonly net?: unknown;
  };
}

interface OldHeld {
  readonly container: string;
  readonly process: OldProcess;
  readonly asked?: CriAsked;
  readonly output: readonly { stream: 'stdout' | 'stderr'; text: string; open?: true }[];
}

function wordText({ text, literal }: OldWord): string {
  const name = /^\w+=/.exec(text)?.[0] ?? '';
  const value = text.slice(name.length);
  return name + (literal ? singleQuoted(value) : `"${value.replace(/["\\`]/g, '\\$&')}"`);
}

function listText(nodes: readonly OldNode[] = []): string {
  return nodes.map((n, i) => `${nodes[i - 1]?.join ?? ''} ${nodeText(n)} `).join('') || ':';
}

function nodeText(n: OldNode, test = listText(n.condition)): string {
  const [words, body] = [n.words.map(wordText).join(' '), listText(n.body)];
  if (n.background) return `{ ${nodeText({ ...n, background: false })} & }`;
  if (n.kind === 'while') return `${n.until ? 'until' : 'while'} ${test}; do ${body}; done`;
  if (n.kind === 'for') return `for ${n.variable} in ${words}; do ${body}; done`;
  if (n.kind === 'if') return `if ${test}; then ${body}; else ${listText(n.otherwise)}; fi`;
  const target = n.redirect && n.redirect.text !== '|' ? wordText(n.redirect) : '';
  return `${words}${target && ` ${n.append ? '>>' : '>'}${target}`}${n.quiet ? ' 2>/dev/null' : ''}`;
}

/** Returns a script that runs `inner` and then the rest of a frame. */
function continued(inner: string, f: OldFrame): string {
  if (f.at === 'trap') return inner;
  if (f.at === 'list') {
    const rest = f.nodes.slice(f.i);
    return rest.length === 0
      ? inner
      : `{ ${inner}; } ${f.nodes[f.i - 1]?.join ?? ';'} ${listText(rest)}`;
  }
  const { node } = f;
  if (f.at === 'if') return nodeText(node, inner);
  if (f.at === 'for' || f.tests)
    return `${inner}; ${nodeText({ ...node, words: node.words.slice(f.i) })}`;
  return `if ${node.until ? '!' : ''} { ${inner}; }; then ${listText(node.body)}; ${nodeText(node)}; fi`;
}

/**
 * Returns the rest of a process as a script. `cat` replaces the command that was waiting: the
 * queue entry that would have ended the wait closes its input. A request is then sent again.
 */
function remainingScript({ frames, wait, trap, termed, inTrap }: OldProcess): string {
  const top = frames.at(-1);
  const steps = [wait?.onTerm === 'resume' ? 'sleep infinity & wait' : 'cat'];
  if (trap !== undefined && !inTrap) {
    if (termed) steps.push(`eval ${singleQuoted(trap)}`);
    else steps.unshift(`trap ${singleQuoted(trap)} TERM`);
  }
  if (wait?.net && top?.at === 'list') steps.push(nodeText(top.nodes[top.i - 1]!));
  return frames.reduceRight(continued, steps.join('; '));
}

function withProcess(
  state: ContainerSystemState,
  { env }: OldProcess,
  own: Pick<Process, 'argv' | 'program'>,
): ContainerSystemState {
  const { system } = state;
  const pid = system.lastPid + 1;
  const output = { kind: 'session', session: pid, tty: false } as const;
  const process: Process = {
    ...own,
    pid,
    parent: 0,
    session: pid,
    job: pid,
    startedAt: 0,
    user: { uid: 0, gid: 0, groups: [] },
    env,
    cwd: env['PWD'] ?? '/',
    umask: 0o022,
    fds: {
      0: { kind: 'reader', pipe: pid },
      1: { ...output, stream: 'stdout' },
      2: { ...output, stream: 'stderr' },
    },
    input: 0,
    state: undefined,
    wait: undefined,
    reactions: {},
    signals: [],
    ended: [],
  };
  const pipes = [
    ...system.pipes,
    { id: pid, text: '', zeros: 0, readers: 1, writers: 0, session: pid },
  ];
  const processes = [...system.processes, process];
  return { ...state, system: { ...system, processes, pipes, lastPid: pid, lastPipe: pid } };
}

function sessionOf(pid: number, asked: CriAsked, output: OldHeld['output']): Session {
  const client = { podUid: '', attach: false, stdin: false, tty: false };
  const request = {
    ...(asked.request as ExecCall),
    ...(asked.then === 'server.ran' && { client }),
  };
  const chunks = output.map((o) => [o.stream, o.open ? o.text : `${o.text}\n`] as const);
  return { pid, tty: false, asked: { ...asked, request }, chunks, length: 0 };
}

/** Converts the processes of the first interpreter to scripts that continue where they were. */
export function convertScripts(_program: string, part: string, state: SavedState): SavedState {
  if (part !== 'processes') return state;
  const held = new PMap<string, OldHeld>();
  const scripted = new PMap<string, FakeRun>();
  const systems = new PMap<string, ContainerSystemState>();
  const sessions = new PMap<string, Session>();
  held.load(state['held'] as never);
  scripted.load(state['scripted'] as never);
  held.forEach(({ container, process, asked, output }, key) => {
    const { onTerm, exit } = process.wait ?? {};
    if (!asked && onTerm !== 'resume' && (onTerm || exit !== undefined)) {
      scripted.set(key, {
        afterUs: undefined,
        code: exit ?? 0,
        reason: '',
        message: '',
        log: '',
        onTerm,
      });
      return;
    }
    const main = { argv: [process.main ?? ''], program: '(main)' };
    const before =
      systems.get(container) ?? (asked ? withProcess(EMPTY_SYSTEM, process, main) : EMPTY_SYSTEM);
    const after = withProcess(before, process, {
      argv: ['ash', '-c', remainingScript(process)],
      program: 'sh',
    });
    systems.set(container, after);
    if (asked) sessions.set(key, sessionOf(after.system.lastPid, asked, output));
  });
  return {
    ...state,
    scripted: scripted.snap(),
    systems: systems.snap(),
    sessions: sessions.snap(),
  };
}
