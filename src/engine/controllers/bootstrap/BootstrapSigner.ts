import { equalJson } from '../../go/json/jsonValue.ts';
import type { ConfigMap } from '../../api/core/configmap/fields.ts';
import type { Secret } from '../../api/core/secret/fields.ts';
import {
  readToken,
  SIGNATURE_PREFIX,
  TOKEN_TYPE,
  tokenSignature,
} from '../../api/helpers/bootstrapToken.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Informer } from '../../client/Informer.ts';
import { keyOfObject } from '../../client/Informer.ts';
import type { Actor } from '../../sim/Actor.ts';
import { Controller } from '../common/Controller.ts';
import type { Informers } from '../common/Informers.ts';

const KEY = 'kube-public/cluster-info';

/**
 * Keeps one signature for each bootstrap token in the ConfigMap `cluster-info`.
 * Models: pkg/controller/bootstrap/bootstrapsigner.go
 */
export class BootstrapSigner extends Controller {
  readonly #secrets: Informer<Secret>;
  readonly #configMaps: Informer<ConfigMap>;

  constructor(actor: Actor, api: ApiClient, informers: Informers) {
    const name = 'bootstrap-signer';
    super(actor, api, { name: `${name}-controller`, account: name, workers: 1, state: {} });
    this.#secrets = informers.of('v1', 'secrets');
    this.#configMaps = informers.of('v1', 'configmaps');
    const check = (o: Secret): void => {
      if (o.type === TOKEN_TYPE || keyOfObject(o) === KEY) this.begin();
    };
    const handler = { add: check, update: (_: Secret, o: Secret) => check(o), delete: check };
    this.#secrets.onEvent(handler);
    this.#configMaps.onEvent(handler);
  }

  protected begin(): void {
    if (this.active && this.#signed()) this.enqueue(KEY);
  }

  protected sync(key: string): void {
    const map = this.#signed();
    if (map) this.update(key, '/api/v1/namespaces/kube-public/configmaps/cluster-info', map);
  }

  /** Returns the ConfigMap with the right signatures; undefined when it has them. */
  #signed(): ConfigMap | undefined {
    const map = this.#configMaps.get(KEY);
    const content = map?.data?.['kubeconfig'];
    if (content === undefined) return undefined;
    const others = Object.entries(map!.data!).filter(([key]) => !key.startsWith(SIGNATURE_PREFIX));
    const data = Object.fromEntries(others);
    this.#secrets.eachIn('kube-system', (secret) => {
      const t = readToken(secret);
      if (t?.usages.includes('signing') && t.expiresAt > this.actor.now)
        data[SIGNATURE_PREFIX + t.id] = tokenSignature(t.token, content);
    });
    return equalJson(data, map!.data) ? undefined : { ...map, data };
  }
}
