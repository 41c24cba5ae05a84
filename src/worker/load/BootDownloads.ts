import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import type { ToWorker } from '../../protocol/messages.ts';
import type { Order } from '../../protocol/orders.ts';
import { unpackBoots } from './packedBoot.ts';
import type { StoredBoot } from './storedBoots.ts';

const keyOf = (config: ClusterConfig): string => JSON.stringify(config);

/** Returns whether an order starts a new cluster, and so can use a stored boot. A replay boots itself. */
export function takesBoot(
  order: Order,
): order is Extract<
  Order,
  { config: ClusterConfig; ask: 'start' | 'startProfile' | 'startTrial' }
> {
  if (!('config' in order)) return false;
  return order.ask === 'start'
    ? !order.input
    : order.ask === 'startProfile' || order.ask === 'startTrial';
}

async function download({ file, integrity }: StoredBoot): Promise<readonly Uint8Array[]> {
  try {
    // The check also rejects an error page and a truncated file.
    const response = await fetch(file, { integrity });
    return unpackBoots(await response.text()).map((text) => new TextEncoder().encode(text));
  } catch {
    return [];
  }
}

/** Downloads stored boots, and adds them to the orders that start such clusters. Other clusters boot themselves. */
export class BootDownloads {
  readonly #stored: readonly StoredBoot[];
  /** The snapshots by configuration. */
  readonly #requested = new Map<string, Promise<Uint8Array | undefined>>();
  #hasCluster = false;

  constructor(stored: readonly StoredBoot[]) {
    this.#stored = stored;
  }

  /** Starts the download for a cluster, if the build has stored its boot. */
  request(config: ClusterConfig): void {
    const key = keyOf(config);
    const stored = this.#stored.find(({ configs }) => configs.includes(key));
    if (!stored || this.#requested.has(key)) return;
    const snapshots = download(stored);
    for (const [index, other] of stored.configs.entries())
      this.#requested.set(
        other,
        snapshots.then((all) => all[index]),
      );
  }

  /** Only the first cluster causes a download, so that no later click waits for the network. */
  async addTo(message: ToWorker): Promise<ToWorker> {
    if (message.type !== 'order' || !('config' in message.order)) return message;
    const { order } = message;
    const isFirst = !this.#hasCluster;
    this.#hasCluster = true;
    if (!takesBoot(order)) return message;
    if (isFirst) this.request(order.config);
    const booted = await this.#requested.get(keyOf(order.config));
    return booted ? { ...message, order: { ...order, booted } } : message;
  }
}
