import type { Applied, ApplyOptions } from '../../../engine/kubectl/apply/applyRequests.ts';
import { applyRequests } from '../../../engine/kubectl/apply/applyRequests.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import type { Client } from '../client/Client.ts';

/** Waits between tries; rejects when the command is cancelled. */
export type Sleep = (us: number) => Promise<void>;

/** Applies one object with a client. */
export function applyObject(
  client: Client,
  info: Info,
  o: ApplyOptions,
  { warn, sleep }: { readonly warn: (message: string) => void; readonly sleep: Sleep },
): Promise<Applied> {
  return client.perform(applyRequests(info, o, warn), sleep);
}
