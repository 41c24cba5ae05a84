import type { Secret } from '../../api/core/secret/fields.ts';
import { readToken } from '../../api/helpers/bootstrapToken.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';

/** Deletes the Secrets of expired bootstrap tokens. Models: pkg/controller/bootstrap/tokencleaner.go */
export class TokenCleaner extends Controller {
  readonly #secrets: Informer<Secret>;

  constructor(actor: Actor, api: ApiClient, informers: Informers) {
    const name = 'token-cleaner';
    super(actor, api, { name: `${name}-controller`, account: name, workers: 1, state: {} });
    this.#secrets = informers.of('v1', 'secrets');
    this.#secrets.onEvent({ add: (s) => this.#add(s), update: (_, s) => this.#add(s) });
  }

  protected begin(): void {
    this.#secrets.eachIn('kube-system', (secret) => this.#add(secret));
  }

  protected sync(key: string): void {
    const secret = this.#secrets.get(key);
    const left = (readToken(secret)?.expiresAt ?? Infinity) - this.actor.now;
    if (left === Infinity) return;
    if (left > 0) {
      // The wait is no effect of the command that created the token.
      this.actor.sim.because(0, 0);
      return this.enqueueAfter(key, left);
    }
    const { name, uid } = secret!.metadata!;
    this.remove(key, `/api/v1/namespaces/kube-system/secrets/${name}`, { preconditions: { uid } });
  }

  #add(secret: Secret): void {
    if (readToken(secret)) this.enqueue(keyOfObject(secret));
  }
}
