import dns from 'node:dns';
import { afterEach, beforeEach, vi } from 'vitest';

/**
 * Gives each test of a file an environment without proxy variables, in which only 127.0.0.1 resolves.
 * A made-up host is then reachable only through the test's own proxy.
 */
export function loopbackOnly(): void {
  const { lookup } = dns;
  beforeEach(() => {
    for (const name of ['HTTP_PROXY', 'HTTPS_PROXY', 'NO_PROXY'])
      vi.stubEnv(name, undefined).stubEnv(name.toLowerCase(), undefined);
    vi.spyOn(dns, 'lookup').mockImplementation((host: string, ...rest: unknown[]) => {
      if (host === '127.0.0.1') Reflect.apply(lookup, dns, [host, ...rest]);
      else process.nextTick(rest.at(-1) as () => void, new Error(`${host} was looked up directly`));
    });
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });
}
