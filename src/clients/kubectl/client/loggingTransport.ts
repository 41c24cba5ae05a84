import type { Env } from '../cli/Command.ts';
import { klogWarning } from './klogWarning.ts';
import type { Transport } from './Transport.ts';

const BODY_SHOWN = 1024;

/** Returns the transport for `-v`: from 6 it logs each response, from 8 the bodies too. */
export function loggingTransport({ transport, config, err }: Env, level: number): Transport {
  if (!(level >= 6)) return transport;
  const log = (text: string): void =>
    err(`I${klogWarning(transport.now(), 'round_trippers.go:632', text).slice(1)}`);
  const logBody = (title: string, body: unknown): void => {
    if (level >= 8 && body !== undefined)
      log(
        `"${title} Body" body=${JSON.stringify(body).slice(0, level > 8 ? undefined : BODY_SHOWN)}`,
      );
  };
  return {
    isPatient: transport.isPatient,
    now: () => transport.now(),
    sleep: (us, signal) => transport.sleep(us, signal),
    watch: (request, onEvent, signal) => transport.watch(request, onEvent, signal),
    async request(request, signal) {
      const startedAt = transport.now();
      const query = Object.entries(request.query ?? {})
        .flatMap(([name, values]) => [values].flat().map((v) => `${name}=${encodeURIComponent(v)}`))
        .join('&');
      logBody('Request', request.body);
      const response = await transport.request(request, signal);
      const url = config.server + request.path + (query && `?${query}`);
      log(
        `"Response" verb="${request.method}" url="${url}" status="${response.code}" milliseconds=${Math.round((transport.now() - startedAt) / 1000)}`,
      );
      logBody('Response', response.body);
      return response;
    },
  };
}
