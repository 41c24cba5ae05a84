import { goDuration } from '../../../engine/go/duration.ts';
import { ExitError, KubectlError } from '../../../engine/kubectl/errors.ts';
import type { Transport } from './Transport.ts';

const EXCEEDED =
  'Unable to connect to the server: net/http: request canceled (Client.Timeout exceeded while awaiting headers)\n';

/** Returns the transport for `--request-timeout`: late responses fail, and watches end. */
export function timedTransport(transport: Transport, timeout: string): Transport {
  const us = goDuration(/^\d+$/.test(timeout) ? `${timeout}s` : timeout);
  if (us === undefined) {
    throw new KubectlError(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    );
  }
  if (us <= 0) return transport;
  const timeoutSeconds = String(Math.ceil(us / 1e6));
  return {
    isPatient: transport.isPatient,
    now: () => transport.now(),
    sleep: (length, signal) => transport.sleep(length, signal),
    watch: (r, onEvent, signal) =>
      transport.watch({ ...r, query: { ...r.query, timeoutSeconds } }, onEvent, signal),
    async request(r, signal) {
      if (r.headers?.['upgrade']) return transport.request(r, signal);
      const timer = new AbortController();
      const both = [transport.request(r, signal), transport.sleep(us, timer.signal)] as const;
      const response = await Promise.race(both).finally(() => timer.abort());
      if (!response) throw new ExitError(1, EXCEEDED);
      return response;
    },
  };
}
