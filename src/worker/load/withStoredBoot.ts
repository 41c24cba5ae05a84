import type { ToWorker } from '../../protocol/messages.ts';
import { STORED_BOOTS } from './storedBoots.ts';

/** Adds the stored boot to an order that starts such a cluster. Without it the cluster boots itself. */
export async function withStoredBoot(message: ToWorker): Promise<ToWorker> {
  if (message.type !== 'order' || message.order.ask !== 'start' || message.order.input)
    return message;
  const config = JSON.stringify(message.order.config);
  const stored = STORED_BOOTS.find((boot) => boot.config === config);
  if (!stored) return message;
  try {
    // The check also rejects an error page and a truncated file.
    const response = await fetch(stored.file, { integrity: stored.integrity });
    const booted = new Uint8Array(await response.arrayBuffer());
    return { ...message, order: { ...message.order, booted } };
  } catch {
    return message;
  }
}
