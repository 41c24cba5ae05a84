import type { SecureContext } from 'node:tls';
import { createSecureContext } from 'node:tls';
import type {
  Certificate,
  ServedCertificate,
} from '../../../engine/api/certificates/Certificate.ts';
import { keyPairError } from '../../../engine/api/certificates/keyPair.ts';
import type { Secret } from '../../../engine/api/core/secret/fields.ts';
import { prefixOf } from '../../../engine/apiserver/storage.ts';
import { createStandIn } from '../auth/certificates.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';

const KEPT_MAX = 1000;

/** Has a real key for each certificate that a simulated server presents. */
export class ServerKeys {
  readonly #live: LiveCluster;
  /** By PEM, so that a client sees the same stand-in each time. */
  readonly #contexts = new Map<string, Promise<SecureContext>>();

  constructor(live: LiveCluster) {
    this.#live = live;
  }

  /** Returns a real certificate with its Secret's key, or else a stand-in with the same facts. */
  contextOf(served: ServedCertificate, facts: Certificate): Promise<SecureContext> {
    const { pem: cert, secret } = served;
    const kept = this.#contexts.get(cert);
    if (kept) return kept;
    const key = facts.isReal && secret !== undefined ? this.#keyIn(secret) : '';
    const pair = keyPairError(cert, key) ? createStandIn(facts) : Promise.resolve({ cert, key });
    const context = pair.then((options) => createSecureContext(options));
    this.#contexts.set(cert, context);
    if (this.#contexts.size > KEPT_MAX) this.#contexts.delete(this.#contexts.keys().next().value!);
    return context;
  }

  #keyIn(secret: string): string {
    const [namespace = '', name = ''] = secret.split('/');
    const path = prefixOf('secrets', namespace) + name;
    const [stored] = this.#live.run.cluster.stored(path, `${path}\0`) as readonly Secret[];
    return Buffer.from(stored?.data?.['tls.key'] ?? '', 'base64').toString();
  }
}
