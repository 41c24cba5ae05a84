import type { SecureContext } from 'node:tls';
import { createSecureContext } from 'node:tls';
import type {
  Certificate,
  ServedCertificate,
} from '../../../../engine/api/certificates/Certificate.ts';
import { keyPairError } from '../../../../engine/api/certificates/keyPair.ts';
import type { Secret } from '../../../../engine/api/core/secret/fields.ts';
import { prefixOf } from '../../../../engine/apiserver/storage.ts';
import { createStandIn } from '../auth/certificates.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';

const KEPT_MAX = 1000;

/** Has a real key for each certificate that a simulated server presents. */
export class ServerKeys {
  readonly #live: LiveCluster;
  readonly #log: (line: string) => void;
  /** By PEM, so that a client sees the same stand-in each time. */
  readonly #contexts = new Map<string, Promise<SecureContext>>();

  constructor(live: LiveCluster, log: (line: string) => void) {
    this.#live = live;
    this.#log = log;
  }

  /** Returns a real certificate with its Secret's key, or else a stand-in with the same facts. */
  contextOf(served: ServedCertificate, facts: Certificate): Promise<SecureContext> {
    const { pem: cert, secret } = served;
    const kept = this.#contexts.get(cert);
    if (kept) return kept;
    const real = facts.isReal && secret !== undefined && this.#realContext(cert, secret);
    const context = real
      ? Promise.resolve(real)
      : createStandIn(facts).then((pair) => createSecureContext(pair));
    this.#contexts.set(cert, context);
    if (this.#contexts.size > KEPT_MAX) this.#contexts.delete(this.#contexts.keys().next().value!);
    return context;
  }

  /** OpenSSL refuses some pairs that Go accepts, such as short keys and damaged chains. */
  #realContext(cert: string, secret: string): SecureContext | undefined {
    const key = this.#keyIn(secret);
    try {
      return keyPairError(cert, key) ? undefined : createSecureContext({ cert, key });
    } catch (error) {
      const { reason, message } = error as Error & { reason?: string };
      this.#log(
        `The proxy serves a stand-in for the certificate of the Secret ${secret}. OpenSSL refuses it: ${reason ?? message}`,
      );
      return undefined;
    }
  }

  #keyIn(secret: string): string {
    const [namespace = '', name = ''] = secret.split('/');
    const path = prefixOf('secrets', namespace) + name;
    const [stored] = this.#live.run.cluster.stored(path, `${path}\0`) as readonly Secret[];
    return Buffer.from(stored?.data?.['tls.key'] ?? '', 'base64').toString();
  }
}
