import type { EtcdActor } from './EtcdActor.ts';

/**
 * Returns the process that answers a client on a machine at a URL while it runs, or undefined when
 * none listens there. Its `settings.clientError` may still make the handshake fail.
 */
export function listenerAt(
  all: readonly EtcdActor[],
  from: string,
  url: string,
): EtcdActor | undefined {
  const isLocal = /\/\/(?:127\.|localhost:|\[::1\])/.test(url);
  return all.find(
    (p) => (!isLocal || p.machine === from) && p.etcd.state.settings.clientUrls.includes(url),
  );
}
