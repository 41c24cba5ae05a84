import type { Transport } from '../../../../clients/kubectl/client/Transport.ts';
import { LEFT } from '../../../../protocol/messages.ts';
import { stopApplying } from './applying.ts';

/** Stops the Apply when the page switches clusters. The manifest is not at fault, and the rest of it must not reach the other cluster. */
export function untilLeft(inner: Transport, signal: AbortSignal | undefined): Transport {
  return {
    ...inner,
    async request(...request) {
      const response = await inner.request(...request);
      if (response.body === LEFT && !signal?.aborted) stopApplying();
      return response;
    },
  };
}
