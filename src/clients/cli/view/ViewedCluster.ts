import { setTimeout as delay } from 'node:timers/promises';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import type { RealStatus } from '../../../protocol/real.ts';
import { REAL_LIMITS } from '../../../protocol/real.ts';
import type { Gaps, Stored } from '../../../worker/read/ObjectSource.ts';
import { WatchedSource } from '../../../worker/real/WatchedSource.ts';
import type { ReadClient } from './ReadClient.ts';
import { StatusError } from './ReadClient.ts';
import type { Waits } from './Reflector.ts';
import { Reflector } from './Reflector.ts';
import { WATCHED } from './resources.ts';

const WAITS: Waits = { watch: 45_000, list: 30_000, backOff: [500, 8000], refusal: 30_000 };

/** The interval at which the server is asked for a sign of life, and the time that it has to give one. */
const PING_MS = 3000;
const PING_IDLE_MS = 6000;

function sleep(ms: number, signal: AbortSignal): Promise<void> {
  return delay(ms, undefined, { signal }).catch(() => undefined);
}

/** The objects of one Namespace of a real cluster, or of all, and the state of the contact. */
export class ViewedCluster implements Gaps {
  readonly source: WatchedSource;
  readonly namespace: string;
  version = '';
  readonly #client: ReadClient;
  readonly #reflectors: ReadonlyMap<string, Reflector>;
  readonly #pods: Reflector;
  readonly #stop = new AbortController();
  /** Why the server does not answer. */
  #outage = '';
  #heardAt = 0;
  #isTooLarge = false;
  #onState: () => void = () => undefined;

