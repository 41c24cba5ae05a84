import type { WebSocket } from 'ws';
import type { ToLivePage } from '../../../protocol/live.ts';
import { decodeMessage, encodeMessage, NOT_WHEN_LIVE } from '../../../protocol/live.ts';
import type { ToWorker } from '../../../protocol/messages.ts';
import type { Pace } from '../../../protocol/Pace.ts';
import { Host } from '../../../worker/Host.ts';
import { QUESTIONS } from '../../../worker/questions.ts';
import type { Upgrade } from '../pageSocket.ts';
import { acceptPage } from '../pageSocket.ts';
import type { LiveCluster } from './cluster/LiveCluster.ts';

/** Orders that neither replace the cluster nor need its past. */
const ALLOWED = new Set([
  'advance',
  'step',
  'command',
  'profiles',
  ...Object.keys(QUESTIONS).filter((q) => q !== 'input'),
]);

/** Writes that follow each other faster are one story, ms. */
const ACTION_MS = 500;

const TURN_MS = 8;
const UNSENT_BYTES_MAX = 128 << 20;

function unhurried(m: ToWorker): ToWorker {
  if (m.type === 'call') return { ...m, hurry: false };
  if (m.type !== 'order' || m.order.ask !== 'command') return m;
  return { ...m, order: { ...m.order, hurry: false } };
}

interface Page {
  readonly host: Host;
  readonly post: (message: ToLivePage) => void;
}

/**
 * The pages that show the served cluster. Each has its own `Host` for requests and frames, and all
 * share one clock. At the paces Story and Max, the Host of the page that chose them runs it.
 */
export class LivePages {
  readonly #live: LiveCluster;
  readonly #token: string;
  readonly #speed: number;
  /** The pace that a page shows for `--speed`. */
  readonly #usualPace: Pace;
  readonly #pages = new Set<Page>();
  #running = true;
  #pace: Pace;
  /** The page that last changed the clock. When it closes, the clock returns to `--speed`. */
  #driver: Page | undefined;
  #wroteAt = 0;

  constructor(live: LiveCluster, token: string, speed: number) {
    this.#live = live;
    this.#token = token;
    this.#speed = speed;
    this.#usualPace = ([1000, 100, 10, 1] as const).find((pace) => pace <= speed) ?? 0.1;
    this.#pace = this.#usualPace;
    live.onWrite = () => {
      if (Date.now() - this.#wroteAt > ACTION_MS)
        for (const page of this.#pages) page.post({ type: 'action' });
      this.#wroteAt = Date.now();
    };
  }

  /** Accepts the socket of a page that has this server's origin and token. */
  accept(upgrade: Upgrade): void {
    acceptPage(upgrade, this.#token, 'serve', (ws) => this.#connect(ws));
  }

  #connect(ws: WebSocket): void {
    const streams = new Set<number>();
    const post = (m: ToLivePage): void => {
      if (m.type === 'stream' && m.step.step === 'closed') streams.delete(m.id);
      if (ws.bufferedAmount > UNSENT_BYTES_MAX) ws.terminate();
      else ws.send(encodeMessage(m));
    };
    const host = new Host(post, () => performance.now(), QUESTIONS);
    const page = { host, post };
    const detach = this.#attach(host);
    const contain = (work: () => void): void => {
      try {
        work();
      } catch {
        ws.close(1011);
      }
    };
    let framedAt = 0;
    const turn = (): void => {
      const paces = this.#driver === page && typeof this.#pace !== 'number';
      const urgent = (host.busy || paces) && host.slice();
      if ((urgent || performance.now() - framedAt > host.frameApart) && host.frame())
        framedAt = performance.now();
    };
    const timer = setInterval(contain, TURN_MS, turn);
    this.#pages.add(page);
    ws.on('message', (data: Buffer) =>
      contain(() => {
        const message = decodeMessage(data.toString()) as ToWorker;
        if (message.type === 'open') streams.add(message.id);
        this.#receive(page, message);
      }),
    );
    ws.on('close', () => {
      clearInterval(timer);
      for (const id of streams) host.receive({ type: 'cancel', id });
      detach();
      this.#pages.delete(page);
      if (this.#driver === page) this.#setClock(undefined, true, this.#usualPace);
    });
  }

  /** Gives a Host the run. The listener that it installs is moved behind the cluster's own. */
  #attach(host: Host): () => void {
    const { run, listeners } = this.#live;
    const { kubectl } = run.cluster;
    const shared = kubectl.listener;
    this.#live.prepareForPage();
    host.resume({
      run,
      profiles: { open: 'lab', aside: new Map() },
      running: this.#running,
      pace: this.#pace,
    });
    const own = kubectl.listener!;
    kubectl.listener = shared;
    listeners.add(own);
    return () => listeners.delete(own);
  }

  #receive(page: Page, m: ToWorker): void {
    if (m.type === 'pause') return this.#setClock(page, false, this.#pace);
    if (m.type === 'play' || m.type === 'pace')
      return this.#setClock(page, m.type === 'play' || this.#running, m.pace ?? this.#pace);
    if (m.type === 'order' && !ALLOWED.has(m.order.ask)) {
      const message = 'a cluster of "kubarium serve" cannot be replaced or taken back in time';
      return page.post({ type: 'failed', id: m.id, code: NOT_WHEN_LIVE, message });
    }
    if (m.type === 'order' && m.order.ask === 'step' && this.#running)
      this.#setClock(page, false, this.#pace);
    // A hurried clock would reach a request's timeout before a real webhook has answered.
    page.host.receive(typeof this.#pace === 'number' ? unhurried(m) : m);
  }

  #setClock(driver: Page | undefined, running: boolean, pace: Pace): void {
    this.#driver = driver;
    this.#running = running;
    this.#pace = pace;
    const speed = pace === this.#usualPace ? this.#speed : pace;
    this.#live.setSpeed(running && typeof speed === 'number' ? speed : 0);
    for (const { host } of this.#pages) {
      host.receive({ type: 'pace', pace });
      host.receive({ type: running ? 'play' : 'pause' });
    }
  }
}
