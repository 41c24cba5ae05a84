import type { ClusterCommand, RecordedCommand } from '../../engine/api/ClusterCommand.ts';
import { NETWORK_PATH } from '../../engine/api/networkPath.ts';
import type { ApiResponse } from '../../engine/api/Request.ts';
import type { ClientListener } from '../../engine/network/client/ClientListener.ts';
import type { Finding, NetTask } from '../../engine/network/client/NetTask.ts';
import type { Flight } from '../../engine/network/path/Flight.ts';
import { recordedOutcome } from '../../protocol/outcome.ts';
import type { Run } from './Run.ts';

const RESPONSES_MAX = 8;
const LENGTH_MAX = 500;

/** The clients that a user starts: in a container, in a picture, and in the terminal. */
const CLIENTS = new Set(['processes.answered', 'traffic.done', 'kubectl.fetched']);

function isDryRun(command: ClusterCommand): boolean {
  if (command.do !== 'request') return false;
  const body = command.body as { dryRun?: unknown; deleteOptions?: { dryRun?: unknown } } | null;
  return Boolean(command.query?.['dryRun'] ?? body?.dryRun ?? body?.deleteOptions?.dryRun);
}

/** Records what came of each command. It is not stored, so it lacks the commands of a restored run. */
export class ResponseLog implements ClientListener {
  static readonly #known = new WeakMap<Run, ResponseLog>();
  readonly #run: Run;
  /** When each response first arrived. Branches repeat roots, so those cannot be the keys. */
  readonly #responses = new WeakMap<RecordedCommand, Map<string, number>>();

  /** Returns the log of a run. The first call starts it. */
  static of(run: Run): ResponseLog {
    const log = this.#known.get(run) ?? new ResponseLog(run);
    this.#known.set(run, log);
    return log;
  }

  private constructor(run: Run) {
    this.#run = run;
    run.cluster.fabric.listeners.push(this);
  }

  /** Returns the responses to a command up to now, as a check's `response` reads them. */
  to(command: RecordedCommand): readonly string[] {
    const { now } = this.#run.cluster.sim;
    return [...(this.#responses.get(command) ?? [])].flatMap(([text, at]) =>
      at <= now ? text : [],
    );
  }

  /** Records a response of the API server. */
  replied(root: number, { code, body }: ApiResponse): void {
    const command = this.#run.commandOf(root)?.command;
    if (!command || (command.do === 'request' && command.path === NETWORK_PATH)) return;
    const { stdout, message = '' } = (body ?? {}) as { stdout?: string; message?: string };
    // An exec has the status 200 even if its command fails.
    if (stdout !== undefined) this.#add(root, stdout && `output ${stdout}`);
    else if (code >= 400) this.#add(root, `${code} ${message}`);
    else this.#add(root, isDryRun(command) ? 'dry-run' : String(code));
  }

  /** A client without a time limit is usually interrupted before it has a result. */
  sent(task: NetTask, { end }: Flight): void {
    if (end.end === 'dropped') this.#addCall(task, 'timeout');
  }

  reported(task: NetTask, { outcome, response }: Finding): void {
    this.#addCall(task, response?.status || recordedOutcome(outcome));
  }

  #addCall({ then, request }: NetTask, result: string | number): void {
    const { root } = this.#run.cluster.sim;
    if (root && request.kind === 'http' && CLIENTS.has(then.what)) this.#add(root, String(result));
  }

  #add(root: number, response: string): void {
    const command = this.#run.commandOf(root);
    if (!command || response === '') return;
    const known = this.#responses.get(command) ?? new Map<string, number>();
    const text = response.slice(0, LENGTH_MAX);
    if (known.size < RESPONSES_MAX && !known.has(text)) known.set(text, this.#run.cluster.sim.now);
    this.#responses.set(command, known);
  }
}
