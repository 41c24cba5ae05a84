import type { SessionInput, SessionOutput } from '../../../../engine/api/Request.ts';
import type { Env, Invocation } from '../../cli/Command.ts';
import type { FlagTable } from '../../../../engine/kubectl/cli/flags.ts';
import { ExitError } from '../../../../engine/kubectl/errors.ts';
import type { KubeRequest } from '../../../../engine/kubectl/KubeRequest.ts';
import type { ContainerTarget } from './target.ts';
import { streamRequest } from './target.ts';

/** Flags of the verbs that connect to a process in a container. */
export const STREAM_FLAGS: FlagTable = {
  container: { type: 'string', short: 'c' },
  'pod-running-timeout': { type: 'duration', initial: '1m0s' },
  quiet: { type: 'bool', short: 'q' },
  stdin: { type: 'bool', short: 'i' },
  tty: { type: 'bool', short: 't' },
};

/** The streams of a session. */
export interface SessionOptions {
  /** Without it, the session attaches to the main process. */
  readonly command?: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
  /** Begins with what the main process has written before. */
  readonly replay?: boolean;
  /** Is printed before the first prompt. */
  readonly greeting?: string;
}

/** Ends kubectl with the exit code of a failed command. */
export function checkExit(code: number): void {
  if (code !== 0) throw new ExitError(code, `command terminated with exit code ${code}\n`);
}

/** Prints output, except for a last line that is a prompt, which it returns. */
function print(env: Env, answer: SessionOutput, tty: boolean): string {
  const { chunks } = answer;
  if (!tty) {
    for (const [stream, text] of chunks) (stream === 'stdout' ? env.out : env.err)(text);
    return '';
  }
  const text = chunks.map(([, part]) => part).join('');
  const end = answer.waitsForInput ? text.lastIndexOf('\n') + 1 : text.length;
  env.out(text.slice(0, end));
  return text.slice(end);
}

/** Connects the terminal to a process in a Pod; returns its exit code. */
export function runSession(
  c: Invocation,
  { pod, container }: ContainerTarget,
  o: SessionOptions,
): Promise<number> {
  const { env, client } = c;
  const tty = o.tty && o.stdin && env.ask !== undefined;
  if (o.tty && o.stdin && !tty)
    env.err('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  const streams = {
    container,
    stdin: String(o.stdin),
    stdout: 'true',
    stderr: String(!tty),
    tty: String(tty),
  };
  const query = o.command ? { ...streams, command: o.command } : streams;
  const request = (body: SessionInput): KubeRequest =>
    streamRequest(pod, o.command ? 'exec' : 'attach', { query, body });
  return exchange(
    env,
    { ...o, tty },
    {
      request: (input) => client.ask(request(input)) as Promise<SessionOutput>,
      notify: (input) => client.notify(request(input)),
    },
  );
}

/** The connection to a process. `notify` needs no response. */
interface Channel {
  request(input: SessionInput): Promise<SessionOutput>;
  notify(input: SessionInput): void;
}

/**
 * Exchanges input and output with a process; returns its exit code. Each request is answered when
 * the process has ended, waits for input, or has written something.
 */
export async function exchange(env: Env, o: SessionOptions, channel: Channel): Promise<number> {
  const { tty } = o;
  const ask = o.stdin ? env.ask : undefined;
  let input: SessionInput = {
    ...(o.replay ? { replay: true } : {}),
    ...(o.stdin && !ask ? { stdin: env.stdin, eof: true } : {}),
  };
  let open: SessionInput | undefined;
  let { greeting = '' } = o;
  try {
    for (;;) {
      const step = new AbortController();
      const interrupted = new Promise<undefined>((resolve) =>
        step.signal.addEventListener('abort', () => resolve(undefined)),
      );
      if (tty && open) env.onInterrupt?.(() => step.abort());
      const answer = await Promise.race([
        channel.request({ ...open, ...input, wait: true }),
        interrupted,
      ]);
      input = {};
      if (answer) {
        open = answer.exitCode === undefined ? { session: answer.session } : undefined;
        const prompt = print(env, answer, tty);
        if (answer.exitCode !== undefined) return answer.exitCode;
        if (answer.waitsForInput && ask) {
          env.err(greeting);
          greeting = '';
          if (tty) env.onInterrupt?.(() => step.abort());
          const line = await ask(prompt, step.signal);
          input = line === undefined ? { eof: true } : { stdin: `${line}\n` };
        }
      }
      if (step.signal.aborted) input = { interrupt: true };
    }
  } finally {
    env.onInterrupt?.(undefined);
    if (open && env.signal.aborted) channel.notify({ ...open, close: true });
  }
}
