import type { SessionOutput } from '../../api/Request.ts';
import { TEXT_MAX } from '../../shell/limits.ts';
import type { Stream } from '../../shell/SystemHost.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { PMap } from '../../sim/PMap.ts';
import { SECOND } from '../../sim/time.ts';
import type { CriAnswer, CriAsked, ExecCall } from '../Cri.ts';
import type { Waiting } from '../Waiting.ts';

/** A command that `exec` runs, or an attachment to process 1. Its key is `CONTAINER#NUMBER`. */
export interface Session {
  readonly pid: number;
  readonly tty: boolean;
  /** The call that waits for an answer. */
  readonly asked: CriAsked | undefined;
  /** The request for which a server has started the command. */
  readonly waiting?: Waiting;
  /** The time at which that call is answered in any case. */
  readonly dueAt?: number | undefined;
  /** Output that no answer has carried yet, and its length. */
  readonly chunks: SessionOutput['chunks'];
  readonly length: number;
  readonly waitsForInput?: boolean;
  /** The last answer had `waitsForInput`, and no input has arrived since. */
  readonly isIdle?: boolean;
  readonly exitCode?: number;
}

type Answer = (asked: CriAsked, answer: Omit<CriAnswer, 'data'>) => void;

/** Beyond this number of chunks, the order between the two streams is not kept. */
const CHUNKS_MAX = 200;

const TOO_MUCH = '\nnot modelled: more than 8 MiB of output that has not been read\n';

/** Returns the container of a session. */
export function containerOfSession(key: string): string {
  return key.split('#', 1)[0]!;
}

/** Collects the output of exec and attach sessions, and answers the calls that wait for it. */
export class Sessions {
  readonly all: PMap<string, Session>;
  readonly #actor: Actor;
  readonly #answer: Answer;

  constructor(actor: Actor, all: PMap<string, Session>, answer: Answer) {
    this.#actor = actor;
    this.all = all;
    this.#answer = answer;
  }

  /** Returns the keys of a container's sessions; with a pid, those of one process. */
  keysOf(container: string, pid?: number): readonly string[] {
    const keys: string[] = [];
    this.all.range(`${container}#`, `${container}$`, (s, key) => {
      if (s.pid === (pid ?? s.pid)) keys.push(key);
    });
    return keys;
  }

  /** Adds a session for a process. */
  open(key: string, pid: number, tty: boolean): void {
    this.all.set(key, { pid, tty, asked: undefined, chunks: [], length: 0 });
  }

  /** Answers a call as runc does when execve fails: the process prints the error and ends with 255. */
  failExec(key: string, asked: CriAsked, error: string): void {
    const { client } = asked.request as ExecCall;
    this.open(key, 0, Boolean(client?.input && client.tty));
    this.write(key, 'stderr', `${error}\n`);
    this.update(key, { asked, exitCode: 255 });
    this.answer(key);
  }

  /** Changes fields of a session. */
  update(key: string, fields: Partial<Session>): void {
    this.all.change(key, (s) => ({ ...s, ...fields }));
  }

  /** Adds output. Returns false when the session has ended because it holds too much. */
  write(key: string, from: Stream, text: string): boolean {
    const { chunks, length, tty, exitCode } = this.all.get(key)!;
    if (exitCode !== undefined) return true;
    if (length + text.length > TEXT_MAX) {
      this.update(key, { chunks: [...chunks, ['stderr', TOO_MUCH]], exitCode: 137 });
      return false;
    }
    const stream = tty ? 'stdout' : from;
    const at = chunks.findLastIndex(([s]) => s === stream);
    const joins = at >= 0 && (at === chunks.length - 1 || chunks.length >= CHUNKS_MAX);
    this.update(key, {
      chunks: joins
        ? chunks.with(at, [stream, chunks[at]![1] + text])
        : [...chunks, [stream, text]],
      length: length + text.length,
    });
    return true;
  }

  /** Answers the waiting call if it is due. `SessionInput` describes when that is. */
  flush(key: string): void {
    const s = this.all.get(key);
    if (s?.waiting && s.exitCode !== undefined) {
      const ran = { output: s.chunks.map(([, text]) => text).join(''), exitCode: s.exitCode };
      this.#actor.after(0, 'containerd.ran', { waiting: s.waiting, ran });
      this.all.delete(key);
    }
    if (!s?.asked) return;
    const input = (s.asked.request as ExecCall).client?.input;
    if (s.exitCode !== undefined) return this.answer(key);
    if (!input) return;
    const { now } = this.#actor;
    const hasNews = s.length > 0 || input.session === undefined;
    const isDue = (hasNews && !input.wait) || (s.dueAt ?? Infinity) <= now;
    if (isDue || (s.waitsForInput && !s.isIdle)) this.answer(key);
    else if (hasNews && s.dueAt === undefined) {
      this.update(key, { dueAt: now + SECOND });
      this.#actor.after(SECOND, 'processes.flush', key);
    }
  }

  /** Answers the waiting call, if there is one, with the output so far. */
  answer(key: string): void {
    const { asked, chunks, exitCode, waitsForInput = false } = this.all.get(key)!;
    if (!asked) return;
    const text = (only?: Stream): string =>
      chunks.map(([s, part]) => (s === (only ?? s) ? part : '')).join('');
    const ended = exitCode === undefined ? {} : { exitCode };
    const streams = {
      session: key,
      stdout: text('stdout'),
      stderr: text('stderr'),
      chunks,
      waitsForInput,
      ...ended,
    };
    this.#answer(
      asked,
      (asked.request as ExecCall).client ? { streams } : { ...ended, output: text() },
    );
    if (exitCode !== undefined) this.all.delete(key);
    else
      this.update(key, {
        asked: undefined,
        dueAt: undefined,
        chunks: [],
        length: 0,
        isIdle: waitsForInput,
      });
  }

  /** Records the end of a session's process. */
  end(key: string, code: number): void {
    this.update(key, { exitCode: this.all.get(key)?.exitCode ?? code, waitsForInput: false });
  }
}
