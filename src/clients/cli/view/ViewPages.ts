import type { WebSocket } from 'ws';
import type { ToLivePage } from '../../../protocol/live.ts';
import { decodeMessage, encodeMessage, NOT_WHEN_LIVE } from '../../../protocol/live.ts';
import type { ToWorker } from '../../../protocol/messages.ts';
import { printable } from '../../../protocol/printable.ts';
import type { ChooseNamespace } from '../../../protocol/real.ts';
import { NAMESPACE_NAME } from '../../../protocol/real.ts';
import { realProblems } from '../../../worker/real/realProblems.ts';
import { SourceFrames } from '../../../worker/real/SourceFrames.ts';
import { SOURCE_QUESTIONS } from '../../../worker/sourceQuestions.ts';
import type { ReadClient } from './ReadClient.ts';
import { StatusError } from './ReadClient.ts';
import { ViewedCluster } from './ViewedCluster.ts';

/** The least time between two frames, and the most, so that the page's clock moves; ms. */
const TURN_MS = 100;
const CLOCK_MS = 1000;

/** The only path that a page can have requested, and the limits of its answer. */
const LOG = /^\/api\/v1\/namespaces\/[a-z\d-]+\/pods\/[a-z\d][a-z\d.-]*\/log$/;
const LOG_LIMITS = { tailLines: 500, limitBytes: 1 << 20 };
const LOG_IDLE_MS = 15_000;

type Message<T> = Extract<ToWorker, { type: T }>;

interface Page {
  readonly post: (message: ToLivePage) => void;
  frames: SourceFrames | undefined;
  isDrawing: boolean;
  framedAt: number;
  /** The status that it has, as JSON. */
  status: string;
}

function problemsOf(cluster: ViewedCluster) {
  return cluster.isSettled ? realProblems(cluster.source) : 'unexamined';
}

/** The pages that show a real cluster. They get frames, answers of the readers and logs, and can change nothing. */
export class ViewPages {
  readonly #client: ReadClient;
  #cluster: ViewedCluster;
  #epoch = 0;

  constructor(client: ReadClient, cluster: ViewedCluster) {
    this.#client = client;
    this.#cluster = cluster;
  }

  connect(ws: WebSocket): void {
    const post = (m: ToLivePage): void => ws.send(encodeMessage(m));
    const page: Page = { post, frames: undefined, isDrawing: false, framedAt: 0, status: '' };
    const contain = (work: () => void): void => {
      try {
        work();
      } catch (error) {
        process.stderr.write(`${printable(`a page was disconnected: ${String(error)}`)}\n`);
        ws.close(1011);
      }
    };
    const timer = setInterval(contain, TURN_MS, () => this.#turn(page));
    ws.on('message', (data: Buffer) =>
      contain(() => this.#receive(page, decodeMessage(data.toString()) as ToWorker)),
    );
    ws.on('close', () => {
      clearInterval(timer);
      page.frames?.close();
    });
    contain(() => this.#turn(page));
  }

  close(): void {
    this.#cluster.close();
    this.#client.close();
  }

  #turn(page: Page): void {
    const { status, source } = this.#cluster;
    const text = JSON.stringify(status);
    if (text !== page.status) page.post(status);
    page.status = text;
    if (page.isDrawing || status.state === 'connecting') return;
    if (page.frames?.source !== source) {
      page.frames?.close();
      page.frames = new SourceFrames(source, ++this.#epoch);
    }
    if (!page.frames.hasChanges() && Date.now() - page.framedAt < CLOCK_MS) return;
    page.isDrawing = true;
    page.framedAt = Date.now();
    page.post(page.frames.next());
  }

  #receive(page: Page, m: ToWorker | ChooseNamespace): void {
    if (m.type === 'drawn') page.isDrawing = false;
    else if (m.type === 'order') page.post(this.#answer(m));
    else if (m.type === 'call') void this.#call(m).then(page.post);
    else if (m.type === 'namespace') this.#choose(m.namespace);
    else if (m.type === 'base') {
      page.frames?.close();
      page.frames = undefined;
    }
  }

  #choose(namespace: string): void {
    if (namespace !== '' && !NAMESPACE_NAME.test(namespace)) return;
    this.#cluster.close();
    this.#cluster = new ViewedCluster(this.#client, namespace, true);
    void this.#cluster.follow();
  }

  #answer({ id, order }: Message<'order'>): ToLivePage {
    const cluster = this.#cluster;
    const questions: Readonly<
      Record<string, (source: ViewedCluster['source'], q: never) => unknown>
    > = {
      ...SOURCE_QUESTIONS,
      followedProblems: () => problemsOf(cluster),
      now: (source) => source.now / 1000,
    };
    if (!Object.hasOwn(questions, order.ask))
      return { type: 'failed', id, code: NOT_WHEN_LIVE, message: 'a real cluster is only read' };
    try {
      return { type: 'done', id, value: questions[order.ask]!(cluster.source, order as never) };
    } catch (error) {
      return { type: 'failed', id, code: 'InternalError', message: String(error) };
    }
  }

  async #call({ id, method, path, query = {} }: Message<'call'>): Promise<ToLivePage> {
    const reply = (code: number, body: string) =>
      ({ type: 'reply', id, code, body, root: 0, at: this.#cluster.source.now }) as const;
    if (method !== 'GET' || !LOG.test(path)) return reply(405, 'a real cluster is only read');
    const own = {
      container: String(query['container'] ?? ''),
      previous: query['previous'] === 'true',
    };
    const signal = AbortSignal.timeout(2 * LOG_IDLE_MS);
    return this.#client
      .text({ path, query: { ...own, ...LOG_LIMITS }, idleMs: LOG_IDLE_MS, signal })
      .then(
        (log) => reply(200, log),
        (error: Error) => reply(error instanceof StatusError ? error.code : 0, error.message),
      );
  }
}
