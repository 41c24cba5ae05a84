import type { Secret } from '../../api/core/secret/fields.ts';
import { base64Encode } from '../../go/base64.ts';
import type { ServiceAccount } from '../../api/core/serviceaccount/fields.ts';
import { issueLegacyToken, clusterKeys } from '../../api/core/serviceaccount/token.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { Step } from '../common/Controller.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';

const TYPE = 'kubernetes.io/service-account-token';
const NAME = 'kubernetes.io/service-account.name';
const UID = 'kubernetes.io/service-account.uid';

/**
 * Writes a token into each Secret of the type `service-account-token`, and deletes such a Secret when
 * its ServiceAccount does not exist. Models: pkg/controller/serviceaccount/tokens_controller.go
 */
export class TokensController extends Controller<object, TokensController> {
  override readonly handlers = {
    ...this.runner,
    account: (step: Step<Secret>) => this.#onAccount(step),
  };
  readonly #secrets: Informer<Secret>;

  constructor(actor: Actor, api: ApiClient, informers: Informers) {
    super(actor, api, {
      name: 'serviceaccount-token-controller',
      account: 'tokens-controller',
      workers: 5,
      state: {},
    });
    this.#secrets = informers.of('v1', 'secrets');
    const add = (secret: Secret): void => this.#add(secret);
    this.#secrets.onEvent({ add, update: (_, secret) => add(secret) });
    informers
      .of('v1', 'serviceaccounts')
      .onEvent({ delete: ({ metadata }) => this.#secrets.eachIn(metadata!.namespace!, add) });
  }

  protected begin(): void {
    for (const secret of this.#secrets.list()) this.#add(secret);
  }

  /** Reads the account from the server, because the cache can lack a new one. */
  protected sync(key: string): void {
    const secret = this.#secrets.get(key);
    if (secret?.type !== TYPE) return;
    const { namespace, annotations } = secret.metadata!;
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${annotations?.[NAME]}`;
    this.ask(key, { method: 'GET', path }, { then: 'account', data: secret, tolerate: [404] });
  }

  #add(secret: Secret): void {
    if (secret.type === TYPE) this.enqueue(keyOfObject(secret));
  }

  #onAccount({ key, response, data: secret }: Step<Secret>): void {
    const { name = '', namespace = '', annotations = {} } = secret.metadata!;
    const path = `/api/v1/namespaces/${namespace}/secrets/${name}`;
    const uid = response.code === 200 && (response.body as ServiceAccount).metadata?.uid;
    if (!uid || (annotations[UID] || uid) !== uid)
      return this.remove(key, path, { preconditions: { uid: secret.metadata!.uid } });
    const old = secret.data ?? {};
    if (old['ca.crt'] && old['namespace'] && old['token']) return;
    const keys = clusterKeys(this.actor.sim);
    const token = issueLegacyToken(namespace, name, { name: annotations[NAME]!, uid }, keys);
    const data = {
      ...old,
      'ca.crt': base64Encode(keys.certificate),
      namespace: base64Encode(namespace),
      token: old['token'] || base64Encode(token),
    };
    const metadata = { ...secret.metadata, annotations: { ...annotations, [UID]: uid } };
    this.update(key, path, { ...secret, metadata, data } as Secret);
  }
}