  /** Without `isLimited` a cluster of any size is read. */
  constructor(client: ReadClient, namespace: string, isLimited: boolean) {
    this.#client = client;
    this.namespace = namespace;
    const source = new WatchedSource({ kinds: WATCHED, gaps: this, now: () => this.#now() });
    this.source = source;
    const limits: Readonly<Record<string, number>> = isLimited ? REAL_LIMITS : {};
    const parts = { client, source, namespace, waits: WAITS, sleep };
    this.#reflectors = new Map(
      WATCHED.map((of) => {
        const own = { limit: limits[of.resource] ?? Infinity, onState: () => this.#noteState() };
        return [of.kind, new Reflector(of, { ...parts, ...own })];
      }),
    );
    this.#pods = this.#reflectors.get('Pod')!;
  }

  /** Every resource has had its first answer, so the problems are complete. */
  get isSettled(): boolean {
    return [...this.#reflectors.values()].every((r) => r.state !== 'waiting');
  }

  get status(): RealStatus {
    const all = [...this.#reflectors.values()];
    const failing = all.find((r) => r.state === 'failing' && (r.isListed || r === this.#pods));
    const error = this.#outage || failing?.error || this.#pods.error;
    return {
      type: 'real',
      context: this.#client.context,
      kubeconfig: this.#client.kubeconfig,
      namespace: this.namespace,
      namespaces: this.hides('Namespace', '') ? [] : this.source.names('namespaces', ''),
      unreadable: all.flatMap((r) => (r.isListed || r.state === 'waiting' ? [] : r.of.kind)).sort(),
      state: this.#stateWith(error),
      error,
      heardAt: this.#heardAt,
    };
  }

  hides(kind: string, namespace: string): boolean {
    const reflector = this.#reflectors.get(kind);
    if (!reflector?.isListed) return true;
    return !reflector.of.isGlobal && this.namespace !== '' && namespace !== this.namespace;
  }

  /** Lists everything once. Pods go first: without them nothing else is asked for. */
  async read(): Promise<void> {
    if (!(await this.#pods.list())) return;
    const others = [...this.#reflectors.values()].filter((r) => r !== this.#pods);
    await Promise.all(others.map((r) => r.list()));
    // A busy server may have refused some of these. A 500 concerns one kind, such as Secrets that cannot be decrypted.
    for (const r of others.filter(({ state }) => state === 'failing')) {
      await r.list();
      if (r.state === 'failing' && r.code !== 500) this.#outage = r.error;
      if (this.#outage !== '') return;
    }
  }

  /** Follows the cluster until `close`. Resolves when the list of Pods has had its first answer. */
  follow(): Promise<void> {
    for (const reflector of this.#reflectors.values()) void reflector.run();
    void this.#ping();
    return new Promise((resolve) => {
      this.#onState = () => this.#pods.state !== 'waiting' && resolve();
    });
  }

  close(): void {
    this.#stop.abort();
    for (const reflector of this.#reflectors.values()) reflector.close();
  }

  #stateWith(error: string): RealStatus['state'] {
    if (this.#isTooLarge) return 'tooLarge';
    if (this.#pods.state === 'forbidden') return 'forbidden';
    if (error !== '') return 'lost';
    const hasNodes = this.#reflectors.get('Node')!.state !== 'waiting';
    return this.#pods.isListed && hasNodes ? 'live' : 'connecting';
  }

  /** A simulation that is served faster than real time is ahead of its `Date`; its Leases show that. */
  #now(): number {
    const lease = this.source.entries('leases', 'kube-system/kube-scheduler', 1)[0]?.object;
    const renewed = (lease?.spec as { readonly renewTime?: string } | undefined)?.renewTime;
    return Math.max((Date.now() + this.#client.skewMs) * 1000, parseRfc3339(renewed ?? '') ?? 0);
  }

  #noteState(): void {
    const all = [...this.#reflectors.values()];
    this.version = all.map((r) => Number(r.isListed)).join('');
    const counted = this.namespace === '' ? all : [this.#pods];
    if (counted.some((r) => r.state === 'tooMany')) {
      this.#isTooLarge = true;
      // Namespaces stay, for the choice.
      for (const r of all) if (r.of.kind !== 'Namespace') r.close();
    }
    if (this.#reflectors.get('Namespace')!.state === 'forbidden') this.#addOwnNamespace();
    if (this.status.state === 'live' && this.#heardAt === 0) this.#heardAt = this.#now();
    this.#onState();
  }

  /** The readers go through the Namespaces, so those of the Pods must exist, also when they may not be listed. */
  #addOwnNamespace(): void {
    const ofPods = this.source.names('pods', '').map((name) => name.split('/')[0]!);
    const names = this.namespace === '' ? [...new Set(ofPods)] : [this.namespace];
    const objects = names.map((name): Stored => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, uid: name, labels: { 'kubernetes.io/metadata.name': name } },
    }));
    this.source.replace('namespaces', objects);
  }

  /** Watches are silent while nothing happens, so only a request shows that the server is gone. */
  async #ping(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      await sleep(PING_MS, signal);
      const failure = await this.#client
        .text({ path: '/version', idleMs: PING_IDLE_MS, retries: 0, signal })
        .then(
          () => undefined,
          (error: NodeJS.ErrnoException) => (error instanceof StatusError ? undefined : error),
        );
      if (failure && this.#outage === '') for (const r of this.#reflectors.values()) r.interrupt();
      this.#outage = failure ? failure.message || String(failure.code) : '';
      if (this.status.state === 'live') this.#heardAt = this.#now();
    }
  }
}

/**
 * Reads a cluster, and with `isLive` follows it. When no Namespace was asked for and the Pods of all may not be
 * listed, it takes the Namespace of the context.
 */
export async function openCluster(
  client: ReadClient,
  namespace: string | undefined,
  isLive: boolean,
): Promise<ViewedCluster> {
  const cluster = new ViewedCluster(client, namespace ?? '', isLive);
  await (isLive ? cluster.follow() : cluster.read());
  if (namespace !== undefined || cluster.status.state !== 'forbidden') return cluster;
  cluster.close();
  return openCluster(client, client.namespace, isLive);
}
