import type { ToPage, ToWorker } from '../protocol/messages.ts';
import { Refusal } from './run/Refusal.ts';

interface Receiver {
  readonly hasCrashed: boolean;
  receive(message: ToWorker): void;
}

type Post = (message: ToPage) => void;

/** The hosts of the clusters in which a lecture prepares its slides. They are neither drawn nor stored. */
export class HiddenHosts<Host extends Receiver> {
  readonly #hosts = new Map<number, Host>();
  readonly #post: Post;
  readonly #create: (post: Post) => Host;

  constructor(post: Post, create: (post: Post) => Host) {
    this.#post = post;
    this.#create = create;
  }

  get all(): readonly Host[] {
    return [...this.#hosts.values()];
  }

  get(hidden: number): Host {
    const host = this.#hosts.get(hidden);
    if (!host) throw new Refusal('NotFound', `no hidden cluster ${hidden}`);
    return host;
  }

  delete(hidden: number): void {
    this.#hosts.delete(hidden);
  }

  /** Passes a message on to its hidden cluster. Returns false if it may be for the open one. */
  receive(message: ToWorker): boolean {
    // Only the host that has the stream knows its id.
    if (message.type === 'taken' || message.type === 'cancel')
      for (const host of this.#hosts.values()) host.receive(message);
    if (!('hidden' in message)) return false;
    const { hidden, ...own } = message;
    if (hidden === undefined) return false;
    if (own.type === 'order' && own.order.ask === 'startTrial')
      this.#hosts.set(hidden, this.#create(this.#respond));
    const host = this.#hosts.get(hidden);
    const reason = 'the cluster has stopped';
    if (host && !host.hasCrashed) host.receive(own);
    else if (own.type === 'open')
      this.#respond({ type: 'stream', id: own.id, at: 0, step: { step: 'closed', reason } });
    else this.#respond({ type: 'failed', id: own.id, code: 'Left', message: reason });
    return true;
  }

  /** A crash only fails the pending messages, because the open cluster is not affected. */
  readonly #respond: Post = (message) => {
    if ('at' in message) this.#post({ ...message, isHidden: true });
    else if ('id' in message) this.#post(message);
  };
}
